/**
 * Hashing for simulated nodes, done outside the simulation with WebCrypto. WebCrypto uses native CPU
 * instructions but returns a promise, which a node can't await. The first job with several inputs starts a
 * worker, and later jobs split their inputs between that worker and the current thread.
 */
import type { HashJob } from '../../api/index.ts';
import type { WorkerScope } from './node-worker.ts';
import type { WorkerLike } from './worker-fleet.ts';

type Parts = readonly Uint8Array[];
type Hashes = readonly Uint8Array[];

/**
 * How long an idle hashing worker is kept. One large layer is often followed by another, and reusing memory
 * is faster.
 */
const REST_MS = 60_000;
/** If the hashing worker doesn't respond within this time, the node computes the hashes itself. */
const PATIENCE_MS = 5000;

interface Task {
  readonly bytes: ArrayBuffer;
  readonly sizes: readonly number[];
}

interface Answer {
  readonly hashes: Hashes;
  /** The buffer that was sent with the task, transferred back for reuse. */
  readonly bytes: ArrayBuffer;
}

async function digest(content: Uint8Array): Promise<Uint8Array> {
  return new Uint8Array(await crypto.subtle.digest('SHA-256', content as BufferSource));
}

/** Answers hash requests. This is the hashing worker's entry point. */
export function serveHashes(scope: WorkerScope): void {
  scope.onmessage = ({ data }) =>
    void answer(data as Task).then((done) => scope.postMessage(done, [done.bytes]));
}

async function answer({ bytes, sizes }: Task): Promise<Answer> {
  const hashes: Uint8Array[] = [];
  let end = 0;
  for (const size of sizes)
    hashes.push(await digest(new Uint8Array(bytes, (end += size) - size, size)));
  return { hashes, bytes };
}

/** A reusable buffer. */
class Scratch {
  private bytes = new ArrayBuffer(0);

  take(size: number): ArrayBuffer {
    const { bytes } = this;
    this.bytes = new ArrayBuffer(0);
    return bytes.byteLength < size ? new ArrayBuffer(size) : bytes;
  }

  giveBack(bytes: ArrayBuffer): void {
    this.bytes = bytes;
  }
}

export class WebHasher {
  private readonly spawn: () => WorkerLike;
  private worker: WorkerLike | undefined;
  private own = new Scratch();
  private others = new Scratch();
  private rest: ReturnType<typeof setTimeout> | undefined;
  /**
   * The most recent hash job, which the next one waits for. Several nodes may send jobs at once, but the worker
   * handles one at a time.
   */
  private last: Promise<unknown> = Promise.resolve();

  constructor(spawn: () => WorkerLike) {
    this.spawn = spawn;
  }

  /** Rejects if WebCrypto is unavailable, as on pages served over plain HTTP. */
  hash(job: HashJob): Promise<Hashes> {
    const hashes = this.last.then(() => this.hashNow(job));
    this.last = hashes.catch(() => undefined);
    return hashes;
  }

  private async hashNow({ contents }: HashJob): Promise<Hashes> {
    if (!globalThis.crypto?.subtle) throw new Error('no WebCrypto');
    clearTimeout(this.rest);
    this.rest = setTimeout(() => this.end(), REST_MS);
    // The first job is hashed entirely on this thread, which is faster than waiting for a worker to start.
    const [own, others] = this.worker ? halves(contents) : [contents, []];
    if (contents.length > 1) this.worker ??= this.start();
    const [theirs, ours] = await Promise.all([this.ask(others), this.digestAll(own)]);
    const hashes = new Map<Parts, Uint8Array>();
    for (const [i, parts] of others.entries()) hashes.set(parts, theirs[i]!);
    for (const [i, parts] of own.entries()) hashes.set(parts, ours[i]!);
    return contents.map((parts) => hashes.get(parts)!);
  }

  private async digestAll(contents: readonly Parts[]): Promise<Hashes> {
    const hashes: Uint8Array[] = [];
    for (const parts of contents) {
      if (parts.length === 1) hashes.push(await digest(parts[0]!));
      else {
        const size = sizeOf(parts);
        const bytes = this.own.take(size);
        const joined = new Uint8Array(bytes, 0, size);
        join(joined, parts);
        hashes.push(await digest(joined));
        this.own.giveBack(bytes);
      }
    }
    return hashes;
  }

  private async ask(contents: readonly Parts[]): Promise<Hashes> {
    const { worker } = this;
    if (!worker || contents.length === 0) return [];
    const sizes = contents.map(sizeOf);
    const bytes = this.others.take(sum(sizes));
    join(new Uint8Array(bytes), contents.flat());
    worker.postMessage({ bytes, sizes } satisfies Task, [bytes]);
    return new Promise((resolve, reject) => {
      // On a timeout, terminate the worker. Otherwise its late response would be mistaken for the response to
      // the next task.
      const timer = setTimeout(() => {
        this.end();
        reject(new Error('the hash worker is not responding'));
      }, PATIENCE_MS);
      worker.onmessage = ({ data }) => {
        clearTimeout(timer);
        const answer = data as Answer;
        this.others.giveBack(answer.bytes);
        resolve(answer.hashes);
      };
    });
  }

  private start(): WorkerLike {
    const worker = this.spawn();
    worker.onerror = () => this.end();
    return worker;
  }

  private end(): void {
    this.worker?.terminate();
    this.worker = undefined;
    this.own = new Scratch();
    this.others = new Scratch();
  }
}

const sum = (sizes: readonly number[]) => sizes.reduce((total, size) => total + size, 0);
const sizeOf = (parts: Parts) => sum(parts.map(({ length }) => length));

function join(into: Uint8Array, parts: Parts): void {
  let at = 0;
  for (const part of parts) {
    into.set(part, at);
    at += part.length;
  }
}

/**
 * Splits the data to be hashed into two groups of similar total size, by adding each item, largest first, to
 * the group that is currently smaller.
 */
function halves(contents: readonly Parts[]): [Parts[], Parts[]] {
  const shares: [Parts[], Parts[]] = [[], []];
  const sizes = [0, 0];
  for (const parts of [...contents].sort((a, b) => sizeOf(b) - sizeOf(a))) {
    const lesser = sizes[0]! <= sizes[1]! ? 0 : 1;
    shares[lesser].push(parts);
    sizes[lesser]! += sizeOf(parts);
  }
  return shares;
}
