/**
 * The saved run that this tab shows. It is stored in the tab's history entry, so a reload or a restored tab
 * resumes it, while opening a URL starts a new run, or resumes that of its lab (runs/first-run.ts).
 */
import { ownKey } from '../../kit/own-storage.ts';
import { lockedRuns } from './open-runs.ts';

/** Enough to show the node names before the run is read. */
export interface TabRun {
  readonly id: string;
  readonly nodes: number;
  /** The run's lab is finished, so a new tab doesn't resume it. */
  readonly isFinished?: true;
}

interface Left {
  readonly id: string;
  readonly view: unknown;
}

/** In sessionStorage: the run and view that the tab had before a reload. */
const LEFT = ownKey('drydock.left');
/** In localStorage: the run to resume on the next visit. */
const LAST = ownKey('drydock.last-run');
/** URL parameters that ask for a specific cluster. */
const ASKS = ['lab', 'nodes', 'managers', 'seed', 'engine', 'container-start'];
/** With one of these, a lab's address opens what it asks for instead of the lab's saved run. */
export const LAB_OPTIONS = [...ASKS.slice(1), 'step', 'variation', 'oncall', 'placement', 'stage'];

interface Entry {
  readonly drydock?: TabRun | 'fresh';
  /** The stage shows the user's own demo. A reload opens it from the address, because a run doesn't hold it. */
  readonly hasOwnDemo?: boolean;
  /** The user has left a saved run for this new one. */
  readonly hasLeftRun?: boolean;
}

/** Call this at startup. */
export function runToGoOn(): TabRun | undefined | Promise<TabRun | undefined> {
  const { drydock, hasOwnDemo } = (history.state ?? {}) as Entry;
  if (hasOwnDemo) {
    noteOwnDemo(false);
    return beginFresh();
  }
  if (drydock === 'fresh') return undefined;
  if (drydock) return drydock;
  const query = new URLSearchParams(location.search);
  if (/^#(run|lab)=/.test(location.hash) || ASKS.some((name) => query.has(name))) return undefined;
  const last = unfinishedRun();
  if (last) return isFree(last.id).then((free) => (free ? last : beginFresh()));
  return beginFresh();
}

/** Whether the history entry or the address leaves no choice of the run. */
export function asksForRun(): boolean {
  const query = new URLSearchParams(location.search);
  const isAsked = location.hash.startsWith('#run=') || LAB_OPTIONS.some((name) => query.has(name));
  return isAsked || (history.state as Entry | null)?.drydock !== undefined;
}

export const isFreshTab = (): boolean => (history.state as Entry | null)?.drydock === 'fresh';

/** The run that this tab shows, once it has been saved. */
export function tabRun(): TabRun | undefined {
  const { drydock } = (history.state ?? {}) as Entry;
  return drydock === 'fresh' ? undefined : drydock;
}

/** Marks the history entry, so that Back returns to an unused cluster and not to the latest run. */
export function beginFresh(): undefined {
  history.replaceState({ ...(history.state as Entry | null), drydock: 'fresh' }, '');
}

export const noteOwnDemo = (hasOwnDemo: boolean): void =>
  history.replaceState({ ...(history.state as Entry | null), hasOwnDemo }, '');

/** Makes a reload resume this run. */
export const showInTab = (run: TabRun): void =>
  history.replaceState({ ...(history.state as Entry | null), drydock: run }, '');

/** Assigns a run to this tab. Once the tab is closed, a new tab without URL parameters resumes the run. */
export function setTabRun(run: TabRun): void {
  showInTab(run);
  try {
    localStorage.setItem(LAST, JSON.stringify(run));
  } catch {
    // Without storage there is no saved run either.
  }
}

/** Reloads the page with that run, or with a new cluster. */
export function openTabRun(run: TabRun | 'fresh', isAfterRun = false): void {
  const address = new URL(location.href);
  // A new cluster keeps a lab that is embedded in the URL. A run has its own.
  if (run !== 'fresh' || !address.hash.startsWith('#lab=')) address.hash = '';
  history.replaceState({ drydock: run, ...(isAfterRun && { hasLeftRun: true }) }, '', address);
  if (run === 'fresh') forgetLast();
  location.reload();
}

/** Reloads the page with a new cluster, and a note that says where the old run is. */
export const startNewRun = (): void => openTabRun('fresh', tabRun() !== undefined);

export const hasLeftRun = (): boolean =>
  isFreshTab() && (history.state as Entry).hasLeftRun === true;

/** Saves the view synchronously on unload, because a reload does not wait for the database. */
export function leaveView(id: string, view: unknown): void {
  try {
    sessionStorage.setItem(LEFT, JSON.stringify({ id, view }));
  } catch {
    // Storage is blocked or full. A slightly older view is restored instead.
  }
}

/** The view that this tab saved for that run on unload. */
export function viewLeft(id: string): unknown {
  try {
    const left = JSON.parse(sessionStorage.getItem(LEFT) ?? 'null') as Partial<Left> | null;
    sessionStorage.removeItem(LEFT);
    return left?.id === id ? left.view : undefined;
  } catch {
    return undefined;
  }
}

export function forgetLast(): void {
  try {
    localStorage.removeItem(LAST);
  } catch {
    // As above.
  }
}

export function unfinishedRun(): TabRun | undefined {
  const last = lastRun();
  return last?.isFinished ? undefined : last;
}

export function lastRun(): TabRun | undefined {
  try {
    const last = JSON.parse(localStorage.getItem(LAST) ?? 'null') as Partial<TabRun> | null;
    if (typeof last?.id === 'string' && Number.isInteger(last.nodes)) return last as TabRun;
  } catch {
    // Storage is blocked, or the value is corrupt.
  }
  return undefined;
}

const isFree = async (id: string) => !(await lockedRuns()).includes(id);
