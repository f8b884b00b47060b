/** PostgreSQL's functions of dates and times. */
import { readInstant, shownInstant } from './date-formats.ts';
import {
  cutTo,
  dateText,
  fieldOf,
  instantOf,
  instantText,
  spanOf,
  spanText,
  unitOf,
  type Span,
} from './dates.ts';
import { notSimulated, said } from './errors.ts';
import type { Functions, SqlFunction } from './function-kinds.ts';
import { kindOf } from './kinds.ts';
import { readNumber, shownNumber } from './number-formats.ts';
import type { SqlValue } from './statements.ts';
import { textOf } from './text-of.ts';
import { clockText } from './time-operators.ts';
import { offsetOf } from './time-zones.ts';

const DAY_US = 86_400_000_000;
const us = (value: SqlValue | undefined) => instantOf(textOf(value ?? null)) ?? 0;
const span = (value: SqlValue | undefined) =>
  spanOf(textOf(value ?? null)) ?? { months: 0, days: 0, us: 0 };

/** `extract` gives exact numbers, `date_part` floating ones. */
const field = (isExact: boolean): SqlFunction => ({
  args: [2, 2],
  type: isExact ? 'numeric' : 'double precision',
  run([name = null, value], _, types) {
    const what = textOf(name).toLowerCase();
    const wanted = unitOf(what) ?? what;
    const kind = kindOf(types[1]!);
    const found =
      kind === 'span' || kind === 'time' ? ofSpan(wanted, span(value)) : fieldOf(wanted, us(value));
    const isOdd =
      types[1] === 'date' && /^(hour|minute|second|millisecond|microsecond)$/.test(wanted);
    if (found === undefined || (isOdd && isExact))
      throw said(
        isOdd ? '0A000' : '22023',
        `unit "${what}" not ${isOdd ? 'supported' : 'recognized'} for type ${types[1]}`,
      );
    if (!isExact) return found;
    if (wanted === 'epoch' && types[1] === 'date') return String(found);
    if (wanted === 'millisecond') return found.toFixed(3);
    return wanted === 'second' || wanted === 'epoch' ? found.toFixed(6) : String(found);
  },
});

function ofSpan(name: string, { months, days, us: rest }: Span): number | undefined {
  const whole = (value: number) => Math.trunc(value) + 0;
  const fields: Readonly<Record<string, number>> = {
    year: whole(months / 12),
    month: months % 12,
    day: days,
    hour: whole(rest / 3.6e9),
    quarter: Math.floor((months % 12) / 3) + 1,
    decade: whole(months / 120),
    minute: whole(rest / 6e7) % 60,
    second: (rest % 6e7) / 1e6,
    millisecond: (rest % 6e7) / 1000,
    microsecond: rest % 6e7,
    epoch: (whole(months / 12) * 365.25 + (months % 12) * 30 + days) * 86_400 + rest / 1e6,
  };
  return Object.hasOwn(fields, name) ? fields[name] : undefined;
}

const stamp = 'timestamp with time zone';
const plainStamp = 'timestamp without time zone';

/** The type of the value that is cut: a date becomes an instant with a zone. */
const truncatedDate: SqlFunction = {
  args: [2, 3],
  type: 'cut',
  run([unit = null, value], _, types) {
    const name = unitOf(textOf(unit)) ?? '';
    if (kindOf(types[1]!) === 'span') return spanText(cutSpan(name, span(value)));
    const cut = cutTo(name, us(value));
    if (cut === undefined)
      throw said('22023', `unit "${textOf(unit)}" not recognized for type ${types[1]}`);
    return instantText(cut) + (types[1] === stamp || types[1] === 'date' ? '+00' : '');
  },
};

function cutSpan(unit: string, { months, days, us: rest }: Span): Span {
  if (unit === 'year') return { months: months - (months % 12), days: 0, us: 0 };
  if (unit === 'month') return { months, days: 0, us: 0 };
  if (unit === 'day') return { months, days, us: 0 };
  const size = { hour: 3.6e9, minute: 6e7, second: 1e6 }[unit] ?? 1;
  return { months, days, us: rest - (rest % size) };
}

const now: SqlFunction = { args: [0, 0], type: stamp, run: (_, work) => `${work.around.now}+00` };

/** Days above 30 become months, hours above 24 days. */
const justified = (ofDays: boolean, ofHours: boolean): SqlFunction => ({
  args: [1, 1],
  type: 'interval',
  run([value]) {
    let { months, days, us: rest } = span(value);
    if (ofHours) [days, rest] = [days + Math.trunc(rest / DAY_US), rest % DAY_US];
    if (ofDays) [months, days] = [months + Math.trunc(days / 30), days % 30];
    return spanText({ months, days, us: rest });
  },
});

export const DATE_FUNCTIONS: Functions = {
  extract: field(true),
  date_part: field(false),
  date_trunc: truncatedDate,
  age: {
    args: [1, 2],
    type: 'interval',
    run([to, from], work) {
      const [a, b] =
        from === undefined ? [us(work.around.now.slice(0, 10)), us(to)] : [us(to), us(from)];
      return age(a, b);
    },
  },
  to_char: {
    args: [2, 2],
    type: 'text',
    run([value = null, format = null], _, types) {
      const kind = kindOf(types[0]!);
      if (kind === 'instant') return shownInstant(us(value), textOf(format));
      if (kind === 'span' || kind === 'time') return shownSpan(span(value), textOf(format));
      return shownNumber(value, types[0]!, textOf(format));
    },
  },
  to_date: {
    args: [2, 2],
    type: 'date',
    run: ([text = null, format = null]) => dateText(readInstant(textOf(text), textOf(format))),
  },
  to_timestamp: {
    args: [1, 2],
    type: stamp,
    run: ([given = null, format]) =>
      format === undefined
        ? `${instantText(Math.round(Number(given) * 1e6))}+00`
        : `${instantText(readInstant(textOf(given), textOf(format)))}+00`,
  },
  to_number: {
    args: [2, 2],
    type: 'numeric',
    run: ([text = null, format = null]) => readNumber(textOf(text), textOf(format)),
  },
  make_date: {
    args: [3, 3],
    type: 'date',
    run([year, month, day]) {
      const at = instantOf(`${String(year).padStart(4, '0')}-${month}-${day}`);
      if (at === undefined)
        throw said(
          '22008',
          `date field value out of range: ${year}-${String(month).padStart(2, '0')}-${String(day).padStart(2, '0')}`,
        );
      return dateText(at);
    },
  },
  make_time: {
    args: [3, 3],
    type: 'time without time zone',
    run: ([hour, minute, second]) =>
      clockText(Number(hour) * 3.6e9 + Number(minute) * 6e7 + Math.round(Number(second) * 1e6)),
  },
  make_timestamp: {
    args: [6, 6],
    type: plainStamp,
    run([year, month, day, hour, minute, second]) {
      const at = instantOf(`${String(year).padStart(4, '0')}-${month}-${day} ${hour}:${minute}`);
      if (at === undefined) throw said('22008', 'date field value out of range');
      return instantText(at + Math.round(Number(second) * 1e6));
    },
  },
  make_interval: {
    args: [0, 7],
    type: 'interval',
    run(args) {
      const [years = 0, months = 0, weeks = 0, days = 0, hours = 0, minutes = 0, seconds = 0] =
        args.map(Number);
      const rest = hours * 3.6e9 + minutes * 6e7 + Math.round(seconds * 1e6);
      return spanText({ months: years * 12 + months, days: weeks * 7 + days, us: rest });
    },
  },
  justify_days: justified(true, false),
  justify_hours: justified(false, true),
  justify_interval: justified(true, true),
  timezone: {
    args: [2, 2],
    type: 'zoned',
    run([zone = null, value], _, types) {
      const at = us(value);
      if (types[1] === stamp) return instantText(at + offsetOf(textOf(zone), at));
      const near = offsetOf(textOf(zone), at);
      return `${instantText(at - offsetOf(textOf(zone), at - near))}+00`;
    },
  },
  isfinite: {
    args: [1, 1],
    type: 'boolean',
    run: ([value = null]) => !/infinity/.test(textOf(value)),
  },
  clock_timestamp: now,
  statement_timestamp: now,
  transaction_timestamp: now,
  timeofday: {
    args: [0, 0],
    type: 'text',
    run: (_, work) => shownInstant(us(work.around.now), 'Dy Mon DD HH24:MI:SS.US YYYY "UTC"'),
  },
  date_bin: {
    args: [3, 3],
    type: plainStamp,
    run([step, value, origin]) {
      const size = span(step).us + span(step).days * DAY_US;
      if (!(size > 0)) throw said('22008', 'stride must be greater than zero');
      const from = us(origin);
      return instantText(from + Math.floor((us(value) - from) / size) * size);
    },
  },
};

/** Hours do not end at 24. */
function shownSpan(value: Span, format: string): string {
  const hours = Math.trunc(value.us / 3.6e9);
  const days = format.replace(/"[^"]*"|HH24/gi, (word) =>
    word.startsWith('"') ? word : String(hours).padStart(2, '0'),
  );
  if (/Y|MON|DAY|DY/i.test(format.replace(/"[^"]*"/g, '')))
    throw notSimulated('this interval format');
  return shownInstant(
    ((value.us % DAY_US) + DAY_US) % DAY_US,
    days.replace(/DD/g, String(value.days).padStart(2, '0')),
  );
}

/** In years, months and days. */
function age(to: number, from: number): string {
  if (to < from) {
    const { months, days, us: rest } = spanOf(age(from, to))!;
    return spanText({ months: -months, days: -days, us: -rest });
  }
  const [a, b] = [to, from].map((at) => new Date(Math.floor(at / 1000))) as [Date, Date];
  const clock = (at: number) => ((at % DAY_US) + DAY_US) % DAY_US;
  let rest = clock(to) - clock(from);
  let days = a.getUTCDate() - b.getUTCDate();
  let months = (a.getUTCFullYear() - b.getUTCFullYear()) * 12 + a.getUTCMonth() - b.getUTCMonth();
  if (rest < 0) [rest, days] = [rest + DAY_US, days - 1];
  // The month that lends its days is the earlier one.
  if (days < 0) {
    days += new Date(Date.UTC(b.getUTCFullYear(), b.getUTCMonth() + 1, 0)).getUTCDate();
    months--;
  }
  return spanText({ months, days, us: rest });
}
