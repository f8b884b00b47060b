/** Timestamps in the Engine API's formats. All values are Unix microseconds, UTC. */
import { SECOND_US, memoized, parseDate } from '../base/index.ts';
import { parseInteger } from './numbers.ts';

/** Go's zero time. */
export const ZERO_TIME = '0001-01-01T00:00:00Z';

const formatSecond = memoized(256, (second: number) =>
  new Date(second * 1000).toISOString().slice(0, 19),
);

function parts(unixUs: number): { readonly seconds: string; readonly nanos: string } {
  const micros = ((unixUs % SECOND_US) + SECOND_US) % SECOND_US;
  const seconds = formatSecond(Math.floor(Math.floor(unixUs / 1000) / 1000));
  return { seconds, nanos: `${micros.toString().padStart(6, '0')}000` };
}

/** RFC 3339 with nanoseconds and trailing zeros dropped; undefined gives Go's zero time. */
export function formatTime(unixUs: number | undefined): string {
  if (unixUs === undefined) return ZERO_TIME;
  const { seconds, nanos } = parts(unixUs);
  const fraction = nanos.replace(/0+$/, '');
  return fraction === '' ? `${seconds}Z` : `${seconds}.${fraction}Z`;
}

/** RFC 3339 with all nine fractional digits, as in log lines. */
export function formatFixedTime(unixUs: number): string {
  const { seconds, nanos } = parts(unixUs);
  return `${seconds}.${nanos}Z`;
}

/** Parses an RFC 3339 string to Unix microseconds. */
export function parseRfc3339(text: string): number | undefined {
  const match = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)$/.exec(text);
  if (!match) return undefined;
  const ms = parseDate(`${match[1]!}${match[3]!}`);
  if (Number.isNaN(ms)) return undefined;
  return ms * 1000 + Number((match[2] ?? '').padEnd(6, '0').slice(0, 6));
}

/**
 * Parses `seconds[.nanoseconds]` to Unix microseconds, like moby's `timetypes.ParseTimestamps`. Returns Go's
 * error for invalid input.
 */
export function parseUnixTime(text: string): number | { readonly message: string } {
  const [seconds, fraction] = text.split('.') as [string, string | undefined];
  const whole = parseInteger(seconds, 10);
  if (typeof whole !== 'number') return whole;
  const micros = fraction === undefined ? 0 : Number(fraction.padEnd(9, '0').slice(0, 6));
  return whole * SECOND_US + micros;
}
