/** Each dialect's error messages for commands that cannot be run. */
import { sys, type Sys, type SysError } from '../../kernel/index.ts';
import type { Shell } from './shell.ts';
import type { Located } from './spawning.ts';

/** Prints the error for a missing or non-executable command and returns its status. */
export function* reportMissing(sh: Shell, name: string, found: Located): Sys<number> {
  sh.builtin = undefined;
  if (sh.isBash) {
    if (found.kind === 'directory') yield* sh.complain(`${name}: Is a directory`);
    else if (found.kind === 'within file') {
      yield* sh.complain(`${name}: Not a directory`);
      return 126;
    } else if (found.kind === 'denied') yield* sh.complain(`${found.path}: Permission denied`);
    else
      yield* sh.complain(
        `${name}: ${name.includes('/') || !sh.vars.get('PATH') ? 'No such file or directory' : 'command not found'}`,
      );
  } else if (found.kind === 'directory' || found.kind === 'denied' || name === '') {
    yield* sh.complain(`${name}: Permission denied`);
  } else yield* sh.complain(`${name}: not found`);
  // dash treats a non-executable file found in PATH as not found.
  if (sh.dialect === 'dash' && !name.includes('/')) return 127;
  return found.kind === 'directory' || found.kind === 'denied' ? 126 : 127;
}

export function* reportExecError(sh: Shell, name: string, error: SysError): Sys<number> {
  yield* sys.evidence({ kind: 'exec-failed', argv: [name] });
  if (sh.isBash && error.errno === 'ENOENT') {
    yield* sh.complain(`${name}: cannot execute: required file not found`);
  } else if (!sh.isBash && error.errno === 'ENOENT') yield* sh.complain(`${name}: not found`);
  else if (sh.isBash && error.errno === 'ENOEXEC') {
    yield* sh.complain(`${name}: cannot execute binary file: Exec format error`);
  } else yield* sh.complain(`${name}: ${sh.errorText(error)}`);
  return error.errno === 'ENOENT' ? 127 : 126;
}
