/** Copies of students' work, which follow a student to another computer or address. Each is a submission file. */
import { mkdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { PRIVATE, replaceFile } from '../../host/node/write-file.ts';
import type { Lock } from './lock.ts';

function ifMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
  return undefined;
}

const REMOVAL = { recursive: true, force: true, maxRetries: 5 };

const pathsIn = (folder: string, assignment: string): [handedIn: string, latest: string] => [
  join(folder, `${assignment}.handed-in.json`),
  join(folder, `${assignment}.json`),
];

export class WorkStore {
  private readonly folder: string;
  private readonly lock: Lock | undefined;
  /** Each student's latest operation, because two tabs can send their work at once. */
  private readonly turns = new Map<string, Promise<unknown>>();

  constructor(folder: string, lock?: Lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /** The copy that the student last handed in, and then the latest one if the student has gone on since. */
  read(student: string, assignment: string): Promise<string[]> {
    return this.forCopies(student, assignment, (path) => readFile(path, 'utf8'));
  }

  /** A text that changes with each write. Undefined if there is no copy. */
  async version(student: string, assignment: string): Promise<string | undefined> {
    const latest = (await this.forCopies(student, assignment, (path) => stat(path))).at(-1);
    return latest && `${latest.mtimeMs} ${latest.size}`;
  }

  /** Only another hand-in replaces a handed-in copy, because a student may reset steps to practice. */
  write(student: string, assignment: string, text: string, isHandedIn = false): Promise<void> {
    return this.inTurn(student, async (folder) => {
      const [handedIn, latest] = pathsIn(folder, assignment);
      this.lock?.check();
      await mkdir(folder, { recursive: true, mode: 0o700 });
      await replaceFile(isHandedIn ? handedIn : latest, text, PRIVATE);
      if (isHandedIn) await rm(latest, REMOVAL);
    });
  }

  /** Without `assignment`, this removes all of the student's work. */
  remove(student: string, assignment?: string): Promise<void> {
    return this.inTurn(student, async (folder) => {
      for (const path of assignment === undefined ? [folder] : pathsIn(folder, assignment))
        await rm(path, REMOVAL);
    });
  }

  private forCopies<T>(student: string, assignment: string, job: (path: string) => Promise<T>) {
    return this.inTurn(student, async (folder) => {
      const all = pathsIn(folder, assignment).map((path) => job(path).catch(ifMissing));
      return (await Promise.all(all)).filter((each) => each !== undefined);
    });
  }

  private inTurn<T>(student: string, job: (folder: string) => Promise<T>): Promise<T> {
    const run = () => job(join(this.folder, `student-${encodeURIComponent(student)}`));
    const result = this.turns.get(student)?.then(run) ?? run();
    const ignore = () => undefined;
    this.turns.set(student, result.then(ignore, ignore));
    return result;
  }
}
