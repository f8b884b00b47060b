/** od, hexdump, xxd. Models coreutils `od.c`, util-linux `hexdump.c`, vim's `xxd.c` and BusyBox's. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { NO_BYTES, concatBytes, toRadix } from '../../../lib/base/index.ts';
import { toByteText } from './byte-text.ts';
import { FormatFault, HexdumpFormat } from './hexdump-format.ts';
import { eachRun } from './lines.ts';
import { wholeNumber } from '../numbers.ts';
import { DECODING, streamFile, type Cost } from '../stream.ts';
import { type Context, type Options, type Tool } from '../tool.ts';
import { append, largest, checkedLength } from '../../shell/index.ts';

const hex = (value: number, width: number) => value.toString(16).padStart(width, '0');
const printable = (bytes: Uint8Array) =>
  Array.from(bytes, (b) => (b >= 32 && b < 127 ? String.fromCharCode(b) : '.')).join('');

/** Parses a byte count or offset: decimal, hexadecimal (`0x10`) or octal (`010`), with an optional unit. */
function count(text: string): number {
  const match = /^(0[xX][0-9a-fA-F]+|\d+)([kKmMb]?)/.exec(text);
  if (!match) return 0;
  const base = /^0[0-7]+$/.test(match[1]!) ? parseInt(match[1]!, 8) : Number(match[1]);
  return base * ({ k: 1024, K: 1024, m: 1 << 20, M: 1 << 20, b: 512 }[match[2]!] ?? 1);
}

const DUMPING: Cost = { byte: 1 / 20, printed: 0.2 };

interface Rows {
  readonly skip: number;
  /** The option that limits the number of bytes, if it is given. */
  readonly length: string | undefined;
  readonly size: number;
  /** Whether repeated rows are shown as one `*`. */
  readonly squeezes: boolean;
  readonly show: (row: Uint8Array, offset: number) => string;
}

/** Prints the concatenated inputs in rows. Returns the bytes shown, or undefined if no input is readable. */
function* dumpRows(
  tool: Context,
  operands: readonly string[],
  rows: Rows,
): Sys<number | undefined> {
  const { skip, size } = rows;
  const end = rows.length === undefined ? Infinity : skip + count(rows.length);
  const state = { read: 0, shown: 0, rest: NO_BYTES, before: '', isStarred: false };
  const put = function* (row: Uint8Array): Sys<void> {
    const key = rows.squeezes && row.length === size ? row.join() : '';
    const isSame = key !== '' && key === state.before;
    if (!isSame) yield* tool.print(rows.show(row, skip + state.shown));
    else if (!state.isStarred) yield* tool.print('*\n');
    state.isStarred = isSame;
    state.before = key;
    state.shown += row.length;
  };
  const take = function* (bytes: Uint8Array): Sys<void> {
    const all = concatBytes([state.rest, bytes.subarray(Math.max(0, skip - state.read))]);
    state.read += bytes.length;
    let at = 0;
    for (; at + size <= all.length; at += size) yield* put(all.subarray(at, at + size));
    state.rest = all.slice(at);
  };
  const how = { states: [state], cost: DUMPING, take, wanted: () => end - state.read };
  let any = operands.length === 0;
  for (const path of operands.length > 0 ? operands : ['-'])
    if (!(yield* dumpFailed(tool, path, yield* streamFile(tool, path, how)))) any = true;
  if (state.rest.length > 0) yield* put(state.rest);
  return any ? state.shown : undefined;
}

/** BusyBox's dump tools report a file that can't be opened as `name: reason`. */
function* dumpFailed(tool: Context, path: string, error: SysError | undefined): Sys<boolean> {
  if (!error || error.errno === 'EISDIR') return yield* tool.inputFailed(path, error);
  yield* tool.warnFile(path, error, '');
  return true;
}

interface Format {
  readonly letter: string;
  readonly size: number;
  readonly text: boolean;
}

function parseFormats(text: string): Format[] | undefined {
  const out: Format[] = [];
  for (const match of text.matchAll(/([acdfoux])(\d+|[CSILFD])?(z?)|([\s\S])/g)) {
    if (match[4] !== undefined) return undefined;
    const letter = match[1]!;
    const sizes: Record<string, number> = { C: 1, S: 2, I: 4, L: 8, F: 4, D: 8 };
    const size = 'ac'.includes(letter)
      ? 1
      : (sizes[match[2] ?? ''] ?? Number(match[2] ?? (letter === 'f' ? 8 : 4)));
    if (![1, 2, 4, 8].includes(size)) return undefined;
    out.push({ letter, size, text: match[3] === 'z' });
  }
  return out;
}

const NAMES =
  'nul soh stx etx eot enq ack bel bs ht nl vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us sp'.split(
    ' ',
  );
const ESCAPES: Readonly<Record<number, string>> = {
  0: '\\0',
  7: '\\a',
  8: '\\b',
  9: '\\t',
  10: '\\n',
  11: '\\v',
  12: '\\f',
  13: '\\r',
};

/** Width of a cell, including its leading space. */
function cellWidth({ letter, size }: Format): number {
  if ('ac'.includes(letter)) return 4;
  if (letter === 'x') return 1 + 2 * size;
  if (letter === 'o') return 1 + { 1: 3, 2: 6, 4: 11, 8: 22 }[size]!;
  if (letter === 'u') return 1 + { 1: 3, 2: 5, 4: 10, 8: 20 }[size]!;
  if (letter === 'f') return size === 4 ? 16 : 25;
  return 1 + { 1: 4, 2: 6, 4: 11, 8: 20 }[size]!;
}

function cell(format: Format, bytes: Uint8Array): string {
  const { letter, size } = format;
  if (letter === 'c') {
    const b = bytes[0]!;
    return (
      ESCAPES[b] ?? (b >= 32 && b < 127 ? String.fromCharCode(b) : b.toString(8).padStart(3, '0'))
    );
  }
  if (letter === 'a')
    return (
      NAMES[bytes[0]! & 127] ??
      ((bytes[0]! & 127) === 127 ? 'del' : String.fromCharCode(bytes[0]! & 127))
    );
  const padded = new Uint8Array(8);
  padded.set(bytes.subarray(0, size));
  const view = new DataView(padded.buffer);
  if (letter === 'f')
    return size === 4
      ? String(Math.fround(view.getFloat32(0, true)))
      : String(view.getFloat64(0, true));
  const value = view.getBigUint64(0, true);
  if (letter === 'd') return BigInt.asIntN(size * 8, value).toString();
  const text = toRadix(value, letter === 'x' ? 16 : letter === 'o' ? 8 : 10);
  return letter === 'u' ? text : text.padStart(cellWidth(format) - 1, '0');
}

function odLine(format: Format, bytes: Uint8Array, cellsWide: number, perByte: number): string {
  const width = Math.max(cellWidth(format), perByte * format.size);
  let out = '';
  for (let i = 0; i < bytes.length; i += format.size)
    out += cell(format, bytes.subarray(i, i + format.size)).padStart(width);
  if (!format.text) return out;
  return `${out.padEnd((cellsWide / format.size) * width)}  >${printable(bytes)}<`;
}

/** Parses the formats requested with -t or the traditional single-letter options. */
function* odFormats(tool: Context, all: Options['all']): Sys<Format[]> {
  const old: Record<string, string> = {
    a: 'a',
    b: 'o1',
    c: 'c',
    d: 'u2',
    o: 'o2',
    s: 'd2',
    x: 'x2',
    h: 'x2',
    i: 'd4',
    l: 'd8',
  };
  const formats: Format[] = [];
  for (const [name, value] of all) {
    const text = name === 't' ? value! : old[name];
    if (text === undefined) continue;
    const parsed = tool.busybox && /z/.test(text) ? undefined : parseFormats(text);
    if (!parsed) {
      const detail = tool.busybox ? '; 4294967295-byte integral type is not supported' : '';
      return yield* tool.fail(`invalid type string '${text}'${detail}`);
    }
    append(formats, parsed);
  }
  if (formats.length === 0) formats.push({ letter: 'o', size: 2, text: false });
  return formats;
}

function* runOd(tool: Context): Sys<number> {
  const { flags, values, all, operands } = yield* tool.options({
    short: 'A:t:N:j:vw::abcdefhiloxsS:',
    long: {
      'address-radix': '=A',
      format: '=t',
      'read-bytes': '=N',
      'skip-bytes': '=j',
      width: '?w',
      'output-duplicates': 'v',
    },
  });
  const formats = yield* odFormats(tool, all);
  const skip = count(values.get('j') ?? '0');
  const radix = values.get('A') ?? 'o';
  const address = (n: number) =>
    radix === 'n'
      ? ''
      : radix === 'x'
        ? hex(n, 6)
        : radix === 'd'
          ? String(n).padStart(7, '0')
          : n.toString(8).padStart(7, '0');
  const unit = largest(formats.map((f) => f.size));
  const given = values.get('w') || '32';
  let wide = flags.has('w') ? checkedLength(yield* wholeNumber(tool, given, '-w argument')) : 16;
  if (wide === 0 || wide % unit !== 0) {
    yield* tool.say(`${tool.name}: warning: invalid width ${wide}; using ${unit} instead\n`);
    wide = unit;
  }
  // To align the rows of several output formats, give every input byte the width that the widest format needs.
  const perByte = largest(formats.map((f) => cellWidth(f) / f.size));
  const share = formats.length > 1 ? perByte : 0;
  const show = (row: Uint8Array, offset: number) =>
    formats
      .map((format, i) => {
        const head = i === 0 ? address(offset) : ' '.repeat(address(0).length);
        return `${head}${odLine(format, row, wide, share)}\n`;
      })
      .join('');
  const rows = { skip, length: values.get('N'), size: wide, squeezes: !flags.has('v'), show };
  const shown = yield* dumpRows(tool, operands, rows);
  if (shown === undefined) return 1;
  if (radix !== 'n') yield* tool.print(`${address(skip + shown)}\n`);
  return tool.status;
}

function hexdumpLine(kind: string, part: Uint8Array): string {
  const words = [];
  for (let i = 0; i < part.length; i += 2) words.push(part[i]! | ((part[i + 1] ?? 0) << 8));
  switch (kind) {
    case 'C': {
      const cells = Array.from(part, (b, i) => `${i === 8 ? ' ' : ''} ${hex(b, 2)}`).join('');
      return ` ${cells.padEnd(49)}  |${printable(part)}|`;
    }
    case 'b':
      return Array.from(part, (b) => ` ${b.toString(8).padStart(3, '0')}`)
        .join('')
        .padEnd(64);
    case 'c':
      return Array.from(part, (b) =>
        cell({ letter: 'c', size: 1, text: false }, Uint8Array.of(b)).padStart(4),
      )
        .join('')
        .padEnd(64);
    case 'd':
      return words
        .map((w) => `   ${String(w).padStart(5, '0')}`)
        .join('')
        .padEnd(64);
    case 'o':
      return words
        .map((w) => `  ${w.toString(8).padStart(6, '0')}`)
        .join('')
        .padEnd(64);
    case 'x':
      return words
        .map((w) => `    ${hex(w, 4)}`)
        .join('')
        .padEnd(64);
    default:
      return words
        .map((w) => ` ${hex(w, 4)}`)
        .join('')
        .padEnd(40);
  }
}

/** Returns the formats from `-e` and from the lines of the `-f` files. */
function* formatsOf(tool: Context, all: Options['all']): Sys<string[]> {
  const out: string[] = [];
  for (const [name, value] of all) {
    if (name === 'e') out.push(value!);
    if (name !== 'f') continue;
    const lines = ((yield* tool.inputText(value!)) ?? '').split('\n');
    append(
      out,
      lines.filter((line) => line.trim() !== '' && !line.startsWith('#')),
    );
  }
  return out;
}

function* parseFormat(tool: Context, sources: readonly string[]): Sys<HexdumpFormat> {
  try {
    return new HexdumpFormat(sources, tool.busybox);
  } catch (error) {
    if (!(error instanceof FormatFault)) throw error;
    return yield* tool.fail(error.message);
  }
}

function* runHexdump(tool: Context): Sys<number> {
  const { flags, values, all, operands } = yield* tool.options({
    short: 'bcdoxCn:s:ve:f:',
    long: { canonical: 'C', length: '=n', skip: '=s', 'no-squeezing': 'v' },
  });
  const canonical = flags.has('C') || tool.name === 'hd';
  const kind = canonical ? 'C' : (all.map(([n]) => n).find((n) => 'bcdox'.includes(n)) ?? '');
  const skip = count(values.get('s') ?? '0');
  if (skip > 0 && operands.length === 0 && (yield* sys.fstat(0)).type === 'fifo')
    return yield* tool.fail(`stdin: ${tool.busybox ? 'Invalid' : 'Illegal'} seek`);
  const formats = yield* formatsOf(tool, all);
  const format = formats.length > 0 ? yield* parseFormat(tool, formats) : undefined;
  const digits = canonical ? 8 : 7;
  const shown = yield* dumpRows(tool, operands, {
    skip,
    length: format?.blockBytes === 0 ? '0' : values.get('n'),
    size: format?.blockBytes || 16,
    squeezes: !flags.has('v'),
    show: (row, offset) =>
      format?.block(row, offset) ?? `${hex(offset, digits)}${hexdumpLine(kind, row)}\n`,
  });
  if (shown === undefined) {
    if (!tool.busybox) yield* tool.warn('all input file arguments failed');
    return 1;
  }
  if (format) yield* tool.print(format.end(skip + shown));
  else if (shown > 0) yield* tool.print(`${hex(skip + shown, digits)}\n`);
  return tool.status;
}

/** Prints `xxd -i` output: a C array with twelve bytes per line. For stdin, the array's declaration is omitted. */
function* showInclude(
  tool: Context,
  path: string,
  range: Omit<Rows, 'size' | 'show'>,
): Sys<number> {
  const name = path.replace(/\W/g, '_');
  const opening = path === '-' ? '' : `unsigned char ${name}[] = {\n`;
  const show = (row: Uint8Array, offset: number) =>
    `${offset === range.skip ? opening : ',\n'}  ${Array.from(row, (b) => `0x${hex(b, 2)}`).join(', ')}`;
  const shown = yield* dumpRows(tool, [path], { ...range, size: 12, show });
  if (shown === undefined) return 2;
  yield* tool.print(shown === 0 ? opening : tool.busybox ? ',\n' : '\n');
  if (path !== '-') yield* tool.print(`};\nunsigned int ${name}_len = ${shown};\n`);
  return tool.status;
}

function* runXxd(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({ short: 'pl:s:c:g:rui' });
  const [path = '-'] = operands;
  if (flags.has('r')) {
    const state = { digit: '' };
    const error = yield* eachRun(tool, path, { states: [state], cost: DECODING }, (run) => {
      const digits = (
        state.digit +
        toByteText(run)
          .split('\n')
          .map((l) => (flags.has('p') ? l : l.replace(/^[0-9a-fA-F]+:/, '').split('  ')[0]!))
          .join('')
      ).replace(/[^0-9a-fA-F]/g, '');
      state.digit = digits.slice(digits.length - (digits.length % 2));
      return tool.print(Uint8Array.from(digits.match(/../g) ?? [], (d) => parseInt(d, 16)));
    });
    return error && (yield* dumpFailed(tool, path, error)) ? 2 : 0;
  }
  const range = { skip: count(values.get('s') ?? '0'), length: values.get('l'), squeezes: false };
  if (flags.has('i')) return yield* showInclude(tool, path, range);
  const wide = count(values.get('c') ?? '0') || (flags.has('p') ? 30 : 16);
  if (wide > 256 && !flags.has('p'))
    return yield* tool.fail('invalid number of columns (max. 256).');
  const group = count(values.get('g') ?? '2');
  const show = (row: Uint8Array, offset: number) => {
    const cells = Array.from(row, (b) => (flags.has('u') ? hex(b, 2).toUpperCase() : hex(b, 2)));
    if (flags.has('p')) return `${cells.join('')}\n`;
    const text = cells
      .map((c, i) => c + (group > 0 && i % group === group - 1 ? ' ' : ''))
      .join('');
    const width = wide * 2 + (group > 0 ? Math.ceil(wide / group) : 0) + 1;
    return `${hex(offset, 8)}: ${text.padEnd(width)}${printable(row)}\n`;
  };
  const shown = yield* dumpRows(tool, [path], { ...range, size: wide, show });
  return shown === undefined ? 2 : tool.status;
}

export const DUMP_TOOLS: readonly Tool[] = [
  {
    name: 'od',
    longNames: true,
    usage:
      'od [-abcdfhilovxs] [-t TYPE] [-A RADIX] [-N SIZE] [-j SKIP] [-S MINSTR] [-w WIDTH] [FILE]...',
    gnuUsage: `Usage: od [OPTION]... [FILE]...
  or:  od [-abcdfilosx]... [FILE] [[+]OFFSET[.][b]]`,
    run: runOd,
  },
  {
    name: 'hexdump',
    onlyLetters: true,
    usage: 'hexdump [-bcdoxCv] [-e FMT] [-f FMT_FILE] [-n LEN] [-s OFS] [FILE]...',
    run: runHexdump,
  },
  {
    name: 'hd',
    usage: 'hd FILE...',
    run: runHexdump,
  },
  {
    name: 'xxd',
    usage: 'xxd [-pri] [-g N] [-c N] [-n LEN] [-s OFS] [-o OFS] [FILE]',
    run: runXxd,
  },
];
