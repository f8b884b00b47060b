/** Worker thread bootstrap: defines the globals of a browser worker, then runs the worker's entry file. */
import { parentPort, workerData } from 'node:worker_threads';
import { loadFromArchives } from './build-modules.ts';
import { installWorkers } from './worker-threads.ts';

const port = parentPort!;
interface Message {
  readonly data: unknown;
  readonly ports: readonly never[];
}
let handler: ((event: Message) => void) | null = null;
// Messages that arrive before the entry file has loaded.
const early: unknown[] = [];

// A built worker holds its first events, and dispatches them again once it has loaded (cached-worker.ts).
const dispatchEvent = (event: Message) => handler?.call(globalThis, event);

port.on('message', (data: unknown) => {
  if (handler) dispatchEvent({ data, ports: [] });
  else early.push(data);
});
Object.assign(globalThis, {
  self: globalThis,
  dispatchEvent,
  postMessage: (message: unknown, transfer: readonly object[] = []) =>
    port.postMessage(message, transfer as never),
});
Object.defineProperty(globalThis, 'onmessage', {
  get: () => handler,
  set: (value: typeof handler) => {
    handler = value;
    // Read `handler` again for each queued message, because a handler may assign a new `onmessage`.
    for (const data of early.splice(0)) dispatchEvent({ data, ports: [] });
  },
});
installWorkers();
const { entry } = workerData as { entry: string };
await loadFromArchives(entry);
await import(entry);
