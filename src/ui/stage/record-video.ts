/** Video and image export. For a video, the stage replays while it is recorded, and then the page is restored. */
import { captureFrames, type Video } from '../share/video';
import { download } from '../share/download';
import type { SharedMoment } from '../share/moment';
import { makeCamera } from '../share/picture';
import { host, simulated } from '../state/cluster';
import { showError, setShare, setStage, usePage } from '../state/page-store';
import { formatClock } from '../state/virtual-time';
import { frontTerminal } from '../terminal/terminal-session';
import { shortly, pauseAt } from './passage';
import { setScene, showOf } from './shared-show';
import { putOn, useStage } from './stage-store';

/** How long the last frame is held, so that it can be read. */
const END_MS = 1500;
/** How long each caption of a demo is held. */
const READING_MS = 3000;
const IMAGE_WIDTH = 1920;
/** The timeout for loading the stage and drawing its view. */
const PATIENCE_MS = 20_000;

export async function saveVideo(moment: SharedMoment): Promise<void> {
  setShare(false);
  const { stageOpen } = usePage.getState();
  const before = useStage.getState();
  const { now, speed, paused } = await simulated().clock();
  const show = showOf(moment, stageOpen ? before.show?.title : '');
  const isDropped = () => !useStage.getState().isRecordingVideo;
  let trouble = '';
  try {
    await putOn(show, 0);
    useStage.setState({ isRecordingVideo: true });
    setScene(moment);
    await pauseAt(moment.from);
    const made = await captureFrames(await makeCamera(await stageDrawn(), dress), async () => {
      await show.play(0, { isDropped, isHurried: () => false });
      if (!isDropped()) await new Promise((resolve) => setTimeout(resolve, END_MS));
    });
    if (!isDropped()) save(made, nameAt(moment.from));
  } catch (error) {
    trouble = `The video could not be recorded: ${(error as Error).message}.`;
  }
  await pauseAt(now);
  host().setSpeed(speed);
  if (!paused) host().resume();
  await putOn(before.show, before.moment);
  useStage.setState({ parts: before.parts, panel: before.panel, isRecordingVideo: false });
  setStage(stageOpen);
  showError(trouble);
}

/** Records the failure demo on the stage, from its first beat to its last. */
export async function saveDemoVideo(): Promise<void> {
  setShare(false);
  const { show, moment } = useStage.getState();
  const isDropped = () => !useStage.getState().isRecordingVideo;
  let trouble = '';
  try {
    await putOn(show, 0);
    useStage.setState({ isRecordingVideo: true });
    await show!.undo(0);
    const made = await captureFrames(await makeCamera(await stageDrawn(), dress), async () => {
      for (let at = 0; at < show!.moments.length && !isDropped(); at++) {
        useStage.setState({ moment: at });
        await show!.play(at, { isDropped, isHurried: () => false });
        if (!isDropped()) await new Promise((resolve) => setTimeout(resolve, READING_MS));
      }
    });
    if (!isDropped()) save(made, show!.demo!.name.replace(/\W+/g, '-'));
  } catch (error) {
    trouble = `The video could not be recorded: ${(error as Error).message}.`;
  }
  await putOn(show, moment);
  await show!.undo(moment + 1);
  useStage.setState({ isRecordingVideo: false });
  showError(trouble);
}

/** Saves the stage as a PNG image for slides. */
export async function saveImage(): Promise<void> {
  setShare(false);
  try {
    const camera = await makeCamera(await stageDrawn(), dress);
    const image = await camera();
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [IMAGE_WIDTH, (IMAGE_WIDTH * image.height) / image.width];
    canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
    const data = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
    if (!data) throw new Error('the browser produced no image');
    save({ data, extension: 'png' }, nameAt((await simulated().clock()).now));
  } catch (error) {
    showError(`The image could not be saved: ${(error as Error).message}.`);
  }
}

const nameAt = (at: number) => formatClock(at).replace(/\D/g, '-');
const save = ({ data, extension }: Video, name: string) =>
  download(`drydock-${name}.${extension}`, data, data.type);

async function stageDrawn(): Promise<HTMLElement> {
  for (const end = performance.now() + PATIENCE_MS; performance.now() < end; await shortly()) {
    const stage = document.querySelector<HTMLElement>(
      '.stage:has(.canvas-view > *, .scene-picture)',
    );
    if (stage) return stage;
  }
  throw new Error('the stage did not load');
}

/** A WebGL terminal can't be read back, so it is replaced with its text. */
function dress(copy: HTMLElement): void {
  copy.dataset['film'] = '';
  const screen = copy.querySelector('.xterm-screen:has(canvas)');
  if (!screen) return;
  const { buffer, rows, options } = frontTerminal().terminal;
  const text = document.createElement('pre');
  text.textContent = Array.from({ length: rows }, (_, row) =>
    buffer.active.getLine(buffer.active.viewportY + row)?.translateToString(true),
  ).join('\n');
  const rowHeight = parseFloat((screen as HTMLElement).style.height) / rows;
  text.style.cssText = `margin: 0; font-size: ${options.fontSize}px; line-height: ${rowHeight}px`;
  screen.replaceChildren(text);
}
