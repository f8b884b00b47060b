/**
 * Does the earlier steps of a lab again in a new cluster: the lines of the lab's own solution, typed into
 * the nodes' terminals while virtual time hurries. Lines that only look are left out.
 */
import { create } from 'zustand';
import { solutionOf } from '../../labs';
import { useCluster } from '../state/cluster-store';
import { host } from '../state/cluster';
import { currentLab, moveStep, stepsBefore, useLab } from './lab-store';
import { linesBefore } from './lines-before';
import { HURRY, perform, wordsOf } from './perform';

interface Replay {
  /** Step that it leads to; 0 while nothing is repeated. */
  readonly step: number;
  /** What is being done: "node1: docker swarm init ...". */
  readonly doing: string;
  readonly done: number;
  readonly total: number;
  /** Why it ended early; '' if it did not. */
  readonly trouble: string;
}

const IDLE: Replay = { step: 0, doing: '', done: 0, total: 0, trouble: '' };
export const useReplay = create<Replay>(() => IDLE);

const LOOK_MS = 60;
/** A line that takes longer than this (wall time) is given up. */
const PATIENCE_MS = 60_000;

export function stopReplay(): void {
  useReplay.setState(IDLE);
}

/** Repeats what comes before a step, then goes to it. */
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
    if (performance.now() > end) throw new Error(`it stopped at ${what}`);
    await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
  }
}
