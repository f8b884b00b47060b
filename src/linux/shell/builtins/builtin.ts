/** The builtin interface, and error messages shared by builtins. */
import type { Sys } from '../../kernel/index.ts';
import type { Assign, Dialect, Word } from '../syntax/index.ts';
import type { Shell } from '../exec/shell.ts';

export interface Builtin {
  readonly name: string;
  /**
   * A POSIX special builtin: its errors end a script in dash and ash, and variable assignments in front of
   * it persist.
   */
  readonly special?: boolean;
  /** The dialects that have this builtin. Defaults to all. */
  readonly only?: readonly Dialect[];
  /**
   * Runs the builtin. `words` is the unexpanded command, which declaration builtins need for array
   * assignments.
   */
  run(sh: Shell, argv: readonly string[], words: readonly (Word | Assign)[]): Sys<number>;
}

/** Reports an invalid option. bash adds the usage line; dash and ash have their own wording. */
export function* invalidOption(sh: Shell, option: string, usage: string): Sys<number> {
  if (sh.isBash) {
    yield* sh.complain(`${option}: invalid option`);
    if (usage !== '') yield* sh.stderr(`${sh.builtin!}: usage: ${usage}\n`);
    return 2;
  }
  const letter = option.slice(1, 2);
  if (sh.dialect === 'dash') yield* sh.complain(`Illegal option -${letter}`);
  else yield* sh.complain(`illegal option ${option[0]!}${letter}`);
  return 2;
}

/**
 * Parses leading single-letter options. Stops at the first one that is not in `letters` and returns it as
 * `bad`.
 */
export function parseShortOptions(
  argv: readonly string[],
  letters: string,
): { flags: ReadonlySet<string>; rest: readonly string[]; bad?: string } {
  const flags = new Set<string>();
  let i = 1;
  for (; i < argv.length; i++) {
    const arg = argv[i]!;
    if (arg === '--') {
      i++;
      break;
    }
    if (!arg.startsWith('-') || arg === '-') break;
    for (const letter of arg.slice(1)) {
      if (!letters.includes(letter)) return { flags, rest: argv.slice(i), bad: `-${letter}` };
      flags.add(letter);
    }
  }
  return { flags, rest: argv.slice(i) };
}

export const NAME = /^[A-Za-z_]\w*$/;
