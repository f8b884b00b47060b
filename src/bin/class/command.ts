/** The parts that `drydock class` and `drydock grade` share: help, errors, and reading the assignment. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { isSamePath } from '../../backend/user-paths.ts';
import {
  ASSIGNMENT_HASH,
  ASSIGNMENT_MAX_BYTES,
  openAssignment,
  type Assignment,
} from '../../labs/class/index.ts';
import { decodeTextFile } from '../../labs/files/index.ts';
import { readBuiltIn } from '../labs/built-in.ts';
import { print, printError } from '../labs/print.ts';

export class UsageError extends Error {}

/**
 * Runs a command, or prints its usage for `--help`. The exit code is 2 after a usage error, and 1 after any
 * other.
 */
export async function runCommand(
  args: readonly string[],
  usage: string,
  run: () => Promise<void>,
): Promise<void> {
  if (args.includes('--help') || args.includes('-h')) return print(usage);
  try {
    await run();
  } catch (error) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    const isUsage = error instanceof UsageError || code.startsWith('ERR_PARSE_ARGS');
    printError(isUsage ? `${message}\n\n${usage}` : message);
    process.exitCode = isUsage ? 2 : 1;
  }
}

/** Reads an assignment. `where` is the path of an assignment file, or an assignment link. */
export async function assignmentAt(where: string): Promise<Assignment> {
  const isLink = where.includes(ASSIGNMENT_HASH);
  try {
    if (isLink) return await openAssignment(where, readBuiltIn);
    // Allow twice the size limit, because the file may be in UTF-16, which takes two bytes per character.
    if (statSync(where).size > 2 * ASSIGNMENT_MAX_BYTES) throw new Error('it is too large');
    return await openAssignment(decodeTextFile(readFileSync(where)), readBuiltIn);
  } catch (error) {
    throw new Error(`${isLink ? 'The link' : where} can't be used: ${causeOf(error)}`);
  }
}

/** Throws if an output would replace one of the command's other files, as in `--book a --csv a`. */
export function checkOutput(
  output: string | undefined,
  others: readonly (string | undefined)[],
): void {
  const placeOf = (path: string) => (existsSync(path) ? realpathSync.native(path) : resolve(path));
  if (output === undefined || (existsSync(output) && !statSync(output).isFile())) return;
  const same = others.find(
    (path) => path !== undefined && isSamePath(placeOf(path), placeOf(output)),
  );
  if (same !== undefined) throw new Error(`This would overwrite ${same}. Choose another file.`);
}

export function causeOf(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  return code === 'ENOENT' ? 'no such file or directory' : message;
}
