/**
 * A tab's gradebook, kept in step with the stored one. A change shows at once. The transaction that saves it
 * compares it with the stored record, so it needs no lock, and the other tabs then read what was stored.
 */
import { Gradebook, RECORD, type BookRecord } from '../../../labs/gradebook/index.ts';
import { store, stored } from '../../lab-state/lab-records.ts';
import { keepChanges, keptAt, keptRecords, keyOf, type Change, type Key } from './book-db.ts';

const CHANNEL = 'drydock-gradebook';
/** The teacher's edits that a closing page couldn't finish writing. */
const LEFT_OVER = 'drydock.gradebook.unsaved';
/** The kinds of records that come from files, which the teacher can add again. */
const FROM_FILES = new Set<BookRecord['kind']>(['assignment', 'settings', 'upload', 'result']);
/** A gradebook file has thousands of records. The page can draw between transactions of this size. */
const BATCH = 200;

interface Listeners {
  /** Called for each record that this tab or another one has changed. */
  changed(change: Change, isOwn: boolean): void;
  /** Called with each write as it starts. */
  writing(write: Promise<unknown>): void;
}

export class StoredBook {
  private readonly listeners: Listeners;
  readonly book = new Gradebook();
  /** The changes that aren't stored yet, by key. After a failed write, the next one tries them again. */
  private readonly unsaved = new Map<string, Change>();
  private channel: BroadcastChannel | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  private isSaveDue = false;

  constructor(listeners: Listeners) {
    this.listeners = listeners;
  }

  /** If this rejects, the gradebook still works in memory. */
  async open(): Promise<void> {
    this.channel = new BroadcastChannel(CHANNEL);
    this.channel.onmessage = ({ data }: MessageEvent<Key[]>) =>
      void this.inTurn(() => this.follow(data)).catch(() => undefined);
    this.book.onChange = (...change) => {
      this.unsaved.set(String(keyOf(change[0])), change);
      this.listeners.changed(change, true);
      this.saveSoon();
    };
    await this.inTurn(async () => {
      for (const record of await keptRecords()) this.book.adopt(record, false);
    });
    const records = leftOver();
    if (records.length === 0) return;
    store(LEFT_OVER, '');
    this.book.merge(records);
  }

  /** A closing page can't wait for IndexedDB, but it can still write to localStorage. */
  leave(): void {
    const edits = [...this.unsaved.values()].flatMap(([record, isRemoved]) =>
      isRemoved || FROM_FILES.has(record.kind) ? [] : record,
    );
    if (edits.length > 0) store(LEFT_OVER, JSON.stringify([...leftOver(), ...edits]));
  }

  /** Reads everything again, for a page that the browser had put to sleep without its messages. */
  catchUp(): Promise<void> {
    return this.inTurn(async () => {
      const kept = await keptRecords();
      const keys = new Set(kept.map((record) => String(keyOf(record))));
      for (const record of this.book.records)
        if (!keys.has(String(keyOf(record)))) this.take([record, true]);
      for (const record of kept) this.take([record, false]);
    });
  }

  /** Stops following the other tabs. */
  close(): void {
    this.channel?.close();
    this.channel = undefined;
  }

  private inTurn(job: () => Promise<void>): Promise<void> {
    return (this.queue = this.queue.then(job, job));
  }

  private saveSoon(): void {
    if (this.isSaveDue) return;
    this.isSaveDue = true;
    this.listeners.writing(this.inTurn(() => this.save()));
  }

  private async save(): Promise<void> {
    this.isSaveDue = false;
    const changes = [...this.unsaved];
    for (let i = 0; i < changes.length; i += BATCH) {
      const batch = changes.slice(i, i + BATCH);
      const newer = await keepChanges(batch.map(([, change]) => change));
      for (const [key, change] of batch)
        if (this.unsaved.get(key) === change) this.unsaved.delete(key);
      for (const record of newer) this.take([record, false]);
      // oxlint-disable-next-line unicorn/require-post-message-target-origin
      this.channel?.postMessage(batch.map(([, [record]]) => keyOf(record)));
    }
  }

  private async follow(keys: readonly Key[]): Promise<void> {
    for (const [i, kept] of (await keptAt(keys)).entries()) {
      const record = kept ?? this.book.get(...keys[i]!);
      if (record) this.take([record, !kept]);
    }
  }

  /** An unsaved change to the same record is settled when it is saved. */
  private take(change: Change): void {
    if (this.unsaved.has(String(keyOf(change[0])))) return;
    this.book.adopt(...change);
    this.listeners.changed(change, false);
  }
}

function leftOver(): BookRecord[] {
  try {
    return (JSON.parse(stored(LEFT_OVER) || '[]') as unknown[]).map((each) => RECORD.parse(each));
  } catch {
    return [];
  }
}
