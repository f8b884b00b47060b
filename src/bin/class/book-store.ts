/**
 * The gradebook in a class's folder. The teacher's browsers send their changes, and get the others'. A change
 * counts only once it is on disk, so a browser sends it again after any failure.
 */
import { randomUUID } from 'node:crypto';
import { statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { PRIVATE, replaceFile } from '../../host/node/write-file.ts';
import { decodeTextFile } from '../../labs/files/index.ts';
import * as gradebook from '../../labs/gradebook/index.ts';
import type { BookRecord, ClassScope, Edits, FromFolder } from '../../labs/gradebook/index.ts';
import { causeOf } from './command.ts';
import { lockFile, type Lock } from './lock.ts';

interface Content {
  /** By hash, each with the number of the save that added it. */
  readonly records: Map<string, readonly [record: BookRecord, save: number]>;
  readonly removed: Map<string, readonly [at: number, save: number]>;
}

const recordsIn = ({ records }: Content) => [...records.values()].map(([record]) => record);

export class BookStore {
  private readonly file: string;
  private readonly scope: () => ClassScope;
  private readonly lock: Lock | undefined;
  private content: Content = { records: new Map(), removed: new Map() };
  private saves = 0;
  /** Changes whenever the browsers must start over, because records are gone without a removal. */
  private epoch = randomUUID();
  /** The file's state when this server last read or wrote it. */
  private stamp = '';
  private turn: Promise<unknown> = Promise.resolve();

  constructor(file: string, scope: () => ClassScope, lock?: Lock) {
    this.file = file;
    this.scope = scope;
    this.lock = lock;
  }

  /** Saves a browser's changes, and returns what it lacks. Throws an error for the teacher. */
  exchange(since: string, records: readonly BookRecord[], edits: Edits): Promise<FromFolder> {
    return this.inTurn(async () => {
      if (records.length + Object.keys(edits).length === 0) await this.load();
      else await this.change((content) => this.merge(content, records, edits));
      const [epoch, count] = since.split(' ');
      const isWhole = epoch !== this.epoch;
      const isNew = (save: number) => isWhole || save > Number(count);
      const { records: all, removed } = this.content;
      return {
        version: `${this.epoch} ${this.saves}`,
        isWhole,
        records: [...all.values()].filter(([, save]) => isNew(save)).map(([record]) => record),
        removed: [...removed]
          .filter(([, [, save]]) => isNew(save))
          .map(([hash, [at]]) => [hash, at] as const),
      };
    });
  }

  /** Drops the grades of removed students, and of this assignment. The browsers keep theirs. */
  tidy(assignment?: string): Promise<void> {
    return this.inTurn(async () => {
      if (this.stampNow() !== '') await this.change(() => undefined, assignment);
    });
  }

  private merge({ records, removed }: Content, given: readonly BookRecord[], edits: Edits): void {
    const save = this.saves + 1;
    for (const [hash, [at, isRemoved]] of Object.entries(edits)) {
      if (at < (removed.get(hash)?.[0] ?? 0)) continue;
      // A record that is written again after its removal may have an old time, as in a backup.
      if (!isRemoved) removed.delete(hash);
      else if ((records.get(hash)?.[0].at ?? 0) <= at) {
        records.delete(hash);
        removed.set(hash, [at, save]);
      }
    }
    const { assignments } = this.scope();
    for (const record of given) {
      const hash = gradebook.hashOf(record);
      const isOurs = record.kind === 'name' || assignments.has(gradebook.assignmentOf(record));
      const isRemoved = record.at <= (removed.get(hash)?.[0] ?? -1);
      if (!isOurs || isRemoved || !gradebook.isNewer(record, records.get(hash)?.[0])) continue;
      records.set(hash, [record, save]);
      removed.delete(hash);
    }
  }

  private async change(edit: (content: Content) => void, withdrawn?: string): Promise<void> {
    const lock = await lockFile(this.file, (holder) => {
      throw new Error(`Another command (${holder}) is using ${this.file}.`);
    });
    try {
      await this.load();
      const { records, removed } = this.content;
      const next = { records: new Map(records), removed: new Map(removed) };
      edit(next);
      const all = recordsIn(next);
      // An assignment that `drydock grade --book` has added stays too.
      const assignments = new Set(all.map(gradebook.assignmentOf).filter((id) => id !== withdrawn));
      const kept = new Set(gradebook.classRecords(all, { ...this.scope(), assignments }));
      const dropped = [...next.records].filter(([, [record]]) => !kept.has(record));
      for (const [hash] of dropped) next.records.delete(hash);
      const times = Object.fromEntries([...next.removed].map(([hash, [at]]) => [hash, at]));
      const text = gradebook.writeGradebook([...kept], times);
      if (Buffer.byteLength(text) > gradebook.BOOK_MAX_BYTES)
        throw new Error(gradebook.BOOK_TOO_LARGE);
      this.lock?.check();
      await replaceFile(this.file, text, PRIVATE);
      this.content = next;
      this.saves++;
      this.stamp = this.stampNow();
      if (dropped.some(([hash]) => records.has(hash))) this.epoch = randomUUID();
    } finally {
      lock.release();
    }
  }

  /** Reads the file if something else has changed it. A damaged file throws, so it is never replaced. */
  private async load(): Promise<void> {
    const stamp = this.stampNow();
    if (stamp === this.stamp) return;
    try {
      const text =
        stamp === '' ? gradebook.writeGradebook([]) : decodeTextFile(await readFile(this.file));
      const { records } = new gradebook.Gradebook(gradebook.readGradebook(text));
      const removals = Object.entries(gradebook.removalsIn(text));
      this.content = {
        records: new Map(records.map((record) => [gradebook.hashOf(record), [record, 0]])),
        removed: new Map(removals.map(([hash, at]) => [hash, [at, 0]])),
      };
    } catch (error) {
      throw new Error(`${this.file}: ${causeOf(error)}`);
    }
    this.stamp = stamp;
    this.epoch = randomUUID();
  }

  private stampNow(): string {
    const stats = statSync(this.file, { throwIfNoEntry: false });
    return stats ? `${stats.ino} ${stats.mtimeMs} ${stats.size}` : '';
  }

  private inTurn<T>(job: () => Promise<T>): Promise<T> {
    const result = this.turn.then(job, job);
    this.turn = result;
    return result;
  }
}
