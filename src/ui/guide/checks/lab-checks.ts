/**
 * The page's side of the guide (labs/guide/guide.ts): it observes the run, and reads and runs
 * what the guide asks for.
 */
import {
  isIncident,
  isPractice,
  isThrough,
  noteEntered,
  notePrinted,
  openQuestionIn,
  stepDone,
  type Check,
  type LabView,
} from '../../../labs/index.ts';
import {
  guide,
  NEW_GUIDE,
  survey,
  type Guidance,
  type Observation,
} from '../../../labs/guide/index.ts';
import type { ClusterModel } from '../../../model/index.ts';
import { host, simulated } from '../../state/cluster.ts';
import { onFileWritten } from '../../terminal/editor/machine-files.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { onEntered, onPrinted } from '../../terminal/terminal-session.ts';
import { noteLab } from '../../lab-state/lab-records.ts';
import {
  isAssigned,
  isBusy,
  isSettingUp,
  noteWork,
  recordProgress,
  useLab,
} from '../../lab-state/lab-store.ts';
import { noteScriptsRun, workStamp } from './goal-store.ts';
import { beginAttempt, recordGuide, useGuide } from './guide-store.ts';
import { connectJudging } from './judging.ts';
import { observation } from './observation.ts';
import { useRehearsal } from './rehearsal.ts';
import { onSurvivalTest, survivalResults } from './survival-checks.ts';
import { injectFaults } from '../steps/step-clock.ts';
import { forgetStepCommands } from '../steps/step-commands.ts';
import { useWritten } from '../steps/step-files.ts';
import { forgetPoints, notePoint, noteTraces } from '../undo/undo-points.ts';
import { useCommands } from '../../state/command-store.ts';

/** Terminal output since the last evaluation, batched so that a flood is read once. */
const printed = new Map<string, string>();
/** Whether there was output, or a node or a task came or went, since the script checks were last asked for. */
let hasNews = false;
const LOOK_MS = 150;
/** A card should open as soon as a command ends. */
const PROMPT_MS = 20;
const SETTLING_MS = 500;
const LATER_MS = 1000;
const RETRY_MS = 5000;
let looking: ReturnType<typeof setTimeout> | undefined;
let dueMs = Infinity;

/** What belongs to one attempt at a step. A late answer goes to its own attempt, and so not to another. */
const freshAttempt = () => ({
  editedAt: -1,
  survey: undefined as Observation['survey'],
  reading: undefined as Promise<void> | undefined,
  /** The stamp for which the scripts were last run again, or 'running'. */
  rechecked: '',
  /** The guide's state if the step isn't the furthest. */
  revisit: NEW_GUIDE,
});
let attempt = freshAttempt();

connectJudging({ lookSoon, forgetOutput, beginAttempt });
onSurvivalTest(lookSoon);
onFileWritten(noteEdit);
useWritten.subscribe(noteEdit);
useRehearsal.subscribe(() => lookSoon());
onPrinted((node, text) => {
  printed.set(node, (printed.get(node) ?? '') + text);
  lookSoon();
});
onEntered((node, lines) => {
  // Earlier output doesn't belong to this command.
  if (printed.size > 0 && !isSettingUp(useLab.getState())) evaluateChecks();
  notePoint();
  noteWork();
  const { lab, progress } = useLab.getState();
  const step = lab.steps[progress.step];
  const at = useCluster.getState().clock.now;
  if (!step) return;
  recordProgress(noteEntered(step, progress, { node, lines, at }));
});
useLab.subscribe(({ lab, progress, isForeign, done, assisted }, before) => {
  // Record completion now: many users close the page without pressing Next.
  const last = lab.steps.findLastIndex((step) => !openQuestionIn(step));
  const isLast = progress.step === last && !assisted.includes(last);
  if (isForeign || !isLast || progress === before.progress) return;
  if (
    stepDone(lab.steps[last]!, progress) &&
    isThrough(lab, [...new Set([...done, progress.step])])
  )
    noteLab(lab.id, { isDone: true, steps: lab.steps.length });
});
useLab.subscribe((state, before) => {
  if (isBusy(before) && !isBusy(state)) lookSoon();
  // An answer opens the next card, even if nothing happens in the cluster.
  if (state.progress.answered.length > before.progress.answered.length) lookSoon();
});
useCommands.subscribe(({ traces }, before) => {
  if (traces === before.traces) return;
  noteTraces();
  lookSoon(traces?.at(-1)?.events.at(-1)?.event.kind === 'line-end' ? PROMPT_MS : LOOK_MS);
});
useCluster.subscribe((state, before) => {
  hasNews ||= state.model !== before.model && standingOf(state.model) !== standingOf(before.model);
  if (state.model !== before.model || state.requests !== before.requests) lookSoon();
  if (state.knownUntil !== before.knownUntil) lookSoon();
  if (!isBusy()) void injectFaults(state.clock.now);
});

/** What changes without a command, long after a fault. */
function standingOf({ nodes, services }: ClusterModel): string {
  return [nodes.filter(({ isDown }) => isDown).length, ...services.map((s) => s.running)].join();
}

function noteEdit(): void {
  // Two edits can share one instant while the clock is paused.
  attempt.editedAt = Math.max(useCluster.getState().clock.now, attempt.editedAt + 1);
  lookSoon(0);
}

/** Reevaluates the checks as if there were new output, after script permissions change. */
export function refresh(): void {
  printed.set('node1', printed.get('node1') ?? '');
  lookSoon();
}

export function lookSoon(afterMs = LOOK_MS): void {
  if (performance.now() + afterMs >= dueMs) return;
  dueMs = performance.now() + afterMs;
  clearTimeout(looking);
  looking = setTimeout(() => {
    dueMs = Infinity;
    look();
  }, afterMs);
}

function look(): void {
  // What a drill does to the cluster isn't the learner's work.
  if (isBusy() || isBeforeSetup() || useLab.getState().happening) return takePrinted();
  const guidance = consult();
  if (guidance.scripts.length > 0) void askScripts(guidance.scripts, hasNews);
  hasNews = false;
  const isNew = ![guidance.stamp, 'running'].includes(attempt.rechecked);
  if (isNew && guidance.rechecks.length > 0) void recheck(guidance);
  if (guidance.isSettling) lookSoon(SETTLING_MS);
}

/** The check of an incident or a practice task could pass before its setup has run, also after a rewind. */
function isBeforeSetup(): boolean {
  const { lab, preparation, starts } = useLab.getState();
  const { clock, knownUntil } = useCluster.getState();
  const isRewound = knownUntil !== undefined && clock.now < (starts[0]?.at ?? 0);
  return (isIncident(lab) || isPractice(lab)) && (preparation !== undefined || isRewound);
}

function takePrinted(): void {
  if (printed.size === 0) return;
  hasNews = true;
  let { progress } = useLab.getState();
  for (const [node, text] of printed) progress = notePrinted(progress, node, text);
  printed.clear();
  recordProgress(progress);
}

function consult(scripts: LabView['scripts'] = {}): Guidance {
  takePrinted();
  const { isStarted, preparation } = useLab.getState();
  // The lab's run says nothing about a cluster that isn't set up, or about the past.
  const isAtWork = isStarted && !preparation && useCluster.getState().knownUntil === undefined;
  const { editedAt, survey: read, revisit } = attempt;
  const seen = { ...observation({ ...scripts, ...survivalResults }), editedAt };
  const before = seen.isRevisit ? revisit : useGuide.getState();
  const guidance = guide(before, { ...seen, survey: isAtWork ? read : undefined });
  if (guidance.progress !== seen.progress && !isGradedPast()) recordProgress(guidance.progress);
  if (!isAtWork) return { ...guidance, rechecks: [] };
  if (seen.isRevisit) attempt.revisit = guidance.state;
  else recordGuide(guidance.state);
  if (guidance.reads.length > 0) attempt.reading ??= readObjects(guidance, seen);
  return guidance;
}

async function readObjects({ reads, stamp }: Guidance, { view }: Pick<Observation, 'view'>) {
  const own = attempt;
  const objects = await survey(reads, view, host().look.bind(host()));
  const clock = host().can.pacing ? await simulated().clock() : undefined;
  own.survey = { stamp, objects, at: clock?.now };
  own.reading = undefined;
  if (own !== attempt || isSettingUp(useLab.getState())) return;
  if (isBusy()) consult();
  else look();
}

/** Evaluates the step's checks, given the results of any scripts. Returns the script checks that still fail. */
export const evaluateChecks = (scripts?: LabView['scripts']): readonly Check[] =>
  consult(scripts).scripts;

/** Resolves once the guide has judged what is known now. */
export async function settled(): Promise<void> {
  if (!isBusy() && !isBeforeSetup()) consult();
  await attempt.reading;
}

/** Judges the step at once, including the assumptions that are scripts. */
export async function inspect(): Promise<void> {
  await recheck(consult());
  while (attempt.reading) await attempt.reading;
}

/** A script needs a copy of the cluster, so these run only after a change, or while one of them fails. */
async function recheck({ rechecks, stamp }: Guidance): Promise<void> {
  const own = attempt;
  own.rechecked = 'running';
  const { exitCodesOf } = await import('./script-checks.ts');
  const results = await exitCodesOf(rechecks, useLab.getState().isForeign).catch(() => ({}));
  own.rechecked = stamp;
  if (own !== attempt) return;
  consult(results);
  lookSoon();
  if (Object.values(results).every((result) => result === 0)) return;
  setTimeout(() => {
    if (own.rechecked === stamp) own.rechecked = '';
    lookSoon();
  }, RETRY_MS);
}

/** In an assignment, a rewind must not pass a check such as "container web is gone". */
const isGradedPast = () =>
  useCluster.getState().knownUntil !== undefined && isAssigned(useLab.getState());

/** Discards the output and the script results that belong to the previous step or attempt. */
function forgetOutput(): void {
  forgetReadings();
  forgetStepCommands();
  forgetPoints();
}

/** The same after an Undo, which leaves the step's earlier commands in place. */
export function forgetReadings(): void {
  printed.clear();
  attempt = freshAttempt();
}

async function askScripts(checks: readonly Check[], isNews: boolean): Promise<void> {
  const asked = attempt;
  const stamp = workStamp();
  const { runScripts } = await import('./script-checks.ts');
  const answers = await runScripts(checks, isNews, useLab.getState().isForeign);
  // Too early to run them again. Retry later, in case something has changed.
  if (answers === undefined) return lookSoon(LATER_MS);
  if (asked === attempt && !isBusy()) evaluateChecks(answers);
  noteScriptsRun(stamp);
  // A fix can take effect later without any visible change, as when a node rejoins gossip.
  if (isIncident(useLab.getState().lab)) lookSoon(LATER_MS);
}
