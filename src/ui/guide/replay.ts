/**
 * Replays a lab's earlier steps on a new cluster by typing its solution into the terminals at high speed. Read-only
 * commands are skipped.
 */
import { create } from 'zustand';
import { solutionOf } from '../../labs';
import { useCluster } from '../state/cluster-store';
import { host } from '../state/cluster';
import { currentLab, moveStep, stepsBefore, useLab } from './lab-store';
import { linesBefore } from './lines-before';
import { HURRY, perform, wordsOf } from './perform';

interface Replay {
  /** The target step, or 0 when no replay is running. */
  readonly step: number;
  /** The current line, such as "node1: docker swarm init ...". */
  readonly doing: string;
  readonly done: number;
  readonly total: number;
  /** The error that ended it, or ''. */
  readonly trouble: string;
}

const IDLE: Replay = { step: 0, doing: '', done: 0, total: 0, trouble: '' };
export const useReplay = create<Replay>(() => IDLE);

const LOOK_MS = 60;
/** The timeout for each line, in wall time. */
const PATIENCE_MS = 60_000;

export function stopReplay(): void {
  useReplay.setState(IDLE);
}

/** Replays the steps before `step`, then goes to it. */
export async function replayTo(step: number): Promise<void> {
  const { steps } = currentLab();
  const prepares = (at: number) => steps[at]!.setup.length > 0;
  const lines = linesBefore(step, solutionOf(currentLab()), prepares);
  const { speed } = useCluster.getState().clock;
  useReplay.setState({ step, doing: '', done: 0, total: lines.length, trouble: '' });
  host().resume();
  host().setSpeed(HURRY);
  try {
    for (const [done, line] of lines.entries()) {
      if (useReplay.getState().step !== step) return;
      useReplay.setState({ doing: wordsOf(line), done });
      await perform(line, until);
    }
    stopReplay();
    moveStep(step);
    useLab.setState({ done: stepsBefore(step) });
  } catch (error) {
    const trouble = error instanceof Error ? error.message : String(error);
    useReplay.setState({ step: 0, trouble });
  } finally {
    host().setSpeed(speed);
  }
}

async function until(holds: () => boolean, what: string): Promise<void> {
  const end = performance.now() + PATIENCE_MS;
  while (!holds()) {
    if (useReplay.getState().step === 0) return;
    if (performance.now() > end) throw new Error(`it timed out at “${what}”`);
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
  }
}
