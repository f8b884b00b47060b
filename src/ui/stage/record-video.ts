/** Video export. The stage replays a moment while it is recorded, and then the page is restored. */
import { captureFrames, type Video } from '../share/video';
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
    if (!isDropped()) save(made, formatClock(moment.from).slice(0, 8).replaceAll(':', '-'));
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

async function stageDrawn(): Promise<HTMLElement> {
  for (const end = performance.now() + PATIENCE_MS; performance.now() < end; await shortly()) {
    const stage = document.querySelector<HTMLElement>('.stage:has(.canvas-view > *)');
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

function save({ data, extension }: Video, at: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(data);
  link.download = `drydock-${at}.${extension}`;
  link.click();
}
