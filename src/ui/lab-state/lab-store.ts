/** The current lab and its progress. Its settings are available at startup, and its text loads lazily. */
import { create } from 'zustand';
import { english } from '../../i18n/index.ts';
import {
  LAB_CATALOG,
  noteAnswer,
  puzzleIn,
  startLab,
  startsOnRequest,
  stepDone,
  type FirstAnswer,
  type Lab,
  type LabEntry,
} from '../../labs/index.ts';
import { termsIn } from '../../labs/variants/terms.ts';
import { asksForRealEngines, foreignIdIn, LINKED, unknownLabIn } from '../state/cluster.ts';
import { searchCatalog } from '../state/page-store.ts';
import { LAST_LAB, stored } from './lab-records.ts';
import type { LabFileList, LabWork } from './saved-lab.ts';

/** The default lab for a new user. */
export const FIRST = '01-swarm';
/** The ID of the lab being written in the lab editor. */
export const DRAFT = 'draft';
export { LINKED };

export type CatchUp =
  /** `text` says what the guide is doing. In 'asks', the step's solution needs approval for real nodes. */
  | { readonly state: 'runs' | 'asks' | 'stopping'; readonly text: string }
  /** `goal` is missing if there is nothing to try again. */
  | { readonly state: 'failed'; readonly text: string; readonly goal?: Goal };

export interface Goal {
  /** The step to end on. */
  readonly step: number;
  /** Whether to play that step's solution too. */
  readonly solves?: boolean;
  /** Whether the request came from a URL, which the user may not have read. */
  readonly isLinked?: boolean;
}

export interface LabState extends LabWork {
  /** Has no steps until its text has loaded. */
  readonly lab: Lab;
  /** An external lab: it is shown without images or outside links, and isn't listed in the stored progress. */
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
  readonly catchUp: CatchUp | undefined;
  /** The step reached on an earlier visit, or 0. */
  readonly earlier: number;
  /** Whether opening the lab again leads to this run (guide/progress/lab-tie.ts). */
  readonly isTied: boolean;
}

/** A link to an unknown lab opens the catalog's search. Its step would belong to some other lab. */
function searchForUnknownLab(): void {
  const name = unknownLabIn(location.search, location.hash);
  if (name === undefined) return;
  const address = new URL(location.href);
  address.searchParams.delete('step');
  history.replaceState(history.state, '', address);
  searchCatalog(name.replace(/^\d+-/, '').replaceAll('-', ' ').slice(0, 100));
}

export const useLab = create<LabState>(() => {
  searchForUnknownLab();
  const foreign = foreignId();
  const entry = foreign === undefined ? firstLab() : externalEntry(foreign);
  const isResumed =
    entry.id === stored(LAST_LAB) && (urlOption('nodes') ?? urlOption('home')) === null;
  const isAsked = entry.id === urlOption('lab') || urlOption('step') !== null;
  const isStarted = foreign !== undefined || isAsked || isResumed;
  return { ...beginning(withoutText(entry), foreign !== undefined), isStarted, awaitsRun: true };
});

function beginning(lab: Lab, isForeign: boolean) {
  return {
    lab,
    isForeign,
    files: undefined,
    isLoading: lab.steps.length === 0,
    trouble: '',
    preparation: undefined,
    catchUp: undefined,
    progress: startLab(lab),
    visited: {},
    reached: 0,
    done: [],
    assisted: [],
    prepared: [],
    due: [],
    starts: {},
    isStarted: true,
    isTouched: false,
    earlier: 0,
    isHinted: false,
    isTied: false,
    isDetached: false,
    happening: undefined,
  };
}

export function urlOption(name: string): string | null {
  return new URLSearchParams(location.search).get(name);
}

export function externalEntry(id: string): LabEntry & { title: string } {
  return { id, title: english`External lab`, nodes: 0, seed: 1 };
}

/** Whether no lab is open, or about to open. */
export const hasNoLab = ({ isStarted, isLoading, lab, trouble }: LabState): boolean =>
  !isStarted && !isLoading && trouble === '' && lab.steps.length === 0;

export const isAssigned = ({ files }: LabState): boolean => termsIn(files) !== undefined;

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
  // An imported lesson's commands run only one by one, when the learner asks.
  if (lab.source !== undefined && step.checks.length === 0) return false;
  // Without checks there is no telling how far the learner got, so any attempt counts.
  // A step that only looks needs no attempt at all, once its questions are answered.
  const isRead = progress.onlyLooks && progress.answered.length > 0 && stepDone(step, progress);
  return step.checks.length === 0
    ? !isTouched && !isRead
    : progress.results.some(({ done }) => !done);
}

/** Whether a puzzle takes the workspace's place. The guide stays for the editor, and to report on its own work. */
export const showsPuzzle = (state: LabState): boolean =>
  puzzleIn(state.lab.steps[state.progress.step]) !== undefined &&
  state.lab.id !== DRAFT &&
  !(state.awaitsRun || state.preparation || state.catchUp);

/** Whether the checks of the lab's last step have passed, or the learner is past that step. */
export const isResolved = ({ lab: { steps }, progress, reached }: LabState): boolean =>
  steps.length > 0 &&
  (reached === steps.length ||
    (progress.step === steps.length - 1 && progress.results.every(({ done }) => done)));

/** `#lab=...` contains a lab's text. `?lab=` may be a lab's URL. */
export function foreignId(): string | undefined {
  return foreignIdIn(location.search, location.hash);
}

export function withoutText(entry: LabEntry): Lab {
  return { title: '', minutes: 0, ending: '', intro: '', setup: [], steps: [], ...entry };
}

/** The lab named in the URL (`?lab=02-images`), or the one from the last visit, or the default. */
function firstLab(): LabEntry {
  const last = stored(LAST_LAB);
  // Real nodes outlast the page, and a lab asks before it changes them.
  const waits = startsOnRequest(entryOf(last)) && !asksForRealEngines(location.search);
  const asked = urlOption('lab') ?? (waits ? null : last);
  return entryOf(asked) ?? entryOf(FIRST) ?? LAB_CATALOG[0]!;
}

export function entryOf(id: unknown): LabEntry | undefined {
  return LAB_CATALOG.find((each) => each.id === id);
}

export function currentLab(): Lab {
  return useLab.getState().lab;
}

/**
 * Whether the cluster may be in a state that isn't the learner's doing, in which checks could pass by accident.
 */
export function isBusy(state = useLab.getState()): boolean {
  return isSettingUp(state) || isCatchingUp(state);
}

/** Records that the learner has entered a command or written a file in this step. */
export function noteWork(): void {
  const { isTouched, progress, reached } = useLab.getState();
  if (!isTouched && progress.step === reached) useLab.setState({ isTouched: true });
}

export function answerQuestion(part: number, attempt: FirstAnswer): void {
  useLab.setState(({ lab, progress }) => ({
    progress: noteAnswer(lab.steps[progress.step]!, progress, part, attempt),
    isStarted: true,
  }));
}

/** Records whether the learner has finished the open question. Its text is in written-store.ts. */
export function noteWritten(part: number, isAnswered: boolean): void {
  useLab.setState(({ progress }) => ({
    progress: { ...progress, answered: isAnswered ? [part] : [] },
    isStarted: true,
  }));
}

/** Replaces the lab, and forgets all work on the previous one. */
export function switchLab(
  lab: Lab,
  isForeign: boolean,
  from: Partial<LabWork & Pick<LabState, 'files'>> = {},
): void {
  useLab.setState({ ...beginning(lab, isForeign), ...from });
}

/** Takes the same lab, with the nodes that the learner has chosen. */
export const followChoices = (lab: Lab): void => useLab.setState({ lab });

export const startLoading = (): void => useLab.setState({ trouble: '', isLoading: true });
export const endLoading = (trouble = ''): void => useLab.setState({ trouble, isLoading: false });

/** Takes the lab's loaded text, with the step of an earlier visit and the work saved in a run. */
export function receiveText(
  lab: Lab,
  files: LabFileList | undefined,
  earlier: number,
  saved?: Partial<LabState>,
): void {
  const progress = { ...startLab(lab), printed: useLab.getState().progress.printed };
  useLab.setState({ lab, files, isLoading: false, progress, earlier, ...saved });
}

export const awaitRun = (): void => useLab.setState({ awaitsRun: true, catchUp: undefined });
export const noteRunLoaded = (): void => useLab.setState({ awaitsRun: false });
/** In free play, the adviser's commands start no lab. */
export const noteStarted = (): void => useLab.setState((s) => ({ isStarted: !hasNoLab(s) }));
export const noteTied = (): void => useLab.setState({ isTied: true });
export const detachLab = (): void => useLab.setState({ isTied: false, isDetached: true });
export const noteHappening = (happening: LabWork['happening']): void =>
  useLab.setState({ happening });
export const noteHinted = (): void => useLab.setState({ isHinted: true });
export const recordProgress = (progress: LabWork['progress']): void =>
  useLab.setState({ progress });
export const offerEarlier = (earlier: number): void => useLab.setState({ earlier });
export const forgetSteps = (): void => useLab.setState({ done: [], visited: {} });
export const creditStepsBefore = (step: number): void =>
  useLab.setState({ done: Array.from({ length: step }, (_, i) => i) });

/** Takes the progress of a step that isn't on the screen. */
export function creditStep(progress: LabWork['progress']): void {
  const { step } = progress;
  useLab.setState(({ lab, visited, done }) => ({
    visited: { ...visited, [step]: progress },
    done: stepDone(lab.steps[step]!, progress) ? [...new Set([...done, step])] : done,
  }));
}

/** Makes the work match a cluster that was rewound or replaced. */
export const rewindWork = (work: Partial<LabWork>): void => useLab.setState(work);

export function startAttempt(change: Partial<LabWork>): void {
  useLab.setState(({ catchUp }) => ({
    ...change,
    earlier: 0,
    isStarted: true,
    preparation: undefined,
    happening: undefined,
    catchUp: catchUp?.state === 'failed' ? undefined : catchUp,
  }));
}

export const noteStepStart = (step: number, start: LabWork['starts'][number]): void =>
  useLab.setState(({ starts }) => ({ starts: { ...starts, [step]: start } }));

/** Keeps these steps' setups from running again. Step -1 is the lab's own setup. */
export const notePrepared = (steps: readonly number[]): void =>
  useLab.setState(({ prepared }) => ({ prepared: [...prepared, ...steps] }));
export const askForSetup = (): void => useLab.setState({ preparation: 'asks' });
export const startSetup = (): void => useLab.setState({ preparation: 'runs', isStarted: true });
export const endSetup = (error?: Error): void => useLab.setState({ preparation: error });

export const scheduleFault = (fault: LabWork['due'][number]): void =>
  useLab.setState(({ due }) => ({ due: [...due, fault] }));

/** Removes and returns the scheduled faults that are due at `now`. */
export function takeDueFaults(now: number): LabWork['due'] {
  const { due } = useLab.getState();
  const taken = due.filter(({ at }) => at <= now);
  if (taken.length > 0) useLab.setState({ due: due.filter(({ at }) => at > now) });
  return taken;
}

export const reportCatchUp = (catchUp: CatchUp | undefined): void => useLab.setState({ catchUp });
export const startCatchUp = (text: string): void =>
  useLab.setState({ catchUp: { state: 'runs', text }, earlier: 0 });
export const noteAssisted = (step: number): void =>
  useLab.setState((s) => ({ assisted: [...new Set([...s.assisted, step])], isStarted: true }));
