/** The current lab and its progress. Its settings are available at startup, and its text loads lazily. */
import { create } from 'zustand';
import {
  EDITION,
  evaluateStep,
  goToStep,
  inSequel,
  isThrough,
  LAB_CATALOG,
  noteAnswer,
  noteEntered,
  notePrinted,
  startLab,
  stepDone,
  type Check,
  type FirstAnswer,
  type Lab,
  type LabEntry,
  type LabProgress,
} from '../../labs';
import { currentMode, host, hostStarted, simulated } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { useCommands } from '../state/command-store';
import { usePage } from '../state/page-store';
import { useScreen } from '../state/screen-store';
import { chaos } from '../state/session';
import { onEntered, onPrinted } from '../terminal/terminal-session';
import { openTabRun, tabRun } from '../runs/tab-run';
import type * as CatchUpModule from './catch-up';
import type * as PrepareModule from './prepare';
import { LAST_LAB, noteLab, readRecords, store, stored } from './lab-records';
import type { LabFileList, LabWork, SavedLab } from './saved-lab';

/** The default lab for a new user. */
export const FIRST = '01-swarm';
/** The ID of the lab being written in the lab editor. */
export const DRAFT = 'draft';
/** The ID of an external lab whose text came in a link or a saved run. */
export const LINKED = 'a lab in a link';

/** Loaders for the code that acts on the cluster. That code imports this store, so the page supplies them. */
interface Loaders {
  catchUp(): Promise<typeof CatchUpModule>;
  prepare(): Promise<typeof PrepareModule>;
}
let supply: (loaders: Loaders) => void;
const loaders = new Promise<Loaders>((resolve) => (supply = resolve));
const lazy: Loaders = {
  catchUp: async () => (await loaders).catchUp(),
  prepare: async () => (await loaders).prepare(),
};
export const supplyLabLoaders = (given: Loaders): void => supply(given);

interface LabState extends LabWork {
  /** Has no steps until its text has loaded. */
  readonly lab: Lab;
  /** An external lab: it is shown without images or links, and isn't listed in the stored progress. */
  readonly isForeign: boolean;
  /** An external lab's text, which is saved with the run. */
  readonly files: LabFileList | undefined;
  readonly isLoading: boolean;
  /** Why its text failed to load, or ''. */
  readonly trouble: string;
  /** A run is loading. It may bring its own lab, so no setup or check runs yet. */
  readonly awaitsRun: boolean;
  /** The setup's status: 'asks' for approval on real nodes, 'runs', or the error. */
  readonly preparation: 'asks' | 'runs' | Error | undefined;
  /** The status of Skip, "Do it for me" or "Reset this step". */
  readonly catchUp: CatchUpModule.CatchUp | undefined;
  /** The ID of the last command typed before this step started, or 0. */
  readonly lastBefore: number;
  /** The step reached on an earlier visit, or 0. */
  readonly earlier: number;
}

export const useLab = create<LabState>(() => {
  const foreign = foreignId();
  const entry = foreign === undefined ? firstLab() : externalEntry(foreign);
  const isStarted = foreign !== undefined || entry.id === urlOption('lab');
  return { ...beginning(withoutText(entry), foreign !== undefined), isStarted, awaitsRun: true };
});

/** A saved run's lab state, until the lab's text has loaded and the state can be validated. */
let restored: object | undefined;

function beginning(lab: Lab, isForeign: boolean) {
  return {
    ...{ lab, isForeign, files: undefined, isLoading: lab.steps.length === 0, trouble: '' },
    ...{ preparation: undefined, catchUp: undefined, lastBefore: 0 },
    ...{ progress: startLab(lab), visited: {}, reached: 0, done: [], assisted: [] },
    ...{ prepared: [], due: [], starts: {}, isStarted: true, isTouched: false },
    earlier: 0,
  };
}

function urlOption(name: string): string | null {
  return new URLSearchParams(location.search).get(name);
}

function externalEntry(id: string): LabEntry & { title: string } {
  return { id, title: 'External lab', nodes: 0, seed: 1 };
}

/** Whether the guide is typing a solution or rewinding the cluster. */
export const isCatchingUp = ({ catchUp }: LabState): boolean =>
  catchUp !== undefined && catchUp.state !== 'failed';

/** Whether the nodes aren't ready for the step yet. */
export const isSettingUp = ({ isLoading, awaitsRun, preparation }: LabState): boolean =>
  isLoading || awaitsRun || preparation === 'runs';

/** Whether the step on the screen still lacks work that later steps may depend on. */
export function needsSolution({ lab, progress, reached, isTouched }: LabState): boolean {
  const step = lab.steps[progress.step];
  if (!step || progress.step < reached || step.solution.length === 0) return false;
  // Without checks there is no telling how far the learner got, so any attempt counts.
  return step.checks.length === 0 ? !isTouched : progress.results.some(({ done }) => !done);
}

/** `#lab=...` contains a lab's text. `?lab=` may be a lab's URL. */
function foreignId(): string | undefined {
  if (location.hash.startsWith('#lab=')) return LINKED;
  const asked = urlOption('lab') ?? '';
  return entryOf(asked) === undefined && /[./:]/.test(asked) ? asked : undefined;
}

function withoutText(entry: LabEntry): Lab {
  return { ...{ title: '', minutes: 0, ending: '', intro: '', setup: [], steps: [] }, ...entry };
}

/** Loads the current lab's text. Call it again to retry. */
export async function loadText(): Promise<void> {
  const { isForeign, lab: asked } = useLab.getState();
  const saved = restored;
  useLab.setState({ trouble: '', isLoading: true });
  try {
    const reader = saved && (await import('./saved-lab'));
    const savedFiles = asked.id === LINKED ? reader?.filesIn(saved) : undefined;
    const { lab, files } = isForeign
      ? await (await import('../workshop/foreign')).openForeignLab(asked.id, savedFiles)
      : { lab: await (await import('../../labs/texts')).openLab(asked.id), files: undefined };
    // Otherwise the first step could be used while the code for `?step=` is still loading.
    if (urlOption('step') !== null) await lazy.catchUp();
    if (currentLab() !== asked) return;
    if (lab) takeText(lab, files, reader?.readSavedLab(saved, lab, isForeign));
    else useLab.setState({ isLoading: false });
  } catch (error) {
    const trouble = error instanceof Error ? error.message : String(error);
    if (currentLab() === asked) useLab.setState({ trouble, isLoading: false });
  }
}

function takeText(lab: Lab, files: LabFileList | undefined, work?: Partial<LabState>): void {
  const { progress, isForeign, prepared } = useLab.getState();
  // A cluster that the lab has taken over from another lab or a run isn't new.
  const isNew = !isForeign && !work && prepared.length === 0;
  restored = undefined;
  useLab.setState({
    ...{ lab, files, isLoading: false, progress: { ...startLab(lab), printed: progress.printed } },
    earlier: isNew ? remembered(lab) : 0,
    ...work,
  });
  startGuide();
}

/** Runs the first setup, and follows `?step=`, once both the lab's text and the run have loaded. */
function startGuide(): void {
  if (isSettingUp(useLab.getState())) return;
  lookSoon();
  prepareStep();
  const step = urlOption('step');
  if (step !== null) void lazy.catchUp().then(({ openStep }) => openStep(step));
}

/** Keeps the lab from touching the cluster while `load` loads a run, or finds that there is none. */
export async function whileRunLoads(load: () => Promise<void>): Promise<void> {
  useLab.setState({ awaitsRun: true, catchUp: undefined });
  try {
    await load();
  } finally {
    useLab.setState({ awaitsRun: false });
    startGuide();
  }
}

/** Runs the step's setup (files, commands and faults) unless it has already run. */
export function prepareStep(isAllowed = currentMode() === 'simulated'): void {
  const { lab, progress, prepared } = useLab.getState();
  const setups = [-1, progress.step].filter((step) => !prepared.includes(step));
  if (setups.length === 0 || lab.steps.length === 0) return;
  const acts = setups.flatMap((step) => (step < 0 ? lab.setup : (lab.steps[step]?.setup ?? [])));
  const run = prepared.includes(-1) ? undefined : lab.run;
  const isEmpty = acts.length === 0 && run === undefined;
  if (!isAllowed && !isEmpty) return useLab.setState({ preparation: 'asks' });
  useLab.setState({ prepared: [...prepared, ...setups] });
  // A cluster that fails to start is reported elsewhere.
  if (isEmpty) return void markStart().catch(() => undefined);
  useLab.setState({ preparation: 'runs', isStarted: true });
  void lazy.prepare().then(
    ({ prepare }) => prepare(acts, run),
    (error: Error) => useLab.setState({ preparation: error }),
  );
}

/** Records the point in the run that "Reset this step" returns to. */
export async function markStart(): Promise<void> {
  const { lab, progress, due } = useLab.getState();
  if (!host().can.rewind) return;
  await hostStarted();
  const [{ now }, { run }] = await Promise.all([simulated().clock(), host().saveRest(0, 0)]);
  const start = { at: now, input: run.inputs.findLast(({ at }) => at <= now)?.id ?? 0, due };
  if (currentLab() === lab)
    useLab.setState(({ starts }) => ({ starts: { ...starts, [progress.step]: start } }));
}

/** The lab named in the URL (`?lab=02-images`), or the one from the last visit, or the default. */
function firstLab(): LabEntry {
  const asked = urlOption('lab') ?? stored(LAST_LAB);
  return entryOf(asked) ?? entryOf(FIRST) ?? LAB_CATALOG[0]!;
}

function entryOf(id: unknown): LabEntry | undefined {
  return LAB_CATALOG.find((each) => each.id === id);
}

/**
 * Opens the lab that was saved with a run. `saved` is untrusted. It is null for a run from free play, and undefined
 * for a run from a release that didn't save the lab.
 */
export function restoreLab(saved: unknown): void {
  const { isForeign, lab, progress } = useLab.getState();
  // The run may already contain the setup.
  const ready = { prepared: [-1, saved === undefined ? progress.step : 0], due: [], starts: {} };
  if (saved === undefined) return useLab.setState(ready);
  const id = savedLabId(saved);
  const hasText = !!(saved as Partial<SavedLab> | null)?.files;
  // A reload fetches a hosted lab again, so that its author sees the changes.
  const isInUrl = isForeign && id === lab.id && id === foreignId();
  const isExternal = isInUrl || hasText;
  const entry = isExternal ? externalEntry(isInUrl ? id : LINKED) : entryOf(id);
  restored = entry && (saved as object);
  printed.clear();
  useLab.setState({
    ...beginning(withoutText(entry ?? entryOf(FIRST)!), isExternal),
    ...(!entry && { ...ready, isStarted: false }),
  });
  if (!entry) usePage.setState({ guide: 'failures' });
  void loadText();
}

/** The ID of the lab that a saved lab state opens in. */
export function savedLabId(saved: unknown): string {
  const { id, edition, progress } = (saved ?? {}) as Partial<SavedLab>;
  if (typeof id !== 'string') return '';
  return (!edition && inSequel(id, progress?.step ?? 0, progress?.finished ?? false)?.id) || id;
}

/** The lab state to save with a run. */
export function labToSave(): object {
  const { lab, files, preparation, ...state } = useLab.getState();
  const { progress, visited, reached, done, assisted, due, starts, isStarted, isTouched } = state;
  // A draft is previewed without its setup, and so is its saved run.
  const prepared = lab.id === DRAFT ? [-1, progress.step, ...state.prepared] : state.prepared;
  const isSetupIncomplete = preparation === 'runs' || preparation instanceof Error;
  return (
    restored ??
    ({
      ...{ edition: EDITION, id: lab.id, files, progress, visited, reached, done, assisted },
      ...{ prepared, due, starts, isStarted, isTouched, isSetupIncomplete },
    } satisfies SavedLab)
  );
}

/** Previews a draft in the guide, at the current step unless `at` is given. */
export function showDraft(
  lab: Lab,
  files: LabFileList,
  at = useLab.getState().progress.step,
): void {
  const { lab: shown, progress: before } = useLab.getState();
  const step = shown.id === lab.id ? Math.min(at, lab.steps.length - 1) : 0;
  const progress = { ...goToStep(lab, step), printed: before.printed };
  restored = undefined;
  useLab.setState({ ...beginning(lab, true), files, progress, reached: step });
  lookSoon();
}

export function currentLab(): Lab {
  return useLab.getState().lab;
}

export function chooseLab(id: string): void {
  const entry = entryOf(id);
  if (!entry) return;
  printed.clear();
  restored = undefined;
  useLab.setState(beginning(withoutText(entry), false));
  useScreen.setState({ offersAll: false });
  store(LAST_LAB, id);
  void loadText();
}

/** Continues with a sequel on the same cluster, so the lab's own setup is skipped. */
export function goOnWithLab(id: string): void {
  chooseLab(id);
  useLab.setState({ prepared: [-1] });
  const address = new URL(location.href);
  if (!address.searchParams.has('lab')) return;
  address.searchParams.set('lab', id);
  history.replaceState(history.state, '', address);
}

/** Starts a lab from its first step. */
export function beginLab(id: string): void {
  // This lab has no URL to reload.
  if (id === LINKED) return void lazy.catchUp().then(({ startOver }) => startOver());
  noteLab(id, { step: 0 });
  restartLab(id);
}

/** Reloads the page to give the lab a new cluster. In real mode the cluster stays. */
export function restartLab(id: string): void {
  if (currentMode() === 'real') return chooseLab(id);
  const address = new URL(location.href);
  address.searchParams.set('lab', id);
  const { engine } = entryOf(id) ?? {};
  if (useLab.getState().isForeign) address.searchParams.delete('nodes');
  if (address.searchParams.get('engine') === currentLab().engine)
    address.searchParams.delete('engine');
  if (engine !== undefined && !address.searchParams.has('engine'))
    address.searchParams.set('engine', engine);
  address.hash = '';
  // Navigating to the same URL counts as a reload, which would resume the run.
  if (address.href === location.href) openTabRun('fresh');
  else location.assign(address);
}

/** Terminal output since the last evaluation, batched so that a flood is read once. */
const printed = new Map<string, string>();
/** Whether there was output since the script checks were last asked for. */
let hasNewOutput = false;
const LOOK_MS = 150;
const LATER_MS = 1000;
let looking: ReturnType<typeof setTimeout> | undefined;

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
  if (step) useLab.setState({ progress: noteEntered(step, progress, { node, lines, at }) });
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
});
useCluster.subscribe((state, before) => {
  if (state.screens !== before.screens || state.requests !== before.requests) lookSoon();
  if (!isBusy()) void injectFaults(state.clock.now);
});
void loadText();

/** Whether the cluster may be in a state that isn't the learner's doing, in which checks could pass by accident. */
export function isBusy(state = useLab.getState()): boolean {
  return isSettingUp(state) || isCatchingUp(state);
}

/** Injects the scheduled faults that are due at `now`. */
export async function injectFaults(now: number): Promise<void> {
  const { due } = useLab.getState();
  if (!due.some(({ at }) => at <= now)) return;
  useLab.setState({ due: due.filter(({ at }) => at > now) });
  await Promise.all(due.filter(({ at }) => at <= now).map(({ line }) => chaos(line)));
}

/** Records that the learner has entered a command or written a file in this step. */
export function noteWork(): void {
  const { isTouched, progress, reached } = useLab.getState();
  if (!isTouched && progress.step === reached) useLab.setState({ isTouched: true });
}

/** Reevaluates the checks as if there were new output, after script permissions change. */
export function refresh(): void {
  printed.set('node1', printed.get('node1') ?? '');
  lookSoon();
}

function lookSoon(afterMs = LOOK_MS): void {
  looking ??= setTimeout(() => {
    looking = undefined;
    look();
  }, afterMs);
}

function look(): void {
  if (isBusy()) return takePrinted();
  const open = evaluateChecks();
  if (open.length > 0) void askScripts(open, hasNewOutput);
  hasNewOutput = false;
}

function takePrinted(): void {
  if (printed.size === 0) return;
  hasNewOutput = true;
  let { progress } = useLab.getState();
  for (const [node, text] of printed) progress = notePrinted(progress, node, text);
  printed.clear();
  useLab.setState({ progress });
}

/** Evaluates the step's checks, given the exit codes of any scripts. Returns the script checks that still fail. */
export function evaluateChecks(scripts: Readonly<Record<string, number>> = {}): Check[] {
  takePrinted();
  const { lab, progress: before } = useLab.getState();
  const { screens, requests } = useCluster.getState();
  const progress = evaluateStep(lab, before, screens, scripts, requests);
  if (progress !== before) useLab.setState({ progress });
  const { checks = [] } = lab.steps[progress.step] ?? {};
  return checks.filter(({ script }, i) => script && !progress.results[i]?.done);
}

/** Counts the steps entered, so that a script's late result isn't applied to another step or attempt. */
let entered = 0;

async function askScripts(checks: readonly Check[], isNews: boolean): Promise<void> {
  const asked = entered;
  const { runScripts } = await import('./script-checks');
  const answers = await runScripts(checks, isNews, useLab.getState().isForeign);
  // Too early to run them again. Retry later, in case something has changed.
  if (answers === undefined) return lookSoon(LATER_MS);
  if (asked === entered && !isBusy()) evaluateChecks(answers);
}

export function answerQuestion(part: number, attempt: FirstAnswer): void {
  useLab.setState(({ lab, progress }) => ({
    progress: noteAnswer(lab.steps[progress.step]!, progress, part, attempt),
    isStarted: true,
  }));
}

/** Goes to a step, or to the lab's end. If the cluster is behind, the guide first plays the missing solutions. */
export function moveStep(step: number): void {
  const state = useLab.getState();
  if (isCatchingUp(state)) return;
  const isNext = state.progress.step === state.reached && step === state.reached + 1;
  const isReady = step <= state.reached || (isNext && !needsSolution(state));
  if (isReady && !isSettingUp(state)) showStep(step);
  else void lazy.catchUp().then(({ catchUpTo }) => catchUpTo(step));
}

/** After an import: offers the stored step of the open lab, if it is further on. */
export function offerStoredStep(): void {
  const { lab, isForeign, progress } = useLab.getState();
  const earlier = isForeign ? 0 : remembered(lab);
  if (earlier > progress.step) useLab.setState({ earlier });
}

export function forgetEarlier(): void {
  useLab.setState({ earlier: 0 });
}

/** Shows a step and runs its setup, whatever state the cluster is in. */
export function showStep(step: number): void {
  const state = useLab.getState();
  const { lab, progress: left, done, reached } = state;
  const isOwn = !state.assisted.includes(left.step) && !needsSolution(state) && !left.finished;
  const isDone = isOwn && stepDone(lab.steps[left.step]!, left) && !done.includes(left.step);
  // Only the furthest step can still need its terminal output.
  const output = left.step === reached && step <= reached ? left.printed : {};
  const visited = { ...state.visited, [left.step]: { ...left, printed: output } };
  const { [step]: progress = goToStep(lab, step), ...others } = visited;
  enterStep({
    ...{ progress, visited: others, done: isDone ? [...done, left.step] : done },
    ...(step > reached && { reached: step, isTouched: false }),
  });
}

/** Applies a change of step, or the start of another attempt at the same step. */
export function enterStep(change: Partial<LabWork> & Pick<LabWork, 'progress'>): void {
  printed.clear();
  entered++;
  const lastBefore = useCommands.getState().commands.at(-1)?.id ?? 0;
  const { catchUp, isForeign } = useLab.getState();
  useLab.setState({
    ...{ ...change, lastBefore, earlier: 0, isStarted: true, preparation: undefined },
    catchUp: catchUp?.state === 'failed' ? undefined : catchUp,
  });
  if (!isForeign) noteProgress(change.progress);
  lookSoon();
  prepareStep();
}

function noteProgress({ step, finished }: LabProgress): void {
  const { lab, done } = useLab.getState();
  const { id, steps } = lab;
  const isDone = finished && isThrough(lab, done) ? { isDone: true } : {};
  // A user who skipped to the end has no step to return to.
  if (finished && !isDone.isDone)
    return noteLab(id, { step: 0, title: '', steps: steps.length, run: undefined });
  const title = steps[step]?.title ?? '';
  noteLab(id, { step, title, steps: steps.length, run: tabRun(), ...isDone });
}

function remembered(lab: Lab): number {
  const step = readRecords()[lab.id]?.step ?? 0;
  return Number.isInteger(step) && step > 0 && step < lab.steps.length ? step : 0;
}
