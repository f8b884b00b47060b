/**
 * The saved run that this tab shows. It is stored in the tab's history entry, so a reload or a restored tab
 * resumes it, while opening a URL starts a new run.
 */
import { ownKey } from '../../kit/own-storage';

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

const LEFT = ownKey('drydock.left');
const LAST = ownKey('drydock.last-run');
/** URL parameters that ask for a specific cluster. */
const ASKS = ['lab', 'nodes', 'managers', 'seed', 'engine', 'container-start'];
const LOCK = 'drydock-run-';

interface Entry {
  readonly drydock?: TabRun | 'fresh';
}

/** Call this at startup. */
export function runToGoOn(): TabRun | undefined | Promise<TabRun | undefined> {
  const { drydock } = (history.state ?? {}) as Entry;
  if (drydock === 'fresh') return undefined;
  if (drydock) return drydock;
  const query = new URLSearchParams(location.search);
  if (/^#(run|lab)=/.test(location.hash) || ASKS.some((name) => query.has(name))) return undefined;
  const last = unfinishedRun();
  if (last) return isFree(last.id).then((free) => (free ? last : beginFresh()));
  return beginFresh();
}

/** The run that this tab shows, once it has been saved. */
export function tabRun(): TabRun | undefined {
  const { drydock } = (history.state ?? {}) as Entry;
  return drydock === 'fresh' ? undefined : drydock;
}

/** Marks the history entry, so that Back returns to an unused cluster and not to the latest run. */
export function beginFresh(): undefined {
  history.replaceState({ ...(history.state as Entry | null), drydock: 'fresh' }, '');
}

/** Assigns a run to this tab. Once the tab is closed, a new tab without URL parameters resumes the run. */
export function setTabRun(run: TabRun): void {
  history.replaceState({ ...(history.state as Entry | null), drydock: run }, '');
  try {
    localStorage.setItem(LAST, JSON.stringify(run));
  } catch {
    // Without storage there is no saved run either.
  }
}

/** Reloads the page with that run, or with a new cluster. */
export function openTabRun(run: TabRun | 'fresh'): void {
  const address = new URL(location.href);
  // Keep a lab that is embedded in the URL.
  if (!address.hash.startsWith('#lab=')) address.hash = '';
  history.replaceState({ drydock: run }, '', address);
  if (run === 'fresh') forgetLast();
  location.reload();
}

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

/** Web Locks need a secure context. Without them an open run counts as free, and is copied. */
const locks = () => navigator.locks as LockManager | undefined;

/** Whether no other tab shows that run. */
async function isFree(id: string): Promise<boolean> {
  const { held = [] } = (await locks()?.query()) ?? {};
  return !held.some(({ name }) => name === LOCK + id);
}

/** Locks the run until this tab closes. False if another tab holds it. */
export function holdRun(id: string): Promise<boolean> {
  const manager = locks();
  if (!manager) return Promise.resolve(true);
  return new Promise((resolve) => {
    void manager.request(LOCK + id, { ifAvailable: true }, (lock) => {
      resolve(lock !== null);
      return lock ? new Promise(() => undefined) : undefined;
    });
  });
}
