/** The page's entry points. The theme is imported before the views that depend on it. */
import './kit/theme/tokens.css';
import './kit/theme/base.css';
import { loadContent } from '../labs/index.ts';
import type { TabRun } from './state/run/tab-run.ts';
import { workerStarted } from './state/cluster.ts';
import { loadWithLanguage, startLanguage } from './kit/translation/choice.ts';
export { resolveOnCall } from './guide/incident/resolve-on-call.ts';
export { isHome } from './app/welcome/is-home.ts';
export { firstRun } from './runs/first-run.ts';
export { putPromptFirst } from './state/first-prompt.ts';
export { foreignIdIn, optionsFromAddress, startSession } from './state/cluster.ts';
export { followStudent } from './kit/own-storage.ts';
export { surviveTranslation } from './kit/translation/survive.ts';

export const isEmbed = location.search.includes('embed=1');
loadWithLanguage(loadContent);
const languageLoaded = startLanguage(isEmbed);

/** Waits for a page's code and for its language, so that English never flashes. */
const inLanguage = async <T>(code: Promise<T>) => (await Promise.all([code, languageLoaded]))[0];

/** The offline copy downloads the whole site, so it waits until a page has settled. */
const KEEP_AFTER_MS = 2500;

/** Caches the site for offline use, once a page without a workspace is drawn. The workspace does that itself. */
export function keepSiteAfter(drawn: Promise<void>): void {
  const keep = () => import('./app/offline/updates.ts').then(({ keepPage }) => keepPage());
  // If the network is gone by then, the next visit tries again.
  void drawn.then(() => setTimeout(() => void keep().catch(() => undefined), KEEP_AFTER_MS));
}

/** Puts an external lab's cluster settings into the URL. */
export async function adoptLabSettings(id: string): Promise<void> {
  try {
    await (await inLanguage(import('./guide/lab-editor/read-foreign.ts'))).adoptSettings(id);
  } catch {
    // The guide reports the error when it opens the lab.
  }
}

/** Renders the page. Its code loads separately, so the cluster can start without waiting for it. */
export async function drawPage(place: HTMLElement, run?: TabRun): Promise<void> {
  await workerStarted();
  const { draw, startShell } = await inLanguage(import('./app/draw.tsx'));
  if (!run) await startShell();
  draw(place, run);
}

/** Renders an embed, which has its own cluster and saves nothing. */
export async function drawEmbedded(place: HTMLElement): Promise<void> {
  const isFigure = new URLSearchParams(location.search).has('figure');
  if (isFigure) (await inLanguage(import('./embed/figure/draw.tsx'))).draw(place);
  else (await inLanguage(import('./embed/draw.tsx'))).draw(place);
}

/** Renders the first page. A click turns it into the main page. Resolves when its swarm runs. */
export async function drawOpening(place: HTMLElement): Promise<void> {
  const { draw } = await inLanguage(import('./app/welcome/draw.tsx'));
  await draw(place);
}

/** Renders the gallery of failure demos, which needs no cluster. */
export async function drawGallery(place: HTMLElement): Promise<void> {
  const { draw } = await inLanguage(import('./app/gallery/draw.tsx'));
  draw(place);
}

/** Renders a puzzle or the list of puzzles, which need no cluster. */
export async function drawPuzzles(place: HTMLElement): Promise<void> {
  if (isEmbed) (await inLanguage(import('./embed/draw-puzzle.tsx'))).draw(place);
  else (await inLanguage(import('./app/puzzles/draw.tsx'))).draw(place);
}

/** Renders the teacher's page, for assigning, watching and grading. */
export async function drawTeach(place: HTMLElement): Promise<void> {
  const { draw } = await inLanguage(import('./class/teacher/draw.tsx'));
  draw(place);
}

/** Renders real mode's question for a browser that students have used before. */
export async function drawReturning(place: HTMLElement): Promise<void> {
  const { draw } = await inLanguage(import('./class/real-mode/Returning.tsx'));
  draw(place);
}

/** Renders a course, for its students or its teacher. */
export async function drawCourse(place: HTMLElement): Promise<void> {
  const { draw } = await inLanguage(import('./class/course/draw.tsx'));
  await draw(place);
}

/** Renders the page that tests a user's stack. */
export async function drawTry(place: HTMLElement): Promise<void> {
  const { draw } = await inLanguage(import('./app/try/draw.tsx'));
  draw(place);
}

/** Resolves to whether this device can hold a large cluster. If it can't, renders the reason. */
export async function admitLarge(place: HTMLElement, nodes: number): Promise<boolean> {
  const { admit } = await inLanguage(import('./views/large/admit.tsx'));
  return admit(place, nodes);
}
