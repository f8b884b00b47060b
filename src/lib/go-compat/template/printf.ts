/**
 * The Go fmt verbs that command-line templates use: %v %s %d %q %t %x %X %o %b %c %f %e %g %T %U, with flags,
 * width and precision. Format errors print as they do in Go (`%!d(string=x)`).
 */
import { formatFloat, formatSignificant } from '../numbers.ts';
import { goQuote, goQuoteRune } from '../quote.ts';
import { decodeUtf8, toRadix } from '../../base/index.ts';
import {
  isGoObject,
  isMap,
  printArgument,
  printValue,
  typeName,
  GoDuration,
  GoFileMode,
} from './values.ts';

interface Verb {
  readonly flags: string;
  readonly width: number | undefined;
  readonly precision: number | undefined;
  readonly letter: string;
}

/** Formats the arguments according to `format`, like Go's `fmt.Sprintf`. */
export function sprintf(format: string, args: readonly unknown[]): string {
  let used = 0;
  const text = format.replace(
    /%([-+# 0]*)(\*|\d+)?(?:\.(\*|\d*))?([a-zA-Z%])|%$/g,
    (_all: string, flags = '', width?: string, precision?: string, letter?: string) => {
      if (letter === undefined) return '%!(NOVERB)';
      if (letter === '%') return '%';
      const size = width === '*' ? Number(args[used++]) : width && Number(width);
      const digits = precision === '*' ? Number(args[used++]) : precision;
      if (isTooLarge(size)) return '%!(BADWIDTH)';
      if (isTooLarge(digits)) return '%!(BADPREC)';
      if (used >= args.length) return `%!${letter}(MISSING)`;
      return formatVerb(
        {
          flags,
          width: typeof size === 'number' ? size : undefined,
          precision: digits === undefined ? undefined : Number(digits),
          letter,
        },
        args[used++],
      );
    },
  );
  if (used >= args.length) return text;
  const extra = args.slice(used).map((arg) => `${typeName(arg)}=${printValue(arg)}`);
  return `${text}%!(EXTRA ${extra.join(', ')})`;
}

/** Whether a width or precision exceeds the limit, like `tooLarge` in Go's fmt/print.go. */
function isTooLarge(count: unknown): boolean {
  return count !== undefined && !(Math.abs(Number(count)) <= 1e6);
}

function formatVerb(verb: Verb, value: unknown): string {
  const body = verbBody(verb, value);
  if (body === undefined) return `%!${verb.letter}(${typeName(value)}=${printValue(value)})`;
  const width = verb.width ?? 0;
  const length = [...body].length;
  if (length >= width) return body;
  const fill = width - length;
  if (verb.flags.includes('-')) return body + ' '.repeat(fill);
  if (verb.flags.includes('0') && typeof value === 'number') {
    const sign = /^[+-]/.test(body) ? body[0]! : '';
    return sign + '0'.repeat(fill) + body.slice(sign.length);
  }
  return ' '.repeat(fill) + body;
}

function verbBody(verb: Verb, value: unknown): string | undefined {
  switch (verb.letter) {
    case 'v':
      return verb.precision !== undefined && typeof value === 'string'
        ? [...value].slice(0, verb.precision).join('')
        : printArgument(value);
    case 'T':
      return typeName(value);
    case 's':
    case 'q':
      return textVerb(verb, value);
    case 't':
      return typeof value === 'boolean' ? String(value) : undefined;
    case 'd':
    case 'b':
    case 'o':
    case 'c':
    case 'U':
      return integerVerb(verb, value);
    case 'x':
    case 'X':
      return hexVerb(verb, value);
    case 'e':
    case 'f':
    case 'F':
    case 'g':
      return floatVerb(verb, value);
    default:
      return undefined;
  }
}

function textVerb(verb: Verb, value: unknown): string | undefined {
  if (Array.isArray(value)) {
    return `[${value.map((item) => formatVerb({ ...verb, width: undefined }, item)).join(' ')}]`;
  }
  if (typeof value === 'number' && verb.letter === 's') return undefined;
  if (typeof value === 'boolean') return undefined;
  if (typeof value === 'number') return goQuoteRune(value);
  const bytes = value instanceof Uint8Array ? decodeUtf8(value) : value;
  let text = typeof bytes === 'string' ? bytes : printArgument(value);
  if (value === null || value === undefined) return `%!${verb.letter}(<nil>)`;
  if (verb.precision !== undefined) text = [...text].slice(0, verb.precision).join('');
  return verb.letter === 'q' ? goQuote(text) : text;
}

function integerVerb(verb: Verb, value: unknown): string | undefined {
  if (Array.isArray(value))
    return `[${value.map((item) => formatVerb({ ...verb, width: undefined }, item)).join(' ')}]`;
  const bits = value instanceof GoFileMode ? value.bits : value;
  const number = bits instanceof GoDuration ? bits.nanoseconds : bits;
  if (typeof number !== 'number' || !Number.isInteger(number)) return undefined;
  if (verb.letter === 'c')
    return number >= 0 && number <= 0x10ffff ? String.fromCodePoint(number) : '\ufffd';
  if (verb.letter === 'U') return `U+${number.toString(16).toUpperCase().padStart(4, '0')}`;
  const base = verb.letter === 'd' ? 10 : verb.letter === 'b' ? 2 : 8;
  const sign =
    number >= 0 ? (verb.flags.includes('+') ? '+' : verb.flags.includes(' ') ? ' ' : '') : '';
  return sign + toRadix(number, base);
}

function hexVerb(verb: Verb, value: unknown): string | undefined {
  let text: string;
  if (typeof value === 'number') text = value.toString(16);
  else if (value instanceof Uint8Array)
    text = [...value].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  else if (typeof value === 'string')
    text = [...value].map((ch) => ch.codePointAt(0)!.toString(16).padStart(2, '0')).join('');
  else if (isGoObject(value) || isMap(value)) return undefined;
  else return undefined;
  if (verb.flags.includes('#')) text = `0x${text}`;
  return verb.letter === 'X' ? text.toUpperCase() : text;
}

/** Maximum precision that JavaScript can format; any further digits are shown as zeros. */
const DIGITS_MAX = 100;

function floatVerb(verb: Verb, value: unknown): string | undefined {
  if (typeof value !== 'number') return undefined;
  const plus = value >= 0 && verb.flags.includes('+') ? '+' : '';
  if (!Number.isFinite(value)) return plus + formatFloat(value).replace(/^\+/, '');
  const digits = Math.abs(verb.precision ?? 6);
  const shown = Math.min(digits, DIGITS_MAX);
  const zeros = '0'.repeat(digits - shown);
  if (verb.letter === 'g') {
    if (verb.precision === undefined) return plus + formatFloat(value);
    return plus + formatSignificant(value, Math.max(1, shown));
  }
  if (verb.letter !== 'e') {
    const isHuge = Math.abs(value) >= 1e21;
    const fraction = shown === 0 ? '' : `.${'0'.repeat(shown)}`;
    const text = isHuge ? `${BigInt(value)}${fraction}` : value.toFixed(shown);
    return plus + text + zeros;
  }
  const [mantissa, exponent] = value.toExponential(shown).split('e') as [string, string];
  return `${plus}${mantissa}${zeros}e${exponent[0]!}${exponent.slice(1).padStart(2, '0')}`;
}
