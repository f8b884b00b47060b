/**
 * Parser for the times that `--since`, `--until` and the `until` filter accept (moby `api/types/time`): a
 * duration before now, a date in one of a few Go layouts, or Unix seconds. The engine and the client parse
 * them the same way. Input that fits no layout is rejected with the error message of Go's `time.Parse`.
 */
import { parseDate, wordTable } from '../base/index.ts';
import { parseDuration } from './duration.ts';
import { goQuote } from './quote.ts';

/** Unix time. */
export interface Instant {
  readonly seconds: number;
  readonly nanoseconds: number;
}

export type InstantResult = Instant | { readonly message: string };

/** Parses a timestamp or a duration before now, like moby's `GetTimestamp` followed by `ParseTimestamps`. */
export function parseInstant(text: string, nowSeconds: number): InstantResult {
  const duration = text === '0' ? undefined : parseDuration(text);
  if (typeof duration === 'number')
    return { seconds: Math.floor(nowSeconds - duration / 1e9), nanoseconds: 0 };
  const parsed = parseLayout(text, layoutOf(text));
  if (!('message' in parsed) || text.includes('-')) return parsed;
  const unix = /^([+-]?\d+)(?:\.(\d+))?$/.exec(text);
  if (!unix) return { message: `failed to parse value as time or duration: ${goQuote(text)}` };
  const nanoseconds = Math.trunc(Number(`0.${unix[2] ?? 0}`) * 1e9);
  return { seconds: Number(unix[1]), nanoseconds };
}

function layoutOf(text: string): string {
  const hasZone = /[zZ+]/.test(text) || text.split('-').length === 4;
  const zone = hasZone ? 'Z07:00' : '';
  if (text.includes('.')) return `2006-01-02T15:04:05.999999999${zone}`;
  if (!text.includes('T')) return `2006-01-02${zone}`;
  let colons = text.split(':').length - 1;
  // One of the colons belongs to the zone offset, so don't count it.
  if (hasZone && !/[zZ]/.test(text) && colons > 0) colons--;
  return `2006-01-02T15${['', ':04'][colons] ?? ':04:05'}${zone}`;
}

type Field = 'year' | 'month' | 'day' | 'hour' | 'minute' | 'second' | 'fraction' | 'zone';

/** The date components as spelled in Go's layouts. */
const FIELDS: Readonly<Record<string, Field>> = wordTable({
  '2006': 'year',
  '01': 'month',
  '02': 'day',
  '15': 'hour',
  '04': 'minute',
  '05': 'second',
  '.999999999': 'fraction',
  'Z07:00': 'zone',
});
const PIECES = /2006|Z07:00|\.9+|0[1-5]|15|[-T:]/g;

/** The text that each date field accepts. Fields that aren't listed take exactly two digits. */
const DIGITS: Readonly<Partial<Record<Field, RegExp>>> = {
  year: /^\d{4}/,
  hour: /^\d\d?/,
  fraction: /^(?:\.\d+)?/,
  zone: /^(?:Z|[+-]\d\d:\d\d)/,
};

const RANGES: Readonly<Partial<Record<Field, readonly [number, number]>>> = {
  month: [1, 12],
  hour: [0, 23],
  minute: [0, 59],
  second: [0, 59],
};

/** Go's `time.Parse`. A date without a zone is in the node's time zone, which is UTC. */
function parseLayout(text: string, layout: string): InstantResult {
  const quoted = goQuote(text);
  const found = new Map<Field, string>();
  let rest = text;
  for (const [piece] of layout.matchAll(PIECES)) {
    const field = FIELDS[piece];
    const pattern = (field && DIGITS[field]) ?? /^\d\d/;
    const taken = field ? pattern.exec(rest)?.[0] : rest.startsWith(piece) ? piece : undefined;
    if (taken === undefined) {
      const reason = `cannot parse ${goQuote(rest)} as ${goQuote(piece)}`;
      return { message: `parsing time ${quoted} as ${goQuote(layout)}: ${reason}` };
    }
    rest = rest.slice(taken.length);
    if (!field) continue;
    found.set(field, taken);
    const [least, most] = RANGES[field] ?? [-Infinity, Infinity];
    if (Number(taken) < least || Number(taken) > most)
      return { message: `parsing time ${quoted}: ${field} out of range` };
  }
  if (rest !== '') return { message: `parsing time ${quoted}: extra text: ${goQuote(rest)}` };
  return instantOf(found) ?? { message: `parsing time ${quoted}: day out of range` };
}

function instantOf(found: ReadonlyMap<Field, string>): Instant | undefined {
  const part = (field: Field) => (found.get(field) ?? '').padStart(2, '0');
  const month = part('month');
  const day = `${part('year')}-${month}-${part('day')}`;
  const ms = parseDate(`${day}T${part('hour')}:${part('minute')}:${part('second')}Z`);
  // The 31st of a short month would roll over into the next month.
  if (Number.isNaN(ms) || new Date(ms).getUTCMonth() !== Number(month) - 1) return undefined;
  const [, sign, hours = 0, minutes = 0] =
    /^([+-])(\d\d):(\d\d)$/.exec(found.get('zone') ?? '') ?? [];
  const ahead = (Number(hours) * 60 + Number(minutes)) * (sign === '-' ? -60 : 60);
  const nanoseconds = Number((found.get('fraction') ?? '').slice(1, 10).padEnd(9, '0'));
  return { seconds: ms / 1000 - ahead, nanoseconds };
}
