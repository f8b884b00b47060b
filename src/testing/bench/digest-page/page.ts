/** A page in which `digest.ts` has the archives of images hashed as a machine's worker does it. */

const worker = new Worker(new URL('worker.ts', import.meta.url), { type: 'module' });

/** Milliseconds that it took, for an archive with layers of so many bytes. */
function digestMs(layers: readonly number[]): Promise<number> {
  return new Promise((resolve, reject) => {
    worker.onmessage = ({ data }) => resolve(data as number);
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.postMessage(layers);
  });
}

Object.assign(globalThis, { digestMs });
