/** Table of builtins by dialect. Models bash `builtins/*.def` and ash `builtintab`. */
import type { Shell } from '../exec/shell.ts';
import type { Builtin } from './builtin.ts';
import { COMPLETION_BUILTINS } from './completions.ts';
import { CONTROL_BUILTINS } from './control.ts';
import { DECLARE_BUILTINS } from './declare.ts';
import { DIRECTORY_BUILTINS } from './directory.ts';
import { JOB_BUILTINS } from './job-control.ts';
import { LIMIT_BUILTINS } from './limits.ts';
import { LOOKUP_BUILTINS } from './lookup.ts';
import { NAMING_BUILTINS } from './naming.ts';
import { OPTION_BUILTINS } from './options.ts';
import { READ_BUILTINS } from './reading.ts';
import { TEXT_BUILTINS } from './text.ts';
import { TRAP_BUILTINS } from './trap.ts';

export type { Builtin } from './builtin.ts';

const TABLE: ReadonlyMap<string, Builtin> = new Map(
  [
    ...COMPLETION_BUILTINS,
    ...CONTROL_BUILTINS,
    ...DECLARE_BUILTINS,
    ...DIRECTORY_BUILTINS,
    ...JOB_BUILTINS,
    ...LOOKUP_BUILTINS,
    ...OPTION_BUILTINS,
    ...LIMIT_BUILTINS,
    ...NAMING_BUILTINS,
    ...READ_BUILTINS,
    ...TEXT_BUILTINS,
    ...TRAP_BUILTINS,
  ].map((b) => [b.name, b]),
);

/** Looks up a builtin in this shell, unless `enable -n` has disabled it. */
export function builtinFor(sh: Shell, name: string): Builtin | undefined {
  const found = TABLE.get(name);
  if (!found || (found.only && !found.only.includes(sh.dialect))) return undefined;
  return sh.disabled.has(name) ? undefined : found;
}

export function builtinNames(sh: Shell): string[] {
  return [...TABLE.keys()].filter((name) => builtinFor(sh, name)).sort();
}
