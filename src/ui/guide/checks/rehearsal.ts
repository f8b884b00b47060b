/** The open lab's rehearsal. A built-in lab comes with one, and any other is played in a worker of its own. */
import { create } from 'zustand';
import { isLarge } from '../../../api/index.ts';
import type { Lab } from '../../../labs/index.ts';
import {
  needsRehearsal,
  rehearsalFor,
  writtenLab,
  type Rehearsal,
} from '../../../labs/guide/index.ts';
import { storedRehearsal } from '../../../labs/effects/stored.ts';
import { currentLab, DRAFT, useLab } from '../../lab-state/lab-store.ts';
import { readRun } from '../../state/run/read-run.ts';

export const useRehearsal = create<{ readonly lab?: Lab; readonly steps: Rehearsal }>(() => ({
  steps: [],
}));

/** The rehearsal of the lab as it is written, without the learner's choices. */
let written: Rehearsal = [];

/** The steps that have been rehearsed so far. In the others, only printed commands and goals count. */
export function currentRehearsal(): Rehearsal {
  const { lab, isStarted } = useLab.getState();
  if (!isStarted) return [];
  const known = useRehearsal.getState().lab;
  if (known && known !== lab && writtenLab(known) === writtenLab(lab))
    useRehearsal.setState({ lab, steps: rehearsalFor(lab, written) });
  else if (known !== lab) {
    written = [];
    useRehearsal.setState({ lab, steps: [] });
    // A draft changes with every keystroke, and shows all its cards anyway.
    // A lesson without goals gets verdicts instead. Its own run may fail, so it is no model for the learner's.
    const isLesson = lab.source && lab.steps.every(({ checks }) => checks.length === 0);
    if (lab.id !== DRAFT && !isLesson && needsRehearsal(lab))
      follow(writtenLab(lab)).catch(console.warn);
  }
  return useRehearsal.getState().steps;
}

async function follow(lab: Lab): Promise<void> {
  const stored = await storedRehearsal(lab);
  for await (const steps of stored ? [stored] : playInWorker(lab)) {
    if (writtenLab(currentLab()) !== lab) return;
    written = steps;
    useRehearsal.setState({ lab: currentLab(), steps: rehearsalFor(currentLab(), steps) });
  }
}

async function* playInWorker(lab: Lab): AsyncGenerator<Rehearsal> {
  const run = lab.run === undefined ? undefined : readRun(lab.run);
  if (typeof run === 'string' || isLarge(lab.nodes)) return;
  const [{ PageMachines }, { rehearseSteps }] = await Promise.all([
    import('../lab-editor/page-machines.ts'),
    import('../../../labs/writing.ts'),
  ]);
  const cluster = new PageMachines(lab);
  try {
    await cluster.start(run?.run);
    yield* rehearseSteps(lab, cluster);
  } finally {
    await cluster.stop();
  }
}
