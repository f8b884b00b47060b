/** The page's watch over the step on the screen: the effects of the learner's commands, and its assumptions. */
import type { LabProgress } from '../../../labs';
import {
  awaitedProbes,
  followEffects,
  NEW_WATCH,
  watchedScripts,
  watchStep,
  withTrouble,
} from '../../../labs/assumptions';
import { commandFacts } from '../../../model';
import { isBusy, useLab } from '../../lesson/lab-store';
import { checkView } from '../../state/check-view';
import { useCluster } from '../../state/cluster-store';
import { sleep } from '../../state/cluster-waits';
import { useCommands } from '../../state/command-store';
import { onFileWritten } from '../../terminal/editor/machine-files';
import { lookSoon } from '../lab-checks';
import { exitCodesOf } from '../script-checks';
import { stepCommands } from '../step-commands';
import { currentRehearsal } from './rehearsal';
import { installWatcher, recordWatch, useTrouble } from './trouble-store';

export const currentWatch = () => useTrouble.getState().watch ?? NEW_WATCH;

export function situation(progress = useLab.getState().progress, scripts = {}) {
  const state = useLab.getState();
  const view = { ...checkView(), printed: progress.printed, commands: stepCommands(), scripts };
  // The lab's own flag misses work that was done with the mouse.
  const isTouched = state.isTouched || hasActed();
  return { lab: state.lab, rehearsal: currentRehearsal(), progress, view, isTouched };
}

const commands = () => useCommands.getState().traces?.map(commandFacts) ?? [];

function hasActed(): boolean {
  const { starts, reached } = useLab.getState();
  const since = starts[reached]?.at ?? Infinity;
  return commands().some(({ at, isAction }) => isAction && at > since);
}

/** Counts the attempts at steps, so that a script's late result isn't applied to another one. */
let attempt = 0;
/** The end of the latest command at the time that the scripts last ran. */
let askedAfter: number | undefined;
/** A step's rehearsal may arrive late, with scripts of its own. */
let askedWith: object | undefined;
let isAsking = false;
let asking = Promise.resolve();
/** The latest results of the scripts that look for the effects of the step's commands. */
let probed = {};

/** Looks at all assumptions, including those that are scripts. */
export async function inspect(): Promise<void> {
  const asked = attempt;
  const before = situation();
  const { step } = before.progress;
  const probes =
    before.isTouched && before.lab.steps[step]
      ? awaitedProbes(before.lab.steps[step], before.rehearsal[step], before.progress)
      : [];
  const found = await exitCodesOf(probes, useLab.getState().isForeign);
  if (asked === attempt) probed = found;
  if (probes.length > 0) lookSoon(0);
  const checks = watchedScripts(currentWatch(), before);
  const scripts = await exitCodesOf(checks, useLab.getState().isForeign);
  if (asked === attempt) recordWatch(watchStep(currentWatch(), situation(undefined, scripts)));
}

/** A script needs a copy of the cluster, so scripts run only when a command has ended, or while one of them fails. */
function askScripts(): void {
  const ended = Math.max(0, ...commands().map(({ endedAt = 0 }) => endedAt));
  const { lab, reached } = useLab.getState();
  const played = currentRehearsal()[reached] ?? lab;
  if (played !== askedWith) [askedWith, askedAfter] = [played, undefined];
  if (isAsking || isBusy() || ended === askedAfter) return;
  askedAfter = ended;
  isAsking = true;
  const again = () => {
    isAsking = false;
    lookSoon();
    if (currentWatch().broken.some(({ check }) => check.script)) retrySoon();
  };
  asking = inspect().then(again, again);
}

const RETRY_MS = 5000;
let retry: ReturnType<typeof setTimeout> | undefined;

function retrySoon(): void {
  clearTimeout(retry);
  retry = setTimeout(() => {
    askedAfter = undefined;
    lookSoon();
  }, RETRY_MS);
}

function look(before: LabProgress): LabProgress {
  const { lab, reached, isStarted, preparation } = useLab.getState();
  const isInPast = useCluster.getState().knownUntil !== undefined;
  const step = lab.steps[before.step];
  if (!step || !isStarted || preparation !== undefined || isInPast) return before;
  const { rehearsal, view } = situation(before, probed);
  const now = situation(followEffects(step, rehearsal[before.step], before, view));
  // Repairing an earlier step would undo the later ones, so only its verdicts are withheld.
  if (before.step !== reached)
    return withTrouble(now, watchStep(NEW_WATCH, { ...now, isTouched: true }));
  recordWatch(watchStep(currentWatch(), now));
  askScripts();
  return withTrouble(now, currentWatch());
}

useTrouble.subscribe(({ watch }) => {
  if (watch) return;
  attempt++;
  askedAfter = undefined;
  probed = {};
});
onFileWritten(() => {
  askedAfter = undefined;
  lookSoon();
});
useLab.subscribe(({ lab, reached, awaitsRun, progress }, before) => {
  if (progress.step !== before.progress.step) attempt++;
  if (lab !== before.lab || reached !== before.reached || awaitsRun) recordWatch(undefined);
});
installWatcher({ watcher: look, situation, settled: () => asking.then(() => sleep(0)) });
lookSoon();
