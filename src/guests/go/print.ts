/** What `print` and `println` write, and a crash (`runtime/print.go`). */
import { typeText } from './type-text.ts';
import { Basic, under } from './type.ts';
import type { Iface } from './values.ts';

/** `+1.500000e+000` */
function floatText(value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf';
  const [digits, exponent] = Math.abs(value).toExponential(6).split('e') as [string, string];
  const sign = value < 0 || Object.is(value, -0) ? '-' : '+';
  return `${sign}${digits}e${exponent[0]}${exponent.slice(1).padStart(3, '0')}`;
}

export function printed(face: Iface | null): string {
  if (face === null) return 'nil';
  const t = under(face.type);
  if (t instanceof Basic)
    return t.kind.startsWith('float') ? floatText(face.value as number) : String(face.value);
  return '0xc000012120';
}

/** The same for a panic, which names the types of a program. */
export function panicText(face: Iface | null): string {
  if (face === null) return 'nil';
  const t = under(face.type);
  if (!(t instanceof Basic)) return `(${typeText(face.type)}) ${printed(face)}`;
  const text = printed(face);
  if (face.type === t)
    return t.kind === 'string' ? text : `${t.kind}(${text})`.replace(/^(?:string)\((.*)\)$/s, '$1');
  return `${typeText(face.type)}(${t.kind === 'string' ? JSON.stringify(text) : text})`;
}
