/** Conversion of key names (`^C`, `Tab`, `"some text"`) to the bytes that a terminal sends. */
import { wordTable } from '../../lib/base/index.ts';

const NAMED: Readonly<Record<string, string>> = wordTable({
  Enter: '\r',
  Tab: '\t',
  Esc: '\u001b',
  Space: ' ',
  Backspace: '\u007f',
  Delete: '\u001b[3~',
  Up: '\u001b[A',
  Down: '\u001b[B',
  Right: '\u001b[C',
  Left: '\u001b[D',
  Home: '\u001b[H',
  End: '\u001b[F',
  PageUp: '\u001b[5~',
  PageDown: '\u001b[6~',
});

/** The bytes for `Tab`, `^C`, `q` or `"typed text"`; undefined for an unknown key. */
function bytesOfKey(key: string): string | undefined {
  if (NAMED[key] !== undefined) return NAMED[key];
  if (/^\^[@-_a-z?]$/.test(key))
    return key === '^?' ? '\u007f' : String.fromCharCode(key.toUpperCase().charCodeAt(1) & 31);
  const [, text] = /^"((?:[^"\\]|\\.)*)"$/.exec(key) ?? [];
  if (text !== undefined) return text.replace(/\\(.)/g, '$1');
  return [...key].length === 1 ? key : undefined;
}

/** Parses key names and quoted strings; returns undefined if an item is neither. */
export function keysOf(text: string): string[] | undefined {
  const keys = (text.match(/"(?:[^"\\]|\\.)*"|\S+/g) ?? []).map(bytesOfKey);
  return keys.includes(undefined) ? undefined : (keys as string[]);
}

export const KEY_NAMES: readonly string[] = Object.keys(NAMED);
