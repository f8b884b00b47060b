/** Records and stores a student's work while a lab of an assignment is open. */
import { NOT_YET, type LabProgress } from '../../../labs';
import { termsIn } from '../../../labs/class';
import { isBusy, useLab, type LabState } from '../../guide/lab-store';
import { currentRun } from '../../runs/go-on';
import { useCluster } from '../../state/cluster-store';
import { recordSteps, type LabRecord } from '../record-steps';
import { takeAssignment, useDesk } from './desk-store';
import { keepWork, keptAssignment, keptWork } from './records';

/** The open lab's record. Each tab has its own, because each has its own run. */
let open: { files: unknown; record: LabRecord | undefined } | undefined;

export function followWork(): void {
  useCluster.subscribe(({ clock, knownUntil }, before) => {
    if (knownUntil === undefined && before.knownUntil !== undefined) undoPassesAfter(clock.now);
  });
  recordSteps(({ files }) => {
    if (!open || open.files !== files) open = { files, record: begin(files) };
    return open.record;
  });
}

function begin(files: LabState['files']): LabRecord | undefined {
  const terms = termsIn(files);
  const assignment = terms && keptAssignment(terms.id);
  if (!assignment) return undefined;
  if (!useDesk.getState().assignment) takeAssignment(assignment);
  let kept = '';
  return {
    steps: keptWork(terms)?.steps ?? {},
    updated() {
      const next = { run: currentRun() ?? keptWork(terms)?.run, steps: this.steps };
      const text = JSON.stringify(next);
      if (text === kept) return;
      kept = text;
      keepWork(terms, next);
      useDesk.setState(({ revision }) => ({ revision: revision + 1 }));
    },
  };
}

/** New input after a rewind discards the run's later part, which was the proof of the checks that passed in it. */
function undoPassesAfter(now: number): void {
  const { progress, visited, done } = useLab.getState();
  if (!open?.record || isBusy()) return;
  const { steps } = open.record;
  const isLater = (step: number, check: number) => (steps[step]?.passedAt[check] ?? 0) > now;
  const isUndone = (step: number) => steps[step]?.passedAt.some((_, i) => isLater(step, i));
  const undo = (each: LabProgress): LabProgress => {
    const results = each.results.map((result, i) => (isLater(each.step, i) ? NOT_YET : result));
    return isUndone(each.step) ? { ...each, results, printed: {} } : each;
  };
  useLab.setState({
    progress: undo(progress),
    visited: Object.fromEntries(Object.values(visited).map((each) => [each.step, undo(each)])),
    done: done.filter((step) => !isUndone(step)),
  });
}
