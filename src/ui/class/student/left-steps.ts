/**
 * Credit for the steps of an assignment that the student has left. The guide judges only the step on the screen,
 * but a command can reach its goal later. A setup or the guide's own solution earns the student nothing.
 */
import { areMet, isAttempt, isByLearner, isPlayed } from '../../../labs/index.ts';
import { notePrinted, SETTLE_US, type LabProgress, type Check } from '../../../labs/index.ts';
import { failingText, stepAt } from '../../../labs/class/index.ts';
import { isAboutTerminal } from '../../../labs/format/check.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { commandFacts, type CommandFacts } from '../../../model/index.ts';
import { evaluateLeftStep } from '../../guide/checks/left-goals.ts';
import { connectOwnWork } from '../../guide/solutions/own-work.ts';
import { fastForward, resumeClock } from '../../guide/solutions/pace.ts';
import { creditStep, isBusy, useLab } from '../../lab-state/lab-store.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { useCommands } from '../../state/command-store.ts';
import { onPrinted } from '../../terminal/terminal-session.ts';
import { openWork } from './follow-work.ts';
import type { TabWork } from './tab-work.ts';

const LOOK_MS = 300;
/** A script needs a copy of the cluster, so the next look waits this many times as long as the last one took. */
const REST = 4;
/** The page's clock lags, so a step can seem to start just before the previous step's last command. */
const LAG_US = 2 * SECOND_US;
/** How long a command that has ended may still be taking effect, as with `--detach`. */
const AFTERMATH_US = 10 * SECOND_US;
/** A command that runs longer, such as `docker logs -f`, may never end. */
const ENDLESS_US = 180 * SECOND_US;

/** What is known of a step since the cluster was last set up or rewound. */
interface Watch {
  /** Only its terminal output is used. */
  output: LabProgress;
  /** When its goals were last seen unmet. */
  unmetAt?: number;
  /** When its scripts last ran. */
  triedAt?: number;
}

let watches = new Map<number, Watch>();
const printed = new Map<string, string>();
let looking: ReturnType<typeof setTimeout> | undefined;
let pauseMs = LOOK_MS;

const now = () => useCluster.getState().clock.now;
const isPast = () => useCluster.getState().knownUntil !== undefined;

export function followLeftSteps(): void {
  connectOwnWork(awaitCommands);
  onPrinted((node, text) => {
    if (!openWork() || isPast()) return;
    printed.set(node, (printed.get(node) ?? '') + text);
    lookSoon();
  });
  useCommands.subscribe(lookSoon);
  useCluster.subscribe(({ model, requests }, before) => {
    if (model !== before.model || requests !== before.requests) lookSoon();
  });
  useLab.subscribe((state, before) => {
    const isFresh = isBusy(before) && !isBusy(state);
    if (!isFresh && state.progress.step === before.progress.step) return;
    takePrinted();
    if (isFresh) watches = new Map();
    watchOf(state.progress);
    lookSoon();
  });
  watchOf(useLab.getState().progress);
}

function watchOf(progress: LabProgress): Watch {
  const watch = watches.get(progress.step) ?? { output: { ...progress, runs: {} } };
  watches.set(progress.step, watch);
  return watch;
}

function takePrinted(): void {
  for (const [node, text] of printed)
    for (const watch of watches.values()) watch.output = notePrinted(watch.output, node, text);
  printed.clear();
}

function lookSoon(): void {
  if (looking !== undefined || !openWork()) return;
  looking = setTimeout(() => {
    const startMs = performance.now();
    const isDue = isBusy() ? Promise.resolve(takePrinted()) : judgeLeftSteps();
    void isDue
      .catch(() => undefined)
      .then((hasScripts) => {
        pauseMs = Math.max(LOOK_MS, REST * (performance.now() - startMs));
        looking = undefined;
        if (hasScripts) lookSoon();
      });
  }, pauseMs);
}

/** The student's commands since the guide last set up or solved a step, each with the steps it may belong to. */
function ownCommands({ steps }: TabWork) {
  const { lab, assisted, starts } = useLab.getState();
  const floor = Math.max(
    Object.values(starts)[0]?.at ?? 0,
    ...lab.steps.map(({ setup }, i) => (setup.length > 0 ? (starts[i]?.at ?? 0) : 0)),
    ...assisted.map((step) => steps[step]?.startedAt ?? 0),
  );
  return (useCommands.getState().traces ?? []).map(commandFacts).flatMap((facts) => {
    if (!isByLearner(facts) || facts.at < floor) return [];
    const places = [facts.at, Math.max(floor, facts.at - LAG_US)].map((at) => stepAt(steps, at));
    return assisted.includes(places[0]!) ? [] : { facts, places };
  });
}

type OwnCommand = ReturnType<typeof ownCommands>[number];

const commandsIn = (commands: readonly OwnCommand[], step: number) =>
  commands.flatMap(({ facts, places }) => (places.includes(step) ? facts : []));

/** When a command ended, or is no longer waited for. A fault that was injected by mouse ends at once. */
const endOf = ({ isTyped, endedAt, at }: CommandFacts) =>
  isTyped ? (endedAt ?? at + ENDLESS_US) : at;

/** The steps that the student has opened and left with a goal unmet. */
function leftSteps({ steps }: TabWork): LabProgress[] {
  const { visited, assisted } = useLab.getState();
  return Object.values(visited).filter(
    (each) => steps[each.step] && !areMet(each) && !assisted.includes(each.step),
  );
}

/** Resolves to whether a script must be tried again later. */
async function judgeLeftSteps(): Promise<boolean> {
  takePrinted();
  const work = openWork();
  const left = work && !isPast() ? leftSteps(work) : [];
  if (!work || left.length === 0) return false;
  const commands = ownCommands(work);
  let hasScripts = false;
  for (const progress of left) {
    const tried = commandsIn(commands, progress.step);
    if (tried.length === 0) judgeSkipped(work, progress, commands);
    else hasScripts = (await judgeTried(work, progress, tried)) || hasScripts;
  }
  return hasScripts;
}

function goalsOf(work: TabWork, progress: LabProgress, exitCodes?: Record<string, number>) {
  const { startedAt } = work.steps[progress.step]!;
  return evaluateLeftStep(progress, startedAt, watchOf(progress).output.printed, exitCodes);
}

const unmetIn = ({ step, results }: LabProgress) =>
  useLab.getState().lab.steps[step]!.checks.filter((_, i) => !results[i]!.done);

const isScripted = (check: Check) => !!check.script || isPlayed(check);

/** A step in which the student has entered a command is judged as if it were still open. */
async function judgeTried(work: TabWork, before: LabProgress, tried: readonly CommandFacts[]) {
  const progress = credit(work, before, goalsOf(work, before));
  const watch = watchOf(progress);
  const scripts = unmetIn(progress).filter(isScripted);
  const settledAt = Math.max(...tried.map(endOf)) + SETTLE_US;
  const isTried = watch.triedAt !== undefined && watch.triedAt > settledAt;
  if (scripts.length === 0 || isTried) return false;
  if (watch.triedAt === now()) return true;
  watch.triedAt = now();
  const { exitCodesOf } = await import('../../guide/checks/script-checks.ts');
  const codes = await exitCodesOf(scripts, true);
  // The student may have returned to the step, or reset it.
  const isSame =
    watches.get(progress.step) === watch && useLab.getState().visited[progress.step] === progress;
  if (isSame && !isPast()) credit(work, progress, goalsOf(work, progress, codes));
  return true;
}

/** Any other step counts once the student's own later work makes all its goals true in the cluster. */
function judgeSkipped(work: TabWork, progress: LabProgress, commands: readonly OwnCommand[]): void {
  if (unmetIn(progress).some((check) => isScripted(check) || isAboutTerminal(check))) return;
  const watch = watchOf(progress);
  const { unmetAt = Infinity } = watch;
  const judged = goalsOf(work, progress);
  if (!areMet(judged)) watch.unmetAt = now();
  else if (commands.some(({ facts }) => isAttempt(facts) && endOf(facts) + SETTLE_US > unmetAt))
    credit(work, progress, judged);
}

/** Records the goals that have passed since `before`. Returns the step's progress. */
function credit(work: TabWork, before: LabProgress, judged: LabProgress): LabProgress {
  const { step, results } = judged;
  if (results.every(({ done }, i) => done === before.results[i]!.done)) return before;
  const [unmet] = unmetIn(judged);
  const failing =
    unmet &&
    failingText(
      unmet,
      results.find(({ done }) => !done)!,
    );
  work.steps = { ...work.steps, [step]: { ...work.steps[step]!, failing } };
  creditStep(judged);
  return judged;
}

/**
 * Fast-forwards until the student's commands have reached their steps' goals, or have had the time to. The
 * cluster stays paused.
 */
async function awaitCommands(): Promise<void> {
  const work = openWork();
  if (!work || isPast()) return;
  const unmetSteps = () => {
    const { progress, preparation } = useLab.getState();
    return [...leftSteps(work), ...(preparation || areMet(progress) ? [] : [progress])];
  };
  if (unmetSteps().length === 0) return;
  const isOver = async () => {
    await judgeLeftSteps();
    const commands = ownCommands(work);
    const { progress } = useLab.getState();
    if (unmetSteps().includes(progress) && commandsIn(commands, progress.step).length > 0)
      await judgeOpenStep();
    return !unmetSteps()
      .flatMap(({ step }) => commandsIn(commands, step))
      .some((facts) => !facts.status && endOf(facts) + AFTERMATH_US > now());
  };
  await syncState();
  if (await isOver()) return;
  await (await fastForward()).until(isOver, { limitUs: SETTLE_US, readsState: true });
}

async function judgeOpenStep(): Promise<void> {
  const { evaluateChecks } = await import('../../guide/checks/lab-checks.ts');
  const { exitCodesOf } = await import('../../guide/checks/script-checks.ts');
  evaluateChecks(await exitCodesOf(evaluateChecks(), true));
}

/** Lets the commands that are still running earn their steps, before the run is handed in or put aside. */
export async function finishCommands(): Promise<void> {
  if (isBusy() || !openWork()) return;
  const { paused } = useCluster.getState().clock;
  try {
    await awaitCommands();
  } finally {
    if (!paused) await resumeClock();
  }
}
