/**
 * Locale handling: a shell treats each byte as a character, unless bash has a locale set. Models
 * `setlocale(3)`.
 */
import { inBytes } from '../raw-bytes.ts';
import type { Shell } from './shell.ts';

/** True if the locale variables select UTF-8. The first non-empty one of LC_ALL, LC_CTYPE and LANG decides. */
export function asksForUtf8(get: (name: string) => string | undefined): boolean {
  const locale = get('LC_ALL') || get('LC_CTYPE') || get('LANG') || 'C';
  return /\.utf-?8$/i.test(locale);
}

export function countsBytes(sh: Shell): boolean {
  return !sh.isBash || !asksForUtf8((name) => sh.vars.get(name));
}

/**
 * Converts text so that JavaScript string indexes match the shell's character positions: one per byte, unless
 * the shell uses a UTF-8 locale.
 */
export function unitsOf(sh: Shell, text: string): string {
  return countsBytes(sh) ? inBytes(text) : text;
}
