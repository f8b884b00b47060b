/** comm, join, split: tools that combine sorted files or split a file. Models coreutils. */
import { power } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { checkedElementCount } from '../../shell/index.ts';
import { ByteInput, ByteOutput, openOutput } from '../files/byte-streams.ts';
import { openReaders, repeatOver, type LineReader } from './lines.ts';
import { wholeNumber } from '../numbers.ts';
import { openInput, repeat, SCANNING } from '../stream.ts';
import type { Context, Tool } from '../tool.ts';

function* runComm(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({
    short: '123z',
    long: { 'check-order': 'check', 'nocheck-order': 'nocheck' },
  });
  if (operands.length < 2) {
    if (tool.busybox) yield* tool.usage();
    yield* tool.usage(
      operands.length === 0 ? 'missing operand' : `missing operand after '${operands[0]!}'`,
    );
  }
  const readers = yield* openReaders(tool, operands.slice(0, 2));
  if (!readers) return 1;
  const tabs = (column: number) =>
    ['1', '2']
      .slice(0, column - 1)
      .map((f) => (flags.has(f) ? '' : '\t'))
      .join('');
  const checksOrder = !tool.busybox && !flags.has('nocheck');
  const state = { previous: ['', ''], told: new Set<number>() };
  yield* repeatOver(tool, readers, state, function* () {
    const lines = [yield* readers[0]!.peek(), yield* readers[1]!.peek()];
    const [x, y] = lines;
    if (x === undefined && y === undefined) return false;
    const column = y === undefined || (x !== undefined && x < y) ? 1 : x === y ? 3 : 2;
    for (const [n, line] of lines.entries()) {
      if (line === undefined) continue;
      if (checksOrder && line < state.previous[n]! && !state.told.has(n)) {
        state.told.add(n);
        yield* tool.warn(`file ${n + 1} is not in sorted order`);
      }
      state.previous[n] = line;
      if (column === 3 || column === n + 1) yield* readers[n]!.next();
    }
    if (!flags.has(String(column))) yield* tool.print(`${tabs(column)}${column === 2 ? y! : x!}\n`);
    return true;
  });
  if (tool.status !== 0 && !tool.busybox) yield* tool.warn('input is not in sorted order');
  return tool.status;
}

interface Joined {
  readonly key: string;
  readonly fields: readonly string[];
}

interface Pairing {
  readonly only: ReadonlySet<string>;
  readonly also: ReadonlySet<string>;
  readonly parse: (line: string, side: number) => Joined;
  readonly line: (x: Joined | undefined, y: Joined | undefined) => string;
}

function* pairUp(
  tool: Context,
  readers: readonly LineReader[],
  { only, also, parse, line }: Pairing,
): Sys<void> {
  const peek = function* (side: number): Sys<Joined | undefined> {
    const text = yield* readers[side]!.peek();
    return text === undefined ? undefined : parse(text, side);
  };
  /** Consumes the lines that have a key. */
  const group = function* (side: number, key: string): Sys<Joined[]> {
    const rows: Joined[] = [];
    for (let row = yield* peek(side); row?.key === key; row = yield* peek(side)) {
      checkedElementCount(rows.push(row));
      yield* readers[side]!.next();
    }
    return rows;
  };
  yield* repeatOver(tool, readers, {}, function* () {
    const x = yield* peek(0);
    const y = yield* peek(1);
    if (x && (!y || x.key < y.key)) {
      if (also.has('1')) yield* tool.print(`${line(x, undefined)}\n`);
      yield* readers[0]!.next();
    } else if (y && (!x || y.key < x.key)) {
      if (also.has('2')) yield* tool.print(`${line(undefined, y)}\n`);
      yield* readers[1]!.next();
    } else if (x) {
      const left = yield* group(0, x.key);
      const right = yield* group(1, x.key);
      if (only.size === 0)
        for (const p of left) for (const q of right) yield* tool.print(`${line(p, q)}\n`);
    }
    return x !== undefined || y !== undefined;
  });
}

function* runJoin(tool: Context): Sys<number> {
  const { values, all, flags, operands } = yield* tool.options({
    short: '1:2:j:t:a:v:e:o:i',
    long: { 'ignore-case': 'i', header: 'header', 'nocheck-order': 'nocheck' },
  });
  if (operands.length < 2)
    yield* tool.usage(
      operands.length === 0 ? 'missing operand' : `missing operand after '${operands[0]!}'`,
    );
  const separator = values.get('t');
  const keyOf = [
    values.get('1') ?? values.get('j') ?? '1',
    values.get('2') ?? values.get('j') ?? '1',
  ].map(Number);
  const readers = yield* openReaders(tool, operands.slice(0, 2));
  if (!readers) return 1;
  const parse = (text: string, side: number) => {
    const fields =
      separator === undefined ? text.trim().split(/[ \t]+/) : text.split(tool.units(separator));
    const key = fields[keyOf[side]! - 1] ?? '';
    return { key: flags.has('i') ? key.toLowerCase() : key, fields };
  };
  const gap = separator ?? ' ';
  const rest = (row: Joined, n: number) => row.fields.filter((_, i) => i !== keyOf[n]! - 1);
  const only = new Set(all.filter(([k]) => k === 'v').map(([, v]) => v!));
  const also = new Set([...only, ...all.filter(([k]) => k === 'a').map(([, v]) => v!)]);
  const line = (x: Joined | undefined, y: Joined | undefined) => {
    const format = values.get('o');
    if (format === undefined || format === 'auto')
      return [
        (x ?? y)!.fields[keyOf[x ? 0 : 1]! - 1]!,
        ...(x ? rest(x, 0) : []),
        ...(y ? rest(y, 1) : []),
      ].join(gap);
    return format
      .split(/[ ,]/)
      .map((f) => {
        const [side, number] = f.split('.');
        const row = side === '1' ? x : side === '2' ? y : (x ?? y);
        const value =
          side === '0' ? (x ?? y)!.fields[keyOf[x ? 0 : 1]! - 1] : row?.fields[Number(number) - 1];
        return value ?? values.get('e') ?? '';
      })
      .join(gap);
  };
  yield* pairUp(tool, readers, { only, also, parse, line });
  return tool.status;
}

/** Maximum length of a file name. */
const NAME_MAX = 255;

function suffix(index: number, length: number, numeric: boolean): string {
  if (numeric) return String(index).padStart(length, '0');
  let out = '';
  for (let left = index; left > 0; left = Math.floor(left / 26))
    out = String.fromCharCode(97 + (left % 26)) + out;
  return out.padStart(length, 'a');
}

function sizeOf(text: string): number | undefined {
  const match = /^(\d+)([bkKmMgG]?)B?$/.exec(text);
  if (!match) return undefined;
  return (
    Number(match[1]) *
    ({ b: 512, k: 1024, K: 1024, m: 1 << 20, M: 1 << 20, g: 1 << 30, G: 1 << 30 }[match[2]!] ?? 1)
  );
}

/** `split -n` learns the size of a pipe's data only if that fits in its buffer. */
const BUFFER_BYTES = 2 ** 17;

function copyLines(tool: Context, input: ByteInput, output: ByteOutput, count: number): Sys<void> {
  const state = { left: count };
  const states = [state, input.state, output.state];
  return repeat(tool, { states, cost: SCANNING, progress: () => input.state.offset }, function* () {
    const ready = yield* input.peek(1);
    let end = 0;
    while (end < ready.length && state.left > 0) if (ready[end++] === 10) state.left--;
    yield* output.write(yield* input.take(end));
    return end > 0 && state.left > 0;
  });
}

function* runSplit(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: tool.busybox ? 'l:b:a:' : 'l:b:a:dn:',
    long: {
      lines: '=l',
      bytes: '=b',
      'suffix-length': '=a',
      'numeric-suffixes': 'd',
      number: '=n',
    },
  });
  const [path = '-'] = operands;
  const fd = yield* openInput(path);
  if (fd instanceof SysError) return (yield* tool.inputFailed(path, fd)) ? 1 : 0;
  const input = new ByteInput(tool, fd);
  const prefix = operands[1] ?? 'x';
  const number = (name: string, what: string, least: number) =>
    wholeNumber(tool, values.get(name)!, what, least);
  const length = values.has('a') ? yield* number('a', 'suffix length', 0) : 2;
  if (length > NAME_MAX) return yield* tool.fail(`${prefix}: File name too long`);
  const names = power(flags.has('d') ? 10 : 26, length);
  let limit = 0;
  if (values.has('n')) {
    const chunks = yield* number('n', 'number of chunks', 1);
    const { length: buffered } = yield* input.peek(BUFFER_BYTES);
    const size = buffered < BUFFER_BYTES ? buffered : (yield* sys.fstat(fd)).size;
    if (size < buffered) return yield* tool.fail(`${path}: cannot determine file size`);
    limit = Math.ceil(size / chunks);
  }
  if (values.has('b')) {
    const given = values.get('b')!;
    limit = sizeOf(given) ?? (yield* wholeNumber(tool, given, 'number of bytes', 1));
    if (limit === 0) yield* wholeNumber(tool, '0', 'number of bytes', 1);
  }
  const lines = values.has('l') ? yield* number('l', 'number of lines', 1) : 1000;
  const state = { index: 0 };
  const how = {
    states: [state, input.state],
    cost: { byte: 0 },
    progress: () => input.state.offset,
  };
  yield* repeat(tool, how, function* () {
    if ((yield* input.peek(1)).length === 0) return false;
    if (state.index >= names && values.has('a'))
      yield* tool.fail(tool.busybox ? 'suffixes exhausted' : 'output file suffixes exhausted');
    const name = `${prefix}${suffix(state.index++, length, flags.has('d'))}`;
    const output = new ByteOutput(tool, yield* openOutput(name));
    yield* limit > 0 ? input.copy(limit, output) : copyLines(tool, input, output, lines);
    yield* output.end();
    return true;
  });
  return tool.status;
}

export const MERGE_TOOLS: readonly Tool[] = [
  {
    name: 'comm',
    byFopen: true,
    usage: 'comm [-123] FILE1 FILE2',
    gnuUsage: 'Usage: comm [OPTION]... FILE1 FILE2',
    run: runComm,
  },
  { name: 'join', gnuUsage: 'Usage: join [OPTION]... FILE1 FILE2', run: runJoin, only: 'gnu' },
  {
    name: 'split',
    usage: 'split [OPTIONS] [INPUT [PREFIX]]',
    gnuUsage: 'Usage: split [OPTION]... [FILE [PREFIX]]',
    run: runSplit,
  },
];
