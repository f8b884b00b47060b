/** What can be done on the main page's stage, one key for each. Those that talks have too (keys.ts) are the same. */
import { viewList } from '../views/table';
import { currentMode, host } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import {
  showError,
  select,
  setShare,
  setStage,
  setTheme,
  setView,
  usePage,
} from '../state/page-store';
import { chaos, leaderName } from '../state/session';
import { frontTerminal } from '../terminal/terminal-session';
import { goTo, playAgain, putOn, TITLE, turn, useStage, type StageState } from './stage-store';

export interface Action {
  /** As `KeyboardEvent.key` has them, letters small. */
  readonly keys: readonly string[];
  /** As a keyboard has them. */
  readonly shown: string;
  readonly does: string;
  readonly run: (key: string) => void;
  /** What the cluster must be able to do. */
  readonly needs?: 'pacing' | 'rewind' | 'own';
}

const SIZES = [0.8, 0.9, 1, 1.15, 1.3, 1.5];
const SPEEDS = [1, 10, 0.1];
const PARTS = ['both', 'terminal', 'picture'] as const;

const after = <T>(all: readonly T[], one: T): T => all[(all.indexOf(one) + 1) % all.length]!;
const set = useStage.setState;
const letter = (key: string, does: string, run: () => void, needs?: Action['needs']): Action => ({
  ...{ keys: [key.toLowerCase()], shown: key, does, run },
  ...(needs && { needs }),
});

const ACTIONS: readonly Action[] = [
  { keys: ['PageDown', 'ArrowRight', ' '], shown: 'PageDown → Space', does: 'next', run: next },
  { keys: ['PageUp', 'ArrowLeft'], shown: 'PageUp ←', does: 'back', run: back },
  letter('R', 'this moment again', () => void playAgain(), 'rewind'),
  { keys: ['Home'], shown: 'Home', does: 'to the title', run: () => goTo(TITLE), needs: 'rewind' },
  letter('L', 'the list of what to show', () => togglePanel('programme')),
  letter('P', 'stop time, or let it pass', stopTime, 'pacing'),
  letter('X', 'time 1×, 10×, 0.1×', changePace, 'pacing'),
  letter('K', 'the leader loses its power', () => toLeader('crash'), 'own'),
  letter('I', 'the leader is cut off', () => toLeader('partition'), 'own'),
  letter('M', 'mend everything', () => void chaos('mend'), 'own'),
  {
    keys: viewList.slice(0, 9).map((_view, i) => String(i + 1)),
    shown: `1 to ${Math.min(9, viewList.length)}`,
    does: 'the views',
    run: (key) => setView(viewList[Number(key) - 1]![0]),
  },
  letter('C', 'picture, terminal or both', () => set((s) => ({ parts: after(PARTS, s.parts) }))),
  { keys: ['Enter'], shown: 'Return', does: 'type in the terminal; F6 ends it', run: startTyping },
  letter('S', 'share this moment, as a link or a film', () => setShare(true), 'rewind'),
  // The button of a remote that begins a show sends F5.
  { ...letter('F', 'full screen', fillScreen), keys: ['f', 'F5'] },
  { keys: ['+', '=', '-'], shown: '+ −', does: 'larger or smaller type', run: resize },
  letter('T', 'dark or light', () => setTheme(after(['dark', 'light'], usePage.getState().theme))),
  {
    ...letter('B', 'a blank screen', () => set((s) => ({ isBlank: !s.isBlank }))),
    keys: ['b', '.'],
  },
  letter('?', 'these keys', () => togglePanel('keys')),
  { keys: ['Escape'], shown: 'Escape', does: 'close what is open, or leave', run: escape },
];

export const actions = (): readonly Action[] =>
  ACTIONS.filter(({ needs }) => needs === undefined || host().can[needs]);

export function togglePanel(panel: StageState['panel']): void {
  set((s) => ({ panel: s.panel === panel ? undefined : panel }));
}

export function next(): void {
  const { show, curtain } = useStage.getState();
  set({ isBlank: false, panel: show || curtain ? undefined : 'programme' });
  turn(1);
}

/** Before the title comes the list. */
export function back(): void {
  if (useStage.getState().moment === TITLE) set({ panel: 'programme' });
  else turn(-1);
}

export function startTyping(): void {
  set(({ parts }) => ({ isTyping: true, parts: parts === 'picture' ? 'both' : parts }));
}

export function stopTyping(): void {
  frontTerminal().terminal.blur();
  set({ isTyping: false });
}

/** The cluster goes on from where it stands. */
export function leaveStage(): void {
  void putOn(undefined).then(() => {
    set({ panel: 'programme', isTyping: false, isBlank: false });
    if (currentMode() === 'simulated') host().resume();
  });
  setStage(false);
  if (document.fullscreenElement) void document.exitFullscreen();
}

function escape(): void {
  const { panel, isBlank } = useStage.getState();
  if (panel !== undefined || isBlank) set({ panel: undefined, isBlank: false });
  else if (usePage.getState().selection) select(undefined);
  else leaveStage();
}

function stopTime(): void {
  if (useCluster.getState().clock.paused) host().resume();
  else host().pause();
}

function changePace(): void {
  host().setSpeed(after(SPEEDS, useCluster.getState().clock.speed));
}

function toLeader(verb: string): void {
  const leader = leaderName();
  if (leader === undefined) showError('No manager leads now.');
  else void chaos(`${verb} ${leader}`);
}

function fillScreen(): void {
  const asked = document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen?.();
  void asked?.catch(() => showError('The browser keeps its frame: its own key is F11.'));
}

function resize(key: string): void {
  set(({ size }) => ({ size: SIZES[SIZES.indexOf(size) + (key === '-' ? -1 : 1)] ?? size }));
}
