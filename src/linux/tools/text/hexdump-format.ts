/**
 * Format strings for `hexdump -e`. Models BSD's `hexdump/parse.c` and `display.c`, from which all
 * implementations derive.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { formatPrintf, checkedLength } from '../../shell/index.ts';

/** One piece of a format string. It prints input bytes, an address or literal text. */
interface Piece {
  readonly kind: 'text' | 'number' | 'character' | 'string' | 'address' | 'end';
  readonly text: string;
  /** The conversion specifier, such as `x` or `_p`. For an address (`%_ax`), only the radix letter. */
  readonly letter: string;
  readonly bytes: number;
}

interface Unit {
  readonly pieces: readonly Piece[];
  readonly repeats: number;
  readonly isCounted: boolean;
  readonly bytes: number;
}

export class FormatFault extends Error {}

const NAMES =
  'nul soh stx etx eot enq ack bel bs ht lf vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us'.split(
    ' ',
  );
const ESCAPES: Readonly<Record<string, string>> = wordTable({
  0: '\0',
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
});

function pieceOf(spec: string, given: number | undefined, isBusybox: boolean): Piece {
  const [, flags = '', precision, letter = ''] =
    /^%([-+ #0]*\d*)(?:\.(\d*))?(_?[A-Za-z][dox]?)?/.exec(spec) ?? [];
  const known = /^(?:[diouxX]|[eEfgG]|c|s|_[aA][dox]|_[cpu])/.exec(letter)?.[0];
  if (known === undefined) throw new FormatFault(`bad conversion character %${letter.charAt(0)}`);
  const head = `%${flags}${precision === undefined ? '' : `.${precision}`}`;
  if (/^_[aA]/.test(known))
    return { kind: known[1] === 'A' ? 'end' : 'address', text: head, letter: known[2]!, bytes: 0 };
  if (known === 's') {
    const bytes = given ?? (precision ? Number(precision) : undefined);
    if (bytes === undefined)
      throw new FormatFault(
        isBusybox ? '%s needs precision or byte count' : '%s requires a precision or a byte count',
      );
    return { kind: 'string', text: head, letter: 's', bytes };
  }
  if (/^(?:c|_[cpu])/.test(known))
    return { kind: 'character', text: head, letter: known, bytes: 1 };
  if (/[eEfgG]/.test(known))
    return { kind: 'number', text: head, letter: known, bytes: given ?? 8 };
  if (given !== undefined && ![1, 2, 4, 8].includes(given))
    throw new FormatFault(`bad byte count for conversion character ${known}`);
  return { kind: 'number', text: head, letter: known, bytes: given ?? 4 };
}

function piecesOf(format: string, given: number | undefined, isBusybox: boolean): Piece[] {
  const out: Piece[] = [];
  const plain = (text: string) => {
    if (text !== '') out.push({ kind: 'text', text, letter: '', bytes: 0 });
  };
  let rest = format;
  while (rest !== '') {
    const at = rest.search(/%(?!%)/);
    if (at < 0) break;
    plain(rest.slice(0, at));
    const spec = /^%[-+ #0]*\d*(?:\.\d*)?(?:_[aA][dox]|_?[A-Za-z])?/.exec(rest.slice(at))![0];
    out.push(pieceOf(spec, given, isBusybox));
    rest = rest.slice(at + spec.length);
  }
  plain(rest.replace(/%%/g, '%'));
  return out;
}

/** Parses a format string, such as `2/1 "%02x " "\n"`, into its units. */
function unitsOf(source: string, isBusybox: boolean): Unit[] {
  const units: Unit[] = [];
  let rest = source.trimStart();
  while (rest !== '') {
    const match = /^(\d*)(?:\/(\d+))?\s*"((?:[^"\\]|\\[^])*)"\s*/.exec(rest);
    if (!match) throw new FormatFault(`bad format {${source}}`);
    const [all, repeats = '', size, quoted = ''] = match;
    const text = quoted.replace(/\\([^])/g, (_, ch: string) => ESCAPES[ch] ?? ch);
    const pieces = piecesOf(text, size === undefined ? undefined : Number(size), isBusybox);
    units.push({
      pieces,
      repeats: repeats === '' ? 1 : checkedLength(Number(repeats)),
      isCounted: repeats !== '',
      bytes: pieces.reduce((sum, piece) => sum + piece.bytes, 0),
    });
    rest = rest.slice(all.length);
  }
  return units;
}

const sizeOf = (units: readonly Unit[]) =>
  units.reduce((sum, unit) => sum + unit.bytes * unit.repeats, 0);

export class HexdumpFormat {
  private readonly isBusybox: boolean;
  private readonly lines: readonly (readonly Unit[])[];
  /** Block size: the bytes that all formats process before moving on. */
  readonly blockBytes: number;

  constructor(sources: readonly string[], isBusybox: boolean) {
    this.isBusybox = isBusybox;
    const lines = sources.map((source) => unitsOf(source, isBusybox));
    this.blockBytes = Math.max(0, ...lines.map(sizeOf));
    // If a format consumes less than a whole block, its last unit repeats to the end of the block.
    this.lines = lines.map((units) => {
      const last = units.at(-1);
      const left = this.blockBytes - sizeOf(units);
      if (!last || left === 0 || last.isCounted || last.bytes === 0) return units;
      const repeats = last.repeats + Math.floor(left / last.bytes);
      return [...units.slice(0, -1), { ...last, repeats }];
    });
  }

  /** Formats one input block; the last may be short. `at` is its address. */
  block(bytes: Uint8Array, at: number): string {
    let out = '';
    for (const units of this.lines) {
      let offset = 0;
      for (const { pieces, repeats } of units)
        for (let round = 1; round <= repeats; round++)
          for (const [i, piece] of pieces.entries()) {
            const shown = this.show(piece, bytes, offset, at);
            offset += piece.bytes;
            // As in hexdump, the last repetition of a format unit drops its trailing space.
            const isLast = repeats > 1 && round === repeats && i === pieces.length - 1;
            out += isLast && piece.kind === 'text' ? shown.replace(/\s$/, '') : shown;
          }
    }
    return out;
  }

  /** The output of `%_A`, printed once at the very end. */
  end(at: number): string {
    const pieces = this.lines.flat().flatMap((unit) => unit.pieces);
    return pieces.some((piece) => piece.kind === 'end')
      ? pieces.map((piece) => (piece.kind === 'end' ? this.number(piece, at) : piece.text)).join('')
      : '';
  }

  private show(piece: Piece, bytes: Uint8Array, offset: number, at: number): string {
    const { kind, text, letter } = piece;
    if (kind === 'text') return text;
    if (kind === 'end') return '';
    if (kind === 'address') return this.number(piece, at + offset);
    // Pad with spaces past the end of the input.
    if (offset >= bytes.length)
      return ' '.repeat(Number(/\d+/.exec(text.replace(/^%[-+ #0]*/, ''))?.[0] ?? 0));
    const part = new Uint8Array(piece.bytes);
    part.set(bytes.subarray(offset, offset + piece.bytes));
    if (kind === 'string')
      return formatPrintf(`${text}s`, [String.fromCharCode(...part)], 'gnu').text;
    if (kind === 'character')
      return formatPrintf(`${text}s`, [characterText(letter, part[0]!)], 'gnu').text;
    const view = new DataView(part.buffer);
    if (/[eEfgG]/.test(letter)) {
      const value = piece.bytes === 4 ? view.getFloat32(0, true) : view.getFloat64(0, true);
      return formatPrintf(`${text}${letter}`, [String(value)], 'gnu').text;
    }
    return this.number(piece, this.integer(view, piece));
  }

  private integer(view: DataView, { bytes, letter }: Piece): number | bigint {
    const isSigned = letter === 'd' || letter === 'i';
    if (bytes === 1) return isSigned && !this.isBusybox ? view.getInt8(0) : view.getUint8(0);
    if (bytes === 2) return isSigned ? view.getInt16(0, true) : view.getUint16(0, true);
    if (bytes === 4) return isSigned ? view.getInt32(0, true) : view.getUint32(0, true);
    return isSigned ? view.getBigInt64(0, true) : view.getBigUint64(0, true);
  }

  private number({ text, letter }: Piece, value: number | bigint): string {
    return formatPrintf(`${text}${letter}`, [String(value)], 'gnu').text;
  }
}

function characterText(letter: string, byte: number): string {
  const isPrintable = byte >= 32 && byte < 127;
  const octal = byte.toString(8).padStart(3, '0');
  const ch = String.fromCharCode(byte);
  if (letter === 'c') return ch;
  if (letter === '_p') return isPrintable ? ch : '.';
  if (isPrintable) return ch;
  if (letter === '_u') return byte < 32 ? NAMES[byte]! : byte === 127 ? 'del' : byte.toString(16);
  const escape = Object.entries(ESCAPES).find(([, known]) => known === ch)?.[0];
  return escape === undefined ? octal : `\\${escape}`;
}
