/** A browser's side of the gradebook in a live class's folder. */
import * as gradebook from '../../../labs/gradebook/index.ts';
import type {
  BookRecord,
  ClassScope,
  Edits,
  FromFolder,
  ToFolder,
} from '../../../labs/gradebook/index.ts';
import { groupBy } from '../../../model/index.ts';
import type { Change } from './book-db.ts';

/** Followed by an assignment's ID, the edits that the class server hasn't confirmed. All tabs share them. */
const UNSENT = 'drydock.unsent.';

interface TextStorage {
  stored(key: string): string | null;
  store(key: string, text: string): void;
}

export class FolderCopy {
  private readonly book: gradebook.Gradebook;
  private readonly storage: TextStorage;
  private readonly send: (message: ToFolder) => Promise<FromFolder>;
  private version = '';
  /** The folder's records, by hash. */
  private readonly known = new Map<string, BookRecord>();
  private readonly noted: Change[] = [];
  private isTaking = false;

  constructor(
    book: gradebook.Gradebook,
    storage: TextStorage,
    send: (message: ToFolder) => Promise<FromFolder>,
  ) {
    this.book = book;
    this.storage = storage;
    this.send = send;
  }

  /** Call this for each of the tab's own changes, also while the server is away. */
  note(change: Change): void {
    const [{ kind }] = change;
    // The folder drops these with their assignment or student.
    if (this.isTaking || kind === 'settings' || kind === 'name') return;
    if (this.noted.push(change) === 1) queueMicrotask(() => this.storeEdits());
  }

  /** Sends and takes what has changed. If it rejects, the next call tries again. */
  async exchange(scope: ClassScope): Promise<void> {
    for (const id of scope.assignments) this.setEdits(id, this.editsOf(id) ?? {});
    if (await this.exchangeOnce(scope)) await this.exchangeOnce(scope);
  }

  /** Resolves to whether the reply had everything, which shows what the folder lacks. */
  private async exchangeOnce(scope: ClassScope): Promise<boolean> {
    const edits = this.editsIn(scope);
    const records = gradebook
      .classRecords(this.version === '' ? [] : this.book.records, scope)
      .filter((record) => gradebook.isNewer(record, this.known.get(gradebook.hashOf(record))));
    const reply = await this.send({ since: this.version, records, edits });
    this.storeEdits();
    for (const id of scope.assignments) {
      const all = Object.entries(this.editsOf(id) ?? {});
      const later = all.filter(([hash, edit]) => String(edit) !== String(edits[hash]));
      this.setEdits(id, Object.fromEntries(later));
    }
    this.take(reply, this.editsIn(scope));
    return reply.isWhole;
  }

  /** `later` has the edits that were made while the request was under way. */
  private take({ version, isWhole, records, removed }: FromFolder, later: Edits): void {
    const { book, known } = this;
    this.version = version;
    if (isWhole) known.clear();
    for (const record of records) known.set(gradebook.hashOf(record), record);
    for (const [hash] of removed) known.delete(hash);
    const times = new Map(removed.filter(([hash]) => !later[hash]));
    const gone = (times.size > 0 ? book.records : []).filter(
      (record) => record.at <= (times.get(gradebook.hashOf(record)) ?? -1),
    );
    const taken = records.filter((record) => {
      const { kind, of, id } = record;
      if (later[gradebook.hashOf(record)]?.[1]) return false;
      // Initial settings have no time, and a browser without grades has only guessed them.
      const isGuess = kind === 'settings' && book.all('upload', of).length === 0;
      return isGuess || gradebook.isNewer(record, book.get(kind, of, id));
    });
    this.isTaking = true;
    try {
      book.remove(gone);
      book.merge(taken);
    } finally {
      this.isTaking = false;
    }
  }

  /** Only an assignment that has been in a class has edits. */
  private storeEdits(): void {
    const changes = groupBy(this.noted.splice(0), ([record]) => gradebook.assignmentOf(record));
    for (const [id, own] of changes) {
      const edits = this.editsOf(id);
      if (!edits) continue;
      for (const [record, isRemoved] of own)
        edits[gradebook.hashOf(record)] = [Math.max(Date.now(), record.at), isRemoved];
      this.setEdits(id, edits);
    }
  }

  private editsIn({ assignments }: ClassScope): Edits {
    this.storeEdits();
    return Object.fromEntries(
      [...assignments].flatMap((id) => Object.entries(this.editsOf(id) ?? {})),
    );
  }

  private editsOf(id: string): Edits | undefined {
    try {
      return gradebook.EDITS.parse(JSON.parse(this.storage.stored(UNSENT + id) ?? ''));
    } catch {
      return undefined;
    }
  }

  private setEdits(id: string, edits: Edits): void {
    this.storage.store(UNSENT + id, JSON.stringify(edits));
  }
}
