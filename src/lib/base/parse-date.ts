/**
 * Date parsing. `Date.parse` is not used, because each JavaScript engine accepts different formats and reads
 * a time without a zone as the user's local time. Here the caller decides, and the default is UTC.
 */
import { MONTH_NAMES } from './calendar.ts';

const ISO =
  /^([+-]\d{6}|\d{4})(?:-(\d\d)(?:-(\d\d))?)?(?:[T ](\d\d):(\d\d)(?::(\d\d)(?:\.(\d+))?)?\s*(Z|[+-]\d\d:?\d\d)?)?$/;
const CLOCK = /(\d{1,2}):(\d\d)(?::(\d\d))?\s*([AP]M)?\s*(?:GMT|UTC)?([+-]\d\d:?\d\d)?/i;
const ZONED = /GMT|UTC?\b|\dZ\b|:\d\d\s*(?:[AP]M\s*)?[+-]\d\d:?\d\d/i;

/** Unix milliseconds of an ISO 8601, HTTP or English date; NaN for anything else. */
export function parseDate(text: string, fromLocal = (ms: number) => ms): number {
  const iso = ISO.exec(text.trim());
  if (!iso) {
    const time = parseEnglish(text.trim());
    return ZONED.test(text) ? time : fromLocal(time);
  }
  const [, year = '', month = 1, day = 1, h = 0, m = 0, s = 0, fraction = '', zone] = iso;
  const ms = Number(fraction.padEnd(3, '0').slice(0, 3));
  const time = instant(+year, +month, +day, +h, +m, +s, zone) + ms;
  // A date without a time is UTC.
  return zone === undefined && iso[4] !== undefined ? fromLocal(time) : time;
}

/** Parses English dates, such as `Wed, 21 Oct 2015 07:28:00 GMT`, `October 21, 2015` or `10/21/2015 7:28 PM`. */
function parseEnglish(text: string): number {
  const [clock = '', h = 0, m = 0, s = 0, half, zone] = CLOCK.exec(text) ?? [];
  const hours = half === undefined ? +h : (+h % 12) + (half.toUpperCase() === 'PM' ? 12 : 0);
  const date = text.replace(clock, ' ');
  const slashes = /^\s*(\d{1,2})\/(\d{1,2})\/(\d{4})/.exec(date);
  if (slashes) return instant(+slashes[3]!, +slashes[1]!, +slashes[2]!, hours, +m, +s, zone);
  const month = MONTH_NAMES.findIndex((name) => new RegExp(`\\b${name}`, 'i').test(date)) + 1;
  const [day = NaN, short = NaN] = (date.match(/\b\d{1,2}\b/g) ?? []).map(Number);
  const year = /\b\d{4}\b/.exec(date)?.[0] ?? short + (short < 50 ? 2000 : 1900);
  return instant(+year, month, day, hours, +m, +s, zone);
}

function instant(
  year: number,
  month: number,
  day: number,
  hours: number,
  minutes: number,
  seconds: number,
  zone = '',
): number {
  const [, sign, zoneHours = 0, zoneMinutes = 0] = /([+-])(\d\d):?(\d\d)/.exec(zone) ?? [];
  const sinceMidnight = (hours * 60 + minutes) * 60 + seconds;
  if (month < 1 || month > 12 || day < 1 || day > 31 || sinceMidnight > 86_400) return NaN;
  if (minutes > 59 || seconds > 59 || +zoneHours > 23 || +zoneMinutes > 59) return NaN;
  const ahead = (sign === '-' ? -60 : 60) * (+zoneHours * 60 + +zoneMinutes);
  // Date.UTC would turn the years 0 to 99 into 1900 to 1999.
  return new Date(0).setUTCFullYear(year, month - 1, day) + (sinceMidnight - ahead) * 1000;
}
