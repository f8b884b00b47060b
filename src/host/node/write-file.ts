/**
 * Whole-file writes for every command: a full disk, a crash or a power failure leaves the old content or the new.
 * Missing folders are created. A replaced file keeps its mode and owner, and a symbolic link keeps its target.
 */
import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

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

/** On Windows, a virus scanner may have a file open for a moment, which makes its rename fail. */
const RETRY_MS = 100;

/** A pipe or a device, such as `/dev/stdout`, is written to instead of replaced. */
export function replaceFileSync(path: string, data: Data, options?: Options): void {
  let draft: string | undefined;
  try {
    const stats = fs.statSync(path, { throwIfNoEntry: false, bigint: true });
    if (stats && isStdout(stats)) return void process.stdout.write(data);
    if (stats && !stats.isFile()) return fs.writeFileSync(path, data);
    const target = targetOf(path);
    draft = draftFor(target);
    writeDraft(draft, target, data, options);
    for (let retries = 10; !tryRename(draft, target, retries); retries--)
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
  } catch (error) {
    discard(draft);
    throw writeError(path, error);
  }
}

/** For a server, which must answer while it waits for the disk. Calls for one path must not overlap. */
export async function replaceFile(path: string, data: Data, options?: Options): Promise<void> {
  let draft: string | undefined;
  try {
    const target = targetOf(path);
    draft = draftFor(target);
    writeDraft(draft, target, data, { ...options, fsync: false });
    const file = await fs.promises.open(draft, 'r+');
    await file.sync().finally(() => file.close());
    for (let retries = 75; !tryRename(draft, target, retries); retries--) await sleep(RETRY_MS);
  } catch (error) {
    discard(draft);
    throw writeError(path, error);
  }
}

/** The path of a new temporary file beside `target`. */
function draftFor(target: string): string {
  const folder = dirname(target);
  // On Windows, even a recursive mkdir fails for the root of a drive.
  if (!fs.existsSync(folder)) fs.mkdirSync(folder, { recursive: true });
  removeLeftovers(folder);
  return join(folder, `.drydock-${process.pid}-${randomUUID().slice(0, 8)}.tmp`);
}

function writeDraft(draft: string, target: string, data: Data, options: Options = {}): void {
  const old = fs.statSync(target, { throwIfNoEntry: false });
  const { mode = old?.mode, fsync = true } = options;
  fs.writeFileSync(draft, data, { mode, flush: fsync });
  if (old) ifAllowed(() => fs.chownSync(draft, old.uid, old.gid));
  // The umask may have cleared some bits.
  if (mode !== undefined) ifAllowed(() => fs.chmodSync(draft, mode));
}

function ifAllowed(change: () => void): void {
  try {
    change();
  } catch {
    // Only root may give a file away, and some file systems have no owners or modes.
  }
}

/** False if the rename is worth another try. */
function tryRename(draft: string, target: string, retries: number): boolean {
  try {
    fs.renameSync(draft, target);
    return true;
  } catch (error) {
    if (retries > 0 && isOpenElsewhere(error)) return false;
    throw error;
  }
}

function isOpenElsewhere(error: unknown): boolean {
  const { code, syscall } = error as NodeJS.ErrnoException;
  const isRefused = syscall === 'rename' && (code === 'EPERM' || code === 'EACCES');
  return process.platform === 'win32' && (code === 'EBUSY' || isRefused);
}

function discard(draft: string | undefined): void {
  if (draft !== undefined && fs.existsSync(draft)) fs.rmSync(draft, { force: true });
}

/** Node's own message would name a temporary file, or none. */
export function writeError(path: string, error: unknown): Error {
  const { code, message } = error as NodeJS.ErrnoException;
  const cause = isOpenElsewhere(error)
    ? 'it seems to be open in another program. Close it there, and try again.'
    : (/^E[A-Z]+: [^,]+/.exec(message)?.[0] ?? message);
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
