/** Of `time`: clocks, sleeping, layouts. */
import { DAYS, MONTHS } from '../../../lib/base/index.ts';
import { formatDuration, goQuote, parseDuration } from '../../../lib/go-compat/index.ts';
import { sys, zoneOf, zoneRule, type Sys } from '../../../linux/kernel/index.ts';
import { ZONE_RULES } from '../../interpreter/named-zones.ts';
import type { Native } from '../native.ts';
import { formatFloat } from './floats.ts';
import { fromBytes, toBytes } from '../sources.ts';
import type { Closure } from '../values.ts';
import { PARKED, type Vm } from '../vm.ts';

const DAY = 86_400;
const date = (seconds: number) => new Date(seconds * 1000);

/** Go needs the zone files of the system or of its own installation, which `scratch` and Alpine lack. */
function* namedRule(name: string): Sys<string | undefined> {
  const hasZones =
    (yield* sys.exists('/usr/share/zoneinfo')) || (yield* sys.exists('/usr/local/go'));
  return hasZones ? ZONE_RULES.get(name) : undefined;
}

function* localRule(tz: string | undefined): Sys<string> {
  const name = tz?.replace(/^:/, '');
  const isFile = name === undefined || name.startsWith('/');
  return (isFile ? yield* zoneRule(name) : yield* namedRule(name)) ?? 'UTC0';
}

function civil(seconds: number): readonly number[] {
  const day = date(seconds);
  const year = day.getUTCFullYear();
  const first = Date.UTC(year, 0, 1) / 1000;
  const start = year < 100 && year >= 0 ? new Date(0).setUTCFullYear(year, 0, 1) / 1000 : first;
  const yearDay = Math.floor((seconds - start) / DAY) + 1;
  return [year, day.getUTCMonth() + 1, day.getUTCDate(), yearDay, day.getUTCDay()];
}

function secondsOf(...[year, month, day, hour, minute, second]: readonly number[]): number {
  const at = new Date(0);
  at.setUTCFullYear(year!, month! - 1, day!);
  return at.getTime() / 1000 + hour! * 3600 + minute! * 60 + second!;
}

/** What layouts call the parts of a time. */
const PARTS =
  /2006|January|Jan|Monday|Mon|MST|Z07:00:00|Z0700|Z07:00|Z07|-07:00:00|-07:00|-0700|-07|002|01|02|03|04|05|06|15|__2|_2|PM|pm|[.,](?:0+|9+)(?!\d)|[1-5]/g;

const two = (value: number) => String(value).padStart(2, '0');

function zoneText(part: string, offset: number): string {
  if (part.startsWith('Z') && offset === 0) return 'Z';
  const size = Math.abs(offset);
  const colon = part.includes(':') ? ':' : '';
  const minutes = /^Z?-?07$/.test(part) ? '' : colon + two(Math.floor(size / 60) % 60);
  return `${offset < 0 ? '-' : '+'}${two(Math.floor(size / 3600))}${minutes}`;
}

function fraction(part: string, nanoseconds: number): string {
  const digits = String(nanoseconds)
    .padStart(9, '0')
    .slice(0, part.length - 1);
  if (part[1] === '0') return part[0]! + digits;
  const short = digits.replace(/0+$/, '');
  return short === '' ? '' : part[0]! + short;
}

export function formatTime(
  seconds: number,
  nanoseconds: number,
  zone: string,
  offset: number,
  layout: string,
): string {
  const [year, month, day, yearDay, weekday] = civil(seconds) as [
    number,
    number,
    number,
    number,
    number,
  ];
  const clock = ((seconds % DAY) + DAY) % DAY;
  const hour = Math.floor(clock / 3600);
  const parts: Readonly<Record<string, () => string>> = {
    2006: () => String(year).padStart(4, '0'),
    '06': () => two(((year % 100) + 100) % 100),
    January: () => MONTHS[month - 1]!,
    Jan: () => MONTHS[month - 1]!.slice(0, 3),
    '01': () => two(month),
    1: () => String(month),
    Monday: () => DAYS[weekday]!,
    Mon: () => DAYS[weekday]!.slice(0, 3),
    '02': () => two(day),
    _2: () => String(day).padStart(2),
    2: () => String(day),
    '002': () => String(yearDay).padStart(3, '0'),
    __2: () => String(yearDay).padStart(3),
    15: () => two(hour),
    '03': () => two(hour % 12 || 12),
    3: () => String(hour % 12 || 12),
    '04': () => two(Math.floor(clock / 60) % 60),
    4: () => String(Math.floor(clock / 60) % 60),
    '05': () => two(clock % 60),
    5: () => String(clock % 60),
    PM: () => (hour >= 12 ? 'PM' : 'AM'),
    pm: () => (hour >= 12 ? 'pm' : 'am'),
    MST: () => zone || zoneText('-0700', offset).replace(/00$/, ''),
  };
  return layout.replace(PARTS, (part) => {
    const own = Object.hasOwn(parts, part) ? parts[part] : undefined;
    if (own) return own();
    return /^[.,]/.test(part) ? fraction(part, nanoseconds) : zoneText(part, offset);
  });
}

interface Parsed {
  year: number;
  month: number;
  day: number;
  hour: number;
  minute: number;
  second: number;
  nanoseconds: number;
  offset: number;
  zone: string;
  pm: boolean | undefined;
}
type Failure = { readonly range: string } | 'no';

/** Reads one part; answers how long it was. */
function readPart(part: string, rest: string, into: Parsed): number | Failure {
  const number = (pattern: RegExp, name: keyof Parsed, least: number, most: number) => {
    const found = pattern.exec(rest)?.[0];
    if (found === undefined) return 'no' as const;
    const value = Number(found);
    if (value < least || value > most) return { range: name };
    (into[name] as number) = value;
    return found.length;
  };
  const word = (words: readonly string[], take: (at: number) => void) => {
    const at = words.findIndex((each) => rest.toLowerCase().startsWith(each.toLowerCase()));
    if (at < 0) return 'no' as const;
    take(at);
    return words[at]!.length;
  };
  const short = (words: readonly string[]) => words.map((each) => each.slice(0, 3));
  switch (part) {
    case '2006':
      return number(/^\d{4}/, 'year', 0, 9999);
    case '06': {
      const length = number(/^\d\d/, 'year', 0, 99);
      into.year += into.year >= 69 ? 1900 : 2000;
      return length;
    }
    case 'January':
      return word(MONTHS, (at) => (into.month = at + 1));
    case 'Jan':
      return word(short(MONTHS), (at) => (into.month = at + 1));
    case 'Monday':
      return word(DAYS, () => undefined);
    case 'Mon':
      return word(short(DAYS), () => undefined);
    case '01':
      return number(/^\d\d/, 'month', 1, 12);
    case '1':
      return number(/^\d\d?/, 'month', 1, 12);
    case '02':
      return number(/^\d\d/, 'day', 1, 31);
    case '_2':
    case '2':
      return number(/^ ?\d\d?/, 'day', 1, 31);
    case '15':
      return number(/^\d\d/, 'hour', 0, 23);
    case '03':
      return number(/^\d\d/, 'hour', 0, 12);
    case '3':
      return number(/^\d\d?/, 'hour', 0, 12);
    case '04':
      return number(/^\d\d/, 'minute', 0, 59);
    case '4':
      return number(/^\d\d?/, 'minute', 0, 59);
    case '05':
    case '5': {
      const length = number(part === '5' ? /^\d\d?/ : /^\d\d/, 'second', 0, 59);
      const more = typeof length === 'number' ? /^[.,](\d+)/.exec(rest.slice(length)) : null;
      if (typeof length !== 'number' || !more) return length;
      into.nanoseconds = Number(more[1]!.slice(0, 9).padEnd(9, '0'));
      return length + more[0].length;
    }
    case 'PM':
    case 'pm':
      return word(['AM', 'PM'], (at) => (into.pm = at === 1));
    default:
      return readZone(part, rest, into);
  }
}

function readZone(part: string, rest: string, into: Parsed): number | Failure {
  if (/^[.,]/.test(part)) return 0;
  if (part === 'MST') {
    const found = /^[A-Z]{3,4}/.exec(rest)?.[0];
    if (!found) return 'no';
    into.zone = found;
    return found.length;
  }
  if (part.startsWith('Z') && rest.startsWith('Z')) {
    into.zone = 'Z';
    return 1;
  }
  const found = (part.includes(':') ? /^([+-])(\d\d):(\d\d)/ : /^([+-])(\d\d)(\d\d)?/).exec(rest);
  if (!found) return 'no';
  into.offset =
    (Number(found[2]) * 3600 + Number(found[3] ?? 0) * 60) * (found[1] === '-' ? -1 : 1);
  into.zone = into.offset === 0 ? 'UTC' : '+';
  return found[0].length;
}

function parse(layout: string, value: string): readonly unknown[] {
  const into: Parsed = {
    year: 0,
    month: 1,
    day: 1,
    hour: 0,
    minute: 0,
    second: 0,
    nanoseconds: 0,
    offset: 0,
    zone: '',
    pm: undefined,
  };
  const fail = (text: string) => [0, 0, 0, '', text];
  const head = `parsing time ${goQuote(value)}`;
  let rest = value;
  let at = 0;
  const cannot = (part: string) =>
    fail(`${head} as ${goQuote(layout)}: cannot parse ${goQuote(rest)} as ${goQuote(part)}`);
  for (const { 0: part, index } of [...layout.matchAll(PARTS), { 0: '', index: layout.length }]) {
    const plain = layout.slice(at, index);
    if (!rest.startsWith(plain)) return cannot(plain);
    rest = rest.slice(plain.length);
    at = index + part.length;
    if (part === '') break;
    const length = readPart(part, rest, into);
    if (length === 'no') return cannot(part);
    if (typeof length !== 'number') return fail(`${head}: ${length.range} out of range`);
    rest = rest.slice(length);
  }
  if (rest !== '') return fail(`${head}: extra text: ${goQuote(rest)}`);
  if (into.pm === true && into.hour < 12) into.hour += 12;
  if (into.pm === false && into.hour === 12) into.hour = 0;
  const { year, month, day, hour, minute, second } = into;
  const seconds = secondsOf(year, month, day, hour, minute, second);
  if (date(seconds).getUTCDate() !== day) return fail(`${head}: day out of range`);
  return [seconds, into.nanoseconds, into.offset, into.zone, ''];
}

export const TIME: Readonly<Record<string, Native>> = {
  'time.durationText': { plain: (_vm: Vm, d: number) => toBytes(formatDuration(Number(d))) },
  'time.parseDuration': {
    plain: (_vm: Vm, text: string) => {
      const found = parseDuration(fromBytes(text));
      return typeof found === 'number' ? [found, ''] : [0, toBytes(found.error)];
    },
  },
  'time.now': {
    *waits(_vm: Vm) {
      const { unixUs, monotonicUs } = yield* sys.clock();
      return [Math.floor(unixUs / 1e6), (unixUs % 1e6) * 1000, monotonicUs * 1000 + 1];
    },
  },
  'time.ruleOf': {
    *waits(vm: Vm, name: string) {
      return name === 'Local'
        ? yield* localRule(vm.environment['TZ'])
        : ((yield* namedRule(name)) ?? '');
    },
  },
  'time.zoneAt': {
    plain(_vm: Vm, rule: string, unix: number) {
      const { name, seconds } = zoneOf(rule, unix * 1e6);
      return [name, seconds];
    },
  },
  'time.civil': { plain: (_vm: Vm, seconds: number) => civil(seconds) },
  'time.seconds': { plain: (_vm: Vm, ...parts: number[]) => secondsOf(...parts) },
  'time.format': { plain: (_vm: Vm, ...all: Parameters<typeof formatTime>) => formatTime(...all) },
  'time.parse': { plain: (_vm: Vm, layout: string, value: string) => parse(layout, value) },
  'time.monoText': {
    plain: (vm: Vm, mono: number) => {
      const since = (mono - 1) / 1e9 - vm.startedUs / 1e6;
      return `${since < 0 ? '-' : '+'}${formatFloat(Math.abs(since), 'f', 9)}`;
    },
  },
  'time.sleep': {
    *waits(vm: Vm, ns: number) {
      if (ns <= 0) {
        vm.yieldNow(vm.current);
        return PARKED;
      }
      const { monotonicUs } = yield* sys.clock();
      vm.addTimer(monotonicUs + Number(ns) / 1000);
      vm.park('sleep');
      return PARKED;
    },
  },
  'time.start': {
    *waits(vm: Vm, ns: number, fn: Closure) {
      const { monotonicUs } = yield* sys.clock();
      return vm.startAt(monotonicUs + Math.max(0, Number(ns)) / 1000, fn);
    },
  },
  'time.stop': { plain: (vm: Vm, id: number) => vm.cancel(id) },
};
