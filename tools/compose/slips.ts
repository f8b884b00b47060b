/** Slips that a learner makes in a Compose or stack file. Each changes one line, or one key with its block. */
import type { RandomStream } from '../../src/lib/base/index.ts';

export interface Slipped {
  readonly lines: readonly string[];
  /** The index of the changed line. */
  readonly at: number;
}

/** Undefined if the line has nothing that could slip in this way. */
type Slip = (lines: readonly string[], at: number, random: RandomStream) => Slipped | undefined;

const KEY = /^( *(?:- )?)([\w-]+):(?= |$)/;
const indentOf = (line: string) => line.search(/\S/);
const pick = <T>(random: RandomStream, items: readonly T[]) => items[random.below(items.length)]!;
const shift = (line: string, by: number) =>
  ' '.repeat(Math.max(0, indentOf(line) + by)) + line.trimStart();

function blockEnd(lines: readonly string[], at: number): number {
  let end = at + 1;
  while (end < lines.length && indentOf(lines[end]!) > indentOf(lines[at]!)) end++;
  return end;
}

const inLine =
  (change: (line: string, random: RandomStream) => string): Slip =>
  (lines, at, random) => {
    const line = change(lines[at]!, random);
    return line === lines[at] ? undefined : { lines: lines.with(at, line), at };
  };

function misspelled(word: string, random: RandomStream): string {
  const at = random.below(word.length - 1);
  const start = word.slice(0, at);
  const own = word[at]!;
  const next = word[at + 1]!;
  const rest = word.slice(at + 2);
  return pick(random, [
    start + next + rest,
    start + next + own + rest,
    start + own + own + next + rest,
    start + pick(random, 'aeinrst'.split('')) + next + rest,
    word.endsWith('s') ? word.slice(0, -1) : `${word}s`,
    word[0]!.toUpperCase() + word.slice(1),
  ]);
}

/** Moves a key of a service to the end of another block in the same service. */
const misplaced: Slip = (lines, at, random) => {
  if (!/^ {4,}\w+:/.test(lines[at]!)) return undefined;
  const service = lines.findLastIndex((line, i) => i < at && indentOf(line) === 2);
  const block = lines.slice(at, blockEnd(lines, at));
  const rest = lines.toSpliced(at, block.length);
  const homes = rest.flatMap((line, i) => {
    const isMapping = /^ *[\w-]+:$/.test(line) && !/^ *-/.test(rest[i + 1] ?? '');
    return isMapping && i >= service && i < blockEnd(rest, service) ? i : [];
  });
  if (homes.length === 0) return undefined;
  const home = pick(random, homes);
  const to = blockEnd(rest, home);
  const by = indentOf(rest[home]!) + 2 - indentOf(block[0]!);
  return { lines: rest.toSpliced(to, 0, ...block.map((line) => shift(line, by))), at: to };
};

export const SLIPS: Readonly<Record<string, Slip>> = {
  'indented line': inLine((line, random) => shift(line, pick(random, [-4, -2, -1, 1, 2, 4]))),
  'indented block': (lines, at, random) => {
    const end = blockEnd(lines, at);
    const by = pick(random, [-2, -1, 1, 2]);
    if (end === at + 1 || indentOf(lines[at]!) + by < 0) return undefined;
    return { lines: lines.map((line, i) => (i >= at && i < end ? shift(line, by) : line)), at };
  },
  tab: inLine((line, random) => line.replace(pick(random, [/^ +/, /^ {2}/]), '\t')),
  'misspelled key': inLine((line, random) =>
    line.replace(KEY, (_, start: string, key: string) => `${start}${misspelled(key, random)}:`),
  ),
  'misplaced key': misplaced,
  'lost dash': inLine((line, random) =>
    line.replace(/^( *)- /, pick(random, ['$1', '$1 ', '$1  '])),
  ),
  'lost colon': inLine((line) => line.replace(KEY, '$1$2')),
  'lost space': inLine((line) => line.replace(/^( *(?:-|[\w-]+:)) /, '$1')),
  'typographic quotes': inLine((line) => line.replace(/"([^"]*)"/g, '“$1”')),
};
