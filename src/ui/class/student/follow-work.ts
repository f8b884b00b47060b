/** Records and stores a student's work while a lab of an assignment is open. */
import { MAX_TRACES } from '../../../api';
import { NOT_YET, type LabProgress } from '../../../labs';
import { filesDigest, termsIn, withFaults, type Part, type WorkByStep } from '../../../labs/class';
import { commandFacts } from '../../../model';
import { labToSave, restoreLab } from '../../guide/setup/lab-loading';
import { prepareStep } from '../../guide/steps/lab-steps';
import { isBusy, rewindWork, useLab, type LabState } from '../../lab-state/lab-store';
import { currentRun } from '../../runs/go-on';
import { useCluster } from '../../state/cluster-store';
import { useCommands } from '../../state/command-store';
import { usePage } from '../../state/page-store';
import { useBranches } from '../../state/branches';
import { recordSteps, type LabRecord } from '../record-steps';
import { isOpenPart, noteRevision, takeAssignment, useDesk } from './desk-store';
import { faultsIn } from './exam-faults';
import { keepWork, keptAssignment, keptWork, passesIn } from './records';

/** The open lab's record. Each tab has its own, because each has its own run. */
let open: { files: unknown; record: LabRecord | undefined } | undefined;
let isBehind = false;
const compared = new WeakSet<Part>();

/** Whether the stored work on the open lab got further than this tab's run. */
export const isOutdated = (): boolean => isBehind;

export function followWork(): void {
  // Wait until the other listeners have seen the change.
  const correctSoon = () => queueMicrotask(showCorrection);
  useDesk.subscribe(correctSoon);
  useLab.subscribe(correctSoon);
  useCluster.subscribe(({ clock, knownUntil }, before) => {
    if (knownUntil === undefined && before.knownUntil !== undefined && !isBusy())
      undoAfter(clock.now);
  });
  useBranches.subscribe(({ ways }, before) => {
    const branch = ways.at(-1);
    if (branch && branch !== before.ways.at(-1)) undoAfter(branch.leftAt);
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
  if (!useDesk.getState().assignment && useDesk.getState().trouble === '')
    takeAssignment(assignment);
  let kept = '';
  return {
    steps: keptWork(terms)?.steps ?? {},
    updated() {
      // The student has looked at another assignment, and returned to this lab.
      const isBack =
        usePage.getState().desk === 'closed' && useDesk.getState().assignment?.id !== terms.id;
      if (isBack) takeAssignment(keptAssignment(terms.id) ?? assignment);
      if (assignment.exam) this.steps = withOpenFaults(this.steps);
      const stored = keptWork(terms);
      const next = { run: currentRun() ?? stored?.run, steps: this.steps };
      const text = JSON.stringify(next);
      // An older tab, or an older copy of the run, must not replace work that got further.
      isBehind = !!stored && stored.run !== currentRun() && passesIn(stored) > passesIn(next);
      if (text === kept || isBehind) return;
      kept = text;
      keepWork(terms, next);
      noteRevision();
    },
  };
}

function withOpenFaults(steps: WorkByStep): WorkByStep {
  const { traces } = useCommands.getState();
  // A look at the past lacks the later commands.
  if (!traces || useCluster.getState().knownUntil !== undefined) return steps;
  const knownFrom = traces.length < MAX_TRACES ? 0 : commandFacts(traces[0]!).at;
  return withFaults(steps, faultsIn(traces, steps), knownFrom);
}

/** Shows a teacher's correction in the open lab, and keeps the cluster and the progress. */
function showCorrection(): void {
  const part = useDesk.getState().parts.find(isOpenPart);
  const { files } = useLab.getState();
  if (!part || !files || isBusy() || compared.has(part)) return;
  compared.add(part);
  if (filesDigest(files) !== filesDigest(part.files))
    restoreLab({ ...labToSave(), files: part.files });
}

/**
 * The run has lost its part after `cut`. Whatever the grader would have confirmed in that part must be done again.
 */
function undoAfter(cut: number): void {
  const { lab, progress, visited, done, prepared, starts, awaitsRun } = useLab.getState();
  if (!open?.record || awaitsRun) return;
  const { steps } = open.record;
  const undo = (each: LabProgress): LabProgress => {
    const { passedAt = [], answers = {} } = steps[each.step] ?? {};
    const isLater = (check: number) => (passedAt[check] ?? 0) > cut;
    // Only an answer that is compared with a command's output depends on the cluster.
    const isStale = (i: number) => {
      const part = lab.steps[each.step]!.parts[i]!;
      return part.kind === 'question' && part.question.asks && (answers[i]?.at ?? 0) > cut;
    };
    if (!passedAt.some((_, i) => isLater(i)) && !each.answered.some(isStale)) return each;
    const answered = each.answered.filter((i) => !isStale(i));
    const given = Object.entries(each.given ?? {}).filter(([i]) => answered.includes(Number(i)));
    const results = each.results.map((result, i) => (isLater(i) ? NOT_YET : result));
    return { ...each, results, answered, given: Object.fromEntries(given), printed: {} };
  };
  const isKept = (each: LabProgress | undefined) => !each || undo(each) === each;
  const hasStarted = (step: number) => (starts[Math.max(0, step)]?.at ?? 0) <= cut;
  rewindWork({
    progress: undo(progress),
    visited: Object.fromEntries(Object.values(visited).map((each) => [each.step, undo(each)])),
    done: done.filter((step) => isKept(step === progress.step ? progress : visited[step])),
    prepared: prepared.filter(hasStarted),
    starts: Object.fromEntries(Object.entries(starts).filter(([step]) => hasStarted(Number(step)))),
  });
  if (!isBusy()) prepareStep();
}
