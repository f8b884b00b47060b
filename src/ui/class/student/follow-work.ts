/** Records and stores a student's work while a lab of an assignment is open. */
import { MAX_TRACES } from '../../../api/index.ts';
import { NOT_YET, type LabProgress } from '../../../labs/index.ts';
import { filesDigest, termsIn, withFaults, withShared } from '../../../labs/class/index.ts';
import type { Part, WorkByStep } from '../../../labs/class/index.ts';
import { commandFacts } from '../../../model/index.ts';
import { labToSave, restoreLab } from '../../guide/setup/lab-loading.ts';
import { prepareStep } from '../../guide/steps/lab-steps.ts';
import { answerQuestion, isBusy, rewindWork, useLab } from '../../lab-state/lab-store.ts';
import type { LabState } from '../../lab-state/lab-store.ts';
import { keepInAssignment } from '../../lab-state/written-store.ts';
import { currentRun } from '../../runs/go-on.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { usePage } from '../../state/page-store.ts';
import { useBranches } from '../../state/branches.ts';
import { saveUnusedRun } from '../../state/run/change-run.ts';
import { openTabRun } from '../../state/run/tab-run.ts';
import { recordNow, recordSteps, type LabRecord } from '../record-steps.ts';
import { isOpenPart, noteRevision, takeAssignment, useDesk } from './desk-store.ts';
import { faultsIn } from './exam-faults.ts';
import { followRecords, read } from './record-storage.ts';
import { ASSIGNMENT, keptAssignment, keptName, keptRuns } from './records.ts';
import { TabWork } from './tab-work.ts';
import { answerPlace } from './written-answers.ts';

/** The open lab's record. Each tab has its own, because each has its own run. */
let open: { files: unknown; record: (TabWork & LabRecord) | undefined } | undefined;
/** The assignment's stored text when this tab last followed the others. */
let followedText: string | undefined;
const compared = new WeakSet<Part>();

/** This tab's work, while a lab of an assignment is open. */
export const openWork = (): TabWork | undefined =>
  open?.files === useLab.getState().files ? open?.record : undefined;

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
  followRecords(followOtherTabs);
  recordSteps(({ files }) => {
    if (!open || open.files !== files) open = { files, record: begin(files) };
    return open.record;
  });
}

function begin(files: LabState['files']): (TabWork & LabRecord) | undefined {
  const terms = termsIn(files);
  const assignment = terms && keptAssignment(terms.id);
  if (!assignment) return undefined;
  if (!useDesk.getState().assignment && useDesk.getState().trouble === '')
    takeAssignment(assignment);
  const work = new TabWork(terms, currentRun());
  const updated = () => {
    // The student has looked at another assignment, and returned to this lab.
    const isBack =
      usePage.getState().desk === 'closed' && useDesk.getState().assignment?.id !== terms.id;
    const kept = isBack && keptAssignment(terms.id);
    if (kept) takeAssignment(kept);
    if (assignment.exam) work.steps = withOpenFaults(work.steps);
    if (work.save(currentRun())) {
      noteRevision();
      // The tab that this one has copied its run from may reset it.
      if (currentRun() === undefined) void saveUnusedRun();
    }
    showAnswers(work);
    keepInAssignment((step) =>
      work === openWork() ? answerPlace(assignment, work, step) : undefined,
    );
  };
  return Object.assign(work, { updated });
}

/** Shows the answers that were given in another tab, and an exam's final answers after a reset. */
function showAnswers({ terms, steps, id }: TabWork): void {
  const { lab, progress } = useLab.getState();
  const others = keptRuns(terms).filter(({ tab }) => tab !== id);
  const { answers = {} } = withShared(steps, others, lab.isExam)[progress.step] ?? {};
  for (const [part, { first, given }] of Object.entries(answers)) {
    const index = Number(part);
    const isQuestion = lab.steps[progress.step]?.parts[index]?.kind === 'question';
    const answer = lab.isExam ? first : isQuestion ? given : undefined;
    if (answer !== undefined && !useLab.getState().progress.answered.includes(index))
      answerQuestion(index, { answer, isRight: true });
  }
}

/** Takes another tab's changes: to the work, the name or the assignment. */
function followOtherTabs(): void {
  const { assignment, name } = useDesk.getState();
  if (!assignment) return;
  const { id } = assignment;
  const text = read(ASSIGNMENT + id);
  // The student has removed it from this browser.
  if (text === undefined) return openTabRun('fresh');
  if (keptName(id) !== name || text !== followedText) takeAssignment(assignment);
  followedText = text;
  recordNow();
  noteRevision();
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
