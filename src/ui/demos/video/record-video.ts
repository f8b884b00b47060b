/** Video and image export. A video is drawn on the stage frame by frame, and then the page is restored. */
import { t } from '../../../i18n/index.ts';
import { fetchParts } from '../../errors/lazy-part.tsx';
import { download } from '../../kit/download.ts';
import { stepByFrames } from '../../state/cluster-store.ts';
import { speedOf, speedOfBeat, type SharedMoment } from '../../state/run/moment.ts';
import { makeCamera } from './picture.ts';
import type { Video } from './video.ts';
import { host, simulated } from '../../state/cluster.ts';
import { showError, setShare, setStage, usePage } from '../../state/page-store.ts';
import { formatClock } from '../../state/virtual-time.ts';
import { frontTerminal } from '../../terminal/terminal-session.ts';
import { shortly, pauseAt } from '../stage/passage.ts';
import { presentMoment } from '../stage/present-moment.ts';
import { isLongCaption } from '../stage/show-text.ts';
import { setScene, showOf } from '../stage/shared-show.ts';
import type { Show } from '../../lab-state/show.ts';
import {
  arrange,
  endVideo,
  positionOf,
  putOn,
  startVideo,
  useStage,
} from '../../lab-state/stage-store.ts';
import { FRAME_RATE, framesOf, type Shot } from './video-frames.ts';
import { Canceled, picturesOf } from './video-pictures.ts';

/** How long the last frame of a moment is held, so that it can be read. */
const END_SECONDS = 1.5;
/** How long each caption of a demo is held. */
const READING_SECONDS = 3;
const IMAGE_WIDTH = 1920;

export async function saveVideo(moment: SharedMoment): Promise<void> {
  const { stageOpen } = usePage.getState();
  const before = useStage.getState();
  setShare(false);
  const { now, speed, paused } = await simulated().clock();
  const holdSeconds = moment.look ? READING_SECONDS : END_SECONDS;
  const shot = { ...moment, speed: speedOf(moment), holdSeconds };
  const show = await showOf(moment);
  const trouble = await exportVideo(show, [shot], nameAt(moment.from), () => setScene(moment));
  await putOn(before.show, positionOf(before), before.isOffScript);
  if (before.show?.script && !before.isOffScript) await before.show.undo(before.moment + 1);
  else {
    await pauseAt(now);
    host().setSpeed(speed);
    if (!paused) host().resume();
  }
  const { parts, panel, isSimple } = before;
  arrange({ parts, panel, isSimple });
  endVideo();
  setStage(stageOpen);
  showError(trouble);
}

/** Exports the failure demo on the stage, from its first beat to its last. */
export async function saveDemoVideo(): Promise<void> {
  setShare(false);
  const before = useStage.getState();
  const show = before.show!;
  const shots = show.moments.map(({ look }) => ({
    from: look!.from,
    to: look!.to,
    speed: speedOfBeat(look!),
    holdSeconds: READING_SECONDS,
  }));
  const trouble = await exportVideo(show, shots, show.demo!.name.replace(/\W+/g, '-'));
  await putOn(show, positionOf(before));
  await show.undo(before.moment + 1);
  endVideo();
  showError(trouble);
}

/** Draws and downloads a video with one shot per moment of the show. Resolves to an error message, or to ''. */
async function exportVideo(
  show: Show,
  shots: readonly Shot[],
  name: string,
  prepare?: () => void,
): Promise<string> {
  try {
    const { encodeVideo } = await import('./video.ts');
    // Without its script, the show doesn't take the inputs that a video replays for the presenter's own.
    const { script: _script, ...unwatched } = show;
    await putOn(unwatched, 0);
    showError('');
    startVideo();
    stepByFrames(true);
    prepare?.();
    await show.undo(0);
    // A part that loaded during the export would be missing from the first frames.
    await fetchParts(true);
    const stage = await stageDrawn();
    const pictures = picturesOf(framesOf(shots), stage, await makeCamera(stage, dress));
    const shape = { width: stage.offsetWidth, height: stage.offsetHeight };
    const video = await encodeVideo(pictures, shape, FRAME_RATE);
    if (useStage.getState().isRecordingVideo) save(video, name);
    return '';
  } catch (error) {
    if (error instanceof Canceled) return '';
    return t`The video could not be exported: ${(error as Error).message}.`;
  } finally {
    stepByFrames(false);
  }
}

/** Saves the stage as a PNG image for slides. A `caption` that the user has changed replaces the stage's. */
export async function saveImage(caption: string): Promise<void> {
  const isOwn = caption !== presentMoment().caption;
  setShare(false);
  try {
    const camera = await makeCamera(await stageDrawn(), (copy) => {
      dress(copy);
      if (isOwn) replaceCaption(copy, caption);
    });
    const image = await camera();
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [IMAGE_WIDTH, (IMAGE_WIDTH * image.height) / image.width];
    canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
    const data = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
    if (!data) throw new Error(t`the browser produced no image`);
    save({ data, extension: 'png' }, nameAt((await simulated().clock()).now));
  } catch (error) {
    showError(t`The image could not be saved: ${(error as Error).message}.`);
  }
}

function replaceCaption(copy: HTMLElement, text: string): void {
  const place = copy.querySelector<HTMLElement>('.stage-caption');
  if (!place) return;
  const words = Object.assign(document.createElement('p'), { textContent: text });
  if (!place.matches('.stage-beat')) words.dataset['kind'] = 'said';
  Object.assign(place.dataset, { long: isLongCaption(text, 2), words: true, failed: false });
  place.replaceChildren(words);
}

const nameAt = (at: number) => formatClock(at).replace(/\D/g, '-');
const save = ({ data, extension }: Video, name: string) =>
  download(`drydock-${name}.${extension}`, data, data.type);

async function stageDrawn(): Promise<HTMLElement> {
  // The stage never appears if its code can't be loaded, and then this import fails too.
  await import('../stage/Stage.tsx');
  for (; usePage.getState().stageOpen; await shortly()) {
    const stage = document.querySelector<HTMLElement>(
      '.stage:has(.canvas-view > *, .scene-picture, .stage-title), .stage[data-parts=terminal]',
    );
    if (stage) return stage;
  }
  throw new Error(t`the stage was closed`);
}

/** Removes the export's own progress. A WebGL terminal can't be read back, so it is replaced with its text. */
function dress(copy: HTMLElement): void {
  copy.dataset['film'] = '';
  copy.querySelector('.stage-note')?.replaceChildren();
  const screen = copy.querySelector('.xterm-screen:has(canvas)');
  if (!screen) return;
  const { buffer, rows, options } = frontTerminal().terminal;
  const text = document.createElement('pre');
  text.textContent = Array.from({ length: rows }, (_, row) =>
    buffer.active.getLine(buffer.active.viewportY + row)?.translateToString(true),
  ).join('\n');
  const rowHeight = parseFloat((screen as HTMLElement).style.height) / rows;
  // untranslated: CSS
  text.style.cssText = `margin: 0; font-size: ${options.fontSize}px; line-height: ${rowHeight}px`;
  screen.replaceChildren(text);
}
