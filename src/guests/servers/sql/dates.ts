/** Dates, times and the spans between them, as the texts that databases write. */
import { wordTable } from '../../../lib/base/index.ts';

const DAY_US = 86_400_000_000;
const UNITS: Readonly<Record<string, number>> = wordTable({
  microsecond: 1,
  millisecond: 1000,
  second: 1_000_000,
  minute: 60_000_000,
  hour: 3_600_000_000,
});

/** Months, days and microseconds are counted apart. */
export interface Span {
  readonly months: number;
  readonly days: number;
  readonly us: number;
}

const two = (value: number) => String(value).padStart(2, '0');

const MONTHS = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ');
const MONTH = '(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\\.?';
/** Other ways to write a day, as the year, the month and the day in them. */
const DAYS: readonly (readonly [RegExp, readonly [number, number, number]])[] = [
  [/^(\d{4})(\d\d)(\d\d)(?=\s|T|$)/i, [1, 2, 3]],
  [/^(\d{4})[/.](\d\d?)[/.](\d\d?)/, [1, 2, 3]],
  [/^(\d\d?)[/-](\d\d?)[/-](\d{4})/, [3, 1, 2]],
  [new RegExp(`^(?:[a-z]+,?\\s+)?${MONTH}\\s*(\\d\\d?),?\\s+(\\d{4})`, 'i'), [3, 1, 2]],
  [new RegExp(`^(\\d\\d?)[- ]${MONTH}[- ](\\d{4})`, 'i'), [3, 2, 1]],
  [new RegExp(`^(\\d{4})[- ]${MONTH}[- ](\\d\\d?)`, 'i'), [1, 2, 3]],
];

/** `15 Jan 2024` as `2024-1-15`. */
function usual(text: string): string {
  for (const [pattern, places] of DAYS) {
    const found = pattern.exec(text);
    if (!found) continue;
    const parts = places.map((place) => found[place]!);
    const month = MONTHS.indexOf(parts[1]!.slice(0, 3).toLowerCase());
    if (month >= 0) parts[1] = String(month + 1);
    return parts.join('-') + text.slice(found[0].length);
  }
  return text;
}

/** Microseconds since 1970; undefined for what is no date. */
export function instantOf(given: string): number | undefined {
  const text =
    /^\s*\d+-\d+-\d+(\D|$)/.test(given) && !/^\s*\d\d?-/.test(given) ? given : usual(given.trim());
  const found =
    /^\s*(\d{1,6})-(\d{1,2})-(\d{1,2})(?:[T ]+(\d{1,2}):(\d{1,2})(?::(\d{1,2})(\.\d+)?)?\s*([ap]m)?)?\s*(Z|UTC|[-+]\d\d?(?::?\d\d)?)?\s*$/i.exec(
      text,
    );
  if (!found)
    return /^\s*-?infinity\s*$/i.test(given)
      ? (given.trim()[0] === '-' ? -1 : 1) * INFINITY_US
      : undefined;
  const [, year, month, day, clock, minute, second] = found.map(Number) as number[];
  const half = found[8]?.toLowerCase();
  const hour = half === undefined ? clock : (clock! % 12) + (half === 'pm' ? 12 : 0);
  const ms = Date.UTC(2000, month! - 1, day, hour || 0, minute || 0, second || 0);
  const whole = new Date(ms);
  whole.setUTCFullYear(year!, month! - 1, day);
  const isDay = whole.getUTCMonth() === month! - 1 && whole.getUTCDate() === day;
  const isEnd = hour === 24 && !minute && !second;
  if ((!isDay && !isEnd) || (hour || 0) > 24 || (minute || 0) > 59 || (second || 0) > 60)
    return undefined;
  const fraction = Math.round(Number(`0${found[7] ?? ''}`) * 1e6);
  return whole.getTime() * 1000 + fraction - zoneOf(found[9] ?? '');
}
/** Beyond what a date of the host can be. */
const INFINITY_US = 9e18;

function zoneOf(zone: string): number {
  const found = /^([-+])(\d\d?):?(\d\d)?$/.exec(zone);
  if (!found) return 0;
  const minutes = Number(found[2]) * 60 + Number(found[3] ?? 0);
  return (found[1] === '-' ? -1 : 1) * minutes * 60_000_000;
}

/** "2026-01-15 09:00:05.1234", without zeros at the end of its second. */
export function instantText(us: number): string {
  const date = new Date(Math.floor(us / 1000));
  if (Number.isNaN(date.getTime())) return us < 0 ? '-infinity' : 'infinity';
  const iso = date.toISOString();
  const day = iso.slice(0, iso.indexOf('T')).replace(/^\+0*/, '');
  const rest = ((us % 1_000_000) + 1_000_000) % 1_000_000;
  const fraction = rest === 0 ? '' : `.${String(rest).padStart(6, '0').replace(/0+$/, '')}`;
  return `${day} ${iso.slice(iso.indexOf('T') + 1).slice(0, 8)}${fraction}`;
}

export const dateText = (us: number) => instantText(us).split(' ')[0]!;

/** `1 day 2 hours`, `1 year 2 mons`, `-3 days 04:05:06`; undefined for what is no span. */
export function spanOf(text: string): Span | undefined {
  let { months, days, us } = { months: 0, days: 0, us: 0 };
  const isAgo = /\bago\s*$/i.test(text);
  const rest = plainSpan(text.trim().replace(/^@|\s*\bago$/gi, ''))
    .replace(/([-+]?)(\d+):(\d\d?)(?::(\d\d?(?:\.\d+)?))?/, (_, sign, hour, minute, second) => {
      const seconds = Number(hour) * 3600 + Number(minute) * 60 + Number(second ?? 0);
      us += Math.round(seconds * 1e6) * (sign === '-' ? -1 : 1);
      return '';
    })
    .replace(/([-+]?\d*\.?\d+)\s*([a-z]+)/gi, (all, amount, word: string) => {
      const unit = unitOf(word);
      const count = Number(amount);
      const inMonths = { year: 12, decade: 120, century: 1200, quarter: 3, month: 1 }[unit ?? ''];
      if (inMonths !== undefined) {
        const whole = Math.trunc(count * inMonths + (count < 0 ? -1e-9 : 1e-9));
        months += whole;
        days += unit === 'month' ? (count - whole) * 30 : 0;
      } else if (unit === 'week') days += count * 7;
      else if (unit === 'day') days += count;
      else if (unit !== undefined && UNITS[unit] !== undefined) us += count * UNITS[unit];
      else return all;
      return '';
    });
  if (rest.trim() !== '' || text.trim() === '') return undefined;
  const whole = Math.trunc(Number(days.toFixed(9)));
  const sign = isAgo ? -1 : 1;
  const time = Math.round(us + (days - whole) * DAY_US);
  return { months: sign * months + 0, days: sign * whole + 0, us: sign * time + 0 };
}

/** `P1Y2M3DT4H`, `1-2` and `3 04:05` in words. */
function plainSpan(text: string): string {
  const iso = /^P(?=.)([^T]*)(?:T(.*))?$/i.exec(text);
  if (iso) {
    const date = iso[1]!.replace(/([-\d.]+)M/gi, '$1 mon ').replace(/([-\d.]+)([YWD])/gi, '$1 $2 ');
    const time = (iso[2] ?? '').replace(/([-\d.]+)([HMS])/gi, '$1 $2 ');
    return date + time;
  }
  if (/^[-+]?\d+(\.\d+)?$/.test(text)) return `${text} sec`;
  return text
    .replace(/^([-+]?\d+)-(\d+)(?=\s|$)/, '$1 year $2 mon')
    .replace(/^([-+]?\d+)\s+(?=[-+]?\d+:)/, '$1 day ');
}

export function unitOf(word: string): string | undefined {
  const one = word.toLowerCase().replace(/(?<=..)s$/, '');
  const short: Readonly<Record<string, string>> = {
    y: 'year',
    yr: 'year',
    mon: 'month',
    w: 'week',
    d: 'day',
    h: 'hour',
    hr: 'hour',
    m: 'minute',
    min: 'minute',
    s: 'second',
    sec: 'second',
    ms: 'millisecond',
    u: 'microsecond',
    centurie: 'century',
  };
  const unit = short[one] ?? one;
  const known =
    /^(microsecond|millisecond|second|minute|hour|day|week|month|quarter|year|decade|century)$/;
  return known.test(unit) ? unit : undefined;
}

export function spanText({ months, days, us }: Span): string {
  const parts: string[] = [];
  let isBefore = false;
  const say = (count: number, one: string) => {
    if (count === 0) return;
    parts.push(`${isBefore && count > 0 ? '+' : ''}${count} ${one}${count === 1 ? '' : 's'}`);
    isBefore = count < 0;
  };
  say(Math.trunc(months / 12), 'year');
  say(months % 12, 'mon');
  say(days, 'day');
  if (us === 0 && parts.length > 0) return parts.join(' ');
  const all = Math.abs(us);
  const hour = Math.floor(all / 3.6e9);
  const minute = Math.floor(all / 6e7) % 60;
  const second = two(Math.floor(all / 1e6) % 60);
  const rest = all % 1_000_000;
  const fraction = rest === 0 ? '' : `.${String(rest).padStart(6, '0').replace(/0+$/, '')}`;
  const sign = us < 0 ? '-' : isBefore ? '+' : '';
  return [...parts, `${sign}${two(hour)}:${two(minute)}:${second}${fraction}`].join(' ');
}

/** The end of a month is the end of any other. */
export function later(us: number, span: Span, sign: number): number {
  const date = new Date(Math.floor(us / 1000));
  const rest = us - Math.floor(us / 1000) * 1000;
  if (span.months !== 0) {
    const month = date.getUTCMonth() + sign * span.months;
    const last = new Date(Date.UTC(date.getUTCFullYear(), month + 1, 0)).getUTCDate();
    const day = Math.min(date.getUTCDate(), last);
    date.setUTCFullYear(date.getUTCFullYear(), month, day);
  }
  return date.getTime() * 1000 + rest + sign * (span.days * DAY_US + span.us);
}

export const spanBetween = (to: number, from: number): Span => {
  const us = to - from;
  const days = Math.trunc(us / DAY_US);
  return { months: 0, days, us: us - days * DAY_US };
};

/** `extract(FIELD from ...)`; undefined for a field that there is not. */
export function fieldOf(field: string, us: number): number | undefined {
  const date = new Date(Math.floor(us / 1000));
  const day = date.getUTCDay();
  const start = Date.UTC(date.getUTCFullYear(), 0, 1);
  const fields: Readonly<Record<string, () => number>> = {
    year: () => date.getUTCFullYear(),
    quarter: () => Math.floor(date.getUTCMonth() / 3) + 1,
    month: () => date.getUTCMonth() + 1,
    week: () => weekOf(date),
    day: () => date.getUTCDate(),
    hour: () => date.getUTCHours(),
    minute: () => date.getUTCMinutes(),
    second: () => date.getUTCSeconds() + (((us % 1e6) + 1e6) % 1e6) / 1e6,
    dow: () => day,
    isodow: () => day || 7,
    doy: () => Math.floor((date.getTime() - start) / 86_400_000) + 1,
    epoch: () => us / 1e6,
    isoyear: () => new Date(date.getTime() + (4 - (day || 7)) * 86_400_000).getUTCFullYear(),
    millisecond: () => (((us % 6e7) + 6e7) % 6e7) / 1000,
    microsecond: () => ((us % 6e7) + 6e7) % 6e7,
    millennium: () => Math.ceil(date.getUTCFullYear() / 1000),
    julian: () => us / DAY_US + 2_440_588,
    century: () => Math.ceil(date.getUTCFullYear() / 100),
    decade: () => Math.floor(date.getUTCFullYear() / 10),
  };
  return Object.hasOwn(fields, field) ? fields[field]!() : undefined;
}

/** The week of ISO 8601: it belongs to the year that has its Thursday. */
function weekOf(date: Date): number {
  const thursday = new Date(date.getTime() + (4 - (date.getUTCDay() || 7)) * 86_400_000);
  const start = Date.UTC(thursday.getUTCFullYear(), 0, 1);
  return Math.floor((thursday.getTime() - start) / 86_400_000 / 7) + 1;
}

/** `date_trunc(UNIT, ...)` */
export function cutTo(unit: string, us: number): number | undefined {
  const date = new Date(Math.floor(us / 1000));
  const year = date.getUTCFullYear();
  const month = date.getUTCMonth();
  const day = date.getUTCDate();
  if (unit === 'century') return Date.UTC(year - ((year - 1) % 100), 0, 1) * 1000;
  if (unit === 'decade') return Date.UTC(year - (year % 10), 0, 1) * 1000;
  if (unit === 'year') return Date.UTC(year, 0, 1) * 1000;
  if (unit === 'quarter') return Date.UTC(year, month - (month % 3), 1) * 1000;
  if (unit === 'month') return Date.UTC(year, month, 1) * 1000;
  if (unit === 'week') return Date.UTC(year, month, day - ((date.getUTCDay() || 7) - 1)) * 1000;
  if (unit === 'day') return Date.UTC(year, month, day) * 1000;
  const size = UNITS[unit];
  return size === undefined ? undefined : Math.floor(us / size) * size;
}
