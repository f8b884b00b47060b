/** Evaluates the step's checks whenever the terminals or the cluster change. */
import {
  evaluateStep,
  followCards,
  isIncident,
  isPractice,
  isThrough,
  noteEntered,
  noteFiles,
  notePrinted,
  stepDone,
  type Check,
  type LabCommand,
  type LabProgress,
} from '../../labs';
import { commandFacts } from '../../model';
import { useCluster } from '../state/cluster-store';
import { onEntered, onPrinted } from '../terminal/terminal-session';
import { noteLab } from '../lesson/lab-records';
import {
  isAssigned,
  isBusy,
  isSettingUp,
  noteWork,
  recordProgress,
  useLab,
} from '../lesson/lab-store';
import { checkView } from '../state/check-view';
import { watched } from './repair/trouble-store';
import { onSurvivalTest, survivalResults } from './survival-checks';
import { injectFaults } from './step-clock';
import { forgetStepCommands, stepCommands } from './step-commands';
import { unwrittenFiles } from './step-files';
import { useCommands } from '../state/command-store';

/** Terminal output since the last evaluation, batched so that a flood is read once. */
const printed = new Map<string, string>();
/** Whether there was output since the script checks were last asked for. */
let hasNewOutput = false;
const LOOK_MS = 150;
/** A card should open as soon as a command ends. */
const PROMPT_MS = 20;
const LATER_MS = 1000;
let looking: ReturnType<typeof setTimeout> | undefined;
let dueMs = Infinity;

onSurvivalTest(lookSoon);
onPrinted((node, text) => {
  printed.set(node, (printed.get(node) ?? '') + text);
  lookSoon();
});
onEntered((node, lines) => {
  noteWork();
  // Earlier output doesn't belong to this command.
  if (printed.size > 0 && !isSettingUp(useLab.getState())) evaluateChecks();
  const { lab, progress } = useLab.getState();
  const [step, at] = [lab.steps[progress.step], useCluster.getState().clock.now];
  if (!step) return;
  recordProgress(withFilesChecked(progress, noteEntered(step, progress, { node, lines, at })));
});
useLab.subscribe(({ lab, progress, isForeign, done, assisted }, before) => {
  // Record completion now: many users close the page without pressing Next.
  const isLast = progress.step === lab.steps.length - 1 && !assisted.includes(progress.step);
  if (isForeign || !isLast || progress === before.progress) return;
  if (
    stepDone(lab.steps.at(-1)!, progress) &&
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
  if (traces !== before.traces)
    lookSoon(traces?.at(-1)?.events.at(-1)?.event.kind === 'line-end' ? PROMPT_MS : LOOK_MS);
});
useCluster.subscribe((state, before) => {
  if (state.model !== before.model || state.requests !== before.requests) lookSoon();
  if (state.knownUntil !== before.knownUntil) lookSoon();
  if (!isBusy()) void injectFaults(state.clock.now);
});

/** A command's result counts only once the files above it are known to have been written. */
function withFilesChecked(before: LabProgress, after: LabProgress): LabProgress {
  const { parts = [] } = useLab.getState().lab.steps[after.step] ?? {};
  let progress = after;
  for (const [at, part] of parts.entries()) {
    const isNew = after.runs?.[at] && after.runs[at] !== before.runs?.[at] && !isBusy();
    if (part.kind !== 'command' || !isNew || !parts.slice(0, at).some((each) => 'file' in each))
      continue;
    progress = noteFiles(progress, at, true);
    void checkFiles(part.command, at);
  }
  return progress;
}

async function checkFiles(command: LabCommand, at: number): Promise<void> {
  const asked = entered;
  const files = await unwrittenFiles(useLab.getState().lab, command);
  if (asked !== entered || files.length > 0) return;
  recordProgress(noteFiles(useLab.getState().progress, at, false));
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
  if (isBusy() || isBeforeSetup()) return takePrinted();
  const open = evaluateChecks();
  if (open.length > 0) void askScripts(open, hasNewOutput);
  hasNewOutput = false;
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
  hasNewOutput = true;
  let { progress } = useLab.getState();
  for (const [node, text] of printed) progress = notePrinted(progress, node, text);
  printed.clear();
  recordProgress(progress);
}

/** Evaluates the step's checks, given the exit codes of any scripts. Returns the script checks that still fail. */
export function evaluateChecks(scripts: Readonly<Record<string, number>> = {}): Check[] {
  takePrinted();
  const { lab, progress: before } = useLab.getState();
  const { screens, requests } = checkView();
  const commands = stepCommands();
  const results = { ...scripts, ...survivalResults };
  const followed = withFilesChecked(before, watched(before));
  const checked = evaluateStep(lab, followed, screens, results, requests, commands);
  // The goals that have just been met can vouch for a command.
  if (checked.results.some(({ done }, i) => done && !before.results[i]?.done) && !isGradedPast())
    lookSoon(0);
  const progress = followCards(lab, checked, commands?.map(commandFacts));
  if (progress !== before && !isGradedPast()) recordProgress(progress);
  const { checks = [] } = lab.steps[progress.step] ?? {};
  return checks.filter(
    ({ script, survival }, i) => (script ?? survival) && !progress.results[i]?.done,
  );
}

/** In an assignment, a rewind must not pass a check such as "container web is gone". */
const isGradedPast = () =>
  useCluster.getState().knownUntil !== undefined && isAssigned(useLab.getState());

/** Counts the steps entered, so that a script's late result isn't applied to another step or attempt. */
let entered = 0;

/** Discards the output and the script results that belong to the previous step or attempt. */
export function forgetOutput(): void {
  printed.clear();
  forgetStepCommands();
  entered++;
}

async function askScripts(checks: readonly Check[], isNews: boolean): Promise<void> {
  const asked = entered;
  const { runScripts } = await import('./script-checks');
  const answers = await runScripts(checks, isNews, useLab.getState().isForeign);
  // Too early to run them again. Retry later, in case something has changed.
  if (answers === undefined) return lookSoon(LATER_MS);
  if (asked === entered && !isBusy()) evaluateChecks(answers);
  // A fix can take effect later without any visible change, as when a node rejoins gossip.
  if (isIncident(useLab.getState().lab)) lookSoon(LATER_MS);
}
