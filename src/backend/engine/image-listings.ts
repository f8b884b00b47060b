/**
 * `GET /xray/images/ID`: an image's config, with `?layer=DIFF_ID` a layer's file listing, and with `&path=PATH`
 * the start of one file. The first two are compressed JSON, and cached for the whole class. Only `docker save` has
 * all this for every image store, so a thread reads that archive (image-thread.ts).
 */
import { Worker } from 'node:worker_threads';
import type { LookAnswer } from '../../api/index.ts';
import { encodeUtf8 } from '../../lib/base/index.ts';
import { messageOf } from '../faults.ts';
import type { ImageJob, Listed } from './image-thread.ts';

/** Each thread holds one archive in memory. */
const MAX_THREADS = 2;
const MAX_CACHED_BYTES = 64 << 20;

/** By `Listed.key`, least recently used first. */
const cache = new Map<string, Uint8Array>();
/**
 * The end of each engine's latest query. One student's queries run one at a time, so they can't take all threads.
 */
const latest = new Map<string, Promise<unknown>>();
const waiting: (() => void)[] = [];
let threads = 0;

export async function lookAtImage(
  socket: string,
  image: string,
  layer: string | undefined,
  path: string | undefined,
): Promise<LookAnswer> {
  const key = layer === undefined ? `config ${image}` : `layer ${layer}`;
  const read = async () => {
    if (layer !== undefined && path !== undefined)
      return inThread<Uint8Array>({ socket, image, file: { layer, path } });
    const had = cached(socket, key);
    if (had) return had;
    const listed = await inThread<Listed[]>({ socket, image, known: [...cache.keys()] });
    for (const each of listed) keep(socket, each);
    return cached(socket, key);
  };
  const result = (latest.get(socket) ?? Promise.resolve()).then(read, read);
  latest.set(socket, result);
  try {
    const body = await result;
    return body
      ? { status: 200, headers: {}, body }
      : failure(404, `no such layer: ${layer ?? image}`);
  } catch (error) {
    return failure(500, messageOf(error));
  } finally {
    if (latest.get(socket) === result) latest.delete(socket);
  }
}

const failure = (status: number, text: string) => ({ status, headers: {}, body: encodeUtf8(text) });

function cached(socket: string, shared: string): Uint8Array | undefined {
  const key = cache.has(shared) ? shared : socket + shared;
  const body = cache.get(key);
  if (body && cache.delete(key)) cache.set(key, body);
  return body;
}

/** Students control their engines, so only what matches its digest is shown to others. */
function keep(socket: string, { key: shared, body, isVerified }: Listed): void {
  cache.set(isVerified ? shared : socket + shared, body);
  let bytes = [...cache.values()].reduce((sum, { length }) => sum + length, 0);
  for (const [key, { length }] of cache) {
    if (bytes <= MAX_CACHED_BYTES) return;
    cache.delete(key);
    bytes -= length;
  }
}

async function inThread<T>(job: ImageJob): Promise<T> {
  if (threads < MAX_THREADS) threads++;
  else await new Promise<void>((resolve) => waiting.push(resolve));
  let thread: Worker | undefined;
  try {
    return await new Promise<T>((resolve, reject) => {
      const entry = new URL('image-thread.ts', import.meta.url).href;
      thread = new Worker(new URL('../../host/node/thread-entry.ts', import.meta.url), {
        workerData: { entry, job },
      });
      thread.once('message', resolve).once('error', reject);
    });
  } finally {
    await thread?.terminate();
    const next = waiting.shift();
    if (next) next();
    else threads--;
  }
}
