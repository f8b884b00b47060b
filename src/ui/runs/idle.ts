/**
 * Idle pause. The cluster pauses after an hour without input, because a night of `watch` would take minutes to
 * replay. The next key or click resumes it.
 */
import { create } from 'zustand';
import { host } from '../state/cluster.ts';
import { useCluster } from '../state/cluster-store.ts';
import { everyWhileActive } from '../state/while-active.ts';

const IDLE_MS = 3_600_000;
const LOOK_MS = 30_000;
const SIGNS = ['pointerdown', 'pointermove', 'wheel', 'keydown'] as const;

interface IdleState {
  readonly isIdle: boolean;
  /** The user has turned the idle pause off. */
  readonly runsAlways: boolean;
}

export const useIdle = create<IdleState>(() => ({ isIdle: false, runsAlways: false }));

let seenAt = 0;

export function watchForPeople(): void {
  seenAt = Date.now();
  for (const sign of SIGNS) {
    addEventListener(sign, (event) => notePerson(sign, event.target), {
      capture: true,
      passive: true,
    });
  }
  everyWhileActive(LOOK_MS, () => {
    const { paused } = useCluster.getState().clock;
    const { isIdle, runsAlways } = useIdle.getState();
    if (isIdle || runsAlways || paused || Date.now() - seenAt < IDLE_MS) return;
    host().pause();
    useIdle.setState({ isIdle: true });
  });
}

function notePerson(sign: (typeof SIGNS)[number], target: EventTarget | null): void {
  seenAt = Date.now();
  // The notice's own button handles this.
  if (target instanceof Element && target.closest('.run-line')) return;
  // Moving the mouse does not resume: the user may want to look at the paused state.
  if (!useIdle.getState().isIdle || (sign !== 'keydown' && sign !== 'pointerdown')) return;
  useIdle.setState({ isIdle: false });
  host().resume();
}

export function keepRunning(): void {
  useIdle.setState({ isIdle: false, runsAlways: true });
  host().resume();
}
