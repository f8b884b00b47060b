/** fold, expand, unexpand, column, shuf: tools that rearrange lines. Models coreutils, util-linux. */
import { NO_BYTES, concatBytes, RandomStream } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../kernel/index.ts';
import { eachRun, rewriteLines } from './lines.ts';
import { wholeNumber } from '../numbers.ts';
import { BY_LINES, streamFile } from '../stream.ts';
import { linesOf, type Context, type Tool } from '../tool.ts';
import { largest, checkedLength, checkedElementCount, readBytes } from '../../shell/index.ts';

function* textOf(tool: Context, operands: readonly string[]): Sys<string> {
  let text = '';
  for (const path of operands.length > 0 ? operands : ['-'])
    text += (yield* tool.inputText(path)) ?? '';
  return text;
}

function foldLine(line: string, width: number, atSpaces: boolean): string[] {
  const out: string[] = [];
  let rest = line;
  while (rest.length > width) {
    let cut = width;
    if (atSpaces) {
      const space = rest.slice(0, width).lastIndexOf(' ');
      if (space >= 0) cut = space + 1;
    }
    out.push(rest.slice(0, cut));
    rest = rest.slice(cut);
  }
  return [...out, rest];
}

function* runFold(tool: Context): Sys<number> {
  // `fold -20` is `fold -w 20`.
  const args = tool.args.map((arg) => arg.replace(/^-(?=\d+$)/, '-w'));
  const { flags, values, operands } = yield* tool.options(
    { short: 'bsw:', long: { bytes: 'b', spaces: 's', width: '=w' } },
    args,
  );
  const given = values.get('w') ?? '80';
  const width = Number(given);
  if (!(width > 0)) {
    const isNumber = /^\d+$/.test(given);
    if (tool.busybox) {
      const reason = isNumber
        ? `number ${given} is not in 1..10000 range`
        : `invalid number '${given}'`;
      return yield* tool.fail(reason);
    }
    const why = isNumber ? ': Numerical result out of range' : '';
    return yield* tool.fail(`invalid number of columns: '${given}'${why}`);
  }
  for (const path of operands.length > 0 ? operands : ['-']) {
    /** The last line so far, and the start of a character that the next chunk may complete. */
    const rest = { line: '', bytes: NO_BYTES };
    const take = function* (bytes: Uint8Array): Sys<void> {
      const all = concatBytes([rest.bytes, bytes]);
      const lead = all.subarray(-3).findLastIndex((byte) => byte >= 0xc0);
      const isEnded = bytes.length === 0 || lead < 0 || all.at(-1)! < 0x80;
      const cut = isEnded ? all.length : Math.max(0, all.length - 3) + lead;
      const read = readBytes(all.subarray(0, cut));
      // BusyBox fold counts characters rather than bytes, unless -b is given.
      const text = rest.line + (tool.busybox && !flags.has('b') ? read : tool.units(read));
      const lines = text.split('\n').flatMap((line) => foldLine(line, width, flags.has('s')));
      rest.bytes = all.slice(cut);
      rest.line = bytes.length === 0 ? '' : lines.pop()!;
      yield* tool.print(lines.join('\n') + (bytes.length > 0 && lines.length > 0 ? '\n' : ''));
    };
    const error = yield* streamFile(tool, path, { states: [rest], cost: BY_LINES, take });
    if (!(yield* tool.inputFailed(path, error))) yield* take(NO_BYTES);
  }
  return tool.status;
}

function* tabStop(tool: Context, text = '8'): Sys<number> {
  if (!tool.busybox && /^0+$/.test(text)) return yield* tool.fail('tab size cannot be 0');
  return checkedLength(yield* wholeNumber(tool, text, 'tab size', 1));
}

function expandLine(line: string, stop: number, initial: boolean): string {
  let out = '';
  let blank = true;
  for (const ch of line) {
    if (ch === '\t') checkedLength(out.length + stop);
    if (ch === '\t' && (blank || !initial)) out += ' '.repeat(stop - (out.length % stop));
    else out += ch;
    if (ch !== ' ' && ch !== '\t') blank = false;
  }
  return out;
}

function* runExpand(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'it:',
    long: { initial: 'i', tabs: '=t' },
  });
  const stop = yield* tabStop(tool, values.get('t'));
  yield* rewriteLines(tool, operands, (text) =>
    text
      .split('\n')
      .map((l) => expandLine(l, stop, flags.has('i')))
      .join('\n'),
  );
  return tool.status;
}

function unexpandLine(line: string, stop: number, all: boolean): string {
  const lead = /^[ \t]*/.exec(line)![0];
  const width = expandLine(lead, stop, false).length;
  const head = '\t'.repeat(Math.floor(width / stop)) + ' '.repeat(width % stop);
  if (!all) return head + line.slice(lead.length);
  const whole = expandLine(line, stop, false);
  let out = '';
  for (let at = 0; at < whole.length; at += stop) {
    const cell = whole.slice(at, at + stop);
    out += cell.length === stop ? cell.replace(/ {2,}$/, '\t') : cell;
  }
  return out;
}

function* runUnexpand(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'aft:',
    long: { all: 'a', 'first-only': 'f', tabs: '=t' },
  });
  const stop = yield* tabStop(tool, values.get('t'));
  const all = (flags.has('a') || flags.has('t')) && !flags.has('f');
  yield* rewriteLines(tool, operands, (text) =>
    text
      .split('\n')
      .map((l) => unexpandLine(l, stop, all))
      .join('\n'),
  );
  return tool.status;
}

function table(lines: readonly string[], separator: string | undefined, gap: string): string {
  const rows = lines.map((l) =>
    separator === undefined
      ? l.trim().split(/[ \t]+/)
      : l.split(new RegExp(`[${separator.replace(/[\\\]^-]/g, '\\$&')}]`)),
  );
  const width: number[] = [];
  for (const row of rows)
    for (const [i, cell] of row.entries()) width[i] = Math.max(width[i] ?? 0, cell.length);
  return rows
    .map(
      (row) => `${row.map((c, i) => (i === row.length - 1 ? c : c.padEnd(width[i]!))).join(gap)}\n`,
    )
    .join('');
}

/** Fills columns top to bottom, with tab stops every eight characters. */
function filled(cells: readonly string[], width: number, across: boolean): string {
  const wide = (Math.floor(largest(cells.map((c) => c.length)) / 8) + 1) * 8;
  const columns = Math.max(1, Math.floor(width / wide));
  const rows = Math.ceil(cells.length / columns);
  let out = '';
  for (let r = 0; r < rows; r++) {
    const row: string[] = [];
    for (let c = 0; c < columns; c++) {
      const cell = cells[across ? r * columns + c : c * rows + r];
      if (cell !== undefined) row.push(cell);
    }
    out += row
      .map((c, i) => (i === row.length - 1 ? c : c + '\t'.repeat(Math.ceil((wide - c.length) / 8))))
      .join('');
    out += '\n';
  }
  return out;
}

function* runColumn(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'txs:o:c:N:',
    long: {
      table: 't',
      separator: '=s',
      'output-separator': '=o',
      fillrows: 'x',
      'output-width': '=c',
      'table-columns': '=N',
    },
  });
  const lines = linesOf(yield* textOf(tool, operands)).filter((l) => l.trim() !== '');
  if (lines.length === 0) return tool.status;
  if (flags.has('t')) {
    const separator = values.get('s');
    const names = values
      .get('N')
      ?.split(',')
      .join(separator?.[0] ?? ' ');
    const rows = names === undefined ? lines : [names, ...lines];
    yield* tool.print(table(rows, separator, values.get('o') ?? '  '));
    return tool.status;
  }
  const width = Number(values.get('c') ?? tool.env['COLUMNS'] ?? 80);
  yield* tool.print(filled(lines, width, flags.has('x')));
  return tool.status;
}

/** A number below `limit`, from four random bytes. */
const below = (limit: number, noise: Uint8Array) => noise.reduce((n, b) => n * 256 + b, 0) % limit;

/** Chooses `count` lines and holds no others (reservoir sampling). */
function* sampled(tool: Context, path: string, count: number, end: string): Sys<string[]> {
  const state = { lines: [] as string[], seen: 0 };
  const error = yield* eachRun(tool, path, { states: [state], end }, function* (run) {
    const lines = recordsOf(readBytes(run), end);
    const random = new RandomStream(below(2 ** 32, yield* sys.random(4)), 'shuf');
    for (const line of lines) {
      const at = state.seen++ < count ? state.lines.length : random.below(state.seen);
      if (at < count) state.lines[at] = line;
    }
  });
  yield* tool.inputFailed(path, error);
  return state.lines;
}

function recordsOf(text: string, end: string): string[] {
  return text === '' ? [] : (text.endsWith(end) ? text.slice(0, -1) : text).split(end);
}

function* shuffled<T>(items: readonly T[]): Sys<T[]> {
  const out = [...items];
  for (let i = out.length - 1; i > 0; i--) {
    const j = below(i + 1, yield* sys.random(4));
    [out[i], out[j]] = [out[j]!, out[i]!];
  }
  return out;
}

function* runShuf(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'ei:n:o:rz',
    long: {
      echo: 'e',
      'input-range': '=i',
      'head-count': '=n',
      output: '=o',
      repeat: 'r',
      'zero-terminated': 'z',
    },
  });
  const count = values.has('n') ? Number(values.get('n')) : Infinity;
  const end = flags.has('z') ? '\0' : '\n';
  let items: string[];
  const range = values.get('i');
  if (range !== undefined) {
    const match = /^(\d+)-(\d+)$/.exec(range);
    if (!match)
      return yield* tool.fail(
        tool.busybox ? `bad range '${range}'` : `invalid input range: '${range}'`,
      );
    const from = Number(match[1]);
    const to = Number(match[2]);
    items = Array.from({ length: checkedElementCount(Math.max(0, to - from + 1)) }, (_, i) =>
      String(from + i),
    );
  } else if (flags.has('e')) items = [...operands];
  else if (values.has('n') && !flags.has('r') && !tool.busybox && operands.length <= 1)
    items = yield* sampled(tool, operands[0] ?? '-', count, end);
  else items = recordsOf(yield* textOf(tool, operands), end);
  let chosen = yield* shuffled(items);
  if (flags.has('r') && items.length > 0) {
    chosen = [];
    while (chosen.length < Math.min(count, 100_000))
      chosen.push(items[below(items.length, yield* sys.random(4))]!);
  }
  const text = chosen
    .slice(0, count)
    .map((l) => l + end)
    .join('');
  if (values.has('o')) yield* sys.writeFile(values.get('o')!, text);
  else yield* tool.print(text);
  return tool.status;
}

export const LAYOUT_TOOLS: readonly Tool[] = [
  {
    name: 'fold',
    byFopen: true,
    directoryText: '%: I/O error',
    usage: 'fold [-bs] [-w WIDTH] [FILE]...',
    gnuUsage: 'Usage: fold [OPTION]... [FILE]...',
    run: runFold,
  },
  {
    name: 'expand',
    longNames: true,
    byFopen: true,
    usage: 'expand [-i] [-t N] [FILE]...',
    gnuUsage: 'Usage: expand [OPTION]... [FILE]...',
    run: runExpand,
  },
  {
    name: 'unexpand',
    longNames: true,
    byFopen: true,
    usage: 'unexpand [-fa][-t N] [FILE]...',
    gnuUsage: 'Usage: unexpand [OPTION]... [FILE]...',
    run: runUnexpand,
  },
  { name: 'column', run: runColumn, only: 'gnu' },
  {
    name: 'shuf',
    byFopen: true,
    usage: 'shuf [-n NUM] [-o FILE] [-z] [FILE | -e [ARG...] | -i L-H]',
    gnuUsage: `Usage: shuf [OPTION]... [FILE]
  or:  shuf -e [OPTION]... [ARG]...
  or:  shuf -i LO-HI [OPTION]...`,
    run: runShuf,
  },
];
