/**
 * Path patterns shared by the client and the builder: Go's `filepath.Match` and `.dockerignore` (docker
 * `pkg/fileutils`, `builder/dockerignore`). Paths are relative and slash-separated.
 */
import { LinearRegExp } from '../lib/base/index.ts';

/** An error in the patterns themselves. */
export interface PatternFailure {
  readonly patternError: string;
}

export function isPatternFailure(value: object): value is PatternFailure {
  return 'patternError' in value;
}

/** The maximum pattern length. No path is this long, so a longer pattern matches nothing. */
const PATTERN_MAX = 4096;
const NEVER = /(?!)/;

/** Compiles one `filepath.Match` pattern. Returns undefined if it is malformed. */
export function shellPattern(pattern: string): RegExp | undefined {
  if (pattern.length > PATTERN_MAX) return NEVER;
  const source = shellSource([...pattern]);
  return source === undefined ? undefined : new LinearRegExp(`^${source}$`, 'su');
}

function shellSource(chars: readonly string[]): string | undefined {
  let source = '';
  for (let i = 0; i < chars.length; i++) {
    const ch = chars[i]!;
    if (ch === '*') source += '[^/]*';
    else if (ch === '?') source += '[^/]';
    else if (ch === '[') {
      const found = bracket(chars, i + 1);
      if (!found) return undefined;
      source += found.source;
      i = found.end;
    } else if (ch === '\\') {
      const next = chars[++i];
      if (next === undefined) return undefined;
      source += literal(next);
    } else source += literal(ch);
  }
  return source;
}

function literal(ch: string): string {
  return `\\u{${ch.codePointAt(0)!.toString(16)}}`;
}

/** Parses a character class such as `[^a-c]`. `end` is the index of its closing bracket. */
function bracket(
  chars: readonly string[],
  from: number,
): { readonly source: string; readonly end: number } | undefined {
  let at = from;
  const negated = chars[at] === '^';
  if (negated) at++;
  let ranges = '';
  while (ranges === '' || chars[at] !== ']') {
    const low = classChar(chars, at);
    if (!low) return undefined;
    at = low.end;
    let high = low.ch;
    if (chars[at] === '-') {
      const upper = classChar(chars, at + 1);
      if (!upper) return undefined;
      at = upper.end;
      high = upper.ch;
    }
    // A reversed character range such as `[z-a]` matches nothing.
    if (low.ch.codePointAt(0)! <= high.codePointAt(0)!)
      ranges += `${literal(low.ch)}-${literal(high)}`;
    else ranges += '\\u{10ffff}';
  }
  return { source: negated ? `[^${ranges}]` : `[${ranges}]`, end: at };
}

/** Reads one character of a `[...]` class, which may be escaped, like Go's `getEsc`. */
function classChar(
  chars: readonly string[],
  at: number,
): { readonly ch: string; readonly end: number } | undefined {
  let i = at;
  if (chars[i] === undefined || chars[i] === '-' || chars[i] === ']') return undefined;
  if (chars[i] === '\\') i++;
  const ch = chars[i];
  return ch === undefined || i + 1 >= chars.length ? undefined : { ch, end: i + 1 };
}

interface IgnoreRule {
  readonly text: string;
  /** True if the rule re-includes paths that earlier rules excluded. */
  readonly exception: boolean;
  readonly expression: RegExp | undefined;
  readonly depth: number;
}

/** A list of ignore rules in which the last match wins, like Docker's `fileutils.PatternMatcher`. */
export class IgnoreRules {
  private readonly rules: readonly IgnoreRule[];

  constructor(rules: readonly IgnoreRule[]) {
    this.rules = rules;
  }

  get hasExceptions(): boolean {
    return this.rules.some((rule) => rule.exception);
  }

  /** Returns true if the path is excluded, or a failure if a pattern isn't a valid regular expression. */
  matches(path: string): boolean | PatternFailure {
    const parents = path.split('/').slice(0, -1);
    let matched = false;
    for (const { expression, exception, depth } of this.rules) {
      if (!expression) return BAD_PATTERN;
      let match = expression.test(path);
      if (!match && parents.length > 0 && depth <= parents.length)
        match = expression.test(parents.slice(0, depth).join('/'));
      if (match) matched = !exception;
    }
    return matched;
  }

  /**
   * Whether an exception rule (`!pattern`) may match below this directory, in which case the directory is
   * walked even though it is excluded.
   */
  mayHaveExceptionBelow(dir: string): boolean {
    return this.rules.some((rule) => rule.exception && `${rule.text}/`.startsWith(`${dir}/`));
  }
}

const BAD_PATTERN: PatternFailure = Object.freeze({ patternError: 'syntax error in pattern' });

export function ignoreRules(patterns: readonly string[]): IgnoreRules | PatternFailure {
  const rules: IgnoreRule[] = [];
  for (const given of patterns) {
    const trimmed = given.trim();
    if (trimmed === '') continue;
    let text = cleanRelative(trimmed);
    const exception = text.startsWith('!');
    if (exception) text = text.slice(1);
    if (text === '') return { patternError: 'illegal exclusion pattern: "!"' };
    if (!shellPattern(text)) return BAD_PATTERN;
    const depth = text.split('/').length;
    rules.push({ text, exception, expression: expressionOf(text), depth });
  }
  return new IgnoreRules(rules);
}

/** Converts a pattern to a regular expression, as Docker's `Pattern.compile` does. */
function expressionOf(pattern: string): RegExp | undefined {
  if (pattern.length > PATTERN_MAX) return NEVER;
  const chars = [...pattern];
  let source = '';
  for (let i = 0; i < chars.length; i++) {
    const ch = chars[i]!;
    if (ch === '*' && chars[i + 1] === '*') {
      i++;
      if (chars[i + 1] === '/') i++;
      source += i + 1 >= chars.length ? '.*' : '(.*/)?';
    } else if (ch === '*') source += '[^/]*';
    else if (ch === '?') source += '[^/]';
    else if (ch === '\\') {
      const next = chars[++i];
      // In Go's regular expressions, `\a` is the bell character.
      if (next === 'a') source += '\\x07';
      else source += next === undefined ? '\\\\' : `\\${next}`;
    } else if (ch === '.' || ch === '$') source += `\\${ch}`;
    else source += ch;
  }
  try {
    return new LinearRegExp(`^${source}$`);
  } catch {
    return undefined;
  }
}

/** Parses the lines of a `.dockerignore` file (`dockerignore.ReadAll`). */
export function readIgnoreFile(text: string): string[] {
  const out: string[] = [];
  for (const line of text.replace(/^\ufeff/, '').split('\n')) {
    if (line.startsWith('#')) continue;
    let pattern = line.trim();
    if (pattern === '') continue;
    const inverted = pattern.startsWith('!');
    if (inverted) pattern = pattern.slice(1).trim();
    if (pattern !== '') pattern = cleanRelative(pattern);
    if (pattern.length > 1 && pattern.startsWith('/')) pattern = pattern.slice(1);
    out.push(inverted ? `!${pattern}` : pattern);
  }
  return out;
}

/** Normalizes a path, as Go's `filepath.Clean` does. */
function cleanRelative(path: string): string {
  const rooted = path.startsWith('/');
  const out: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part !== '..') out.push(part);
    else if (out.length > 0 && out.at(-1) !== '..') out.pop();
    else if (!rooted) out.push('..');
  }
  const text = out.join('/');
  return rooted ? `/${text}` : text === '' ? '.' : text;
}
