/**
 * A minimal Web Worker implementation for Node, so that the same entry files run in worker threads. Tests and
 * headless programs call `installWorkers` once; after that, `new Worker(url)` works as in a browser,
 * including inside workers.
 */
import { Worker as Thread } from 'node:worker_threads';
import { fetchFiles } from './file-fetch.ts';
import type { WorkerLike } from '../fleet/worker-fleet.ts';
import { PAGE } from './page-folder.ts';

/** Location of the built files that threads load instead of the sources, if any. */
let built: URL | undefined;

/** Returns a thread's bootstrap file and its entry file. */
function filesOf(entry: URL | string): readonly [first: URL, entry: URL] {
  const source = new URL(entry, PAGE);
  if (!built) return [new URL('./thread-entry.ts', import.meta.url), source];
  const name = source.pathname.replace(/^.*\//, '').replace(/\.ts$/, '.js');
  return [new URL('thread-entry.js', built), new URL(name, built)];
}

class NodeWorker implements WorkerLike {
  onmessage: ((event: MessageEvent) => void) | null = null;
  onerror: ((event: ErrorEvent) => void) | null = null;
  private readonly thread: Thread;

  constructor(entry: URL | string) {
    const [first, { href }] = filesOf(entry);
    this.thread = new Thread(first, { workerData: { entry: href } });
    this.thread.on('message', (data) => this.onmessage?.({ data } as MessageEvent));
    this.thread.on('error', (error: Error) =>
      this.onerror?.({ message: error.stack ?? error.message } as ErrorEvent),
    );
  }

  postMessage(message: unknown, transfer: readonly object[] = []): void {
    this.thread.postMessage(message, transfer as never);
  }

  terminate(): void {
    void this.thread.terminate();
  }
}

/**
 * Installs the browser's `Worker` on this thread, along with a `fetch` for files next to the page. `folder`
 * holds the built worker files; without it, workers load the sources.
 */
export function installWorkers(folder?: URL): void {
  built = folder;
  Object.assign(globalThis, { Worker: NodeWorker });
  fetchFiles();
}
