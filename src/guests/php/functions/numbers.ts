/** Mathematics, chance, types and time. */
import {
  arcTangent,
  checkItems,
  cosine,
  fromRadix,
  sine,
  squareRoot,
} from '../../../lib/base/index.ts';
import { exp, log, log10, log2 } from '../../interpreter/precise.ts';
import { dated, timeIn } from '../dates.ts';
import { fromDigits } from '../digits.ts';
import { arithmetic } from '../operators.ts';
import {
  arrayOf,
  Float,
  INT_MAX,
  INT_MIN,
  intOf,
  isInt,
  isNumeric,
  numberOf,
  PhpArray,
  PhpObject,
  plainNumber,
  record,
  textOf,
  truthOf,
  typeName,
  wholeOf,
  wrapped,
  type Int,
  type Value,
} from '../values.ts';
import { define, type Php } from './define.ts';
import { rounding } from './text.ts';

const float =
  (fn: (x: number) => number) =>
  (_php: Php, [x]: readonly Value[]) =>
    new Float(fn(plainNumber(x!)));

/** Between two numbers, both among them. */
function chance(php: Php, from: Int, to: Int): Int {
  if (typeof from === 'number' && typeof to === 'number' && to - from < 2 ** 32)
    return from + (php.chance() % (to - from + 1));
  const bits = (BigInt(php.chance()) << 32n) + BigInt(php.chance());
  return wrapped(BigInt(from) + (bits % (BigInt(to) - BigInt(from) + 1n || 1n)));
}

/** `strtol`: it stops at another character, and at the largest integer. */
function leadingDigits(text: string, radix: number): Int {
  const [, sign, rest = ''] = new RegExp(
    `^\\s*([+-]?)${radix === 16 ? '(?:0x)?' : ''}(\\w*)`,
    'i',
  ).exec(text)!;
  const end = rest.split('').findIndex((letter) => Number.isNaN(fromRadix(letter, radix)));
  const n = fromDigits(end < 0 ? rest : rest.slice(0, end), radix);
  if (n instanceof Float) return sign === '-' ? INT_MIN : INT_MAX;
  return sign === '-' ? wrapped(-BigInt(n)) : n;
}

export const NUMBERS = define({
  'abs/1': (php, [x]) => {
    const n = numberOf(x!);
    return n instanceof Float ? new Float(Math.abs(n.n)) : arithmetic(php, '*', n, n < 0 ? -1 : 1);
  },
  'floor/1': float(Math.floor),
  'ceil/1': float(Math.ceil),
  'round/1': (_p, [x, digits = 0]) => new Float(rounding(plainNumber(x!), wholeOf(digits))),
  'sqrt/1': float(squareRoot),
  'sin/1': float(sine),
  'cos/1': float(cosine),
  'tan/1': float((x) => sine(x) / cosine(x)),
  'atan/1': float((x) => arcTangent(x, 1)),
  'atan2/2': (_p, [y, x]) => new Float(arcTangent(plainNumber(y!), plainNumber(x!))),
  'exp/1': float(exp),
  'log/1': (_p, [x, base]) =>
    new Float(
      base === undefined ? log(plainNumber(x!)) : log(plainNumber(x!)) / log(plainNumber(base)),
    ),
  'log10/1': float(log10),
  'log2/1': float(log2),
  pi: () => new Float(Math.PI),
  'deg2rad/1': float((x) => (x / 180) * Math.PI),
  'rad2deg/1': float((x) => (x / Math.PI) * 180),
  'pow/2': (php, [x, y]) => arithmetic(php, '**', x!, y!),
  'intdiv/2': (php, [x, y]) => {
    const a = intOf(x!);
    const b = intOf(y!);
    if (b === 0) php.fail('DivisionByZeroError', 'Division by zero');
    if (typeof a === 'number' && typeof b === 'number') return Math.trunc(a / b) + 0;
    if (a === INT_MIN && b === -1)
      php.fail('ArithmeticError', 'Division of PHP_INT_MIN by -1 is not an integer');
    return wrapped(BigInt(a) / BigInt(b));
  },
  'fmod/2': (_p, [x, y]) => new Float(plainNumber(x!) % plainNumber(y!)),
  'is_nan/1': (_p, [x]) => Number.isNaN(plainNumber(x!)),
  'is_infinite/1': (_p, [x]) => Math.abs(plainNumber(x!)) === Infinity,
  'is_finite/1': (_p, [x]) => Number.isFinite(plainNumber(x!)),
  'rand mt_rand random_int': (php, [from = 0, to = 2_147_483_647]) =>
    chance(php, intOf(from), intOf(to)),
  'mt_srand srand': () => null,
  'mt_getrandmax getrandmax': () => 2_147_483_647,
  'random_bytes/1 openssl_random_pseudo_bytes/1': (php, [n]) =>
    Array.from({ length: checkItems(wholeOf(n!), 1) }, () =>
      String.fromCharCode(php.chance() & 255),
    ).join(''),
  uniqid: (php, [prefix = '']) =>
    textOf(prefix) +
    Math.floor(php.nowUs / 1e6).toString(16) +
    Math.floor(php.nowUs % 1e6)
      .toString(16)
      .padStart(5, '0'),

  'is_int is_integer is_long': (_p, [x]) => isInt(x),
  'is_float is_double': (_p, [x]) => x instanceof Float,
  is_string: (_p, [x]) => typeof x === 'string',
  is_bool: (_p, [x]) => typeof x === 'boolean',
  is_array: (_p, [x]) => x instanceof PhpArray,
  is_object: (_p, [x]) => x instanceof PhpObject,
  is_null: (_p, [x]) => x === null,
  is_numeric: (_p, [x]) =>
    isInt(x) || x instanceof Float || (typeof x === 'string' && isNumeric(x)),
  is_scalar: (_p, [x]) => x !== null && !(x instanceof PhpArray) && !(x instanceof PhpObject),
  is_callable: (php, [x]) => php.isCallable(x!),
  is_iterable: (_p, [x]) =>
    x instanceof PhpArray || (x instanceof PhpObject && x.class_.kinds.has('traversable')),
  is_countable: (_p, [x]) =>
    x instanceof PhpArray || (x instanceof PhpObject && x.class_.kinds.has('countable')),
  is_resource: (_p, [x]) => x instanceof PhpObject && x.class_.name === 'resource',
  gettype: (_p, [x]) =>
    ({
      null: 'NULL',
      bool: 'boolean',
      int: 'integer',
      float: 'double',
      string: 'string',
      array: 'array',
    })[typeName(x!)] ?? 'object',
  get_debug_type: (_p, [x]) => typeName(x!),
  'intval/1': (_p, [x, base = 10]) =>
    base === 10 || typeof x !== 'string'
      ? intOf(x!)
      : leadingDigits(x, wholeOf(base) || (x.startsWith('0x') ? 16 : 10)),
  'floatval/1 doubleval/1': (_p, [x]) => new Float(plainNumber(x!)),
  'strval/1': function* (php, [x]) {
    return yield* php.text(x!);
  },
  'boolval/1': (_p, [x]) => truthOf(x!),

  time: (php) => Math.floor(php.nowUs / 1e6),
  microtime: (php, [isFloat = false]) =>
    truthOf(isFloat)
      ? new Float(php.nowUs / 1e6)
      : `${((php.nowUs % 1e6) / 1e6).toFixed(8)} ${Math.floor(php.nowUs / 1e6)}`,
  hrtime: (php, [isNumber = false]) =>
    truthOf(isNumber)
      ? wrapped(BigInt(Math.floor(php.nowUs)) * 1000n)
      : arrayOf([Math.floor(php.nowUs / 1e6), (php.nowUs % 1e6) * 1000]),
  'date/1 gmdate/1': (php, [format, at]) =>
    dated(
      textOf(format!),
      at === undefined || at === null ? Math.floor(php.nowUs / 1e6) : wholeOf(at),
    ),
  'strtotime/1': (php, [text, from]) =>
    timeIn(textOf(text!), from === undefined ? php.nowUs / 1e6 : wholeOf(from)) ?? false,
  'mktime gmmktime': (php, args) => {
    const now = new Date(php.nowUs / 1000);
    const preset = [
      now.getUTCHours(),
      now.getUTCMinutes(),
      now.getUTCSeconds(),
      now.getUTCMonth() + 1,
      now.getUTCDate(),
      now.getUTCFullYear(),
    ];
    const [h = 0, i = 0, s = 0, m = 1, d = 1, y = 1970] = preset.map((each, at) =>
      args[at] === undefined || args[at] === null ? each : wholeOf(args[at]!),
    );
    return Date.UTC(y, m - 1, d, h, i, s) / 1000;
  },
  'checkdate/3': (_p, [m, d, y]) =>
    wholeOf(m!) >= 1 &&
    wholeOf(m!) <= 12 &&
    wholeOf(d!) >= 1 &&
    wholeOf(d!) <= new Date(Date.UTC(wholeOf(y!), wholeOf(m!), 0)).getUTCDate(),
  getdate: (php, [at]) => {
    const t = at === undefined ? Math.floor(php.nowUs / 1e6) : wholeOf(at);
    const n = (letter: string) => Number(dated(letter, t));
    return record({
      seconds: n('s'),
      minutes: n('i'),
      hours: n('G'),
      mday: n('j'),
      wday: n('w'),
      mon: n('n'),
      year: n('Y'),
      yday: n('z'),
      weekday: dated('l', t),
      month: dated('F', t),
      0: t,
    });
  },
  date_default_timezone_get: () => 'UTC',
});
