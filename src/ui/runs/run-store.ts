/**
 * The run store: one IndexedDB database for all tabs. Inputs are appended in pieces and never rewritten, so a save
 * costs only the new input.
 *
 * Each field of a record has one writer: `rename` and `moveName` set the name, from any tab, `claim` sets the
 * owner, the store maintains `pieces` and `contents`, and the owner writes the rest.
 */
import { openDB, type DBSchema, type IDBPDatabase, type IDBPTransaction } from 'idb';
import { inBatches } from '../kit/in-slices.ts';
import { Connection } from './connection.ts';
import { putBack, takeOut } from './contents.ts';
import type { KeptRun, RunPiece } from './kept-run.ts';
import { ownKey } from '../kit/own-storage.ts';

export const RUNS_DATABASE = 'drydock';
/** Increment with an `upgrade` that migrates older records; `run-store.test.ts` has one of each version. */
const VERSION = 1;

interface Shape extends DBSchema {
  runs: { key: string; value: KeptRun };
  /** The inputs, in chunks. After a rewind, a new chunk replaces the inputs that it overlaps. */
  pieces: { key: [run: string, number: number]; value: RunPiece };
  /** The large files of the inputs, stored once by digest (contents.ts). */
  contents: { key: string; value: Uint8Array };
}

const STORES = ['runs', 'pieces', 'contents'] as const;
type Transaction = IDBPTransaction<Shape, typeof STORES, 'readwrite'>;

/** A run with all its inputs. */
export interface WholeRun {
  readonly kept: KeptRun;
  readonly piece: RunPiece;
}

/** Another page now owns the run. */
export class NotOurs extends Error {}
/** The run was deleted in another page, so there is nothing to append to. */
export class ThrownAway extends Error {}

export class RunStore {
  private readonly connection: Connection<Shape>;

  private constructor(connection: Connection<Shape>) {
    this.connection = connection;
  }

  /** Rejects if storage is unavailable. */
  static async open(name = ownKey(RUNS_DATABASE)): Promise<RunStore> {
    const connection: Connection<Shape> = new Connection(() =>
      openDB<Shape>(name, VERSION, {
        upgrade(made) {
          made.createObjectStore('runs', { keyPath: 'id' });
          made.createObjectStore('pieces');
          made.createObjectStore('contents');
        },
        // Lets a newer page in another tab upgrade the database.
        blocking: () => connection.close(),
      }),
    );
    await connection.use(() => Promise.resolve());
    return new RunStore(connection);
  }

  close(): void {
    this.connection.close();
  }

  /** All runs, most recently used first. */
  async list(): Promise<KeptRun[]> {
    const runs = await this.connection.use((base) => base.getAll('runs'));
    return runs.sort((a, b) => b.touched - a.touched);
  }

  get(id: string): Promise<KeptRun | undefined> {
    return this.connection.use((base) => base.get('runs', id));
  }

  /**
   * Writes a run's record and appends a piece. Stored inputs from the piece's start on are dropped. `run.name`
   * counts only for a new record.
   */
  async write(run: KeptRun, piece?: RunPiece): Promise<void> {
    const contents = new Map<string, Uint8Array>();
    const packed = piece && {
      ...piece,
      inputs: (await takeOut(piece.inputs, contents)) as RunPiece['inputs'],
    };
    await this.update(async (work) => {
      const runs = work.objectStore('runs');
      const before = await runs.get(run.id);
      if (!before && packed?.from !== 0) throw new ThrownAway();
      if (before && before.owner !== run.owner) throw new NotOurs();
      const store = work.objectStore('contents');
      // A reload loses whatever is not written yet, so a project's files must not wait for each other.
      await inBatches([...contents], async ([digest, bytes]) => {
        if ((await store.getKey(digest)) === undefined) await store.put(bytes, digest);
      });
      const pieces = (before?.pieces ?? 0) + (packed ? 1 : 0);
      if (packed) {
        await truncate(work, run.id, packed.from);
        await work.objectStore('pieces').put(packed, [run.id, pieces]);
      }
      const known = new Set([...(before?.contents ?? []), ...run.contents, ...contents.keys()]);
      await runs.put({ ...run, name: (before ?? run).name, pieces, contents: [...known] });
    });
  }

  /** The run with all its inputs. */
  read(id: string): Promise<WholeRun | undefined> {
    return this.connection.use((base) => readWhole(base, id));
  }

  rename(id: string, name: string): Promise<void> {
    return this.change(id, { name });
  }

  /** Gives one run's name to another, unless that has a name too. */
  moveName(from: string, to: string): Promise<void> {
    return this.update(async (work) => {
      const runs = work.objectStore('runs');
      const [source, target] = await Promise.all([runs.get(from), runs.get(to)]);
      if (!source?.name || target?.name !== '' || source.owner !== target.owner) return;
      await runs.put({ ...target, name: source.name });
      await runs.put({ ...source, name: '' });
    });
  }

  /** Makes a page the run's owner. The previous owner's writes are rejected from then on. */
  claim(id: string, owner: string): Promise<void> {
    return this.change(id, { owner, touched: Date.now() });
  }

  private change(id: string, change: Partial<KeptRun>): Promise<void> {
    return this.update(async (work) => {
      const runs = work.objectStore('runs');
      const run = await runs.get(id);
      if (run) await runs.put({ ...run, ...change, id });
    });
  }

  /** Deletes a run, and any contents that no other run uses. */
  delete(id: string): Promise<void> {
    return this.update(async (work) => {
      const runs = work.objectStore('runs');
      const run = await runs.get(id);
      await runs.delete(id);
      await work.objectStore('pieces').delete(range(id));
      const used = new Set((await runs.getAll()).flatMap(({ contents }) => contents));
      for (const digest of run?.contents ?? []) {
        if (!used.has(digest)) await work.objectStore('contents').delete(digest);
      }
    });
  }

  /** Makes all of the changes or none. */
  private update(change: (work: Transaction) => Promise<void>): Promise<void> {
    return this.connection.use(async (base) => {
      const work = base.transaction(STORES, 'readwrite');
      try {
        await Promise.all([change(work), work.done]);
      } catch (error) {
        try {
          work.abort();
        } catch {
          // It has ended already.
        }
        // Requests of an aborted transaction only say "AbortError". The transaction knows the cause.
        throw work.error ?? error;
      }
    });
  }
}

/** Drops a run's inputs from the `length`th on. */
async function truncate(work: Transaction, id: string, length: number): Promise<void> {
  let cursor = await work.objectStore('pieces').openCursor(range(id), 'prev');
  while (cursor && cursor.value.from + cursor.value.inputs.length > length) {
    const { from, inputs, lines } = cursor.value;
    await cursor.update({ from, inputs: inputs.slice(0, Math.max(0, length - from)), lines });
    cursor = await cursor.continue();
  }
}

async function readWhole(base: IDBPDatabase<Shape>, id: string): Promise<WholeRun | undefined> {
  const kept = await base.get('runs', id);
  if (!kept) return undefined;
  const pieces = await base.getAll('pieces', range(id));
  const contents = new Map<string, Uint8Array>();
  const { store, done } = base.transaction('contents');
  const reading = inBatches(kept.contents, async (digest) => {
    const bytes = await store.get(digest);
    if (bytes) contents.set(digest, bytes);
  });
  await Promise.all([reading, done]);
  const inputs = pieces.flatMap((piece) => piece.inputs);
  // Input IDs from an abandoned branch are reused.
  const ids = new Set(inputs.map((input) => input.id));
  const lines = new Map(pieces.flatMap((piece) => piece.lines).filter(([input]) => ids.has(input)));
  return {
    kept,
    piece: { from: 0, inputs: putBack(inputs, contents) as RunPiece['inputs'], lines: [...lines] },
  };
}

function range(id: string): IDBKeyRange {
  return IDBKeyRange.bound([id], [id, Infinity]);
}
