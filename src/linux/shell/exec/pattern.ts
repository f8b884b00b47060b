/**
 * Translates shell patterns to regular expressions. Models POSIX.1 2.13 and bash's `glob/sm_loop.c` with
 * extended patterns. In a pattern, quoted characters are escaped with a backslash.
 */
import { LinearRegExp, wordTable } from '../../../lib/base/index.ts';

export const CLASSES: Readonly<Record<string, string>> = wordTable({
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: ' \\t\\n\\r\\f\\v',
  blank: ' \\t',
  punct: '!-\\/:-@\\[-`{-~',
  cntrl: '\\x00-\\x1f\\x7f',
  print: '\\x20-\\x7e\\u0080-\\uffff',
  graph: '\\x21-\\x7e\\u0080-\\uffff',
  xdigit: '0-9A-Fa-f',
  word: 'A-Za-z0-9_',
});

/** Escapes text so that it matches literally. */
export function escapePattern(text: string): string {
  return text.replace(/[\\*?[\]()|!+@^&-]/g, '\\$&');
}

/** True if the pattern contains any wildcards. */
export function hasMagic(pattern: string, extended: boolean): boolean {
  const lastClose = pattern.lastIndexOf(']');
  for (let i = 0; i < pattern.length; i++) {
    const ch = pattern[i]!;
    if (ch === '\\') i++;
    else if (ch === '*' || ch === '?') return true;
    else if (ch === '[' && bracketEnd(pattern, i, lastClose) !== undefined) return true;
    else if (extended && '+@!'.includes(ch) && pattern[i + 1] === '(') return true;
  }
  return false;
}

export function unescapePattern(pattern: string): string {
  return pattern.replace(/\\([\s\S])/g, '$1');
}

/**
 * Finds the end of the bracket expression that starts at `at`; undefined if it is unclosed. `lastClose`, the
 * index of the pattern's last `]`, avoids rescanning the pattern for every unclosed `[`.
 */
function bracketEnd(pattern: string, at: number, lastClose: number): number | undefined {
  if (lastClose <= at) return undefined;
  let i = at + 1;
  if (pattern[i] === '!' || pattern[i] === '^') i++;
  if (pattern[i] === ']') i++;
  for (; i < pattern.length; i++) {
    const ch = pattern[i];
    if (ch === '\\') i++;
    else if (ch === '[' && pattern[i + 1] === ':') {
      const end = pattern.indexOf(':]', i + 2);
      if (end > 0) i = end + 1;
    } else if (ch === ']') return i;
  }
  return undefined;
}

function bracketSource(body: string): string {
  let i = 0;
  let source = '[';
  if (body[0] === '!' || body[0] === '^') {
    source += '^';
    i++;
  }
  const start = i;
  for (; i < body.length; i++) {
    const ch = body[i]!;
    if (ch === '[' && body[i + 1] === ':') {
      const end = body.indexOf(':]', i + 2);
      const name = end < 0 ? undefined : CLASSES[body.slice(i + 2, end)];
      if (name !== undefined) {
        source += name;
        i = end + 1;
        continue;
      }
    }
    if (ch === '\\' && i + 1 < body.length) {
      i++;
      source += `\\${body[i]!}`.replace(/\\([A-Za-z0-9])/, '$1');
    } else if (ch === '-' && i > start && i < body.length - 1) {
      // A reversed range such as `z-a` is an error in a JavaScript regex, so escape its dash.
      const from = body[i - 1]!;
      const to = body[i + 1]!;
      source += from <= to && from !== ']' ? '-' : '\\-';
    } else source += /[\\\]^[-]/.test(ch) ? `\\${ch}` : ch;
  }
  return `${source}]`;
}

/** Maximum nesting of extended patterns. A deeper pattern matches nothing. */
const DEPTH_MAX = 100;

/**
 * Translates a shell pattern to the source of a regular expression, without anchors. With `lazy`, the
 * expression prefers the shortest match.
 */
export function patternSource(pattern: string, extended: boolean, lazy = false, depth = 0): string {
  if (depth > DEPTH_MAX) return '(?!)';
  const lastClose = pattern.lastIndexOf(']');
  let source = '';
  for (let i = 0; i < pattern.length; i++) {
    const ch = pattern[i]!;
    if (extended && '?*+@!'.includes(ch) && pattern[i + 1] === '(') {
      const group = extendedGroup(pattern, i + 1);
      if (group) {
        const inner = group.alternatives
          .map((a) => patternSource(a, true, false, depth + 1))
          .join('|');
        if (ch === '!') {
          // Each `!(...)` puts the rest of the pattern into the regex twice, so the regex grows exponentially.
          // Counting the group as 10 nesting levels limits how many can follow each other.
          const rest = patternSource(pattern.slice(group.end), true, false, depth + 10);
          return `${source}(?!(?:${inner})${rest}$)[\\s\\S]*${rest}`;
        }
        source += `(?:${inner})${ch === '@' ? '' : ch}`;
        i = group.end - 1;
        continue;
      }
    }
    if (ch === '\\') {
      i++;
      source += escapeRegExp(pattern[i] ?? '\\');
    } else if (ch === '*') source += lazy ? '[\\s\\S]*?' : '[\\s\\S]*';
    else if (ch === '?') source += '[\\s\\S]';
    else if (ch === '[') {
      const end = bracketEnd(pattern, i, lastClose);
      if (end === undefined) source += '\\[';
      else {
        source += bracketSource(pattern.slice(i + 1, end));
        i = end;
      }
    } else source += escapeRegExp(ch);
  }
  return source;
}

function extendedGroup(
  pattern: string,
  at: number,
): { alternatives: string[]; end: number } | undefined {
  const alternatives: string[] = [];
  let depth = 0;
  let from = at + 1;
  for (let i = at; i < pattern.length; i++) {
    const ch = pattern[i];
    if (ch === '\\') i++;
    else if (ch === '(') depth++;
    else if (ch === '|' && depth === 1) {
      alternatives.push(pattern.slice(from, i));
      from = i + 1;
    } else if (ch === ')' && --depth === 0) {
      alternatives.push(pattern.slice(from, i));
      return { alternatives, end: i + 1 };
    }
  }
  return undefined;
}

export function escapeRegExp(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
}

export function compilePattern(pattern: string, extended: boolean, ignoreCase = false): RegExp {
  try {
    return new LinearRegExp(`^(?:${patternSource(pattern, extended)})$`, ignoreCase ? 'i' : '');
  } catch {
    // A bracket expression that cannot be expressed as a regex matches nothing.
    return /^(?!)/;
  }
}

export function matches(
  pattern: string,
  text: string,
  extended: boolean,
  ignoreCase = false,
): boolean {
  return compilePattern(pattern, extended, ignoreCase).test(text);
}

/** Prefix or suffix removal for non-extended patterns, where a single regex search finds the boundary. */
function trimPlain(
  pattern: string,
  text: string,
  side: 'prefix' | 'suffix',
  longest: boolean,
): string {
  const source = patternSource(pattern, false, side === 'prefix' && !longest);
  const around =
    side === 'prefix' ? `^(?:${source})` : `^([^]*${longest ? '?' : ''})(?:${source})$`;
  let found: RegExpExecArray | null;
  try {
    found = new LinearRegExp(around, '', side === 'prefix' && longest).exec(text);
  } catch (error) {
    if (error instanceof SyntaxError) return text;
    throw error;
  }
  if (!found) return text;
  return side === 'prefix' ? text.slice(found[0].length) : found[1]!;
}

/** Removes the shortest or longest prefix or suffix that matches a pattern. */
export function trimMatch(
  pattern: string,
  text: string,
  side: 'prefix' | 'suffix',
  longest: boolean,
  extended: boolean,
): string {
  if (!(extended && /[?*+@!]\(/.test(pattern))) return trimPlain(pattern, text, side, longest);
  const whole = compilePattern(pattern, extended);
  const n = text.length;
  for (let k = 0; k <= n; k++) {
    const length = longest ? n - k : k;
    const piece = side === 'prefix' ? text.slice(0, length) : text.slice(n - length);
    if (whole.test(piece))
      return side === 'prefix' ? text.slice(length) : text.slice(0, n - length);
  }
  return text;
}
