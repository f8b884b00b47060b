/**
 * The roster: the students that a teacher has named, grouped in lists, with each one's quota. Stored in a
 * file in the state folder.
 */
import { PRIVATE, replaceFileSync } from '../../host/node/write-file.ts';
import { english } from '../../lib/base/index.ts';
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { z } from 'zod';
import type { StudentTerms } from '../../host/index.ts';
import { decodeTextFile } from '../../host/platform/text-file.ts';
import { logFault } from '../faults.ts';

export const TERMS = z.strictObject({
  until: z.number().int().positive().max(8.64e15),
  machines: z.number().int().min(1).max(7).optional(),
  // The minimum is 1 GiB, because the labs' images don't fit in less.
  diskBytes: z
    .number()
    .min(2 ** 30)
    .optional(),
  timeMs: z.number().min(1000).optional(),
});

const STUDENT = z.object({
  id: z.string().regex(/^[0-9a-f]+$/),
  name: z.string(),
  list: z.string(),
  terms: TERMS,
  usedMs: z.number(),
  /** The serial number of the student's current link. Earlier links no longer work. */
  link: z.number().int(),
});

const BOOK = z.object({
  pupils: z.array(STUDENT),
  /** The state of the shared link, which lets anyone join anonymously. */
  open: z.object({ isOpen: z.boolean(), link: z.number().int() }),
});

export type Student = z.infer<typeof STUDENT>;
type Book = z.infer<typeof BOOK>;

/** The time when a student's cluster must be powered off, and the message to show then. */
export interface Deadline {
  readonly at: number;
  readonly why: string;
}

export const STUDENTS_MAX = 2000;
const ID_BYTES = 9;
/** The most recorded usage time that can be lost if the backend crashes. */
const SAVE_MS = 60_000;

export const newMemberId = () => randomBytes(ID_BYTES).toString('hex');

export const TIME_USED_UP = english`You have used all your time. Ask your teacher for more`;

export class Roster {
  private readonly path: string | undefined;
  private book: Book = { pupils: [], open: { isOpen: true, link: 0 } };
  private savedAt = 0;
  /** Listeners that are called when a link for joining the class may have become invalid. */
  readonly watchers = new Set<() => void>();

  /**
   * Loads the roster from `path`; without a path, nothing is saved. Throws if the file can't be read, because
   * starting with an empty roster would make revoked links work again.
   */
  constructor(path?: string) {
    this.path = path;
    if (path === undefined || !existsSync(path)) return;
    try {
      this.book = BOOK.parse(JSON.parse(decodeTextFile(readFileSync(path))));
    } catch {
      throw new Error(
        `${path} is not a valid class list file. Fix it, or delete it to start over.`,
      );
    }
  }

  get pupils(): readonly Student[] {
    return this.book.pupils;
  }

  get open(): Book['open'] {
    return this.book.open;
  }

  find(id: string): Student | undefined {
    return this.pupils.find((student) => student.id === id);
  }

  /** Adds students to a list. Those who are already in it are left unchanged. */
  add(list: string, names: readonly string[], terms: StudentTerms): void {
    const known = new Set(this.pupils.flatMap((each) => (each.list === list ? [each.name] : [])));
    const added = names
      .filter((name) => !known.has(name))
      .map((name) => ({ id: newMemberId(), name, list, terms, usedMs: 0, link: 0 }));
    this.change({ pupils: [...this.pupils, ...added] });
  }

  setTerms(ids: readonly string[], terms: StudentTerms): void {
    this.change({ pupils: this.pupils.map((p) => (ids.includes(p.id) ? { ...p, terms } : p)) });
  }

  /**
   * Gives these students new personal links. Their old links stop working, even for those who already joined
   * through them. Their clusters are kept.
   */
  renew(ids: readonly string[]): void {
    const students = this.pupils.map((p) => (ids.includes(p.id) ? { ...p, link: p.link + 1 } : p));
    this.change({ pupils: students });
  }

  remove(ids: readonly string[]): void {
    this.change({ pupils: this.pupils.filter(({ id }) => !ids.includes(id)) });
  }

  /**
   * Opens or closes the shared link for joining the class. A closed link never works again; reopening issues
   * a new one.
   */
  setOpen(isOpen: boolean): void {
    if (isOpen === this.open.isOpen) return;
    this.change({ open: { isOpen, link: this.open.link + (isOpen ? 0 : 1) } });
  }

  /** Adds `ms` to the cluster usage time of each student in `ids`. */
  spend(ids: readonly string[], ms: number): void {
    const running = this.pupils.filter(({ id }) => ids.includes(id));
    for (const student of running) student.usedMs += ms;
    if (running.length > 0 && Date.now() - this.savedAt >= SAVE_MS) this.save();
  }

  /**
   * Saves each student's usage time. Write errors are tolerated, so that a full disk doesn't end the lesson.
   */
  save(): void {
    try {
      if (this.pupils.length > 0) this.write(this.book);
    } catch (error) {
      logFault('class lists', error);
    }
  }

  /** Returns the student's deadline; undefined for anonymous users. */
  deadlineOf(id: string): Deadline | undefined {
    const student = this.find(id);
    if (!student) return undefined;
    const { until, timeMs = Infinity } = student.terms;
    const usedUp = Date.now() + timeMs - student.usedMs;
    return usedUp < until
      ? { at: usedUp, why: TIME_USED_UP }
      : { at: until, why: english`Your link has expired. Ask your teacher to extend it` };
  }

  /** Saves a change to the roster and then applies it, so a change that can't be saved has no effect. */
  private change(parts: Partial<Book>): void {
    const book = { ...this.book, ...parts };
    this.write(book);
    this.book = book;
    for (const watcher of this.watchers) watcher();
  }

  private write(book: Book): void {
    this.savedAt = Date.now();
    if (this.path !== undefined) replaceFileSync(this.path, JSON.stringify(book), PRIVATE);
  }
}
