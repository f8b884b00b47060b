/** wc, tee, seq, rev, nl, paste. Models coreutils and BusyBox. */
import { countLines } from '../../../lib/base/index.ts';
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import {
  formatFloat,
  formatPrintf,
  inBytes,
  largest,
  checkedLength,
  textOf,
} from '../../shell/index.ts';
import { statOrNone } from '../files/paths.ts';
import { CUT_TOOLS } from './cut.ts';
import { eachLine, openReaders, repeatOver } from './lines.ts';
import { sort } from './sort.ts';
import { wholeNumber } from '../numbers.ts';
import { SCANNING, streamFile } from '../stream.ts';
import { type Context, type Tool } from '../tool.ts';
import { tac } from './tac.ts';
import { tr } from './tr.ts';

const WC_ORDER = ['l', 'w', 'm', 'c', 'L'] as const;

/** The counts by their option letters, and the state of the current word and line. */
type Counts = Record<(typeof WC_ORDER)[number] | 'column', number> & { isInWord: boolean };

function* runWc(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: 'clmwL',
    long: { bytes: 'c', lines: 'l', words: 'w', chars: 'm', 'max-line-length': 'L' },
  });
  let chosen = WC_ORDER.filter((f) => flags.has(f));
  if (chosen.length === 0) chosen = ['l', 'w', 'c'];
  const rows: { counts: number[]; name: string }[] = [];
  for (const path of operands.length > 0 ? operands : ['-']) {
    const counts = yield* countFile(tool, path, chosen);
    if (counts === undefined) continue;
    rows.push({
      counts: chosen.map((f) => counts[f === 'm' && !tool.busybox && tool.countsBytes ? 'c' : f]),
      name: operands.length === 0 ? '' : path,
    });
  }
  if (rows.length > 1 || operands.length > 1) {
    const total = chosen.map((f, i) =>
      rows.reduce((n, r) => (f === 'L' ? Math.max(n, r.counts[i]!) : n + r.counts[i]!), 0),
    );
    rows.push({ counts: total, name: 'total' });
  }
  const widest = largest(
    rows.flatMap((r) => r.counts.map((c) => String(c).length)),
    1,
  );
  const single = chosen.length === 1 && rows.length <= 1;
  const width = tool.busybox
    ? single
      ? 0
      : 9
    : single
      ? 0
      : yield* wcWidth(operands.length === 0 ? ['-'] : operands, widest);
  for (const { counts, name } of rows) {
    const cells = counts.map((c, i) =>
      String(c).padStart(tool.busybox && i > 0 && width > 0 ? 9 : width),
    );
    yield* tool.print(`${cells.join(' ')}${name === '' ? '' : ` ${name}`}\n`);
  }
  return tool.status;
}

/** Counts one input of wc. For a directory, prints an error and returns zeros. */
function* countFile(
  tool: Context,
  path: string,
  chosen: readonly string[],
): Sys<Counts | undefined> {
  const counts: Counts = { l: 0, w: 0, m: 0, c: 0, L: 0, column: 0, isInWord: false };
  const needsText = /[wmL]/.test(chosen.join(''));
  const take = (bytes: Uint8Array) => {
    counts.c += bytes.length;
    if (chosen.includes('l')) counts.l += countLines(bytes);
    if (needsText) countText(counts, bytes);
  };
  const error = yield* streamFile(tool, path, { states: [counts], cost: SCANNING, take });
  if (!error || path === '-') return (yield* tool.inputFailed(path, error)) ? undefined : counts;
  yield* tool.warn(`${path}: ${errnoText(error.errno)}`);
  return error.errno === 'EISDIR' ? counts : undefined;
}

/**
 * GNU wc derives the column width from the total file size. With a non-regular file, the width is at least 7.
 */
function* wcWidth(paths: readonly string[], widest: number): Sys<number> {
  let total = 0;
  let least = 1;
  for (const path of paths) {
    const stat = path === '-' ? yield* sys.fstat(0) : yield* statOrNone(path);
    if (stat?.type === 'file') total += stat.size;
    else if (stat) least = 7;
  }
  return Math.max(least, widest, String(total).length);
}

function countText(counts: Counts, bytes: Uint8Array): void {
  for (const byte of bytes) {
    // A continuation byte of UTF-8 is no character of its own.
    if ((byte & 0xc0) === 0x80) continue;
    counts.m++;
    counts.column = byte === 10 ? 0 : counts.column + (byte === 9 ? 8 : byte >= 0xf0 ? 2 : 1);
    if (counts.column > counts.L) counts.L = counts.column;
    if (byte === 32 || (byte >= 9 && byte <= 13)) counts.isInWord = false;
    // A word counts only if it contains a printable character.
    else if (byte > 32 && byte < 127 && !counts.isInWord) {
      counts.isInWord = true;
      counts.w++;
    }
  }
}

function* runTee(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'aip', long: { append: 'a' } });
  let files: [fd: number, path: string][] = [];
  for (const path of operands) {
    if (path === '-' && tool.busybox) {
      files.push([1, path]);
      continue;
    }
    const fd = yield* sys.attempt(
      sys.open(path, {
        write: true,
        create: true,
        ...(flags.has('a') ? { append: true } : { truncate: true }),
      }),
    );
    if (fd instanceof SysError) yield* tool.warn(`${path}: ${errnoText(fd.errno)}`);
    else files.push([fd, path]);
  }
  for (;;) {
    ({ files, status: tool.status } = yield* sys.turn('tee', { files, status: tool.status }));
    const bytes = yield* sys.read(0);
    if (bytes.length === 0) break;
    yield* sys.write(1, bytes);
    for (const [fd, path] of files) {
      const written = yield* sys.attempt(sys.write(fd, bytes));
      if (!(written instanceof SysError)) continue;
      yield* tool.warn(`${path}: ${errnoText(written.errno)}`);
      files = files.filter(([other]) => other !== fd);
    }
  }
  return tool.status;
}

/** Formats a number with `places` decimal places. `toFixed` supports at most 100, so more need `formatFloat`. */
const fixed = (value: number, places: number) =>
  places <= 100 ? value.toFixed(places) : formatFloat(value, 'f', '', places);

function* runSeq(tool: Context): Sys<number> {
  let args = [...tool.args];
  let separator = '\n';
  let format: string | undefined;
  let equal = false;
  // BusyBox treats a negative number as an option.
  const isOption = tool.busybox ? /^-./ : /^-[^\d.]/;
  while (args[0] !== undefined && isOption.test(args[0])) {
    const arg = args.shift()!;
    if (arg === '-w' || arg === '--equal-width') equal = true;
    else if (arg.startsWith('-s')) separator = arg.length > 2 ? arg.slice(2) : args.shift()!;
    else if (arg.startsWith('-f') && !tool.busybox)
      format = arg.length > 2 ? arg.slice(2) : args.shift()!;
    else if (arg === '--') break;
    else
      yield* tool.usage(
        tool.busybox ? `unrecognized option: ${arg[1]!}` : `invalid option -- '${arg[1]!}'`,
      );
  }
  if (args.length === 0) yield* tool.usage(tool.busybox ? undefined : 'missing operand');
  if (args.length > 3) yield* tool.usage(tool.busybox ? undefined : `extra operand '${args[3]!}'`);
  const bad = args.find((a) => !/^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(a));
  if (bad !== undefined) {
    if (tool.busybox) yield* tool.usage();
    yield* tool.usage(`invalid floating point argument: '${bad}'`);
  }
  const places = Math.max(
    0,
    ...args.slice(0, args.length === 3 ? 2 : 1).map((a) => (a.split('.')[1] ?? '').length),
    args.length === 2 ? (args[0]!.split('.')[1] ?? '').length : 0,
  );
  args = args.map((a) => a.replace(/^\+/, ''));
  const [from, step, to] =
    args.length === 1
      ? [1, 1, Number(args[0])]
      : args.length === 2
        ? [Number(args[0]), 1, Number(args[1])]
        : [Number(args[0]), Number(args[1]), Number(args[2])];
  if (step === 0) {
    if (!tool.busybox) yield* tool.usage(`invalid Zero increment value: '${args[1]!}'`);
  }
  const width = equal ? Math.max(fixed(from, places).length, fixed(to, places).length) : 0;
  let first = true;
  for (let i = 0; ; i++) {
    const value = from + i * step;
    // BusyBox accepts a step of 0, and loops forever unless the end is below the start.
    if (step >= 0 ? value > to + 1e-12 : value < to - 1e-12) break;
    let text =
      format === undefined
        ? fixed(value, places)
        : formatPrintf(format, [fixed(value, places)], 'gnu').text;
    if (equal)
      text = text.startsWith('-')
        ? `-${text.slice(1).padStart(width - 1, '0')}`
        : text.padStart(width, '0');
    yield* tool.print((first ? '' : separator) + text);
    first = false;
  }
  if (!first) yield* tool.print('\n');
  return 0;
}

function* runRev(tool: Context): Sys<number> {
  // util-linux rev fails on characters that are invalid in the locale; BusyBox always reads UTF-8.
  const isNarrow = tool.countsBytes && !tool.busybox;
  const reverse = function* (line: string): Sys<void> {
    const text = textOf(line);
    if (isNarrow && text !== inBytes(text))
      yield* tool.fail('stdin: 0: Invalid or incomplete multibyte or wide character');
    yield* tool.print(`${[...text].reverse().join('')}\n`);
  };
  const { operands } = yield* tool.options({ short: '' });
  yield* eachLine(tool, operands, {}, reverse, '\n', tool.busybox ? '' : 'cannot open');
  return tool.status;
}

const NL_NAMES = {
  'body-numbering': '=b',
  'line-increment': '=i',
  'number-format': '=n',
  'number-separator': '=s',
  'number-width': '=w',
  'starting-line-number': '=v',
};

function* runNl(tool: Context): Sys<number> {
  const { values, operands } = yield* tool.options({
    short: tool.busybox ? 'b:w:s:v:i:pl:d:f:h:' : 'b:w:s:v:i:n:',
    long: NL_NAMES,
  });
  const start = values.get('v') ?? '1';
  const sign = start.startsWith('-') ? -1 : 1;
  const first = yield* wholeNumber(tool, start.replace(/^-/, ''), 'starting line number');
  const state = { number: sign * first };
  const step = yield* wholeNumber(tool, values.get('i') ?? '1', 'line number increment');
  const width = checkedLength(
    yield* wholeNumber(tool, values.get('w') ?? '6', 'line number field width', 1),
  );
  const separator = values.get('s') ?? '\t';
  const all = values.get('b') === 'a';
  const fill = values.get('n') === 'rz' ? '0' : ' ';
  yield* eachLine(tool, operands, state, function* (line) {
    if (line === '' && !all) yield* tool.print(`${' '.repeat(width + separator.length)}\n`);
    else {
      yield* tool.print(`${String(state.number).padStart(width, fill)}${separator}${line}\n`);
      state.number += step;
    }
  });
  return tool.status;
}

function* runPaste(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'sd:',
    long: { serial: 's', delimiters: '=d' },
  });
  const marks = (values.get('d') ?? '\t')
    .replace(/\\n/g, '\n')
    .replace(/\\t/g, '\t')
    .replace(/\\0/g, '\0');
  const mark = (i: number) => (marks === '' ? '' : marks[i % marks.length]!.replace('\0', ''));
  const join = (cells: readonly string[]) =>
    cells.map((c, i) => (i < cells.length - 1 ? c + mark(i) : c)).join('');
  const readers = yield* openReaders(tool, operands.length > 0 ? operands : ['-']);
  if (!readers) return 1;
  if (flags.has('s')) {
    for (const reader of readers) {
      const state = { count: 0 };
      yield* repeatOver(tool, [reader], state, function* () {
        const line = yield* reader.next();
        if (line) yield* tool.print((state.count++ > 0 ? mark(state.count - 2) : '') + line.text);
        return line !== undefined;
      });
      yield* tool.print('\n');
    }
    return 0;
  }
  yield* repeatOver(tool, readers, {}, function* () {
    const cells: string[] = [];
    let isOver = true;
    for (const reader of readers) {
      const line = yield* reader.next();
      if (line) isOver = false;
      // Once a file has no more lines, BusyBox paste omits its column, while GNU paste prints an empty one.
      if (line || !tool.busybox) cells.push(line?.text ?? '');
    }
    if (!isOver) yield* tool.print(`${join(cells)}\n`);
    return !isOver;
  });
  return 0;
}

export const TEXT_TOOLS: readonly Tool[] = [
  {
    name: 'wc',
    authors: 'Paul Rubin and David MacKenzie',
    usage: 'wc [-cmlwL] [FILE]...',
    gnuUsage: 'Usage: wc [OPTION]... [FILE]...',
    run: runWc,
  },
  sort,
  ...CUT_TOOLS,
  tr,
  {
    name: 'tee',
    authors: 'Mike Parker, Richard M. Stallman, and David MacKenzie',
    usage: 'tee [-ai] [FILE]...',
    gnuUsage: 'Usage: tee [OPTION]... [FILE]...',
    run: runTee,
  },
  {
    name: 'seq',
    readsOwnWords: true,
    authors: 'Ulrich Drepper',
    usage: 'seq [-w] [-s SEP] [FIRST [INC]] LAST',
    gnuUsage: `Usage: seq [OPTION]... LAST
  or:  seq [OPTION]... FIRST LAST
  or:  seq [OPTION]... FIRST INCREMENT LAST`,
    run: runSeq,
  },
  {
    name: 'rev',
    directoryText: '',
    usage: 'rev [FILE]...',
    gnuUsage: 'Usage: rev [options] [file ...]',
    run: runRev,
  },
  tac,
  {
    name: 'nl',
    longNames: true,
    byFopen: true,
    directoryText: '',
    usage: 'nl [OPTIONS] [FILE]...',
    gnuUsage: 'Usage: nl [OPTION]... [FILE]...',
    run: runNl,
  },
  {
    name: 'paste',
    byFopen: true,
    directoryText: '',
    usage: 'paste [-d LIST] [-s] [FILE]...',
    gnuUsage: 'Usage: paste [OPTION]... [FILE]...',
    run: runPaste,
  },
];
