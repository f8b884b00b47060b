/**
 * Quotes text so that a shell reads it back. Models bash `lib/sh/shquote.c` and ash `var.c:
 * single_quote`.
 */
import { singleQuote } from '../../../lib/base/index.ts';
import { bytesOf } from '../raw-bytes.ts';

export { singleQuote };

function ansiC(text: string, isWide: boolean): string {
  let out = '';
  for (const ch of text) {
    const known = '\x07\b\t\n\v\f\r\x1b'.indexOf(ch);
    if (known >= 0) out += `\\${'abtnvfrE'[known]!}`;
    else if (ch === "'" || ch === '\\') out += `\\${ch}`;
    else if (hasControls(ch, isWide)) {
      for (const byte of bytesOf(ch)) out += `\\${byte.toString(8).padStart(3, '0')}`;
    } else out += ch;
  }
  return `$'${out}'`;
}

/** True if the text has control characters or, without a locale, non-ASCII characters. */
function hasControls(text: string, isWide: boolean): boolean {
  // eslint-disable-next-line no-control-regex -- the regex is meant to match control characters
  return (isWide ? /[\x00-\x1f\x7f-\x9f\udc80-\udcff]/ : /[^\x20-\x7e]/).test(text);
}

export function quoteForReuse(text: string, isWide = false): string {
  return hasControls(text, isWide) ? ansiC(text, isWide) : singleQuote(text);
}

/** Quotes a value only if needed, as bash's `set` and `declare -p` do. */
export function quoteIfNeeded(text: string, isWide = false): string {
  if (text === '') return text;
  if (hasControls(text, isWide)) return ansiC(text, isWide);
  if (/[^\w%+,./:=@-]/.test(text) && /[\s|&;()<>{}!*?[\]'"\\$`~#^]/.test(text))
    return singleQuote(text);
  return text;
}

/** Quotes a word as bash's `set -x` does. */
export function quoteForTrace(text: string, isWide = false): string {
  if (text === '') return "''";
  return quoteIfNeeded(text, isWide);
}

/** Wraps text in double quotes, as `declare -p` does. */
export function doubleQuote(text: string, isWide = false): string {
  if (hasControls(text, isWide)) return ansiC(text, isWide);
  return `"${text.replace(/[\\"$`]/g, '\\$&')}"`;
}

/** Quotes as ash does: `'a'"'"'b'`. */
export function quoteAsh(text: string): string {
  let out = '';
  let rest = text;
  do {
    const cut = rest.indexOf("'");
    const plain = cut < 0 ? rest : rest.slice(0, cut);
    if (plain !== '' || cut < 0) out += `'${plain}'`;
    rest = rest.slice(plain.length);
    const quotes = /^'+/.exec(rest);
    if (quotes) {
      out += `"${quotes[0]}"`;
      rest = rest.slice(quotes[0].length);
    }
  } while (rest !== '');
  return out;
}

/** Quotes as bash's `printf %q` does. */
export function backslashQuote(text: string, isWide = false): string {
  if (text === '') return "''";
  if (hasControls(text, isWide)) return ansiC(text, isWide);
  return text.replace(/[^\w%+,./:=@~#\u0080-\uffff-]/g, '\\$&').replace(/^[~#]/, '\\$&');
}
