/**
 * Conversion of decimal CPUs to nanoseconds of CPU time per second (docker/cli: opts.ParseCPUs). Throws a
 * ValueError.
 */
import { ValueError } from '../value-error.ts';

export function parseCpus(text: string): number {
  const match = /^([+-]?)(\d*)(?:\.(\d*))?$/.exec(text);
  if (!match || (match[2] === '' && (match[3] ?? '') === ''))
    throw new ValueError(`failed to parse ${text} as a rational number`);
  const fraction = (match[3] ?? '').replace(/0+$/, '');
  if (fraction.length > 9) throw new ValueError('value is too precise');
  const value = Number(match[2] || '0') * 1e9 + Number(fraction.padEnd(9, '0'));
  return match[1] === '-' ? -value : value;
}
