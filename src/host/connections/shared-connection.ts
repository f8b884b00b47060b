/**
 * Connection to a cluster in the worker that all frames of a page share. The simulator code is loaded once,
 * and each cluster adds only its own state. The cluster ends with its frame, which holds a lock for its
 * lifetime.
 */
import type { Connect } from '../protocol/connection.ts';
import { connectWorker } from './worker-connection.ts';
import type { WorkerLike } from '../fleet/worker-fleet.ts';

export const connectShared: Connect = async (receive, broke) => {
  const lock = `drydock-frame-${Math.random()}`;
  const canShare = 'SharedWorker' in globalThis && (await hold(lock));
  const connect = canShare ? connectWorker(joinShared, lock) : connectWorker(spawnOwn);
  return connect(receive, broke);
};

/**
 * Returns false if locks are unavailable: on pages served over plain HTTP, or if the user blocks storage for
 * third-party frames.
 */
async function hold(lock: string): Promise<boolean> {
  const manager = navigator.locks as LockManager | undefined;
  return new Promise((resolve) => {
    const held = manager?.request(lock, () => {
      resolve(true);
      return new Promise(() => undefined);
    });
    Promise.resolve(held).then(
      () => resolve(false),
      () => resolve(false),
    );
  });
}

const spawnOwn = () =>
  new Worker(new URL('../../../workers/cluster.ts', import.meta.url), { type: 'module' });

function joinShared(): WorkerLike {
  const shared = new SharedWorker(new URL('../../../workers/cluster.ts', import.meta.url), {
    type: 'module',
  });
  return {
    postMessage: (message, transfer = []) => shared.port.postMessage(message, transfer),
    terminate: () => shared.port.close(),
    onmessage: null,
    set onerror(listen: WorkerLike['onerror']) {
      shared.onerror = listen as typeof shared.onerror;
    },
  };
}
