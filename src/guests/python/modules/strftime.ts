/** `strftime(3)` of the C library, in the locale C and the zone UTC. */
import { DAYS, MONTHS, wordTable } from '../../../lib/base/index.ts';
const DAY_MS = 86_400_000;

const two = (n: number) => String(n).padStart(2, '0');
const dayOfYear = (at: Date) =>
  (Date.UTC(at.getUTCFullYear(), at.getUTCMonth(), at.getUTCDate()) -
    Date.UTC(at.getUTCFullYear(), 0, 0)) /
  DAY_MS;

/** The week that most of its days are in, and that week's year (ISO 8601). */
function isoWeek(at: Date): { readonly year: number; readonly week: number } {
  const thursday = new Date(at.getTime() + (4 - (at.getUTCDay() || 7)) * DAY_MS);
  return { year: thursday.getUTCFullYear(), week: Math.ceil(dayOfYear(thursday) / 7) };
}

/** What makes up others, which are written with them. */
const COMPOUND: Readonly<Record<string, string>> = wordTable({
  D: '%m/%d/%y',
  x: '%m/%d/%y',
  F: '%Y-%m-%d',
  T: '%H:%M:%S',
  X: '%H:%M:%S',
  R: '%H:%M',
  r: '%I:%M:%S %p',
  c: '%a %b %e %H:%M:%S %Y',
  h: '%b',
});

function fieldsOf(unixUs: number): Readonly<Record<string, string>> {
  const at = new Date(Math.floor(unixUs / 1000));
  const day = DAYS[at.getUTCDay()]!;
  const month = MONTHS[at.getUTCMonth()]!;
  const hours = at.getUTCHours();
  const year = at.toISOString().slice(0, 4);
  const { year: weekYear, week } = isoWeek(at);
  const weeksFrom = (first: number) =>
    two(Math.floor((dayOfYear(at) + 6 - ((at.getUTCDay() - first + 7) % 7)) / 7));
  return {
    Y: year,
    C: year.slice(0, 2),
    y: year.slice(2),
    m: two(at.getUTCMonth() + 1),
    d: two(at.getUTCDate()),
    e: String(at.getUTCDate()).padStart(2),
    H: two(hours),
    I: two(hours % 12 || 12),
    M: two(at.getUTCMinutes()),
    S: two(at.getUTCSeconds()),
    f: String(((unixUs % 1e6) + 1e6) % 1e6).padStart(6, '0'),
    p: hours < 12 ? 'AM' : 'PM',
    a: day.slice(0, 3),
    A: day,
    b: month.slice(0, 3),
    B: month,
    w: String(at.getUTCDay()),
    u: String(at.getUTCDay() || 7),
    j: String(dayOfYear(at)).padStart(3, '0'),
    U: weeksFrom(0),
    W: weeksFrom(1),
    V: two(week),
    G: String(weekYear),
    s: String(Math.floor(unixUs / 1e6)),
    z: '+0000',
    Z: 'UTC',
    n: '\n',
    t: '\t',
    '%': '%',
  };
}

export function strftime(format: string, unixUs: number): string {
  const fields = fieldsOf(unixUs);
  return format
    .replace(/%%|%([DxFTXRrch])/g, (all, c?: string) => (c === undefined ? all : COMPOUND[c]!))
    .replace(/%(-?)(.)/g, (all, bare: string, c: string) => {
      const value = fields[c];
      if (value === undefined) return all;
      return bare === '' ? value : value.replace(/^[0 ]+(?=.)/, '');
    });
}
