/**
 * Go's `time.Duration`, written like `1m30s`. Values are nanoseconds, as in the API. Above 2^53 ns (104 days)
 * the last digits are lost, which never matters for Docker's own values.
 */
import { wordTable } from '../base/index.ts';
import { goQuote } from './quote.ts';

/** Formats a duration like Go's `time.Duration.String()`. */
export function formatDuration(nanoseconds: number): string {
  if (nanoseconds === 0) return '0s';
  const sign = nanoseconds < 0 ? '-' : '';
  const ns = Math.abs(nanoseconds);
  const fraction = (value: number, digits: number) => {
    const text = value.toFixed(digits);
    return text.includes('.') ? text.replace(/\.?0+$/, '') : text;
  };
  if (ns < 1e3) return `${sign}${ns}ns`;
  if (ns < 1e6) return `${sign}${fraction(ns / 1e3, 3)}µs`;
  if (ns < 1e9) return `${sign}${fraction(ns / 1e6, 6)}ms`;
  const whole = Math.trunc(ns / 1e9);
  const rest = ns - whole * 1e9;
  const seconds =
    String(whole % 60) + (rest === 0 ? '' : '.' + String(rest).padStart(9, '0').replace(/0+$/, ''));
  const minutes = Math.trunc(whole / 60);
  if (minutes === 0) return `${sign}${seconds}s`;
  const hours = Math.trunc(minutes / 60);
  if (hours === 0) return `${sign}${minutes}m${seconds}s`;
  return `${sign}${hours}h${minutes % 60}m${seconds}s`;
}

const UNIT_NS: Readonly<Record<string, number>> = wordTable({
  ns: 1,
  us: 1e3,
  µs: 1e3,
  μs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 60e9,
  h: 3600e9,
});

const LONG_UNIT_NS = { ...UNIT_NS, d: 86_400e9, w: 604_800e9 };

/** Like `parseDuration`, but also accepts days and weeks (go-str2duration). */
export function parseLongDuration(text: string): number | { readonly error: string } {
  return parse(text, LONG_UNIT_NS);
}

/** Parses a Go duration string to nanoseconds, or returns Go's error message. */
export function parseDuration(text: string): number | { readonly error: string } {
  return parse(text, UNIT_NS);
}

function parse(
  text: string,
  units: Readonly<Record<string, number>>,
): number | { readonly error: string } {
  const invalid = { error: `time: invalid duration ${goQuote(text)}` };
  let rest = text;
  let sign = 1;
  if (rest[0] === '+' || rest[0] === '-') {
    if (rest[0] === '-') sign = -1;
    rest = rest.slice(1);
  }
  if (rest === '0') return 0;
  if (rest === '') return invalid;
  let total = 0;
  while (rest !== '') {
    const number = /^(?:\d+\.?\d*|\.\d+)/.exec(rest);
    if (!number) return invalid;
    rest = rest.slice(number[0].length);
    const unit = /^[^.\d]+/.exec(rest);
    if (!unit) return { error: `time: missing unit in duration ${goQuote(text)}` };
    const factor = Object.hasOwn(units, unit[0]) ? units[unit[0]] : undefined;
    if (factor === undefined) {
      const shown = goQuote(unit[0]);
      return { error: `time: unknown unit ${shown} in duration ${goQuote(text)}` };
    }
    total += Math.trunc(Number(number[0]) * factor);
    rest = rest.slice(unit[0].length);
  }
  return sign * total;
}
