/** `date` and `strtotime`. */
import { DAY_NAMES, MONTH_NAMES } from '../../lib/base/index.ts';

const pad = (n: number, width = 2) => String(n).padStart(width, '0');
/** `date`: letters stand for parts, others for themselves. All clocks of these machines are at UTC. */
export function dated(format: string, seconds: number, micros = 0): string {
  const at = new Date(seconds * 1000);
  const year = at.getUTCFullYear();
  const month = at.getUTCMonth();
  const day = at.getUTCDate();
  const hour = at.getUTCHours();
  const minute = at.getUTCMinutes();
  const second = at.getUTCSeconds();
  const weekday = at.getUTCDay();
  const days = Math.floor((Date.UTC(year, month, day) - Date.UTC(year, 0, 1)) / 86_400_000);
  const isLeap = (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
  const thursday = new Date(Date.UTC(year, month, day + 4 - (weekday || 7)));
  const week = Math.ceil(
    ((thursday.getTime() - Date.UTC(thursday.getUTCFullYear(), 0, 1)) / 86_400_000 + 1) / 7,
  );
  const long = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
  const months =
    'January February March April May June July August September October November December'.split(
      ' ',
    );
  const parts: Readonly<Record<string, string | (() => string)>> = {
    d: pad(day),
    D: DAY_NAMES[weekday]!,
    j: String(day),
    l: long[weekday]!,
    N: String(weekday || 7),
    w: String(weekday),
    z: String(days),
    S: /1.$/.test(pad(day)) ? 'th' : (['th', 'st', 'nd', 'rd'][day % 10] ?? 'th'),
    W: pad(week),
    F: months[month]!,
    m: pad(month + 1),
    M: MONTH_NAMES[month]!,
    n: String(month + 1),
    t: String(new Date(Date.UTC(year, month + 1, 0)).getUTCDate()),
    L: isLeap ? '1' : '0',
    o: String(thursday.getUTCFullYear()),
    Y: String(year),
    y: pad(year % 100),
    a: hour < 12 ? 'am' : 'pm',
    A: hour < 12 ? 'AM' : 'PM',
    g: String(hour % 12 || 12),
    G: String(hour),
    h: pad(hour % 12 || 12),
    H: pad(hour),
    i: pad(minute),
    s: pad(second),
    u: pad(micros, 6),
    v: pad(Math.floor(micros / 1000), 3),
    e: 'UTC',
    T: 'UTC',
    P: '+00:00',
    p: 'Z',
    O: '+0000',
    Z: '0',
    I: '0',
    U: String(seconds),
    c: () => dated('Y-m-d\\TH:i:sP', seconds),
    r: () => dated('D, d M Y H:i:s O', seconds),
  };
  return format.replace(/\\(.)|[^]/g, (letter, plain?: string) => {
    if (plain !== undefined) return plain;
    const found = Object.hasOwn(parts, letter) ? parts[letter]! : letter;
    return typeof found === 'string' ? found : found();
  });
}

const UNITS: Readonly<Record<string, number>> = {
  sec: 1,
  second: 1,
  min: 60,
  minute: 60,
  hour: 3600,
  day: 86_400,
  week: 604_800,
  fortnight: 1_209_600,
};
type YearMonthDay = readonly [year: number, month: number, day: number];
const monthOf = (name: string): number =>
  MONTH_NAMES.findIndex((each) => each.toLowerCase() === name) + 1;
const DATES: readonly (readonly [RegExp, (match: readonly string[]) => YearMonthDay])[] = [
  [/(\d{4})-(\d{1,2})-(\d{1,2})t?/, ([, y, m, d]) => [Number(y), Number(m), Number(d)]],
  [/(\d{1,2})\/(\d{1,2})\/(\d{4})/, ([, m, d, y]) => [Number(y), Number(m), Number(d)]],
  [/(\d{1,2})[.-](\d{1,2})[.-](\d{4})/, ([, d, m, y]) => [Number(y), Number(m), Number(d)]],
  [
    /(\d{1,2})(?:st|nd|rd|th)?[ -]([a-z]{3})[a-z]*[ ,-]*(\d{4})/,
    ([, d, m, y]) => [Number(y), monthOf(m!), Number(d)],
  ],
  [
    /([a-z]{3})[a-z]* (\d{1,2})(?:st|nd|rd|th)?,? (\d{4})/,
    ([, m, d, y]) => [Number(y), monthOf(m!), Number(d)],
  ],
];
/** `at` and as many units more. */
function moved(at: number, count: number, unit: string): number {
  if (Object.hasOwn(UNITS, unit)) return at + count * UNITS[unit]!;
  const date = new Date(at * 1000);
  if (unit === 'year') date.setUTCFullYear(date.getUTCFullYear() + count);
  else date.setUTCMonth(date.getUTCMonth() + count);
  return Math.floor(date.getTime() / 1000);
}
/** The first or the last day of the month so many months on, at the same time of day. */
function edgeOfMonth(at: number, months: number, isFirst: boolean): number {
  const date = new Date(at * 1000);
  const month = date.getUTCMonth() + months + (isFirst ? 0 : 1);
  const day = Date.UTC(date.getUTCFullYear(), month, isFirst ? 1 : 0) / 1000;
  return day + (((at % 86_400) + 86_400) % 86_400);
}

/** What `strtotime` reads: dates, times, and steps from them. */
export function timeIn(given: string, now: number): number | undefined {
  let text = given.trim().toLowerCase();
  let at = now;
  const take = (pattern: RegExp, use: (match: RegExpExecArray) => void): boolean => {
    const match = pattern.exec(text);
    if (!match) return false;
    text = (text.slice(0, match.index) + text.slice(match.index + match[0].length)).trim();
    use(match);
    return true;
  };
  const midnight = () => (at = Math.floor(at / 86_400) * 86_400);
  if (/^@-?\d+$/.test(text)) return Number(text.slice(1));
  for (const [pattern, read] of DATES)
    if (
      take(pattern, (match) => {
        const [year, month, day] = read(match);
        at = Date.UTC(year, month - 1, day) / 1000;
      })
    )
      break;
  take(
    /(\d{1,2}):(\d{2})(?::(\d{2})(?:\.\d+)?)?\s*(am|pm)?(?:z|utc|\+00:?00)?/,
    ([, h, m, s = '0', half]) => {
      midnight();
      at +=
        ((Number(h) % (half ? 12 : 24)) + (half === 'pm' ? 12 : 0)) * 3600 +
        Number(m) * 60 +
        Number(s);
    },
  );
  take(/\b(now|today|midnight|tomorrow|yesterday|noon)\b/, ([, word]) => {
    if (word === 'now') return;
    midnight();
    at +=
      word === 'tomorrow' ? 86_400 : word === 'yesterday' ? -86_400 : word === 'noon' ? 43_200 : 0;
  });
  take(/(first|last) day of (next|last|previous|this)? ?month/, ([, which, way]) => {
    const months = way === 'next' ? 1 : way === 'last' || way === 'previous' ? -1 : 0;
    at = edgeOfMonth(at, months, which === 'first');
  });
  while (
    take(
      /([+-]?)\s*(\d+)\s*(sec|second|min|minute|hour|day|week|fortnight|month|year)s?(\s+ago)?/,
      ([, sign, n, unit, ago]) => {
        at = moved(at, Number(n) * (sign === '-' ? -1 : 1) * (ago ? -1 : 1), unit!);
      },
    )
  );
  while (
    take(
      /(next|last|previous)\s+(sec|second|min|minute|hour|day|week|month|year)/,
      ([, way, unit]) => {
        at = moved(at, way === 'next' ? 1 : -1, unit!);
      },
    )
  );
  take(/(next|last)?\s*(sun|mon|tue|wed|thu|fri|sat)[a-z]*/, ([, way, name]) => {
    midnight();
    const wanted = DAY_NAMES.findIndex((each) => each.toLowerCase() === name);
    const today = new Date(at * 1000).getUTCDay();
    const days =
      way === 'last'
        ? -((today - wanted + 7) % 7 || 7)
        : (wanted - today + 7) % 7 || (way === 'next' ? 7 : 0);
    at += days * 86_400;
  });
  return text === '' ? Math.floor(at) : undefined;
}
