/**
 * The time zone that TZ or /etc/localtime names: a file of /usr/share/zoneinfo, or the POSIX form (`EST5EDT`,
 * `UTC-2`); another name means UTC. Models glibc `tzset.c` and musl `__tz.c`.
 */
import { sys, SysError, type Sys } from '../../kernel';
import { timeFields, UTC, type Zone } from '../../shell';

const FORM = /^([A-Za-z]{3,}|<[^>]+>)([-+]?\d{1,2})(?::(\d\d))?(?::\d\d)?([A-Za-z]{3,}|<[^>]+>)?/;

/**
 * A DST transition rule: month, week (5 is the last), day of the week, and hour. The hour is in the local
 * time that applies before the transition.
 */
const CHANGE = /,M(\d+)\.(\d)\.(\d)(?:\/(-?\d+))?/g;
/** glibc's default DST rules if TZ has none: those of the United States. */
const DEFAULT_DST_RULES = ',M3.2.0,M11.1.0';
const HOUR_US = 3_600_000_000;

/** Returns the active zone in POSIX form: the last line of its zone file, or TZ itself. */
export function* zoneRule(tz: string | undefined): Sys<string | undefined> {
  const name = tz?.replace(/^:/, '') ?? '/etc/localtime';
  const path = name.startsWith('/') ? name : `/usr/share/zoneinfo/${name}`;
  const text = yield* sys.attempt(sys.readText(path));
  return text instanceof SysError || !text.startsWith('TZif') ? tz : text.split('\n').at(-2);
}

function changeUs(year: number, [, month, week, weekday, hour = '2']: RegExpMatchArray): number {
  const at = (day: number) => Date.UTC(year, Number(month) - 1, day) * 1000;
  const first = 1 + ((Number(weekday) - timeFields(at(1)).weekday + 7) % 7);
  const day = first + 7 * (Number(week) - 1);
  const isBeyond = timeFields(at(day)).month !== timeFields(at(1)).month;
  return at(isBeyond ? day - 7 : day) + Number(hour) * HOUR_US;
}

function isSummer(tz: string, unixUs: number, standardSeconds: number): boolean {
  const own = [...tz.matchAll(CHANGE)];
  const [first, second] = own.length === 2 ? own : DEFAULT_DST_RULES.matchAll(CHANGE);
  const local = unixUs + standardSeconds * 1e6;
  const { year } = timeFields(local);
  const begin = changeUs(year, first!);
  const end = changeUs(year, second!) - HOUR_US;
  // In the southern hemisphere, DST spans the new year.
  return begin < end ? local >= begin && local < end : local >= begin || local < end;
}

export function zoneOf(tz: string | undefined, unixUs: number, musl: boolean): Zone {
  if (tz === undefined || tz === '') return UTC;
  const match = FORM.exec(tz);
  if (!match) return UTC;
  const sign = match[2]!.startsWith('-') ? 1 : -1;
  const hours = Math.abs(Number(match[2]));
  const seconds = sign * (hours * 3600 + Number(match[3] ?? 0) * 60);
  const name = match[1]!.replace(/[<>]/g, '');
  if (match[4] === undefined) return { name, seconds };
  // If TZ names a DST zone but gives no transition dates, musl applies DST all year.
  const summer = (musl && !tz.includes(',')) || isSummer(tz, unixUs, seconds);
  if (!summer) return { name, seconds };
  // Ireland's rule treats summer time as standard, and winter time as a shift of one hour back.
  const shift = tz.startsWith('IST-1GMT0') ? -3600 : 3600;
  return { name: match[4].replace(/[<>]/g, ''), seconds: seconds + shift };
}
