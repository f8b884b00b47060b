/**
 * Blobs on their way from upstream to engines. A download goes to a file at upstream's pace, and each reader
 * follows that file at its own, so a slow reader delays nobody and no layer is held in memory.
 */
import { createHash } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import { closeSync, fsync, openSync, read, rmSync, writeFile } from 'node:fs';
import type { Writable } from 'node:stream';
import { promisify } from 'node:util';
import { messageOf } from '../faults.ts';
import { RegistryRefusal } from '../hub/refusal.ts';
import type { RemoteBlob } from '../hub/remote.ts';
import type { Budget } from './budget.ts';
import { cacheIsFull, type Cache } from './cache.ts';
import { badGateway } from './upstream.ts';

const PIECE_BYTES = 512 << 10;
const readAt = promisify(read);

export const wrongDigest = (digest: string) =>
  badGateway(`Docker Hub sent data that doesn't match ${digest.slice(0, 19)}`);

/** Resolves once `bytes` may be reused. */
function write(to: Writable, bytes: Buffer): Promise<void> {
  return new Promise((resolve, reject) => {
    const left = () => reject(new Error('the reader has left'));
    if (to.destroyed) return left();
    to.once('close', left).write(bytes, (error) => {
      to.off('close', left);
      if (error) reject(error);
      else resolve();
    });
  });
}

/** Sends a file. `endAfter` waits for bytes past a position, and gives their end, or that position at the end. */
async function sendFile(
  path: string,
  to: Writable,
  start: number,
  endAfter: (position: number) => number | Promise<number>,
): Promise<void> {
  const file = openSync(path, 'r');
  // Two buffers take turns, so that one is read while the other is sent.
  let free = Buffer.allocUnsafe(PIECE_BYTES);
  let busy = Buffer.allocUnsafe(PIECE_BYTES);
  let sending = Promise.resolve();
  try {
    for (let at = start, end = await endAfter(at); at < end; end = await endAfter(at)) {
      const { bytesRead } = await readAt(file, free, 0, Math.min(PIECE_BYTES, end - at), at);
      if (bytesRead === 0) throw new Error(`${path} is too short`);
      await sending;
      sending = write(to, free.subarray(0, bytesRead));
      sending.catch(() => undefined);
      [free, busy] = [busy, free];
      at += bytesRead;
    }
    await sending;
  } finally {
    closeSync(file);
  }
}

export function cachedBlob(cache: Cache, digest: string): RemoteBlob | undefined {
  const size = cache.use(digest);
  if (size === undefined) return undefined;
  return { size, send: (to, start) => sendFile(cache.pathOf(digest), to, start, () => size) };
}

export class Download implements RemoteBlob {
  private readonly digest: string;
  readonly size: number | undefined;
  private readonly cache: Cache;
  private readonly budget: Budget;
  /** Resolves once the blob is in the cache. */
  readonly done: Promise<void>;
  private readonly news = new EventEmitter().setMaxListeners(0);
  private written = 0;
  /** The bytes that the cache has reserved and the budget has paid for. */
  private claimed = 0;
  private outcome: 'verified' | RegistryRefusal | undefined;

  /** Throws if the cache or the budget has no room for the announced size. */
  constructor(
    digest: string,
    size: number | undefined,
    source: AsyncIterable<Buffer>,
    cache: Cache,
    budget: Budget,
  ) {
    this.digest = digest;
    this.size = size;
    this.cache = cache;
    this.budget = budget;
    this.claim(size ?? 0);
    this.done = this.store(source);
  }

  async send(to: Writable, start: number): Promise<void> {
    if (this.outcome instanceof RegistryRefusal) throw this.outcome;
    const path = this.cache.pathOf(this.digest, this.outcome ? 'blobs' : 'partial');
    return sendFile(path, to, start, async (position) => {
      // Hold back the last byte until the digest is verified, so that nobody ever gets a whole wrong blob.
      while (!this.outcome && this.written - 1 <= position) await once(this.news, 'news');
      if (this.outcome instanceof RegistryRefusal) throw this.outcome;
      return this.outcome ? this.written : this.written - 1;
    });
  }

  private claim(total: number): void {
    const more = total - this.claimed;
    if (more <= 0) return;
    this.budget.bytes.take(more);
    try {
      this.cache.reserve(more);
    } catch (error) {
      this.budget.bytes.giveBack(more);
      throw error;
    }
    this.claimed = total;
  }

  private async store(source: AsyncIterable<Buffer>): Promise<void> {
    const { cache, digest } = this;
    const path = cache.pathOf(digest, 'partial');
    const hash = createHash('sha256');
    let file: number | undefined;
    try {
      file = openSync(path, 'w');
      for await (const bytes of source) {
        this.claim(this.written + bytes.length);
        hash.update(bytes);
        await promisify(writeFile)(file, bytes);
        this.written += bytes.length;
        this.news.emit('news');
      }
      if (`sha256:${hash.digest('hex')}` !== digest) throw wrongDigest(digest);
      await promisify(fsync)(file);
      cache.admit(digest, this.written);
      this.outcome = 'verified';
    } catch (error) {
      this.outcome = refusalFor(error);
      rmSync(path, { force: true });
      throw this.outcome;
    } finally {
      if (file !== undefined) closeSync(file);
      cache.release(this.claimed);
      this.budget.bytes.giveBack(this.claimed - this.written);
      this.news.emit('news');
    }
  }
}

export function refusalFor(error: unknown): RegistryRefusal {
  if (error instanceof RegistryRefusal) return error;
  if ((error as NodeJS.ErrnoException).code === 'ENOSPC') return cacheIsFull();
  return badGateway(`the download from Docker Hub broke off: ${messageOf(error)}`);
}
