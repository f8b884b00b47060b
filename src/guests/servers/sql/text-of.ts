/** Values as PostgreSQL writes them. */
import type { SqlValue } from './statements.ts';

export function textOf(value: SqlValue): string {
  if (value === null) return '';
  if (typeof value === 'boolean') return value ? 't' : 'f';
  if (typeof value === 'string') return value;
  return Number.isFinite(value) ? String(value).replace(/e([-+])(\d)$/, 'e$10$2') : String(value);
}

/** Floating numbers take an exponent earlier than the host's, and have fewer digits if they are short. */
export function shownText(value: SqlValue, type: string): string {
  if (typeof value !== 'number' || !/^(real|double precision)$/.test(type)) return textOf(value);
  if (!Number.isFinite(value)) return String(value);
  if (value === 0) return Object.is(value, -0) ? '-0' : '0';
  const exact = type === 'real' ? shortReal(value) : value;
  const most = type === 'real' ? 1e6 : 1e15;
  const size = Math.abs(exact);
  if (size < most && size >= 1e-4) return String(exact);
  const [digits = '', power = '0'] = exact.toExponential().split('e');
  const sign = power.startsWith('-') ? '-' : '+';
  return `${digits}e${sign}${power.replace(/^[-+]/, '').padStart(2, '0')}`;
}

/** The shortest number that is the same in 32 bits. */
export function shortReal(value: number): number {
  const exact = Math.fround(value);
  for (let digits = 1; digits < 9; digits++) {
    const short = Number(exact.toPrecision(digits));
    if (Math.fround(short) === exact) return short;
  }
  return Number(exact.toPrecision(9));
}
