/** The reader of a folder of compact packs. It expands each pack once, and keeps only the result. */
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import { expandPack, readPackIndex, type PackPlace } from './pack-archives.ts';

/** Each thread needs up to 100 MB. */
const THREADS = Math.min(4, availableParallelism());

export class CompactPacks {
  private readonly folder: string;
  private index: ReadonlyMap<string, PackPlace> | undefined;
  private readonly expanded = new Map<string, Uint8Array>();
  private readonly expanding = new Map<string, Promise<Uint8Array>>();
  private readonly waiting: (() => void)[] = [];
  private unfinished = 0;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Empty in a checkout that hasn't been packaged. */
  private get places(): ReadonlyMap<string, PackPlace> {
    return (this.index ??= existsSync(this.folder) ? readPackIndex(this.folder) : new Map());
  }

  names(): string[] {
    return [...this.places.keys()];
  }

  readSync(name: string): Uint8Array | undefined {
    const place = this.places.get(name);
    if (place && !this.expanded.has(name))
      this.expanded.set(name, expandPack(this.folder, name, place));
    return this.expanded.get(name);
  }

  /** Expands the pack on another thread, so that a server keeps answering. */
  async read(name: string): Promise<Uint8Array | undefined> {
    const place = this.places.get(name);
    if (!place || this.expanded.has(name)) return this.expanded.get(name);
    if (!this.expanding.has(name)) this.expanding.set(name, this.expandInThread(name, place));
    return this.expanding.get(name);
  }

  private async expandInThread(name: string, place: PackPlace): Promise<Uint8Array> {
    await new Promise<void>((start) => {
      if (this.unfinished++ < THREADS) start();
      else this.waiting.push(start);
    });
    try {
      // A thread can't start with some of the flags of a user's program, such as --input-type.
      const script = new URL('./pack-thread.ts', import.meta.url);
      const thread = new Worker(script, { workerData: [this.folder, name, place], execArgv: [] });
      const [pack] = (await once(thread, 'message')) as [Uint8Array];
      this.expanded.set(name, pack);
      return pack;
    } finally {
      this.expanding.delete(name);
      this.unfinished--;
      this.waiting.shift()?.();
    }
  }
}
