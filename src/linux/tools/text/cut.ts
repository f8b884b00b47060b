/** cut and uniq: select parts of lines, and remove duplicate lines. Models coreutils and BusyBox. */
import { sys, type Sys } from '../../kernel/index.ts';
import { eachLine } from './lines.ts';
import type { Context, Options, Tool } from '../tool.ts';

type Range = readonly [number, number];

/** Parses a position list such as `1,3-5` into ranges, or returns GNU cut's error message. */
function rangesOf(list: string, isField: boolean): readonly Range[] | string {
  const out: Range[] = [];
  for (const piece of list.split(/[, ]/)) {
    const [all, from, dash, to] = /^(\d*)(-?)(\d*)$/.exec(piece) ?? [];
    if (all === undefined)
      return `invalid ${isField ? 'field value' : 'byte/character position'} '${piece}'`;
    if (all === '-') return 'invalid range with no endpoint: -';
    const first = from === '' && dash !== '' ? 1 : Number(from);
    const last = dash === '' ? first : to === '' ? Infinity : Number(to);
    if (first === 0)
      return `${isField ? 'fields' : 'byte/character positions'} are numbered from 1`;
    if (last < first) return 'invalid decreasing range';
    out.push([first, last]);
  }
  return out;
}

/** Parses a position list such as `1,3-5` as BusyBox does, with very little validation. */
function* busyboxRanges(tool: Context, list: string): Sys<readonly Range[]> {
  if (list === '') yield* tool.fail('missing list of positions');
  const ranges: Range[] = [];
  for (const piece of list.split(',').filter((p) => p !== '')) {
    const [from = '', to] = piece.split('-');
    const wrong = [from, to ?? ''].find((text) => !/^\d*$/.test(text));
    if (wrong !== undefined) yield* tool.fail(`invalid number '${wrong}'`);
    // Position 0 is treated as position 1.
    const first = Number(from) || 1;
    const last = to === undefined ? first : to === '' ? Infinity : Number(to);
    if (last < first - 1) yield* tool.fail(`${last}<${first - 1}`);
    ranges.push([first, last]);
  }
  return ranges;
}

function* checkCut(tool: Context, { flags, all }: Options, kind: string | undefined): Sys<void> {
  const { busybox } = tool;
  if (all.filter(([name]) => 'bcf'.includes(name)).length > 1)
    yield* tool.usage(busybox ? undefined : 'only one list may be specified');
  if (kind === undefined) {
    if (busybox) yield* tool.fail('expected a list of bytes, characters, or fields');
    yield* tool.usage('you must specify a list of bytes, characters, or fields');
  }
  const only = 'only when operating on fields';
  if (kind !== 'f' && flags.has('d')) {
    if (busybox) yield* tool.fail(`a delimiter may be specified ${only}`);
    yield* tool.usage(`an input delimiter may be specified ${only}`);
  }
  if (kind !== 'f' && flags.has('s')) {
    if (busybox) yield* tool.fail(`suppressing non-delimited lines makes sense ${only}`);
    yield* tool.usage(`suppressing non-delimited lines makes sense\n\t${only}`);
  }
}

function* runCut(tool: Context): Sys<number> {
  const { busybox } = tool;
  const options = yield* tool.options({
    short: busybox ? 'b:c:f:d:snO:' : 'b:c:f:d:snz',
    long: busybox
      ? {}
      : {
          bytes: '=b',
          characters: '=c',
          fields: '=f',
          delimiter: '=d',
          'only-delimited': 's',
          'zero-terminated': 'z',
          complement: 'complement',
          'output-delimiter': '=output',
        },
  });
  const { flags, values, operands } = options;
  const kind = ['b', 'c', 'f'].find((letter) => values.has(letter));
  yield* checkCut(tool, options, kind);
  const given = tool.units(values.get('d') ?? '\t');
  if (given.length > 1 && !busybox) {
    yield* tool.usage('the delimiter must be a single character');
  }
  const delimiter = given.slice(0, 1);
  const list = values.get(kind!)!;
  const ranges = busybox ? yield* busyboxRanges(tool, list) : rangesOf(list, kind === 'f');
  if (typeof ranges === 'string') return yield* tool.usage(ranges);
  const has = (n: number) => ranges.some(([a, b]) => n >= a && n <= b) !== flags.has('complement');
  const joiner = values.get('output') ?? values.get('O') ?? delimiter;
  const end = flags.has('z') ? '\0' : '\n';
  const cut = function* (line: string): Sys<void> {
    const parts = kind === 'f' ? line.split(delimiter || '\0') : [...line];
    if (kind !== 'f') yield* tool.print(parts.filter((_, i) => has(i + 1)).join('') + end);
    else if (parts.length > 1)
      yield* tool.print(parts.filter((_, i) => has(i + 1)).join(joiner) + end);
    else if (!flags.has('s')) yield* tool.print(line + end);
  };
  yield* eachLine(tool, operands, {}, cut, end, '');
  return tool.status;
}

/** The part of a line that uniq compares. */
function keyOf(line: string, { flags, values }: Options): string {
  let key = line;
  for (let n = Number(values.get('f') ?? 0); n > 0 && key !== ''; n--)
    key = key.replace(/^[ \t]*[^ \t]*/, '');
  key = key.slice(Number(values.get('s') ?? 0));
  if (values.has('w')) key = key.slice(0, Number(values.get('w')));
  return flags.has('i') ? key.toLowerCase() : key;
}

function* runUniq(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: tool.busybox ? 'cduif:s:w:' : 'cduif:s:w:Dz',
    long: {
      count: 'c',
      repeated: 'd',
      unique: 'u',
      'ignore-case': 'i',
      'skip-fields': '=f',
      'skip-chars': '=s',
      'check-chars': '=w',
      'all-repeated': '?D',
    },
  });
  const { flags, operands } = options;
  if (operands.length > 2) {
    yield* tool.usage(tool.busybox ? undefined : `extra operand '${operands[2]!}'`);
  }
  /** The first of the current equal lines, their number, and the text for the output file. */
  const group = { first: '', count: 0, saved: '' };
  const put = function* (text: string): Sys<void> {
    if (operands[1] === undefined) yield* tool.print(text);
    else group.saved += text;
  };
  const finish = function* (): Sys<void> {
    const { first, count } = group;
    if (count === 0 || flags.has('D')) return;
    if (!(flags.has('d') && count < 2) && !(flags.has('u') && count > 1))
      yield* put(flags.has('c') ? `${String(count).padStart(7)} ${first}\n` : `${first}\n`);
  };
  yield* eachLine(tool, operands.slice(0, 1), group, function* (line) {
    if (group.count > 0 && keyOf(group.first, options) === keyOf(line, options)) {
      if (flags.has('D')) yield* put(`${group.count === 1 ? `${group.first}\n` : ''}${line}\n`);
      group.count++;
      return;
    }
    yield* finish();
    group.first = line;
    group.count = 1;
  });
  yield* finish();
  if (operands[1] !== undefined) yield* sys.writeFile(operands[1], group.saved);
  return tool.status;
}

export const CUT_TOOLS: readonly Tool[] = [
  {
    name: 'cut',
    byBytes: true,
    directoryText: '',
    authors: 'David M. Ihnat, David MacKenzie, and Jim Meyering',
    usage: 'cut [OPTIONS] [FILE]...',
    gnuUsage: 'Usage: cut OPTION... [FILE]...',
    run: runCut,
  },
  {
    name: 'uniq',
    directoryText: '%: I/O error',
    authors: 'Richard M. Stallman and David MacKenzie',
    usage: 'uniq [-cduiz] [-f,s,w N] [FILE [OUTFILE]]',
    gnuUsage: 'Usage: uniq [OPTION]... [INPUT [OUTPUT]]',
    run: runUniq,
  },
];
