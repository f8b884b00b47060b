/**
 * The call stack of running functions and sourced files. Models bash's arrays `FUNCNAME`, `BASH_SOURCE` and
 * `BASH_LINENO` (`execute_cmd.c: execute_function`, `builtins/evalfile.c`).
 */
import type { Shell } from './shell.ts';

export interface Call {
  /** The name of the called function, or `source` for a file that is run with `.`. */
  readonly name: string;
  readonly isFile: boolean;
  /** The file that defines the function, or the sourced file itself. */
  readonly file: string;
  /** Line number of the call. */
  readonly line: number;
}

/**
 * Returns the call stack, innermost call first. A script's top level appears last, as `main`, with no caller.
 */
export function callStack(sh: Shell): readonly Call[] {
  const calls = sh.calls.toReversed();
  const isScript = sh.named && !sh.commandString;
  return isScript ? [...calls, { name: 'main', isFile: true, file: sh.name, line: 0 }] : calls;
}

export const isInFunction = (sh: Shell): boolean => sh.calls.some((call) => !call.isFile);

/**
 * The source file name to record for a function that is being defined. If the code doesn't come from a file,
 * bash uses "environment" (for `-c`) or "main".
 */
export function definingFile(sh: Shell): string {
  if (sh.sourceName !== undefined) return sh.sourceName;
  return sh.commandString ? 'environment' : sh.named ? sh.name : 'main';
}
