/** What a shell takes for one character: a byte, unless bash was told of a locale. Models `setlocale(3)`. */
import { inBytes } from '../raw-bytes';
import type { Shell } from './shell';

/** Whether these variables ask for UTF-8: the first that is not empty decides. */
export function asksForUtf8(get: (name: string) => string | undefined): boolean {
  const locale = get('LC_ALL') || get('LC_CTYPE') || get('LANG') || 'C';
  return /\.utf-?8$/i.test(locale);
}

export function countsBytes(sh: Shell): boolean {
  return !sh.isBash || !asksForUtf8((name) => sh.vars.get(name));
}

/** The text with one character for each that the shell sees. */
export function unitsOf(sh: Shell, text: string): string {
  return countsBytes(sh) ? inBytes(text) : text;
}
