/**
 * The functions and sourced files that run. Models bash's arrays `FUNCNAME`, `BASH_SOURCE` and `BASH_LINENO`
 * (`execute_cmd.c: execute_function`, `builtins/evalfile.c`).
 */
import type { Shell } from './shell';

export interface Call {
  /** The function's name; `source` for a file that `.` runs. */
  readonly name: string;
  readonly isFile: boolean;
  /** Where the function was defined, or the file itself. */
  readonly file: string;
  /** Line it was called in. */
  readonly line: number;
}

/** The innermost first; a script is `main`, called by nobody. */
export function callStack(sh: Shell): readonly Call[] {
  const calls = sh.calls.toReversed();
  const isScript = sh.named && !sh.commandString;
  return isScript ? [...calls, { name: 'main', isFile: true, file: sh.name, line: 0 }] : calls;
}

export const isInFunction = (sh: Shell): boolean => sh.calls.some((call) => !call.isFile);

/** What a function counts as defined in: bash has names for the places that are no files. */
export function definingFile(sh: Shell): string {
  if (sh.sourceName !== undefined) return sh.sourceName;
  return sh.commandString ? 'environment' : sh.named ? sh.name : 'main';
}
