/** awk's built-in functions. */
import { sys, type Sys } from '../../../kernel/index.ts';
import { formatTime, checkedElementCount, withinMemoryLimit } from '../../../shell/index.ts';
import {
  arcTangent,
  checkItems,
  cosine,
  exponential,
  logarithm,
  sine,
  squareRoot,
} from '../../../../lib/base/index.ts';
import type { AwkEvaluator } from './evaluate.ts';
import { awkRegex, splitByRegex, splitText } from './record.ts';
import type { Expr } from './syntax.ts';
import { isTarget } from './expressions.ts';
import { fromInput, toNumber, type Value } from './values.ts';

const MODULUS = 2147483647;

export function* callBuiltin(m: AwkEvaluator, name: string, args: readonly Expr[]): Sys<Value> {
  switch (name) {
    case 'length':
      return yield* length(m, args);
    case 'split':
      return yield* split(m, args);
    case 'sub':
    case 'gsub':
      return yield* substitute(m, args, name === 'gsub');
    case 'match': {
      const text = m.text(yield* m.evaluate(args[0]!));
      const found = (yield* m.regexOf(args[1]!)).exec(text);
      m.global('RSTART').value = found ? found.index + 1 : 0;
      m.global('RLENGTH').value = found ? found[0].length : -1;
      return found ? found.index + 1 : 0;
    }
  }
  const values = yield* m.values(args);
  const text = (i: number) => m.text(values[i]);
  switch (name) {
    case 'substr':
      return substring(
        text(0),
        toNumber(values[1]),
        values[2] === undefined ? undefined : toNumber(values[2]),
        m.wide,
      );
    case 'index':
      return text(0).indexOf(text(1)) + 1;
    case 'sprintf': {
      const made = m.format('sprintf', values);
      if (typeof made !== 'string') throw m.broken(made.message);
      return made;
    }
    case 'tolower':
      return text(0).replace(/[A-Z]+/g, (s) => s.toLowerCase());
    case 'toupper':
      return text(0).replace(/[a-z]+/g, (s) => s.toUpperCase());
    case 'system':
      return yield* m.streams.run(text(0));
    case 'close':
      return yield* m.streams.close(text(0));
    case 'fflush':
      yield* m.tool.flush();
      return 0;
    case 'systime':
      return Math.floor((yield* sys.clock()).unixUs / 1e6);
    case 'strftime': {
      const now = (yield* sys.clock()).unixUs;
      const format = values.length === 0 ? '%a %b %e %H:%M:%S %Z %Y' : text(0);
      return formatTime(format, values.length > 1 ? toNumber(values[1]) * 1e6 : now);
    }
    case 'mktime':
      return secondsOf(text(0));
    case 'gensub':
      return yield* replacedCopy(m, args, values);
    default: {
      const onBits = BIT_FUNCTIONS.get(name);
      if (!onBits) return yield* numeric(m, name, values);
      const [x, y] = values.map(toNumber);
      return Number(BigInt.asUintN(64, onBits(bitsOf(x), bitsOf(y))));
    }
  }
}

/** Converts "YYYY MM DD HH MM SS" to seconds since 1970; -1 if it is invalid. */
function secondsOf(text: string): number {
  const parts = text.trim().split(/\s+/).map(Number);
  if (parts.length < 6 || parts.some(Number.isNaN)) return -1;
  const [year, month, day, hour, minute, second] = parts as [
    number,
    number,
    number,
    number,
    number,
    number,
  ];
  return Date.UTC(year, month - 1, day, hour, minute, second) / 1000;
}

const BIT_FUNCTIONS: ReadonlyMap<string, (x: bigint, y: bigint) => bigint> = new Map([
  ['and', (x, y) => x & y],
  ['or', (x, y) => x | y],
  ['xor', (x, y) => x ^ y],
  ['compl', (x) => ~x],
  // Mask the shift count to its low six bits, as the CPU does for real BusyBox awk.
  ['lshift', (x, y) => x << (y & 63n)],
  ['rshift', (x, y) => x >> (y & 63n)],
]);

/** Converts a number to 64 bits. NaN and infinity become 0. */
const bitsOf = (value = 0): bigint =>
  BigInt.asUintN(64, BigInt(Number.isFinite(value) ? Math.trunc(value) : 0));

/**
 * BusyBox's `gensub(regex, replacement, how, target)`, where `how` is "g" or the number of the match to
 * replace. Returns the modified text and leaves `target` unchanged.
 */
function* replacedCopy(
  m: AwkEvaluator,
  args: readonly Expr[],
  values: readonly Value[],
): Sys<string> {
  const which = m.text(values[2]);
  const all = /^g/i.test(which);
  const wanted = Math.max(1, toNumber(values[2]));
  const regex = yield* m.regexOf(args[0]!, 'g');
  let count = 0;
  const target = args.length > 3 ? m.text(values[3]) : m.record.value;
  return target.replace(regex, (found: string, ...groups: unknown[]) => {
    if (!all && ++count !== wanted) return found;
    return m.text(values[1]).replace(/\\([\s\S])|&/g, (whole, escaped?: string) => {
      if (whole === '&' || escaped === '0') return found;
      if (!/\d/.test(escaped!)) return escaped!;
      const group = groups[Number(escaped) - 1];
      return typeof group === 'string' ? group : '';
    });
  });
}

function* numeric(m: AwkEvaluator, name: string, values: readonly Value[]): Sys<Value> {
  const x = toNumber(values[0]);
  switch (name) {
    case 'int':
      return Math.trunc(x);
    case 'sqrt':
      return squareRoot(x);
    case 'exp':
      return exponential(x);
    case 'log':
      return logarithm(x);
    case 'sin':
      return sine(x);
    case 'cos':
      return cosine(x);
    case 'atan2':
      return arcTangent(x, toNumber(values[1]));
    case 'rand':
      m.state = (m.state * 16807) % MODULUS;
      return m.state / MODULUS;
    default: {
      const before = m.seed;
      m.seed = values.length > 0 ? x : Math.floor((yield* sys.clock()).unixUs / 1e6);
      m.state = (Math.abs(Math.trunc(m.seed)) % (MODULUS - 1)) + 1;
      // Discard the first five random numbers, because similar seeds start with similar numbers.
      for (let i = 0; i < 5; i++) m.state = (m.state * 16807) % MODULUS;
      return before;
    }
  }
}

function* length(m: AwkEvaluator, args: readonly Expr[]): Sys<number> {
  const [first] = args;
  if (!first) return m.record.value.length;
  if (first.kind === 'var' && first.name !== 'NF') {
    const cell = m.cell(first.name);
    if (cell.array || cell.origin?.array) return cell.elements().size;
  }
  return m.text(yield* m.evaluate(first)).length;
}

/**
 * awk's substr. Positions start at 1. A `start` below 1 does not shorten the result, and in mawk a negative
 * `start` even adds its absolute value to the length.
 */
function substring(text: string, start: number, length: number | undefined, wide: boolean): string {
  if (!wide) {
    const first = Math.trunc(start);
    const from = Math.max(0, first - 1);
    const count = length === undefined ? Infinity : Math.trunc(length) - Math.min(0, first);
    return text.slice(from, from + Math.max(0, count));
  }
  const from = Math.max(0, Math.trunc(start - 1));
  return text.slice(
    from,
    length === undefined ? undefined : from + Math.max(0, Math.trunc(length)),
  );
}

function* split(m: AwkEvaluator, args: readonly Expr[]): Sys<number> {
  const text = m.text(yield* m.evaluate(args[0]!));
  // Check the array size limit for the worst case, in which every character becomes an element.
  checkItems(text.length);
  const array = args[1]!;
  const by = args[2];
  const parts =
    by?.kind === 'regex'
      ? text === ''
        ? []
        : splitByRegex(text, awkRegex(by.source, m.wide, 'g'))
      : splitText(text, m.text(by ? yield* m.evaluate(by) : m.global('FS').value), m.wide);
  const elements = m.cell(array.kind === 'var' ? array.name : '').elements();
  checkedElementCount(parts.length);
  elements.clear();
  for (const [i, part] of parts.entries()) elements.set(String(i + 1), fromInput(part, m.wide));
  return parts.length;
}

function* substitute(m: AwkEvaluator, args: readonly Expr[], all: boolean): Sys<number> {
  const regex = yield* m.regexOf(args[0]!, 'g');
  const template = m.text(yield* m.evaluate(args[1]!));
  const target: Expr = args[2] ?? { kind: 'field', index: { kind: 'number', value: 0 } };
  const text = m.text(yield* m.evaluate(target));
  let count = 0;
  let lastEnd = -1;
  const replaced = text.replace(
    regex,
    withinMemoryLimit(text, (found: string, ...rest: unknown[]) => {
      if (!all && count > 0) return found;
      // An empty match directly after another match does not count.
      const at = rest.find((r) => typeof r === 'number') as number;
      if (found === '' && count > 0 && at > 0 && lastEnd === at && !m.wide) return '';
      count++;
      lastEnd = at + found.length;
      return expand(template, found);
    }),
  );
  if (count > 0 && isTarget(target)) yield* m.store(target, replaced);
  return count;
}

function expand(template: string, found: string): string {
  return template.replace(/\\([\\&])|&/g, (whole, escaped?: string) =>
    whole === '&' ? found : escaped!,
  );
}
