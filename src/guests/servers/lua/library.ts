/** Lua's own functions, as far as Redis gives them to scripts. */
import { fromRadix, logarithm, squareRoot } from '../../../lib/base/index.ts';
import { LuaError } from './parser.ts';
import {
  LuaLimit,
  Table,
  checkLength,
  numberOf,
  textOf,
  typeOf,
  type Callable,
  type Machine,
  type Value,
} from './machine.ts';
import { findPattern } from './patterns.ts';

type Run = (args: readonly Value[]) => readonly Value[] | Value;
type Fail = Machine['fail'];

export function tableOf(values: Readonly<Record<string, Value>>): Table {
  const table = new Table();
  for (const [name, value] of Object.entries(values)) table.set(name, value);
  return table;
}
export function listOf(values: readonly Value[]): Table {
  const table = new Table();
  for (const [i, value] of values.entries()) table.set(i + 1, value);
  return table;
}

/** With the complaint that an argument is not what it should be. */
function named(name: string, kinds: string, run: Run, fail: Fail): Callable {
  return (args, line) => {
    for (const [i, kind] of [...kinds].entries()) {
      const value = args[i] ?? null;
      const wanted = { s: 'string', n: 'number', t: 'table' }[kind.toLowerCase()]!;
      const isOpen = kind !== kind.toLowerCase() && value === null;
      const fits =
        isOpen ||
        typeOf(value) === wanted ||
        (wanted === 'number' && numberOf(value) !== undefined) ||
        (wanted === 'string' && typeof value === 'number');
      if (fits) continue;
      const got = i < args.length ? typeOf(value) : 'no value';
      fail(line, `bad argument #${i + 1} to '${name}' (${wanted} expected, got ${got})`);
    }
    const result = run(args);
    return Array.isArray(result) ? (result as readonly Value[]) : [result as Value];
  };
}

const number = (value: Value | undefined, otherwise = 0) => numberOf(value ?? null) ?? otherwise;
const place = (at: number, length: number) =>
  at < 0 ? Math.max(1, length + at + 1) : Math.max(1, at);

function formatted(args: readonly Value[]): string {
  let next = 1;
  return textOf(args[0]!).replace(
    /%([-+ #0]*)(\d*)(?:\.(\d*))?([a-zA-Z%])/g,
    (_, flags: string, width: string, digits: string | undefined, kind: string) => {
      if (kind === '%') return '%';
      const value = args[next++] ?? null;
      const sign = (text: string, of: number) =>
        flags.includes('+') && of >= 0 ? `+${text}` : text;
      const own = number(value);
      const texts: Readonly<Record<string, () => string>> = {
        d: () => sign(String(Math.trunc(own)), own),
        i: () => sign(String(Math.trunc(own)), own),
        f: () => sign(own.toFixed(Number(digits ?? 6)), own),
        g: () => textOf(Number(own.toPrecision(Number(digits ?? 6) || 1))),
        x: () => Math.trunc(own).toString(16),
        X: () => Math.trunc(own).toString(16).toUpperCase(),
        s: () => (digits === undefined ? textOf(value) : textOf(value).slice(0, Number(digits))),
        q: () => JSON.stringify(textOf(value)),
        c: () => String.fromCharCode(own),
      };
      const text = texts[kind]?.() ?? '';
      const size = Math.min(Number(width), 10_000);
      if (flags.includes('-')) return text.padEnd(size);
      if (!flags.includes('0') || kind === 's') return text.padStart(size);
      const head = /^[-+]/.exec(text)?.[0] ?? '';
      return head + text.slice(head.length).padStart(size - head.length, '0');
    },
  );
}

function replaced(
  call: Callable | undefined,
  args: readonly Value[],
  line: number,
): readonly Value[] {
  const text = textOf(args[0]!);
  const pattern = textOf(args[1]!);
  const by = args[2] ?? null;
  const most = args[3] === undefined || args[3] === null ? Infinity : number(args[3]);
  let result = '';
  let at = 0;
  let count = 0;
  while (count < most) {
    const found = findPattern(text, pattern, at);
    if (!found) break;
    const whole = text.slice(found.from, found.to);
    const [first = whole] = found.captures;
    let next: Value;
    if (by instanceof Table) next = by.get(first);
    else if (call)
      next = call(found.captures.length > 0 ? found.captures : [whole], line)[0] ?? null;
    else
      next = textOf(by).replace(/%(\d|%)/g, (_, sign: string) =>
        sign === '%'
          ? '%'
          : sign === '0'
            ? whole
            : String(found.captures[Number(sign) - 1] ?? whole),
      );
    result += text.slice(at, found.from) + (next === null || next === false ? whole : textOf(next));
    checkLength(result.length);
    count++;
    at = found.to;
    if (found.to === found.from) result += text[at++] ?? '';
    if (at > text.length || pattern.startsWith('^')) break;
  }
  return [result + text.slice(at), count];
}

function strings(fail: Fail): Table {
  const own = (name: string, kinds: string, run: Run) => named(name, kinds, run, fail);
  const find =
    (isFind: boolean): Run =>
    (args) => {
      const text = textOf(args[0]!);
      const pattern = textOf(args[1]!);
      const from = place(number(args[2], 1), text.length) - 1;
      if (isFind && args[3] === true) {
        const at = text.indexOf(pattern, from);
        return at < 0 ? null : [at + 1, at + pattern.length];
      }
      const found = findPattern(text, pattern, from);
      if (!found) return null;
      const captures = found.captures;
      if (isFind) return [found.from + 1, found.to, ...captures];
      return captures.length > 0 ? captures : text.slice(found.from, found.to);
    };
  return tableOf({
    len: own('len', 's', ([text]) => textOf(text!).length),
    upper: own('upper', 's', ([text]) => textOf(text!).toUpperCase()),
    lower: own('lower', 's', ([text]) => textOf(text!).toLowerCase()),
    reverse: own('reverse', 's', ([text]) => [...textOf(text!)].reverse().join('')),
    rep: own('rep', 'sn', ([text, count]) => {
      const times = Math.max(0, Math.trunc(number(count)));
      checkLength(textOf(text!).length * times);
      return textOf(text!).repeat(times);
    }),
    sub: own('sub', 'sNN', ([text, from, to]) => {
      const whole = textOf(text!);
      const end = number(to, -1);
      return whole.slice(
        place(number(from, 1), whole.length) - 1,
        end < 0 ? whole.length + end + 1 : end,
      );
    }),
    byte: own('byte', 'sNN', ([text, from, to]) => {
      const whole = textOf(text!);
      const first = place(number(from, 1), whole.length);
      return Array.from(whole.slice(first - 1, number(to, first))).map((letter) =>
        letter.charCodeAt(0),
      );
    }),
    char: own('char', '', (codes) =>
      String.fromCharCode(...codes.slice(0, 250).map((code) => number(code))),
    ),
    format: own('format', 's', formatted),
    find: own('find', 'ss', find(true)),
    match: own('match', 'ss', find(false)),
    gsub: (args, line) => replaced(typeof args[2] === 'function' ? args[2] : undefined, args, line),
    gmatch: own('gmatch', 'ss', (args) => {
      let at = 0;
      const next: Callable = () => {
        const found = findPattern(textOf(args[0]!), textOf(args[1]!), at);
        if (!found) return [null];
        at = found.to === found.from ? found.to + 1 : found.to;
        return found.captures.length > 0
          ? found.captures
          : [textOf(args[0]!).slice(found.from, found.to)];
      };
      return next;
    }),
  });
}

function tables(machine: Machine): Table {
  const fail = machine.fail.bind(machine);
  const own = (name: string, kinds: string, run: Run) => named(name, kinds, run, fail);
  return tableOf({
    insert: own('insert', 't', ([table, ...args]) => {
      const { list } = table as Table;
      if (args.length < 2) (table as Table).set(list.length + 1, args[0] ?? null);
      else list.splice(Math.max(0, number(args[0]) - 1), 0, args[1]!);
      return [];
    }),
    remove: own('remove', 'tN', ([table, at]) => {
      const { list } = table as Table;
      if (list.length === 0) return null;
      return list.splice(number(at, list.length) - 1, 1)[0] ?? null;
    }),
    concat: own('concat', 'tSNN', ([table, between, from, to]) => {
      const { list } = table as Table;
      const items = list.slice(number(from, 1) - 1, number(to, list.length));
      const odd = items.findIndex((item) => typeof item !== 'string' && typeof item !== 'number');
      if (odd >= 0)
        throw new LuaError(
          `invalid value (${typeOf(items[odd]!)}) at index ${odd + 1} in table for 'concat'`,
        );
      const parts = items.map(textOf);
      const separator = between === undefined || between === null ? '' : textOf(between);
      checkLength(parts.reduce((sum, part) => sum + part.length + separator.length, 0));
      return parts.join(separator);
    }),
    sort: (args, line) => {
      const [table, before] = args as [Table, Value | undefined];
      const isBefore = (a: Value, b: Value) => {
        if (before !== undefined && before !== null)
          return machine.call(before, [a, b], line)[0] === true;
        if (typeof a !== typeof b) fail(line, `attempt to compare ${typeOf(a)} with ${typeOf(b)}`);
        return (a as number) < (b as number);
      };
      mergeSorted(table.list, isBefore).forEach((item, i) => (table.list[i] = item));
      return [];
    },
    getn: own('getn', 't', ([table]) => (table as Table).length),
    unpack: own('unpack', 't', ([table]) => [...(table as Table).list]),
  });
}

function numbers(fail: Fail, random: () => number): Table {
  const own = (name: string, run: (x: number, y: number) => number) =>
    named(name, 'n', ([x, y]) => run(number(x), number(y)), fail);
  const most =
    (pick: (...values: number[]) => number): Callable =>
    (args) => [args.map((arg) => number(arg)).reduce((a, b) => pick(a, b))];
  return tableOf({
    floor: own('floor', Math.floor),
    ceil: own('ceil', Math.ceil),
    abs: own('abs', Math.abs),
    sqrt: own('sqrt', squareRoot),
    log: own('log', logarithm),
    pi: Math.PI,
    huge: Infinity,
    max: most(Math.max),
    min: most(Math.min),
    fmod: own('fmod', (x, y) => x % y),
    random: (args) => {
      const [low, high] =
        args.length > 1 ? [number(args[0]), number(args[1])] : [1, number(args[0])];
      return [args.length === 0 ? random() : Math.floor(random() * (high - low + 1)) + low];
    },
    randomseed: () => [],
  });
}

/** Everything but what Redis itself adds. */
export function addLibrary(machine: Machine, random: () => number): void {
  const { globals } = machine;
  const fail = machine.fail.bind(machine);
  const own = (name: string, kinds: string, run: Run) => named(name, kinds, run, fail);
  const next: Callable = ([table, key = null]) => {
    const entries = (table as Table).entries();
    const at = key === null ? -1 : entries.findIndex(([own]) => own === key);
    const found = entries[at + 1];
    return found ? [...found] : [null];
  };
  const pairs: Callable = ([table = null], line) => {
    if (!(table instanceof Table))
      fail(line, `bad argument #1 to 'for iterator' (table expected, got ${typeOf(table)})`);
    const entries = (table as Table).entries();
    let at = 0;
    return [() => (at < entries.length ? [...entries[at++]!] : [null])];
  };
  const list = tables(machine);
  const all: Readonly<Record<string, Value>> = {
    string: strings(fail),
    table: list,
    math: numbers(fail, random),
    next,
    pairs,
    unpack: list.get('unpack'),
    ipairs: own('ipairs', 't', ([table]) => {
      let at = 0;
      const step: Callable = () => {
        const value = (table as Table).get(++at);
        return value === null ? [null] : [at, value];
      };
      return step;
    }),
    type: own('type', '', ([value = null]) => typeOf(value)),
    tostring: own('tostring', '', ([value = null]) => textOf(value)),
    tonumber: own('tonumber', '', ([value = null, base]) => {
      if (base === undefined || base === null) return numberOf(value) ?? null;
      const parsed = fromRadix(textOf(value), number(base));
      return Number.isNaN(parsed) ? null : parsed;
    }),
    select: (args) => {
      const [at, ...rest] = args;
      return at === '#' ? [rest.length] : rest.slice(number(at) - 1);
    },
    error: ([value = null, level], line) => {
      const isPlain = typeof value !== 'string' || level === 0;
      if (isPlain) throw new LuaError(value, line);
      return fail(line, value);
    },
    assert: (args) => {
      if (args[0] === null || args[0] === false || args.length === 0)
        throw new LuaError(args[1] ?? 'assertion failed!');
      return args;
    },
    pcall: ([call = null, ...args], line) => {
      try {
        return [true, ...machine.call(call, args, line)];
      } catch (error) {
        if (!(error instanceof LuaError) || error instanceof LuaLimit) throw error;
        return [false, error.value as Value];
      }
    },
  };
  for (const [name, value] of Object.entries(all)) globals.set(name, value);
}

/** The engine's own sort would show the script its order of comparisons, which differs between browsers. */
function mergeSorted(items: readonly Value[], isBefore: (a: Value, b: Value) => boolean): Value[] {
  if (items.length < 2) return [...items];
  const left = mergeSorted(items.slice(0, items.length >> 1), isBefore);
  const right = mergeSorted(items.slice(items.length >> 1), isBefore);
  let i = 0;
  let j = 0;
  return items.map(() =>
    i === left.length || (j < right.length && isBefore(right[j]!, left[i]!))
      ? right[j++]!
      : left[i++]!,
  );
}
