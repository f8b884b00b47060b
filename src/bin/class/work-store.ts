/** Copies of students' work, which follow a student to another computer or address. Each is a submission file. */
import { mkdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { PRIVATE, replaceFile } from '../../host/node/write-file';
import type { Lock } from './lock';

function ifMissing(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
  return undefined;
}

export class WorkStore {
  /** Each student's latest operation, because two tabs can send their work at once. */
  private readonly turns = new Map<string, Promise<unknown>>();

  constructor(
    private readonly folder: string,
    private readonly lock?: Lock,
  ) {}

  read(student: string, assignment: string): Promise<string | undefined> {
    return this.inTurn(student, (folder) =>
      readFile(join(folder, `${assignment}.json`), 'utf8').catch(ifMissing),
    );
  }

  /** A text that changes with each write. Undefined if there is no copy. */
  version(student: string, assignment: string): Promise<string | undefined> {
    return this.inTurn(student, (folder) =>
      stat(join(folder, `${assignment}.json`)).then(
        ({ mtimeMs, size }) => `${mtimeMs} ${size}`,
        ifMissing,
      ),
    );
  }

  write(student: string, assignment: string, text: string): Promise<void> {
    return this.inTurn(student, async (folder) => {
      this.lock?.check();
      await mkdir(folder, { recursive: true, mode: 0o700 });
      await replaceFile(join(folder, `${assignment}.json`), text, PRIVATE);
    });
  }

  /** Without `assignment`, this removes all of the student's work. */
  remove(student: string, assignment?: string): Promise<void> {
    return this.inTurn(student, (folder) => {
      const path = assignment === undefined ? folder : join(folder, `${assignment}.json`);
      return rm(path, { recursive: true, force: true, maxRetries: 5 });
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
