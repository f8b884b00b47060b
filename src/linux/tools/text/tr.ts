/** tr. Models coreutils `tr.c` and BusyBox `tr.c`, which parses sets less strictly. */
import { wordTable } from '../../../lib/base/index.ts';
import { type Sys } from '../../kernel/index.ts';
import { bytesOf, inBytes, readBytes } from '../../shell/index.ts';
import { eachChunk, REWRITING } from '../stream.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';

/** Each byte as a character of a set. */
const LETTERS = Array.from({ length: 256 }, (_, byte) => inBytes(readBytes(Uint8Array.of(byte))));

const CLASSES: Readonly<Record<string, RegExp>> = wordTable({
  alpha: /[A-Za-z]/,
  digit: /[0-9]/,
  alnum: /[A-Za-z0-9]/,
  upper: /[A-Z]/,
  lower: /[a-z]/,
  space: /[ \t\n\v\f\r]/,
  blank: /[ \t]/,
  punct: /[!-/:-@[-`{-~]/,
  print: /[ -~]/,
  graph: /[!-~]/,
  xdigit: /[0-9A-Fa-f]/,
  cntrl: /[\0-\x1f\x7f]/,
});
const ESCAPES: Readonly<Record<string, string>> = wordTable({
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
});

class SetFault extends Error {}

/** Parses one character of a set and returns the offset of the next. */
function letter(text: string, at: number): readonly [string, number] {
  const ch = String.fromCodePoint(text.codePointAt(at)!);
  const next = text[at + 1];
  if (ch !== '\\' || next === undefined) return [ch, at + ch.length];
  const octal = /^[0-7]{1,3}/.exec(text.slice(at + 1));
  if (octal) return [String.fromCharCode(parseInt(octal[0], 8) & 255), at + 1 + octal[0].length];
  return [ESCAPES[next] ?? next, at + 2];
}

/** Expands a set into its characters, in order; `[x*]` pads it to `length`. */
function lettersOf(text: string, busybox: boolean, length = 0): string[] {
  const out: string[] = [];
  let fill: { readonly at: number; readonly letter: string } | undefined;
  for (let i = 0; i < text.length;) {
    const named = /^\[:(\w*):\]/.exec(text.slice(i));
    const repeat = busybox ? null : /^\[([^])\*(\d*)\]/.exec(text.slice(i));
    const range = named && CLASSES[named[1]!];
    if (named && !range && !busybox) throw new SetFault(`invalid character class '${named[1]!}'`);
    if (range) {
      for (let c = 0; c < 256; c++)
        if (range.test(String.fromCharCode(c))) out.push(String.fromCharCode(c));
      i += named[0].length;
    } else if (repeat) {
      const count = Number(repeat[2]);
      if (count === 0) fill = { at: out.length, letter: repeat[1]! };
      // Cap the count in `[x*N]` at 256, the number of distinct byte values.
      for (let n = Math.min(count, 256); n > 0; n--) out.push(repeat[1]!);
      i += repeat[0].length;
    } else i = rangeAt(text, i, busybox, out);
  }
  if (fill)
    out.splice(fill.at, 0, ...Array<string>(Math.max(0, length - out.length)).fill(fill.letter));
  return out;
}

function rangeAt(text: string, at: number, busybox: boolean, out: string[]): number {
  const [first, next] = letter(text, at);
  if (text[next] !== '-' || next + 1 >= text.length) {
    out.push(first);
    return next;
  }
  const [last, after] = letter(text, next + 1);
  if (first > last && !busybox)
    throw new SetFault(
      `range-endpoints of '${first}-${last}' are in reverse collating sequence order`,
    );
  for (let c = first.charCodeAt(0); c <= last.charCodeAt(0); c++) out.push(String.fromCharCode(c));
  return after;
}

function* checkOperands(
  tool: Context,
  operands: readonly string[],
  deletes: boolean,
  squeezes: boolean,
): Sys<void> {
  const count = operands.length;
  // Given only one set, BusyBox passes the input through.
  const least = tool.busybox || (deletes && !squeezes) || (squeezes && !deletes) ? 1 : 2;
  const most = deletes && !squeezes ? 1 : 2;
  if (count >= least && (count <= most || tool.busybox)) return;
  if (tool.busybox) yield* tool.usage();
  if (count === 0) yield* tool.usage('missing operand');
  const why =
    count < least
      ? `Two strings must be given when ${deletes ? 'both deleting and squeezing repeats' : 'translating'}.\n`
      : deletes && !squeezes && count === 2
        ? 'Only one string may be given when deleting without squeezing repeats.\n'
        : '';
  const what =
    count < least
      ? `missing operand after '${operands[0]!}'`
      : `extra operand '${operands[most]!}'`;
  yield* tool.say(`tr: ${what}\n${why}Try 'tr --help' for more information.\n`);
  throw new ToolExit(1);
}

function* runTr(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: tool.busybox ? 'cCds' : 'cCdst',
    long: { delete: 'd', 'squeeze-repeats': 's', complement: 'c', 'truncate-set1': 't' },
    posix: true,
  });
  const deletes = flags.has('d');
  yield* checkOperands(tool, operands, deletes, flags.has('s'));
  try {
    return yield* translate(tool, flags, operands);
  } catch (error) {
    if (!(error instanceof SetFault)) throw error;
    return yield* tool.fail(error.message);
  }
}

function* translate(
  tool: Context,
  flags: ReadonlySet<string>,
  operands: readonly string[],
): Sys<number> {
  const [one = '', two] = operands.map(inBytes);
  const deletes = flags.has('d');
  let first = lettersOf(one, tool.busybox);
  const second = lettersOf(two ?? '', tool.busybox, first.length);
  if (two === '' && !deletes)
    throw new SetFault(
      tool.busybox
        ? 'STRING2 cannot be empty'
        : 'when not truncating set1, string2 must be non-empty',
    );
  if (flags.has('t')) first = first.slice(0, second.length);
  const complement = flags.has('c') || flags.has('C');
  const given = new Set(first);
  const isMember = (ch: string) => given.has(ch) !== complement;
  const map = new Map<string, string>();
  if (!deletes && second.length > 0)
    first.forEach((ch, i) => map.set(ch, second[Math.min(i, second.length - 1)]!));
  const replaced = (ch: string) =>
    deletes || second.length === 0
      ? ch
      : complement
        ? isMember(ch)
          ? second.at(-1)!
          : ch
        : (map.get(ch) ?? ch);
  const last = two === undefined ? undefined : new Set(second);
  const squeezes = (ch: string) => flags.has('s') && (last ? last.has(ch) : isMember(ch));
  /** For each byte, the byte that it becomes, or -1 if it is deleted. */
  const table = LETTERS.map((ch) => (deletes && isMember(ch) ? -1 : bytesOf(replaced(ch))[0]!));
  const isSqueezed = LETTERS.map(squeezes);
  const state = { before: -1 };
  const take = function* (bytes: Uint8Array): Sys<void> {
    const out = new Uint8Array(bytes.length);
    let length = 0;
    for (const byte of bytes) {
      const to = table[byte]!;
      if (to >= 0 && !(to === state.before && isSqueezed[to])) out[length++] = state.before = to;
    }
    yield* tool.print(out.subarray(0, length));
    yield* tool.flush();
  };
  const error = yield* eachChunk(tool, 0, { states: [state], cost: REWRITING, take });
  if (error) throw error;
  return 0;
}

export const tr: Tool = {
  name: 'tr',
  byBytes: true,
  authors: 'Jim Meyering',
  usage: 'tr [-cds] STRING1 [STRING2]',
  gnuUsage: 'Usage: tr [OPTION]... STRING1 [STRING2]',
  run: runTr,
};
