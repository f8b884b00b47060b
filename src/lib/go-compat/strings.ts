/** The parts of Go's `strings` and `unicode` that differ from JavaScript. */

const SPACE =
  '[\\t\\n\\v\\f\\r \\u0085\\u00a0\\u1680\\u2000-\\u200a\\u2028\\u2029\\u202f\\u205f\\u3000]';
const ONE = new RegExp(`^${SPACE}$`);
const LEADING = new RegExp(`^${SPACE}+`);

/** Tests for whitespace like Go's `unicode.IsSpace`. Unlike JavaScript, it includes U+0085 and excludes U+FEFF. */
export function isSpace(ch: string): boolean {
  return ONE.test(ch);
}

/** Removes leading whitespace, like Go's `strings.TrimLeftFunc(text, unicode.IsSpace)`. */
export function trimLeft(text: string): string {
  return text.replace(LEADING, '');
}

/** Removes leading and trailing whitespace, like Go's `strings.TrimSpace`. */
export function trimSpace(text: string): string {
  let end = text.length;
  while (end > 0 && isSpace(text[end - 1]!)) end--;
  return trimLeft(text.slice(0, end));
}

/** Compares in byte order (code point order for well-formed text), like Go's `strings.Compare`. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
