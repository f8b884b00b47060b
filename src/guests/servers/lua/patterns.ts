/** Lua's own patterns: `%d+`, `(%w*)`, `[^,]`. */
import { wordTable } from '../../../lib/base/index.ts';
import { LuaError } from './parser.ts';

type Capture = { readonly from: number; to: number };
export interface Match {
  readonly from: number;
  readonly to: number;
  readonly captures: readonly (string | number)[];
}

const CLASSES: Readonly<Record<string, RegExp>> = wordTable({
  a: /[A-Za-z]/,
  d: /\d/,
  l: /[a-z]/,
  s: /\s/,
  u: /[A-Z]/,
  w: /[A-Za-z0-9]/,
  x: /[\da-fA-F]/,
  p: /[!-/:-@[-`{-~]/,
  c: /[\0-\x1f\x7f]/,
});

function inClass(letter: string, name: string): boolean {
  const own = CLASSES[name.toLowerCase()];
  if (!own) return letter === name;
  return own.test(letter) === (name === name.toLowerCase());
}

/** LUA_MAXCAPTURES */
const CAPTURES_MAX = 32;
/** Parts of a pattern that may have to be tried again. */
const DEPTH_MAX = 400;

class Matcher {
  private readonly text: string;
  private readonly pattern: string;
  private steps = 0;
  private depth = 0;
  readonly captures: Capture[] = [];

  constructor(text: string, pattern: string) {
    this.text = text;
    this.pattern = pattern;
  }

  /** Behind the class that begins there. */
  private classEnd(at: number): number {
    const { pattern } = this;
    if (pattern[at] === '%') {
      if (at + 1 >= pattern.length) throw new LuaError("malformed pattern (ends with '%')");
      return at + 2;
    }
    if (pattern[at] !== '[') return at + 1;
    let end = at + (pattern[at + 1] === '^' ? 2 : 1);
    do {
      if (end >= pattern.length) throw new LuaError("malformed pattern (missing ']')");
      end += pattern[end] === '%' ? 2 : 1;
    } while (pattern[end] !== ']');
    return end + 1;
  }

  private isOne(letter: string | undefined, at: number, end: number): boolean {
    const { pattern } = this;
    if (letter === undefined) return false;
    if (pattern[at] === '.') return true;
    if (pattern[at] === '%') return inClass(letter, pattern[at + 1]!);
    if (pattern[at] !== '[') return pattern[at] === letter;
    const isNot = pattern[at + 1] === '^';
    for (let i = at + (isNot ? 2 : 1); i < end - 1; i++) {
      if (pattern[i] === '%') {
        if (inClass(letter, pattern[++i]!)) return !isNot;
      } else if (pattern[i + 1] === '-' && i + 2 < end - 1) {
        if (letter >= pattern[i]! && letter <= pattern[i + 2]!) return !isNot;
        i += 2;
      } else if (pattern[i] === letter) return !isNot;
    }
    return isNot;
  }

  /** Where the match ends that begins at `from`; -1 for none. */
  match(from: number, begin: number): number {
    if (++this.depth > DEPTH_MAX) throw new LuaError('pattern too complex');
    const end = this.matchFrom(from, begin);
    this.depth--;
    return end;
  }

  private matchFrom(from: number, begin: number): number {
    let s = from;
    let p = begin;
    const { text, pattern } = this;
    for (;;) {
      if (++this.steps > 200_000) throw new LuaError('pattern too complex');
      if (p >= pattern.length) return s;
      if (pattern[p] === '(') return this.open(s, p);
      if (pattern[p] === ')') return this.close(s, p + 1);
      if (pattern[p] === '$' && p + 1 === pattern.length) return s === text.length ? s : -1;
      const end = this.classEnd(p);
      const suffix = pattern[end];
      if (suffix === '*' || suffix === '+' || suffix === '-') return this.repeat(s, p, end, suffix);
      const isHere = this.isOne(text[s], p, end);
      if (suffix === '?') {
        const found = isHere ? this.match(s + 1, end + 1) : -1;
        if (found >= 0) return found;
        p = end + 1;
        continue;
      }
      if (!isHere) return -1;
      s++;
      p = end;
    }
  }

  private repeat(s: number, p: number, end: number, suffix: string): number {
    if (suffix === '-') {
      for (let at = s; ; at++) {
        const found = this.match(at, end + 1);
        if (found >= 0) return found;
        if (!this.isOne(this.text[at], p, end)) return -1;
      }
    }
    let count = 0;
    while (this.isOne(this.text[s + count], p, end)) count++;
    for (; count >= (suffix === '+' ? 1 : 0); count--) {
      const found = this.match(s + count, end + 1);
      if (found >= 0) return found;
    }
    return -1;
  }

  private open(s: number, p: number): number {
    const isPlace = this.pattern[p + 1] === ')';
    if (this.captures.length >= CAPTURES_MAX) throw new LuaError('too many captures');
    this.captures.push({ from: s, to: isPlace ? -2 : -1 });
    const found = this.match(s, isPlace ? p + 2 : p + 1);
    if (found < 0) this.captures.pop();
    return found;
  }

  private close(s: number, p: number): number {
    const open = this.captures.findLast((capture) => capture.to === -1);
    if (!open) throw new LuaError('invalid pattern capture');
    open.to = s;
    const found = this.match(s, p);
    if (found < 0) open.to = -1;
    return found;
  }

  values(): (string | number)[] {
    return this.captures.map(({ from, to }) => (to === -2 ? from + 1 : this.text.slice(from, to)));
  }
}

export function findPattern(text: string, pattern: string, begin: number): Match | undefined {
  const isFixed = pattern.startsWith('^');
  for (let from = begin; from <= text.length; from++) {
    const matcher = new Matcher(text, pattern);
    const to = matcher.match(from, isFixed ? 1 : 0);
    if (to >= 0) return { from, to, captures: matcher.values() };
    if (isFixed) return undefined;
  }
  return undefined;
}
