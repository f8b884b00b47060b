/**
 * The time zone that TZ or /etc/localtime names: a file of /usr/share/zoneinfo, or the POSIX form (`EST5EDT`,
 * `UTC-2`); another name means UTC. Models glibc `tzset.c` and musl `__tz.c`.
 */
import * as sys from './sys.ts';
import { SysError, type Sys } from './syscalls.ts';

/** A time zone at one instant. `seconds` is its offset east of UTC, of which `dstSeconds` come from DST. */
export interface LocalZone {
  readonly name: string;
  readonly seconds: number;
  readonly dstSeconds: number;
}
const UTC: LocalZone = { name: 'UTC', seconds: 0, dstSeconds: 0 };

const FORM = /^([A-Za-z]{3,}|<[^>]+>)([-+]?\d[\d:]*)(?:([A-Za-z]{3,}|<[^>]+>)([-+]?\d[\d:]*)?)?/;

/**
 * A DST transition rule: month, week (5 is the last), day of the week, and hour. The hour is in the local
 * time that applies before the transition.
 */
const CHANGE = /,M(\d+)\.(\d)\.(\d)(?:\/(-?\d[\d:]*))?/g;
/** glibc's default DST rules if TZ has none: those of the United States. */
const DEFAULT_DST_RULES = ',M3.2.0,M11.1.0';
const DAY_US = 86_400_000_000;

/** Returns the active zone in POSIX form: the last line of its zone file, or TZ itself. */
export function* zoneRule(tz: string | undefined): Sys<string | undefined> {
  const name = tz?.replace(/^:/, '') ?? '/etc/localtime';
  const path = name.startsWith('/') ? name : `/usr/share/zoneinfo/${name}`;
  const text = yield* sys.attempt(sys.readText(path));
  return text instanceof SysError || !text.startsWith('TZif') ? tz : text.split('\n').at(-2);
}

/** Such as `-5:30`. */
function secondsIn(clock: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = clock
    .split(':')
    .map((part) => Math.abs(Number(part)));
  return (clock.startsWith('-') ? -1 : 1) * (hours * 3600 + minutes * 60 + seconds);
}

function changeUs(year: number, [, month, week, weekday, hour = '2']: RegExpMatchArray): number {
  const at = (day: number) => new Date(new Date(0).setUTCFullYear(year, Number(month) - 1, day));
  const first = 1 + ((Number(weekday) - at(1).getUTCDay() + 7) % 7);
  const day = first + 7 * (Number(week) - 1);
  const isBeyond = at(day).getUTCMonth() !== at(1).getUTCMonth();
  return at(isBeyond ? day - 7 : day).getTime() * 1000 + secondsIn(hour) * 1e6;
}

function isSummer(tz: string, standardUs: number, dstSeconds: number): boolean {
  const own = [...tz.matchAll(CHANGE)];
  const [first, second] = own.length === 2 ? own : DEFAULT_DST_RULES.matchAll(CHANGE);
  const year = new Date(Math.floor(standardUs / 1000)).getUTCFullYear();
  const begin = changeUs(year, first!);
  const end = changeUs(year, second!) - dstSeconds * 1e6;
  // In the southern hemisphere, DST spans the new year.
  return begin < end
    ? standardUs >= begin && standardUs < end
    : standardUs >= begin || standardUs < end;
}

export function zoneOf(tz: string | undefined, unixUs: number, musl = false): LocalZone {
  const [, name, west = '', summerName, summerWest] = FORM.exec(tz ?? '') ?? [];
  if (tz === undefined || name === undefined) return UTC;
  const seconds = 0 - secondsIn(west);
  const dstSeconds = summerWest === undefined ? 3600 : -secondsIn(summerWest) - seconds;
  // If TZ names a DST zone but gives no transition dates, musl applies DST all year.
  if (
    summerName &&
    ((musl && !tz.includes(',')) || isSummer(tz, unixUs + seconds * 1e6, dstSeconds))
  )
    return { name: summerName.replace(/[<>]/g, ''), seconds: seconds + dstSeconds, dstSeconds };
  return { name: name.replace(/[<>]/g, ''), seconds, dstSeconds: 0 };
}

/** The zone of a wall-clock time. One that a change repeats or skips has the earlier zone, unless `isLater`. */
export function zoneOfLocal(tz: string, localUs: number, isLater = false): LocalZone {
  const [first, second] = (isLater ? [1, -1] : [-1, 1]).map((days) =>
    zoneOf(tz, localUs + days * DAY_US),
  );
  const fits = ({ seconds }: LocalZone) => zoneOf(tz, localUs - seconds * 1e6).seconds === seconds;
  return fits(first!) || !fits(second!) ? first! : second!;
}
