/**
 * The state of a live class, in one file. Each save replaces the file atomically, so a crash leaves the old
 * state or the new one. Changes that arrive during a save are written together by the next save.
 */
import { randomBytes, randomInt } from 'node:crypto';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod/mini';
import { hideFromGit } from '../../backend/class-folder.ts';
import { PRIVATE, replaceFile } from '../../host/node/write-file.ts';
import { ASSIGNMENT, STATUS, type Assignment } from '../../labs/class/index.ts';
import { BookStore } from './book-store.ts';
import { lockFile, type Lock } from './lock.ts';
import { WorkStore } from './work-store.ts';

const STATE = z.object({
  version: z.literal(1),
  code: z.string(),
  secret: z.string(),
  /** The address at which the students joined. Their browsers keep seats and work separately for each address. */
  address: z.optional(z.string()),
  assignment: z.optional(ASSIGNMENT),
  earlier: z.optional(z.array(ASSIGNMENT)),
  students: z.array(
    z.object({
      id: z.string(),
      name: z.string(),
      token: z.string(),
      /** The ID of the last notice that the student was sent. Unset until there is a notice to miss. */
      seen: z.optional(z.number()),
      status: z.optional(STATUS),
      earlier: z.optional(z.array(STATUS)),
    }),
  ),
  notices: z.array(
    z.object({
      id: z.number(),
      text: z.string(),
      isFault: z.boolean(),
      sentMs: z.number(),
      to: z.optional(z.string()),
    }),
  ),
});
export type ClassState = z.infer<typeof STATE>;
export type Student = ClassState['students'][number];

/** Oldest first. */
export const assignmentsIn = ({ earlier = [], assignment }: ClassState): Assignment[] =>
  assignment ? [...earlier, assignment] : earlier;

const FILE = 'class.json';
/** The alphabet of the code for joining a class. It omits look-alike characters, such as O and 0. */
const CODE_CHARACTERS = 'ABCDEFGHJKMNPQRSTVWXYZ23456789';
/** The pause between two saves, which bounds the disk traffic of a large class. */
const PAUSE_MS = 100;

export const newSecret = () => randomBytes(16).toString('base64url');

function newState(): ClassState {
  const half = () =>
    Array.from({ length: 3 }, () => CODE_CHARACTERS[randomInt(CODE_CHARACTERS.length)]).join('');
  return {
    version: 1,
    code: `${half()}-${half()}`,
    secret: newSecret(),
    students: [],
    notices: [],
  };
}

export class ClassStore {
  private readonly lock: Lock | undefined;
  readonly state: ClassState;
  readonly work: WorkStore;
  readonly book: BookStore;
  private readonly file: string;
  private next: Promise<void> | undefined;
  private last: Promise<unknown> = Promise.resolve();

  /** Loads the class as its only writer. Throws if another server has it. */
  static async open(folder: string): Promise<ClassStore> {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const lock = await lockFile(join(folder, FILE), (holder) => {
      throw new Error(
        `Another class server (${holder}) is using ${folder}. Stop it, or choose another folder with --state.`,
      );
    });
    hideFromGit(folder);
    return new ClassStore(folder, lock);
  }

  /** Loads the class from `class.json` in `folder`. Throws if that file exists but can't be read or parsed. */
  constructor(folder: string, lock?: Lock) {
    this.lock = lock;
    this.file = join(folder, FILE);
    this.work = new WorkStore(join(folder, 'work'), lock);
    const scope = () => ({
      assignments: new Set(assignmentsIn(this.state).map(({ id }) => id)),
      students: this.state.students,
    });
    this.book = new BookStore(join(folder, 'gradebook.jsonl'), scope, lock);
    try {
      this.state = STATE.parse(JSON.parse(readFileSync(this.file, 'utf8')));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === undefined)
        throw new Error(`${this.file} is damaged or from a newer release. Use another --state.`);
      if (code !== 'ENOENT') throw error;
      this.state = newState();
    }
  }

  /** Lets another server open the class. The end of the process does that too. */
  close(): void {
    this.lock?.release();
  }

  /** Resolves when the current state is on disk. */
  save(): Promise<void> {
    if (this.next) return this.next;
    const saved = this.last.then(() => {
      this.next = undefined;
      this.lock?.check();
      return replaceFile(this.file, JSON.stringify(this.state), PRIVATE);
    });
    this.next = saved;
    const pause = () => new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    this.last = saved.then(pause, pause);
    return saved;
  }
}
