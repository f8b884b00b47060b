/** The page in which `digest.ts` hashes image archives the way a node's worker does. */

const worker = new Worker(new URL('worker.ts', import.meta.url), { type: 'module' });

/** Milliseconds to hash an archive with layers of the given sizes in bytes. */
function digestMs(layers: readonly number[]): Promise<number> {
  return new Promise((resolve, reject) => {
    worker.onmessage = ({ data }) => resolve(data as number);
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.postMessage(layers);
  });
}

Object.assign(globalThis, { digestMs });
