/** Flags of instructions (buildkit `instructions/bflag.go`). */
import { BuildFailure } from './failure.ts';
import type { Line } from './dockerfile.ts';

export interface FlagNames {
  readonly text?: readonly string[];
  /** Flags that may be given more than once. */
  readonly list?: readonly string[];
  /** Flags that only newer frontends support. */
  readonly modern?: Pick<FlagNames, 'text' | 'list'> & { readonly switches?: readonly string[] };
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
  const modern = line.isModern ? names.modern : undefined;
  const lists = [...(names.list ?? []), ...(modern?.list ?? [])];
  const texts = [...(names.text ?? []), ...(modern?.text ?? [])];
  const switches = modern?.switches ?? [];
  for (const flag of line.flags) {
    const mark = flag.indexOf('=');
    const name = flag.slice(2, mark < 0 ? undefined : mark);
    const many = lists.includes(name);
    if (switches.includes(name)) {
      text.set(name, mark < 0 ? 'true' : flag.slice(mark + 1));
      continue;
    }
    if (!many && !texts.includes(name)) throw new BuildFailure(`Unknown flag: ${name}`);
    if (!many && text.has(name)) throw new BuildFailure(`Duplicate flag specified: ${name}`);
    if (mark < 0) throw new BuildFailure(`Missing a value on flag: ${name}`);
    used.push(name);
    const value = flag.slice(mark + 1);
    if (many) list.set(name, [...(list.get(name) ?? []), value]);
    else text.set(name, value);
  }
  return { text, list, used };
}
