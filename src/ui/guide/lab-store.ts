/** The current lab and its progress. Its settings are available at startup, and its text loads lazily. */
import { create } from 'zustand';
import {
  evaluateStep,
  goToStep,
  inSequel,
  isThrough,
  nextStep,
  LAB_CATALOGUE,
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
import { currentMode } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { useCommands } from '../state/command-store';
import { useScreen } from '../state/screen-store';
import { onEntered, onPrinted } from '../terminal/terminal-session';
import { openTabRun, tabRun } from '../runs/tab-run';
import { breakWhatIsDue, type DueFault } from './due-faults';
import { LAST_LAB, noteLab, readRecords, store, stored } from './lab-records';

/** The default lab for a new user. */
export const FIRST = '01-swarm';
/** The ID of the lab being written in the lab editor. */
export const DRAFT = 'draft';

interface LabState {
  /** Has no steps until its text has loaded. */
  readonly lab: Lab;
  /** An external lab: it is shown without images or links, and its progress isn't stored. */
  readonly isForeign: boolean;
  /** Why its text failed to load, or ''. */
  readonly trouble: string;
  /** The steps whose setup has run (-1 for the lab's own setup). `due` lists the pending faults. */
  readonly prepared: readonly number[];
  readonly due: readonly DueFault[];
  /** The setup's status: 'asks' for approval on real nodes, 'runs', or the error. */
  readonly preparation: 'asks' | 'runs' | Error | undefined;
  readonly progress: LabProgress;
  /** The steps that were completed rather than skipped. */
  readonly done: readonly number[];
  /** The ID of the last command typed before this step started, or 0. */
  readonly lastBefore: number;
  /** The step reached on an earlier visit, or 0. */
  readonly earlier: number;
}

export const useLab = create<LabState>(() => {
  const foreign = foreignId();
  if (foreign === undefined) return beginning(withoutText(firstLab()), false);
  const entry = { id: foreign, title: 'External lab', minutes: 0, nodes: 0, seed: 1 };
  return beginning(withoutText(entry), true);
});

function beginning(lab: Lab, isForeign: boolean): LabState {
  return {
    ...{ lab, isForeign, trouble: '', prepared: [], due: [], preparation: undefined },
    ...{ progress: startLab(lab), done: [], lastBefore: 0 },
    earlier: isForeign ? 0 : remembered(lab),
  };
}

/** `#lab=...` contains a lab's text. `?lab=` may be a lab's URL. */
function foreignId(): string | undefined {
  if (location.hash.startsWith('#lab=')) return 'a lab in a link';
  const asked = new URLSearchParams(location.search).get('lab') ?? '';
  return entryOf(asked) === undefined && /[./:]/.test(asked) ? asked : undefined;
}

function withoutText(entry: LabEntry): Lab {
  return { ...{ ending: '', intro: '', setup: [], steps: [] }, ...entry };
}

/** Loads the current lab's text. Call it again to retry. */
export async function loadText(): Promise<void> {
  const { isForeign, lab: asked } = useLab.getState();
  const { id } = asked;
  useLab.setState({ trouble: '' });
  try {
    const lab = isForeign
      ? await (await import('../workshop/foreign')).openForeignLab(id)
      : await (await import('../../labs/texts')).openLab(id);
    if (lab && currentLab().id === id) takeText(lab);
  } catch (error) {
    const trouble = error instanceof Error ? error.message : String(error);
    if (currentLab().id === id) useLab.setState({ trouble });
  }
}

/** Keeps saved progress if it still fits the lab. A lab that has changed starts over. */
function takeText(lab: Lab): void {
  const { progress, prepared } = useLab.getState();
  // A cluster inherited from the previous lab needs no lab setup, but still needs each step's.
  const inherited = prepared.length === 1 && prepared[0] === -1 ? { prepared } : {};
  const { step, results, printed: shown } = progress;
  const finished = step === lab.steps.length;
  // A step without checks has no results to show that it was visited.
  const isBegun = results.length > 0 || step > 0 || prepared.includes(step);
  const fits = isBegun && lab.steps[step]?.checks.length === results.length;
  const begun = beginning(lab, useLab.getState().isForeign);
  if (finished || fits) useLab.setState({ lab, progress: { ...progress, finished } });
  else useLab.setState({ ...begun, ...inherited, progress: { ...begun.progress, printed: shown } });
  lookSoon();
  prepareStep();
}

/** Runs the step's setup (files, commands and faults) unless it has already run. */
export function prepareStep(isAllowed = currentMode() === 'simulated'): void {
  const { lab, progress, prepared } = useLab.getState();
  const setups = [-1, progress.step].filter((step) => !prepared.includes(step));
  const acts = setups.flatMap((step) => (step < 0 ? lab.setup : (lab.steps[step]?.setup ?? [])));
  const run = prepared.includes(-1) ? undefined : lab.run;
  if (acts.length === 0 && run === undefined) return;
  if (!isAllowed) return useLab.setState({ preparation: 'asks' });
  useLab.setState({ prepared: [...prepared, ...setups], preparation: 'runs' });
  void import('./prepare')
    .then(({ prepare }) => prepare(acts, run))
    .then((due) => useLab.setState((s) => ({ due: [...s.due, ...due], preparation: undefined })))
    .catch((error: Error) => useLab.setState({ preparation: error }));
}

/** The lab named in the URL (`?lab=02-images`), or the one from the last visit, or the default. */
function firstLab(): LabEntry {
  const asked = new URLSearchParams(location.search).get('lab') ?? stored(LAST_LAB);
  return entryOf(asked) ?? entryOf(FIRST) ?? LAB_CATALOGUE[0]!;
}

function entryOf(id: unknown): LabEntry | undefined {
  return LAB_CATALOGUE.find((each) => each.id === id);
}

/** Restores a saved run's lab and step. */
export function restoreLab(kept: unknown): void {
  const { id, progress, prepared, due, done } = keptLab(kept);
  const { isForeign, lab: present } = useLab.getState();
  const entry = isForeign && id === present.id ? present : entryOf(id);
  if (!entry || !Array.isArray(progress?.results)) return;
  const lab = withoutText(entry);
  useLab.setState({
    ...{ lab, progress: { ...startLab(lab), ...progress }, earlier: 0 },
    // Releases without lab setup didn't store these.
    ...{ prepared: prepared ?? [-1, progress.step ?? 0], due: due ?? [] },
    done: Array.isArray(done) ? done : stepsBefore(progress.step ?? 0),
  });
  if (!isForeign) void loadText();
}

/** A saved run's lab state, migrated to the current labs. */
export function keptLab(kept: unknown): Partial<KeptLab> {
  const old = (kept ?? {}) as Partial<KeptLab>;
  const { id = '', progress } = old;
  const moved = inSequel(id, progress?.step ?? 0, progress?.finished ?? false);
  if (!moved) return old;
  return { ...old, id: moved.id, progress: { ...progress, step: moved.step }, prepared: [-1] };
}

interface KeptLab {
  readonly id: string;
  readonly progress: Partial<LabProgress>;
  readonly prepared: readonly number[];
  readonly due: readonly DueFault[];
  readonly done: readonly number[];
}

export const stepsBefore = (step: number): number[] => Array.from({ length: step }, (_, i) => i);

/** The lab state to save with a run. */
export function labToKeep(): KeptLab {
  const { lab, progress, prepared, due, done } = useLab.getState();
  return { id: lab.id, progress, prepared, due, done };
}

/** Previews a draft in the guide, at the current step unless `at` is given. */
export function showDraft(lab: Lab, at = useLab.getState().progress.step): void {
  const { lab: shown, progress } = useLab.getState();
  const step = shown.id === lab.id ? Math.min(at, lab.steps.length - 1) : 0;
  const begun = { ...beginning(lab, true), progress: goToStep(lab, step) };
  useLab.setState({ ...begun, progress: { ...begun.progress, printed: progress.printed } });
  lookSoon();
}

export function currentLab(): Lab {
  return useLab.getState().lab;
}

export function chooseLab(id: string): void {
  const entry = entryOf(id);
  if (!entry) return;
  printed.clear();
  useLab.setState(beginning(withoutText(entry), false));
  useScreen.setState({ offersAll: false });
  store(LAST_LAB, id);
  void loadText();
}

/** Continues with a sequel on the same cluster, so the lab's own setup is skipped. */
export function goOnWithLab(id: string): void {
  chooseLab(id);
  useLab.setState({ prepared: [-1], earlier: 0 });
  const address = new URL(location.href);
  if (!address.searchParams.has('lab')) return;
  address.searchParams.set('lab', id);
  history.replaceState(history.state, '', address);
}

/** Starts a lab from its first step. */
export function beginLab(id: string): void {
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
const LOOK_MS = 150;
const LATER_MS = 1000;
let looking: ReturnType<typeof setTimeout> | undefined;

onPrinted((node, text) => {
  printed.set(node, (printed.get(node) ?? '') + text);
  lookSoon();
});
onEntered((node, lines) => {
  // Earlier output doesn't belong to this command.
  if (printed.size > 0) look();
  const { lab, progress } = useLab.getState();
  const [step, at] = [lab.steps[progress.step], useCluster.getState().clock.now];
  if (step) useLab.setState({ progress: noteEntered(step, progress, { node, lines, at }) });
});
useLab.subscribe(({ lab, progress, isForeign, done }, before) => {
  // Record completion now: many users close the page without pressing "Next step".
  const isLast = progress.step === lab.steps.length - 1;
  if (isForeign || !isLast || progress === before.progress) return;
  if (
    stepDone(lab.steps.at(-1)!, progress) &&
    isThrough(lab, [...new Set([...done, progress.step])])
  )
    noteLab(lab.id, { isDone: true, steps: lab.steps.length });
});
useCluster.subscribe((state, before) => {
  if (state.screens !== before.screens || state.requests !== before.requests) lookSoon();
  const { due } = useLab.getState();
  if (due.some(({ at }) => at <= state.clock.now))
    useLab.setState({ due: breakWhatIsDue(due, state.clock.now) });
});
void loadText();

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
  const { progress: before, preparation } = useLab.getState();
  // A check might pass by accident before the setup has finished.
  if (preparation === 'runs') return lookSoon();
  let progress = before;
  const isNews = printed.size > 0;
  for (const [node, text] of printed) progress = notePrinted(progress, node, text);
  printed.clear();
  const { screens, requests } = useCluster.getState();
  progress = evaluateStep(currentLab(), progress, screens, {}, requests);
  if (progress !== before) useLab.setState({ progress });
  const { checks = [] } = currentLab().steps[progress.step] ?? {};
  const open = checks.filter(({ script }, i) => script && !progress.results[i]?.done);
  if (open.length > 0) void askScripts(open, isNews);
}

/** Script checks are asynchronous, so the step may have changed by the time they finish. */
async function askScripts(checks: readonly Check[], isNews: boolean): Promise<void> {
  const { step } = useLab.getState().progress;
  const { runScripts } = await import('./script-checks');
  const answers = await runScripts(checks, isNews, useLab.getState().isForeign);
  // Too early to run them again. Retry later, in case something has changed.
  if (answers === undefined) return lookSoon(LATER_MS);
  const { lab, progress } = useLab.getState();
  if (progress.step !== step) return;
  const { screens, requests } = useCluster.getState();
  useLab.setState({ progress: evaluateStep(lab, progress, screens, answers, requests) });
}

export function answerQuestion(part: number, attempt: FirstAnswer): void {
  useLab.setState(({ lab, progress }) => ({
    progress: noteAnswer(lab.steps[progress.step]!, progress, part, attempt),
  }));
}

export function moveStep(step: number): void {
  begin(goToStep(currentLab(), step));
}

export function nextLabStep(): void {
  begin(nextStep(currentLab(), useLab.getState().progress));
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

function begin(progress: LabProgress): void {
  printed.clear();
  const { lab, progress: left, done } = useLab.getState();
  const step = lab.steps[left.step];
  const isDone = step !== undefined && stepDone(step, left) && !done.includes(left.step);
  const lastBefore = useCommands.getState().commands.at(-1)?.id ?? 0;
  useLab.setState({ progress, earlier: 0, lastBefore, done: isDone ? [...done, left.step] : done });
  if (!useLab.getState().isForeign) noteProgress(progress);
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
