/**
 * One tab's share of the stored work on a lab. A tab replaces only its own run in what is stored, so tabs need no
 * lock, and can't undo each other's work.
 */
import {
  neededRuns,
  passesAmong,
  runsIn,
  withoutRepeats,
  withSharedNotes,
} from '../../../labs/class/index.ts';
import type { Terms, WorkByStep } from '../../../labs/class/index.ts';
import { newId } from '../../runs/kept-run.ts';
import { changeWork, keptRuns, keptWork, type RunWork, type WorkRecord } from './records.ts';

/** How many runs that add nothing are remembered, in case the student returns to one. */
const SPARE_RUNS = 4;

/** The record with these runs. Among runs that got equally far, the first is the one to continue. */
export function recordOf(all: readonly RunWork[], stored: WorkRecord | undefined): WorkRecord {
  const runs = all.map(({ tab, run, steps }) => ({ tab, run, steps }));
  const needed = neededRuns(runs);
  const spare = [
    ...runs.filter((each) => !needed.includes(each)),
    ...(stored?.spare ?? []).filter(({ run }) => !runs.some((each) => each.run === run)),
  ].slice(0, SPARE_RUNS);
  const [first, ...others] = needed;
  return { ...first!, ...(others.length > 0 && { others }), ...(spare.length > 0 && { spare }) };
}

export class TabWork {
  readonly terms: Terms;
  readonly id = newId();
  /** The work in this tab's run. Change it, and then call `save`. */
  steps: WorkByStep;
  /** This tab's run as it was last saved, or the stored run that it started from. */
  private saved: RunWork;

  /** `run` is the ID of the saved run that the tab has opened, if it has one yet. */
  constructor(terms: Terms, run?: string) {
    this.terms = terms;
    const stored = keptWork(terms);
    const known = [...runsIn<RunWork>(stored), ...(stored?.spare ?? [])];
    this.saved = known.find((each) => each.run === run) ?? stored ?? { steps: {} };
    // Another tab may have answered since this run was put aside.
    const isSpare = stored?.spare?.includes(this.saved);
    if (isSpare)
      this.saved = { ...this.saved, steps: withoutRepeats(this.saved.steps, {}, keptRuns(terms)) };
    this.steps = this.saved.steps;
  }

  /** Applies this tab's work to what is stored. Returns whether that changed anything. */
  save(run: string | undefined): boolean {
    const { id, saved, terms } = this;
    const isFirst = saved.tab !== id;
    // A reload takes the place of the page before it.
    const isOwn = (each: RunWork) =>
      each.tab === id || (isFirst && each.tab === saved.tab && each.run === run);
    const ownAmong = (runs: readonly RunWork[]): RunWork => {
      const others = runs.filter((each) => !isOwn(each));
      const own = withSharedNotes(withoutRepeats(steps, saved.steps, others), others);
      return { tab: id, run: run ?? saved.run, steps: own };
    };
    const { steps } = this;
    this.saved = ownAmong(keptRuns(terms));
    this.steps = this.saved.steps;
    const hasChanged = JSON.stringify(this.saved) !== JSON.stringify(saved);
    return changeWork(terms, (stored, isAbsent) => {
      // Another tab has removed the work, or set it aside.
      if (isAbsent && !isFirst) return undefined;
      const runs = runsIn<RunWork>(stored);
      const own = ownAmong(runs);
      if (hasChanged) return recordOf([own, ...runs.filter((each) => !isOwn(each))], stored);
      if (runs.some(isOwn)) return undefined;
      // Two tabs can write at the same instant. Each then adds its run again, unless that has become needless.
      return neededRuns([...runs, own]).includes(own)
        ? recordOf([...runs, own], stored)
        : undefined;
    });
  }

  /** Whether another tab's run got further. */
  get isBehind(): boolean {
    const [first, ...others] = keptRuns(this.terms);
    if (!first || first.tab === this.id) return false;
    const runs = [first, ...others];
    return passesAmong(first, runs) > passesAmong(this, runs);
  }
}
