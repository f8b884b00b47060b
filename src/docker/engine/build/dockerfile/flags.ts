/** Flags of instructions (buildkit `instructions/bflag.go`). */
import { BuildFailure } from './failure.ts';
import type { Line } from './dockerfile.ts';
import { hasFlag } from './dialect.ts';

export interface FlagNames {
  readonly text?: readonly string[];
  /** Flags that may be given more than once. */
  readonly list?: readonly string[];
  /** Boolean flags. Their text is 'true' or 'false'. */
  readonly switches?: readonly string[];
}

export interface ParsedFlags {
  readonly text: ReadonlyMap<string, string>;
  readonly list: ReadonlyMap<string, readonly string[]>;
  /** The flag names, in the order given. */
  readonly used: readonly string[];
}

export function parseFlags(line: Line, names: FlagNames = {}): ParsedFlags {
  const text = new Map<string, string>();
  const list = new Map<string, string[]>();
  const used: string[] = [];
  const { text: texts = [], list: lists = [], switches = [] } = names;
  for (const flag of line.flags) {
    const mark = flag.indexOf('=');
    const name = flag.slice(2, mark < 0 ? undefined : mark);
    const many = lists.includes(name);
    if (![...texts, ...lists, ...switches].includes(name) || !hasFlag(line.language, name))
      throw new BuildFailure(`Unknown flag: ${name}`);
    if (!many && text.has(name)) throw new BuildFailure(`Duplicate flag specified: ${name}`);
    const isSwitch = switches.includes(name);
    if (isSwitch ? mark === flag.length - 1 : mark < 0)
      throw new BuildFailure(`Missing a value on flag: ${name}`);
    used.push(name);
    const given = mark < 0 ? 'true' : flag.slice(mark + 1);
    const value = isSwitch ? given.toLowerCase() : given;
    if (isSwitch && value !== 'true' && value !== 'false')
      throw new BuildFailure(`expecting boolean value for flag --${name}, not: ${given}`);
    if (many) list.set(name, [...(list.get(name) ?? []), value]);
    else text.set(name, value);
  }
  return { text, list, used };
}
