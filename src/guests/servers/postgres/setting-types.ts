/**
 * Checks of a setting's value (`parse_and_validate_value` in `guc.c`). `setting-types.json` is from `pg_settings`
 * of PostgreSQL 15 and 18, and allows what either allows. It maps a type to the settings that have it:
 * `bool`, `enum:VALUES`, or `integer:MIN:MAX:UNIT`, and likewise `real`.
 */
import { wordTable } from '../../../lib/base/index.ts';
import TYPES from './setting-types.json' with { type: 'json' };

export interface ValueFault {
  readonly text: string;
  readonly hint?: string;
}

const TYPE_OF = new Map(
  Object.entries(TYPES).flatMap(([type, names]) =>
    names.split(' ').map((name) => [name, type.split(':')]),
  ),
);
const BOOLEAN = /^(?:t|tr|tru|true|f|fa|fal|fals|false|y|ye|yes|n|no|on|of|off|1|0)$/i;
/** Values that `pg_settings` doesn't list. */
const HIDDEN =
  /^(?:true|false|yes|no|on|off|1|0|debug|info|fatal|panic|archive|hot_standby|plain|io_uring)$/i;
const MEMORY = wordTable({ B: 1, kB: 2 ** 10, MB: 2 ** 20, GB: 2 ** 30, TB: 2 ** 40 });
const TIME = wordTable({ us: 1, ms: 1e3, s: 1e6, min: 6e7, h: 36e8, d: 864e8 });
const NUMBER = /^\s*([-+]?(?:0x[\da-f]+|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?))\s*(.*?)\s*$/i;

export function valueFault(name: string, value: string, major: number): ValueFault | undefined {
  const [type, ...facts] = TYPE_OF.get(name) ?? [];
  if (type === undefined) return undefined;
  if (type === 'bool')
    return BOOLEAN.test(value)
      ? undefined
      : { text: `parameter "${name}" requires a Boolean value` };
  const text = `invalid value for parameter "${name}": "${value}"`;
  if (type === 'enum') {
    const values = facts[0]!.split(',');
    const hasHidden = /\b(?:off|md5|debug1|replica|worker)\b/.test(facts[0]!);
    if (
      values.some((each) => each.toLowerCase() === value.toLowerCase()) ||
      (hasHidden && HIDDEN.test(value))
    )
      return undefined;
    return { text, hint: `Available values: ${values.join(', ')}.` };
  }
  const [min, max, unit = ''] = facts;
  const [, digits, given = ''] = NUMBER.exec(value) ?? [];
  if (digits === undefined || (given !== '' && unit === '')) return { text };
  const units: Readonly<Record<string, number>> = unit.endsWith('B') ? MEMORY : TIME;
  if (given !== '' && units[given] === undefined) {
    const names = Object.keys(units).map((each) => `"${each}"`);
    return {
      text,
      hint: `Valid units for this parameter are ${names.slice(0, -1).join(', ')}, and ${names.at(-1)!}.`,
    };
  }
  const isOctal = type === 'integer' && /^0[0-7]+$/.test(digits);
  const factor = given === '' ? 1 : units[given]! / (unit === '8kB' ? 8192 : units[unit]!);
  const exact = Number(isOctal ? `0o${digits}` : digits) * factor;
  const n = type === 'integer' ? Math.round(exact) : exact;
  if (type === 'integer' && (n >= 2 ** 31 || n < -(2 ** 31)))
    return { text, hint: 'Value exceeds integer range.' };
  if (n >= Number(min) && n <= Number(max)) return undefined;
  const suffix = unit && ` ${unit}`;
  const range = [min, max].map((limit) => `${limit!}${major >= 17 ? suffix : ''}`).join(' .. ');
  return { text: `${n}${suffix} is outside the valid range for parameter "${name}" (${range})` };
}
