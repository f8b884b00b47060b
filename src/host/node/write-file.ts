/**
 * Whole-file writes for every command: a full disk, a crash or a power failure leaves the old content or the new.
 * Missing folders are created. A replaced file keeps its mode and owner, and a symbolic link keeps its target.
 */
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, join, resolve } from 'node:path';
// These two imports must stay in this order.
import { removeLaterSignalListeners } from './signal-listeners.ts';
import * as atomically from 'atomically';

type Data = string | Uint8Array;

interface Options {
  readonly mode?: number;
  /** False skips the wait for the disk, for the many files that can be made again. */
  readonly fsync?: boolean;
}

/** The mode of a file that holds secrets or students' data. */
export const PRIVATE: Options = { mode: 0o600 };

/** The name of a file that is still being written, with the ID of the process that writes it. */
export const TEMPORARY_FILE = /^\.drydock-(\d+)-[0-9a-f]{8}\.tmp$/;

// The library's signal handlers would delay Ctrl-C until a simulation ends, and send servers each signal twice.
removeLaterSignalListeners();

/** A pipe or a device, such as `/dev/stdout`, is written to instead of replaced. */
export function replaceFileSync(path: string, data: Data, options?: Options): void {
  const draft = new Draft(path, data, options);
  try {
    const stats = fs.statSync(path, { throwIfNoEntry: false, bigint: true });
    if (stats && isStdout(stats)) process.stdout.write(data);
    else if (stats && !stats.isFile()) fs.writeFileSync(path, data);
    else atomically.writeFileSync(targetOf(path), undefined, draft.options);
  } catch (error) {
    throw draft.discard(error);
  }
}

/** For a server's own files. Calls for one path take turns. */
export async function replaceFile(path: string, data: Data, options?: Options): Promise<void> {
  const draft = new Draft(path, data, options);
  try {
    await atomically.writeFile(targetOf(path), undefined, draft.options);
  } catch (error) {
    throw draft.discard(error);
  }
}

/** The temporary file of one write. */
class Draft {
  private readonly path: string;
  private file: string | undefined;
  readonly options;

  constructor(path: string, data: Data, options: Options | undefined) {
    this.path = path;
    this.options = {
      ...options,
      tmpCreate: (target: string) => {
        removeLeftovers(dirname(target));
        const name = `.drydock-${process.pid}-${randomUUID().slice(0, 8)}.tmp`;
        return (this.file = join(dirname(target), name));
      },
      // The library would take a short write, as on a full disk, for a whole one.
      tmpCreated: (file: string) => fs.writeFileSync(file, data),
    };
  }

  discard(error: unknown): Error {
    if (this.file !== undefined && fs.existsSync(this.file)) fs.rmSync(this.file, { force: true });
    return writeError(this.path, error);
  }
}

/** Node's own message would name a temporary file, or none. */
export function writeError(path: string, error: unknown): Error {
  const { code, message } = error as NodeJS.ErrnoException;
  const cause = /^E[A-Z]+: [^,]+/.exec(message)?.[0] ?? message;
  return Object.assign(new Error(`Can't write ${path}: ${cause}`), { code });
}

function isStdout({ dev, ino }: fs.BigIntStats): boolean {
  const stdout = fs.fstatSync(1, { bigint: true });
  return ino !== 0n && stdout.dev === dev && stdout.ino === ino;
}

/** The file that a path leads to, even through a link to a missing file. Throws if it is write-protected. */
export function targetOf(path: string): string {
  if (fs.statSync(path, { throwIfNoEntry: false })) {
    fs.accessSync(path, fs.constants.W_OK);
    return fs.realpathSync.native(path);
  }
  if (!fs.lstatSync(path, { throwIfNoEntry: false })) return resolve(path);
  return targetOf(resolve(fs.realpathSync.native(dirname(path)), fs.readlinkSync(path)));
}

const tidied = new Set<string>();

/** Removes the temporary files that killed processes left in a folder. Looks only once. */
export function removeLeftovers(folder: string): void {
  if (tidied.has(folder)) return;
  tidied.add(folder);
  try {
    for (const name of fs.readdirSync(folder)) {
      const pid = TEMPORARY_FILE.exec(name)?.[1];
      if (pid !== undefined && !isRunning(Number(pid))) fs.rmSync(join(folder, name));
    }
  } catch {
    // The folder is new, or the files are another user's.
  }
}

export function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
