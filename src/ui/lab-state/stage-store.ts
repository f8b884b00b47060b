/** Stage state: the show, the position in it, and the layout. */
import { create } from 'zustand';
import { t, translated } from '../../i18n/index.ts';
import type { Demo } from '../../host/index.ts';
import { Playhead } from '../kit/playhead.ts';
import { host } from '../state/cluster.ts';
import { setStage, showError } from '../state/page-store.ts';
import type { Show } from './show.ts';

/** Before the first moment. */
export const TITLE = -1;

export interface StageState {
  readonly show: Show | undefined;
  readonly moment: number;
  /** The title card that hides the cluster while a show is prepared. */
  readonly curtain: Pick<Show, 'title' | 'about' | 'demo'> | undefined;
  /** The moment that the presses behind the curtain have asked for. */
  readonly awaited: number;
  readonly panel: 'programme' | 'keys' | undefined;
  readonly parts: 'picture' | 'both' | 'terminal';
  /** Keys go to the terminal. */
  readonly isTyping: boolean;
  readonly isBlank: boolean;
  /** A demo has ended, and a card asks the question of its what-if. */
  readonly isAsking: boolean;
  /** The presenter has changed the cluster, so the show's caption may be false. */
  readonly isOffScript: boolean;
  /** The presenter has paused in the middle of a moment. */
  readonly isHeld: boolean;
  readonly isRecordingVideo: boolean;
  /** How much of the video is done, in percent. */
  readonly videoProgress: number;
  /** A failure demo shows its simplified picture, until the presenter asks for a full view. */
  readonly isSimple: boolean;
  /** A demo to show as soon as the stage is open and the cluster is ready. */
  readonly requested: Demo | undefined;
  /** The window with the speaker notes. */
  readonly notes: Window | undefined;
  /** The text size, as a factor. */
  readonly size: number;
}

/** Whether the address opens the stage with a demo or a shared moment, which the list must not precede. */
function opensShow(): boolean {
  const name = new URLSearchParams(globalThis.location?.search).get('stage');
  return name !== null && (name !== '' || location.hash.startsWith('#run='));
}

export const useStage = create<StageState>(() => ({
  show: undefined,
  moment: TITLE,
  curtain: undefined,
  awaited: TITLE,
  panel: opensShow() ? undefined : 'programme',
  parts: 'both',
  isTyping: false,
  isBlank: false,
  isAsking: false,
  isOffScript: false,
  isHeld: false,
  isRecordingVideo: false,
  videoProgress: 0,
  isSimple: true,
  requested: undefined,
  notes: undefined,
  size: 1,
}));

export function presentDemo(demo: Demo): void {
  useStage.setState({ requested: demo, panel: undefined });
  setStage(true);
}

export const clearRequest = (): void => useStage.setState({ requested: undefined });
export const lowerCurtain = (curtain: StageState['curtain'], awaited = TITLE): void =>
  useStage.setState({ curtain, awaited, parts: 'picture', isSimple: true });
export const arrange = (layout: Pick<StageState, 'parts' | 'panel' | 'isSimple'>): void =>
  useStage.setState(layout);
export const showParts = (parts: StageState['parts']): void => useStage.setState({ parts });
export const showPanel = (panel: StageState['panel']): void =>
  useStage.setState({ panel, isBlank: false });
export const showFullView = (): void => useStage.setState({ isSimple: false });
export const showDemoPicture = (): void => useStage.setState({ isSimple: true, parts: 'picture' });
export const holdMoment = (isHeld: boolean): void => useStage.setState({ isHeld });
export const toggleBlank = (): void => useStage.setState((s) => ({ isBlank: !s.isBlank }));
export const attachNotes = (notes: Window): void => useStage.setState({ notes });
export const startTyping = (): void =>
  useStage.setState(({ parts }) => ({
    isTyping: true,
    parts: parts === 'picture' ? 'both' : parts,
  }));
export const endTyping = (): void => useStage.setState({ isTyping: false });

const SIZES = [0.8, 0.9, 1, 1.15, 1.3, 1.5];
export const resizeText = (by: 1 | -1): void =>
  useStage.setState(({ size }) => ({ size: SIZES[SIZES.indexOf(size) + by] ?? size }));

export function resetStage(): void {
  useStage.getState().notes?.close();
  useStage.setState({ panel: 'programme', isTyping: false, isBlank: false, notes: undefined });
}

export const startVideo = (): void =>
  useStage.setState({ isRecordingVideo: true, videoProgress: 0, isTyping: false });
export const advanceVideo = (moment: number, videoProgress: number): void =>
  useStage.setState({ moment, videoProgress });
export const endVideo = (): void => useStage.setState({ isRecordingVideo: false });

let playhead: Playhead | undefined;
let stopWatching: (() => void) | undefined;

/** The question of a demo's what-if has the position after its last moment. */
const lastPosition = ({ moments, demo }: Show) => moments.length - (demo?.whatIf ? 0 : 1);

export const positionOf = ({ curtain, awaited, moment, isAsking }: StageState): number =>
  curtain ? awaited : moment + Number(isAsking);

function playheadOf(show: Show, at: number): Playhead {
  const last = show.moments.length - 1;
  const made: Playhead = new Playhead(
    {
      play: async (position, cue) => (position > last ? undefined : show.play(position, cue)),
      restore: (position) => show.undo(Math.min(position, last) + 1),
      changed: () =>
        useStage.setState({
          moment: Math.min(made.at, last),
          isAsking: made.at > last,
          isOffScript: made.isOffScript,
          isHeld: false,
        }),
      failed: ({ message }) =>
        showError(t`This moment could not be shown: ${translated(message)}.`),
    },
    at,
  );
  return made;
}

/** Resolves when the stage has caught up with the keys, and its moment has ended. */
export const stageSettled = async (): Promise<void> => playhead?.settled();

/** Replaces the show. The cluster is left as it is, and must be at that position. */
export async function putOn(
  show: Show | undefined,
  position = TITLE,
  isOffScript = false,
): Promise<void> {
  await playhead?.halt();
  stopWatching?.();
  playhead = show && Object.assign(playheadOf(show, position), { isOffScript });
  stopWatching = show?.script?.watch(() => {
    if (!playhead!.isOffScript) improvise();
  });
  const moment = Math.min(position, (show?.moments.length ?? 0) - 1);
  const isAsking = position > moment;
  useStage.setState({
    show,
    moment,
    isAsking,
    isOffScript,
    isHeld: false,
    curtain: undefined,
    panel: undefined,
  });
}

/** Puts on the prepared show, and goes to the position that the address and the keys have asked for. */
export async function raiseCurtain(show: Show): Promise<void> {
  const { curtain, awaited } = useStage.getState();
  // A known run can be at a later position before anyone sees it.
  const position = show.script && awaited > 0 ? Math.min(awaited, lastPosition(show)) : TITLE;
  if (position !== TITLE) await show.undo(Math.min(position + 1, show.moments.length));
  if (useStage.getState().curtain !== curtain) return;
  await putOn(show, position);
  goTo(useStage.getState().awaited);
}

/** The position that the keys so far lead to. */
function wantedPosition(): number {
  const { curtain, awaited } = useStage.getState();
  return curtain ? awaited : (playhead?.wanted ?? TITLE);
}

export const isAtTitle = (): boolean => wantedPosition() === TITLE;

export function isAtQuestion(): boolean {
  const { show } = useStage.getState();
  return wantedPosition() === show?.moments.length;
}

export const turn = (by: 1 | -1): void => goTo(wantedPosition() + by);

export function goTo(position: number): void {
  const { show, curtain } = useStage.getState();
  if (curtain) return useStage.setState({ awaited: Math.max(TITLE, position) });
  if (!show || !playhead) return;
  showError('');
  if (position < playhead.at && !host().can.rewind)
    return showError(t`Real nodes can’t be rewound.`);
  playhead.goTo(Math.max(TITLE, Math.min(position, lastPosition(show))));
}

/** Replays the current moment. */
export function playAgain(): void {
  if (isAtTitle()) return;
  showError('');
  playhead?.replay();
}

/** Runs an action of the presenter's own. A scripted show stops there, until the next move returns to it. */
export function improvise(action?: () => Promise<void>): void {
  const script = useStage.getState().show?.script;
  if (!script) return void action?.();
  playhead!.improvise(async () => {
    await script.abandon();
    await action?.();
  });
}
