/**
 * A browser tab for tests of the page's stores, with a history, navigation and Web Locks. Each page load evaluates
 * the modules of `ui` again and starts a simulated cluster, but renders nothing. Name the test
 * `*.isolated.dom.test.tsx`.
 */
import type { EvaluatedModules } from 'vitest';
import { IDBFactory } from 'fake-indexeddb';
import { vi } from 'vitest';
// oxlint-disable-next-line import/no-unassigned-import
import './dom.ts';

interface Entry {
  url: URL;
  state: unknown;
}

const SITE = 'http://localhost/';
let entries: Entry[] = [];
/** The history of the page that is about to load, once the open one has navigated. */
let next: Entry[] | undefined;
let page: Page | undefined;
/** What the open page must give up when it unloads. */
let cleanups: (() => void)[] = [];
const locks = new Set<string>();

const entry = () => entries.at(-1)!;
const entryAt = (url: string | URL, state: unknown = null) => ({
  url: new URL(url, entry()?.url ?? SITE),
  state,
});

const fakeLocation = {
  get href() {
    return entry().url.href;
  },
  get origin() {
    return entry().url.origin;
  },
  get pathname() {
    return entry().url.pathname;
  },
  get search() {
    return entry().url.search;
  },
  get hash() {
    return entry().url.hash;
  },
  assign: (url: string | URL) => void (next = [...entries, entryAt(url)]),
  reload: () => void (next = entries),
};
vi.stubGlobal('location', fakeLocation);
vi.stubGlobal('history', {
  get state() {
    return entry().state;
  },
  replaceState: (state: unknown, _title: string, url: string | URL = entry().url) =>
    Object.assign(entry(), entryAt(url, state)),
});

Object.defineProperty(navigator, 'locks', {
  value: {
    query: () => Promise.resolve({ held: [...locks].map((name) => ({ name })) }),
    async request(name: string, _options: object, use: (lock: object | null) => unknown) {
      if (locks.has(name)) return use(null);
      locks.add(name);
      await new Promise<void>((release) => {
        cleanups.push(release);
        void Promise.resolve(use({})).then(() => release());
      });
      return locks.delete(name);
    },
  },
});

/** Pretends that another tab has the run open, until the returned function is called. */
export function holdElsewhere(run: string): () => void {
  locks.add(`drydock-run-${run}`);
  return () => void locks.delete(`drydock-run-${run}`);
}

const { addEventListener: listen, setTimeout: setTimer } = globalThis;
const tick = (ms = 0) => new Promise((resolve) => setTimer(resolve, ms));
vi.stubGlobal('addEventListener', (type: string, listener: EventListener) => {
  listen(type, listener);
  cleanups.push(() => removeEventListener(type, listener));
});
vi.stubGlobal('setTimeout', (run: () => void, ms?: number) => {
  const timer = setTimer(run, ms);
  cleanups.push(() => clearTimeout(timer));
  return timer;
});

/** Unlike `vi.resetModules`, this keeps the simulator, which takes seconds to evaluate. */
function resetPageModules(): void {
  const { evaluatedModules: modules } = Reflect.get(globalThis, '__vitest_worker__') as {
    evaluatedModules: EvaluatedModules;
  };
  for (const [id, node] of modules.idToModuleMap)
    if (id.includes('/src/ui/') && !id.includes('.test.'))
      Object.assign(node, { promise: undefined, exports: undefined, evaluated: false });
}

/** The steps of `main.tsx` and `app/draw.tsx` that don't render. */
async function startPage(beforeRun?: () => Promise<void>) {
  const cluster = await import('../ui/state/cluster.ts');
  const run = await (await import('../ui/runs/first-run.ts')).firstRun();
  const options = cluster.optionsFromAddress(location.search, location.hash);
  await cluster.startSession({ ...options, kind: 'inline' }, run?.nodes);
  const modules = {
    ...cluster,
    ...(await import('../ui/state/seek.ts')),
    ...(await import('../ui/state/branches.ts')),
    ...(await import('../ui/state/command-store.ts')),
    ...(await import('../ui/state/cluster-store.ts')),
    ...(await import('../ui/state/cluster-waits.ts')),
    ...(await import('../ui/state/run/tab-run.ts')),
    ...(await import('../ui/state/run/change-run.ts')),
    ...(await import('../ui/lab-state/lab-store.ts')),
    ...(await import('../ui/lab-state/lab-records.ts')),
    ...(await import('../ui/guide/progress/lab-tie.ts')),
    ...(await import('../ui/guide/progress/next-lab.ts')),
    ...(await import('../ui/guide/progress/progress-file.ts')),
    ...(await import('../ui/guide/setup/open-lab.ts')),
    ...(await import('../ui/guide/steps/lab-steps.ts')),
    ...(await import('../ui/guide/steps/move-step.ts')),
    ...(await import('../ui/runs/go-on.ts')),
    ...(await import('../ui/runs/open-store.ts')),
    ...(await import('../ui/runs/my-runs.ts')),
    ...(await import('../ui/runs/view.ts')),
    ...(await import('../ui/terminal/editor/editor-store.ts')),
    ...(await import('../ui/terminal/editor/machine-files.ts')),
    ...(await import('../ui/app/load-first-run.ts')),
  };
  modules.followSeeks();
  modules.followBranches();
  const left = run && modules.viewLeft(run.id);
  if (left !== undefined) modules.showView(left);
  await beforeRun?.();
  await modules.loadFirstRun(run, left);
  return modules;
}

export type Page = Awaited<ReturnType<typeof startPage>>;

/** Closes the page without waiting for anything that it has yet to save. */
async function unload(): Promise<void> {
  if (!page) return;
  dispatchEvent(new Event('pagehide'));
  (await page.openRunStore()).close();
  // A stopped cluster would answer with errors, but a closed page gets no answers.
  page.host().pause();
  await page.simulated().clock();
  Object.setPrototypeOf(page.host(), new Proxy({}, { get: () => () => new Promise(() => {}) }));
  await tick();
  for (const cleanup of cleanups) cleanup();
  cleanups = [];
  page = undefined;
  await tick();
}

/** Follows any navigation, and resolves to the page once its guide is ready for input. */
export async function settled(beforeRun?: () => Promise<void>): Promise<Page> {
  for (;;) {
    await tick(2);
    if (next) {
      await unload();
      [entries, next] = [next, undefined];
      resetPageModules();
      page = await startPage(beforeRun);
    }
    if (page!.isBusy() || page!.urlOption('step') !== null) continue;
    await page!.syncState();
    // Autosave asks the cluster for the inputs of that update.
    await tick(2);
    if (!next && !page!.isBusy()) return page!;
  }
}

/** Opens an address in this tab. */
export function visit(address: string): Promise<Page> {
  next = [...entries, entryAt(new URL(address, SITE))];
  return settled();
}

/** `beforeRun` is called on the new page, before it loads its run. */
export function reload(beforeRun?: () => Promise<void>): Promise<Page> {
  location.reload();
  return settled(beforeRun);
}

/** The browser's Back button. */
export function goBack(): Promise<Page> {
  if (entries.length > 1) next = entries.slice(0, -1);
  return settled();
}

/** Closes the tab. The next `visit` opens a new one. */
export async function closeTab(): Promise<void> {
  await unload();
  entries = [];
  sessionStorage.clear();
}

/** Closes the tab, and deletes all of the browser's data. */
export async function resetBrowser(): Promise<void> {
  await closeTab();
  localStorage.clear();
  vi.stubGlobal('indexedDB', new IDBFactory());
}
