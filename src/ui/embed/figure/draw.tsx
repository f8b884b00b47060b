/** The frame of a figure: its cluster and its picture. The controls are in the page around it. */
import { language, t, translated } from '../../../i18n/index.ts';
import { playControl, playSetup, type FigureCluster } from '../../../labs/demos/play-figure.ts';
import { Boundary } from '../../errors/Boundary.tsx';
import { watchPage } from '../../errors/watch-page.ts';
import { renderPage } from '../../kit/render.tsx';
import { checkView } from '../../state/check-view.ts';
import { hostStarted, simulated, startSession } from '../../state/cluster.ts';
import { currentModel, useCluster } from '../../state/cluster-store.ts';
import { sleep, syncState } from '../../state/cluster-waits.ts';
import { setView, showTheme } from '../../state/page-store.ts';
import { linkTo } from '../../state/run/run-link.ts';
import { runSoFar } from '../../state/seek.ts';
import { watchOutages } from '../../views/spread/outages.ts';
import { embedOptions } from '../options.ts';
import { keepPace, stopTime, watchSight, whileItRuns } from '../pace.ts';
import { onTurnKeys } from '../turn-keys.ts';
import type { FigureFrame, FigureOrder } from './frame.ts';
import { loadPicture, Picture } from './Picture.tsx';

const POLL_MS = 50;
const MAX_WAIT_MS = 3000;
/** A reader who stays this long at a figure gets the site for offline use. */
const KEEP_MS = 20_000;

const clusterOf = (isPaused: boolean): FigureCluster => ({
  now: () => useCluster.getState().clock.now,
  nodes: () => currentModel().nodes.map(({ name }) => name),
  view: async () => {
    await syncState();
    return checkView();
  },
  exec: (node, command, timeoutUs) => simulated().exec({ node, command, timeoutUs }),
  chaos: (line) => simulated().chaos(line),
  async pass(us) {
    const end = (await simulated().clock()).now + us;
    if (isPaused) return simulated().runTo(end);
    while (useCluster.getState().clock.now < end) await sleep(POLL_MS);
  },
});

function followTheme(): void {
  const root = parent.document.documentElement;
  const show = () => showTheme(root.dataset['theme'] === 'dark' ? 'dark' : 'light');
  const observer = new MutationObserver(show);
  observer.observe(root, { attributeFilter: ['data-theme'] });
  // Otherwise the parent would keep this frame's memory.
  addEventListener('pagehide', () => observer.disconnect());
  show();
}

/** Some pictures read more from the nodes. Until they have it, the figure's still is the better picture. */
async function drawn(place: HTMLElement): Promise<void> {
  for (let waited = 0; waited < MAX_WAIT_MS; waited += POLL_MS) {
    if (place.querySelector('[data-object]')) return;
    await sleep(POLL_MS);
  }
}

async function start(place: HTMLElement, order: FigureOrder): Promise<void> {
  const { session, view = 'topology', speed } = embedOptions(location);
  // The setup runs while the cluster is paused: at full speed, and the same way on every computer.
  void startSession({ ...session, paused: true });
  watchOutages();
  setView(view);
  const picture = loadPicture(view, session.nodes);
  await hostStarted();
  const error = await playSetup(order.setup, clusterOf(true));
  if (error !== undefined) throw new Error(error);
  await syncState();
  const View = await picture;
  renderPage(place, () => (
    <Boundary name={t`The figure`}>
      <Picture View={View} order={order} />
    </Boundary>
  ));
  simulated().setSpeed(speed);
  keepPace();
  await whileItRuns(() => drawn(place));
  stopTime(!order.isAsked && matchMedia('(prefers-reduced-motion: reduce)').matches);
  useCluster.subscribe(({ failure }, before) => {
    if (failure && !before.failure) order.failed(t`The cluster stopped. ${translated(failure)}`);
  });
  setTimeout(() => void import('../../app/offline/updates.ts').then((m) => m.keepPage()), KEEP_MS);
  order.started({
    async play(script) {
      stopTime(false);
      const failure = await playControl(script, clusterOf(false));
      return failure && translated(failure);
    },
    async link() {
      const query = new URLSearchParams({ view, ...(language() !== 'en' && { lang: language() }) });
      const shared = await runSoFar();
      return linkTo(new URL(`?${query}`, location.href).href, { ...shared, lab: null });
    },
  });
}

export function draw(place: HTMLElement): void {
  const order = (frameElement as FigureFrame | null)?.order;
  if (!order) return location.replace('./');
  followTheme();
  watchPage();
  watchSight();
  // A presenter's remote must turn the slide, even after a click in the picture.
  if (parent.document.querySelector('.deck'))
    onTurnKeys((by) =>
      // untranslated: key names
      parent.dispatchEvent(new KeyboardEvent('keydown', { key: by > 0 ? 'PageDown' : 'PageUp' })),
    );
  start(place, order).catch(({ message }: Error) => order.failed(translated(message)));
}
