/** The options of xargs. Models findutils 4.9 and BusyBox. */
import type { Sys } from '../../kernel/index.ts';
import type { Context, Options } from '../tool.ts';

/** The options that decide how the input is divided among commands. */
interface Grouping {
  /** `-I` and `-i`. */
  replaced: string | undefined;
  /** `-L` and `-l`. */
  maxLines: number | undefined;
  maxWords: number | undefined;
}

export interface Settings extends Readonly<Grouping> {
  readonly flags: ReadonlySet<string>;
  readonly command: readonly string[];
  /** The input file of `-a`. */
  readonly path: string | undefined;
  /** The character after each item of `-0` and `-d`, which is taken as it is. */
  readonly delimiter: string | undefined;
  /** The word that ends the input, for `-E` and `-e`. */
  readonly endWord: string | undefined;
  readonly maxBytes: number;
  readonly maxProcesses: number;
  /** `-x`: a command that exceeds `maxBytes` is an error, instead of being split. BusyBox always splits. */
  readonly isStrict: boolean;
}

const GNU_BYTES_MAX = 131_072;

/** Numeric options and their minimum values. */
const NUMBERS = [
  ['n', 1],
  ['L', 1],
  ['l', 1],
  ['s', 1],
  ['P', 0],
] as const;

function* checkNumber(
  tool: Context,
  name: string,
  text: string | undefined,
  least: number,
): Sys<void> {
  if (text === undefined || (/^\d+$/.test(text) && Number(text) >= least)) return;
  if (tool.busybox)
    yield* tool.fail(
      text === '0' ? `number 0 is not in ${least}..2147483647 range` : `invalid number '${text}'`,
    );
  yield* tool.usage(
    /^-?\d+$/.test(text)
      ? `value ${text} for -${name} option should be >= ${least}`
      : `invalid number "${text}" for -${name} option`,
  );
}

/** The names in GNU's warning: of the option that is ignored, and of those that override it. */
const IGNORED = { replaced: '--replace', maxLines: '--max-lines', maxWords: '--max-args' };
const GROUPING_OPTIONS: Readonly<Record<string, readonly [keyof Grouping, string]>> = {
  I: ['replaced', '--replace/-I/-i'],
  i: ['replaced', '--replace/-I/-i'],
  L: ['maxLines', '-L'],
  l: ['maxLines', '--max-lines/-l'],
  n: ['maxWords', '--max-args/-n'],
};

/** The last of these options wins, except that `-n` doesn't override `-I` in BusyBox, and `-n1` never does. */
function* groupingOf(tool: Context, { all }: Options): Sys<Grouping> {
  const grouping: Grouping = { replaced: undefined, maxLines: undefined, maxWords: undefined };
  for (const [letter, value] of all) {
    const [field, name] = GROUPING_OPTIONS[letter] ?? [];
    if (field === undefined) continue;
    if (letter === 'n' && grouping.replaced !== undefined && (tool.busybox || value === '1'))
      continue;
    for (const other of ['maxWords', 'maxLines', 'replaced'] as const) {
      if (other === field || grouping[other] === undefined) continue;
      grouping[other] = undefined;
      const text = `options ${IGNORED[other]} and ${name} are mutually exclusive, ignoring previous ${IGNORED[other]} value`;
      if (!tool.busybox) yield* tool.say(`${tool.name}: warning: ${text}\n`);
    }
    if (field === 'replaced') grouping.replaced = value || '{}';
    else grouping[field] = Number(value || 1);
  }
  return grouping;
}

function* delimiterOf(tool: Context, { flags, values }: Options): Sys<string | undefined> {
  if (flags.has('0')) return '\0';
  const end = values.get('d')?.replace('\\n', '\n').replace('\\t', '\t').replace('\\0', '\0');
  if (end === undefined || end.length === 1) return end;
  return yield* tool.fail(
    `Invalid input delimiter specification ${end}: the delimiter must be either a single character or an escape sequence starting with \\.`,
  );
}

export function* readSettings(tool: Context): Sys<Settings> {
  const { busybox } = tool;
  const options = yield* tool.options({
    short: busybox ? '0rtpe::n:s:I:i::E:P:xa:' : '0rtpe::E:n:L:l::s:I:i::P:xd:a:',
    long: {
      null: '0',
      'no-run-if-empty': 'r',
      verbose: 't',
      'max-args': '=n',
      'max-procs': '=P',
      replace: '?i',
      delimiter: '=d',
      'arg-file': '=a',
      'max-lines': '?l',
      'max-chars': '=s',
      eof: '?e',
      exit: 'x',
    },
    posix: true,
  });
  const { flags, values, all, operands } = options;
  for (const [name, least] of NUMBERS)
    if (name !== 'l' || values.get(name)) yield* checkNumber(tool, name, values.get(name), least);
  const grouping = yield* groupingOf(tool, options);
  const delimiter = yield* delimiterOf(tool, options);
  // In GNU's xargs, -e without a word cancels an earlier one.
  const endWord = all.findLast(
    ([letter, word]) => /^[eE]$/.test(letter) && (word || !busybox),
  )?.[1];
  if (endWord && delimiter !== undefined && !busybox)
    yield* tool.say(`${tool.name}: warning: the -E option has no effect if -0 or -d is used.\n\n`);
  return {
    ...grouping,
    flags,
    command: operands.length > 0 ? operands : ['echo'],
    path: values.get('a'),
    delimiter,
    endWord: busybox && grouping.replaced !== undefined ? undefined : endWord,
    maxBytes: Number(values.get('s') ?? (busybox ? Infinity : GNU_BYTES_MAX)),
    maxProcesses: Number(values.get('P') ?? 1),
    isStrict: !busybox && (flags.has('x') || grouping.maxLines !== undefined),
  };
}
