/** The search that **Break it** starts: its progress and its result. One runs at a time. */
import { create } from 'zustand';
import type { Doubt } from '../../../api/index.ts';
import type { FolderProgress } from '../../../labs/break/index.ts';
import { storeKey } from '../../../labs/checks/survival-runs.ts';
import {
  SEARCH_TRIALS,
  breakStore,
  replicasOf,
  type SearchProgress,
  type SearchResult,
  type StoreGoal,
} from '../../../labs/search/index.ts';
import { allowsHelp } from '../../lab-state/allowed-help.ts';
import { useLab } from '../../lab-state/lab-store.ts';
import { countAsWhy } from '../../lab-state/why-store.ts';
import { checkView } from '../../state/check-view.ts';
import { currentMode, host, simulated } from '../../state/cluster.ts';
import { currentModel, useCluster } from '../../state/cluster-store.ts';
import { setBrokenRun, showCard, usePage } from '../../state/page-store.ts';
import { noteBroken } from '../checks/survival-checks.ts';
import { deploy, saveProgram, tasksWith, useDeploy, type Program } from './deploy.ts';
import { searchFolder, type StoreFolder } from './folder-search.ts';

export type SearchStatus =
  | FolderProgress
  | SearchResult
  /** `updating`: the search waits for a rolling update. */
  | { readonly kind: 'starting' | 'deploying' | 'updating' | 'stopped' }
  | { readonly kind: 'error'; readonly message: string };

export interface Search {
  readonly goals: readonly StoreGoal[];
  /** Whether a lab's step started it. The guide then shows its status. */
  readonly isInGuide: boolean;
  readonly seed: number;
  /** The IDs of the containers that it tests. */
  readonly containers: readonly string[];
  /** The text of the step's program that it tests. */
  readonly source?: string;
  /** The dropped folder that it tests, instead of a store in the cluster. */
  readonly folder?: StoreFolder;
  readonly status: SearchStatus;
}

export const useSearch = create<{ readonly search?: Search | undefined }>(() => ({}));

let running: AbortController | undefined;

export const isRunning = ({ kind }: SearchStatus): boolean =>
  ['starting', 'deploying', 'updating', 'building', 'launching', 'playing', 'shrinking'].includes(
    kind,
  );

const containersOf = (goals: readonly StoreGoal[]) =>
  goals.flatMap(({ port }) => replicasOf(checkView().screens, port).map(({ id }) => id));

/** Whether a replica has a new container since the search, which may run another program. */
export const useIsOutdated = (search: Search | undefined): boolean =>
  useCluster(
    () =>
      search !== undefined &&
      !isRunning(search.status) &&
      containersOf(search.goals).some((id) => !search.containers.includes(id)),
  );

function update(change: Partial<Search>): void {
  useSearch.setState(({ search }) => ({ search: search && { ...search, ...change } }));
}

export async function startSearch(
  goals: readonly StoreGoal[],
  isInGuide: boolean,
  seed = 0,
  program?: Program,
) {
  running?.abort();
  running = new AbortController();
  const { signal } = running;
  const containers = containersOf(goals);
  useSearch.setState({
    search: { goals, isInGuide, seed, containers, status: { kind: 'starting' } },
  });
  if (isInGuide) setBrokenRun(false);
  else openPanel();
  try {
    if (program && !(await isDeployed(program, goals, signal))) return forgetSearch();
    await afterUpdates(goals, signal);
    update({ containers: containersOf(goals) });
    const status = await firstFailure(goals, seed, signal);
    signal.throwIfAborted();
    update({ status });
    // Where the diagram would cost a hint, it waits for the learner to ask.
    if (status.kind === 'failed' && isInGuide && allowsHelp('diagnosis')) showDiagram();
  } catch (error) {
    if (!signal.aborted) update({ status: { kind: 'error', message: (error as Error).message } });
  }
}

export async function startFolderSearch(folder: StoreFolder, seed = 0): Promise<void> {
  running?.abort();
  running = new AbortController();
  const { signal } = running;
  const show = (status: SearchStatus) => {
    if (!signal.aborted) update({ status });
  };
  const status = { kind: 'building' } as const;
  useSearch.setState({
    search: { goals: [], isInGuide: false, seed, containers: [], folder, status },
  });
  openPanel();
  await searchFolder(folder, { seed, signal, onProgress: show }).then(show, ({ message }: Error) =>
    show({ kind: 'error', message }),
  );
}

/** Repeats a search outside the guide, with other trials. */
export const searchAgain = ({ goals, folder, seed }: Search): void =>
  void (folder ? startFolderSearch(folder, seed + 1) : startSearch(goals, false, seed + 1));

/** Saves the program, and deploys it unless every replica is known to run it. */
async function isDeployed(program: Program, goals: readonly StoreGoal[], signal: AbortSignal) {
  const file = await saveProgram(program);
  signal.throwIfAborted();
  update({ source: file.text });
  const tasks = tasksWith(file, currentModel());
  const isCurrent = !!tasks && goals.every((goal) => containersOf([goal]).length === tasks);
  if (isCurrent && !useDeploy.getState().failure) return true;
  update({ status: { kind: 'deploying' } });
  const hasSucceeded = await deploy(program, signal);
  signal.throwIfAborted();
  update({ status: { kind: 'starting' } });
  return hasSucceeded;
}

/** During a rolling update, a failure could be the old program's. */
async function afterUpdates(goals: readonly StoreGoal[], signal: AbortSignal): Promise<void> {
  while (goals.some((goal) => typeof storeKey(goal, checkView().screens) !== 'string')) {
    update({ status: { kind: 'updating' } });
    await new Promise<void>((resolve) => {
      const stop = useCluster.subscribe(() => {
        stop();
        resolve();
      });
    });
    signal.throwIfAborted();
  }
}

/** Searches the goals in turn, and numbers their trials as one series. */
async function firstFailure(goals: readonly StoreGoal[], seed: number, signal: AbortSignal) {
  const { screens } = checkView();
  const open = () =>
    currentMode() === 'real' || host().isOlder ? undefined : simulated().background(signal);
  const of = goals.reduce((sum, { trials }) => sum + Math.max(SEARCH_TRIALS, trials.length), 0);
  const doubts: Doubt[] = [];
  let count = 0;
  let isSyncUntested = false;
  for (const goal of goals) {
    const played = count + doubts.length;
    const onProgress = (progress: SearchProgress) => {
      if (!signal.aborted)
        update({
          status: {
            ...progress,
            ...(progress.kind === 'playing' && { of }),
            number: played + progress.number,
          },
        });
    };
    const result = await breakStore(goal, { screens, open, seed, signal, onProgress });
    if (result.kind === 'not-ready') return result;
    if (result.kind === 'failed') {
      void noteBroken(goal);
      return { ...result, number: played + result.number };
    }
    count += result.count;
    isSyncUntested ||= result.isSyncUntested === true;
    doubts.push(...result.doubts);
  }
  return { kind: 'no-failure', count, doubts, isSyncUntested } as const;
}

export function stopSearch(): void {
  running?.abort();
  update({ status: { kind: 'stopped' } });
}

function openPanel(): void {
  setBrokenRun(true);
  // On a phone, a result must not take the terminal away from someone who is typing.
  if (usePage.getState().card !== 'terminal' || !useSearch.getState().search?.isInGuide)
    showCard('canvas');
}

export function showDiagram(): void {
  if (countAsWhy('diagram')) openPanel();
}

export function closePanel(): void {
  setBrokenRun(false);
  if (useSearch.getState().search?.isInGuide) showCard('guide');
}

function forgetSearch(): void {
  running?.abort();
  useSearch.setState({ search: undefined });
  setBrokenRun(false);
}

// The panel would hide the inspector and the web page.
usePage.subscribe(({ selection, web }, before) => {
  if ((selection && selection !== before.selection) || (web && web !== before.web))
    setBrokenRun(false);
});

// Without the guide, nothing else would show the search.
usePage.subscribe(({ brokenRunOpen }, before) => {
  const { search } = useSearch.getState();
  if (before.brokenRunOpen && !brokenRunOpen && search?.isInGuide === false) forgetSearch();
});

useLab.subscribe(({ lab, progress }, before) => {
  if (lab.id !== before.lab.id || progress.step !== before.progress.step) forgetSearch();
});
