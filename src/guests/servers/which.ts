/** Looks a command up in PATH, as execvp(3) does. */
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';

export function* which(command: string, path: string): Sys<string | undefined> {
  if (command.includes('/')) return command;
  for (const folder of path.split(':')) {
    const full = `${folder}/${command}`;
    const failed = yield* sys.attempt(sys.access(full, { execute: true }));
    if (!(failed instanceof SysError)) return full;
  }
  return undefined;
}
