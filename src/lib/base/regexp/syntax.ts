/**
 * Regular expression parser. It reads JavaScript syntax that `new RegExp` has already accepted, so there are
 * no syntax errors to handle. Character classes stay as source text for the native matcher to evaluate.
 */
import { Nesting } from '../nesting.ts';

export type Node =
  /** A single character or character class: `a`, `.`, `\d`, `[^a-z]`. */
  | { readonly kind: 'letter'; readonly source: string }
  | { readonly kind: 'sequence'; readonly items: readonly Node[] }
  | { readonly kind: 'either'; readonly items: readonly Node[] }
  | { readonly kind: 'group'; readonly index: number; readonly body: Node }
  | {
      readonly kind: 'repeat';
      readonly body: Node;
      readonly min: number;
      readonly max: number;
      readonly lazy: boolean;
    }
  | { readonly kind: 'again'; readonly group: number }
  | { readonly kind: 'edge'; readonly edge: Edge }
  | { readonly kind: 'look'; readonly body: Node; readonly behind: boolean; readonly not: boolean };

export type Edge = '^' | '$' | 'b' | 'B';

/** Finds group parentheses, skipping escapes and character classes. */
const BRACKETS = /\\[^]|\[(?:\\[^]|[^\]\\])*\]|[()]/g;
const QUANTIFIER = /([*+?]|\{(\d+)(,?)(\d*)\})(\??)/y;
const CLASS = /\[(?:\\[^]|[^\]\\])*\]/y;
const LOOK = /\(\?(<?)([=!])/y;
const NAMED = /\(\?<([^>]+)>/y;
const REFERENCE = /\\(?:([1-9]\d*)|k<([^>]+)>)/y;
const ESCAPE =
  /\\(?:u\{[0-9a-fA-F]+\}|u[0-9a-fA-F]{4}|x[0-9a-fA-F]{2}|c[A-Za-z]|[pP]\{[^}]*\}|0[0-7]{0,2}|[^])/y;

/** Maximum group nesting depth. */
const DEPTH_MAX = 500;

/** Finds groups with flags, `(?i:a)`, and group names, skipping escapes and character classes. */
const SPECIAL_GROUPS = /\\[^]|\[(?:\\[^]|[^\]\\])*\]|\(\?(?:([ims-]+:)|<([^=!>][^>]*)>)/g;

/**
 * Returns the pattern, or throws if some JavaScript engine would reject it. Older browsers support neither
 * groups with flags nor duplicate group names.
 */
export function portable(source: string): string {
  const names = new Set<string>();
  for (const [, flags, name] of source.includes('(?') ? source.matchAll(SPECIAL_GROUPS) : []) {
    if (flags !== undefined || (name !== undefined && names.has(name)))
      throw new SyntaxError(`Invalid regular expression: /${source}/: Invalid group`);
    if (name !== undefined) names.add(name);
  }
  return withinDepth(source);
}

/** Returns the pattern, or rejects it as too large if it is nested too deeply. */
function withinDepth(source: string): string {
  const nesting = new Nesting(
    DEPTH_MAX,
    () => new SyntaxError(`Invalid regular expression: /${source}/: Regular expression too large`),
  );
  for (const [found] of source.matchAll(BRACKETS))
    if (found === '(') nesting.enter();
    else if (found === ')') nesting.leave();
  return source;
}

export class SyntaxReader {
  private readonly source: string;
  private readonly unicode: boolean;
  private at = 0;
  private opened = 0;
  /** The name of each group; '' for an unnamed one. */
  readonly names: readonly string[];

  constructor(source: string, unicode: boolean) {
    this.source = source;
    this.unicode = unicode;
    this.names = [...source.matchAll(/\\[^]|\[(?:\\[^]|[^\]\\])*\]|\((?!\?)|\(\?<([^=!][^>]*)>/g)]
      .filter(([found]) => found.startsWith('('))
      .map(([, name]) => name ?? '');
  }

  whole(): Node {
    return this.either();
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.source);
    if (found) this.at += found[0].length;
    return found;
  }

  private either(): Node {
    const items = [this.sequence()];
    while (this.source[this.at] === '|') {
      this.at++;
      items.push(this.sequence());
    }
    return items.length === 1 ? items[0]! : { kind: 'either', items };
  }

  private sequence(): Node {
    const items: Node[] = [];
    while (this.at < this.source.length && !'|)'.includes(this.source[this.at]!))
      items.push(this.repeated(this.atom()));
    return items.length === 1 ? items[0]! : { kind: 'sequence', items };
  }

  private repeated(body: Node): Node {
    const found = this.take(QUANTIFIER);
    if (!found) return body;
    const [, mark, least, comma, most, lazy] = found;
    const min = least === undefined ? (mark === '+' ? 1 : 0) : Number(least);
    const open = least === undefined ? mark !== '?' : comma !== '' && most === '';
    const max = open ? Infinity : least === undefined ? 1 : Number(most || least);
    return { kind: 'repeat', body, min, max, lazy: lazy !== '' };
  }

  private atom(): Node {
    const ch = this.source[this.at]!;
    if (ch === '(') return this.group();
    if (ch === '^' || ch === '$') {
      this.at++;
      return { kind: 'edge', edge: ch };
    }
    if (ch === '[') return { kind: 'letter', source: this.take(CLASS)![0] };
    if (ch === '\\') return this.escape();
    // A character above U+FFFF is two UTF-16 code units, but one character with the u flag.
    const letter = this.unicode ? String.fromCodePoint(this.source.codePointAt(this.at)!) : ch;
    this.at += letter.length;
    return { kind: 'letter', source: '{}]/'.includes(letter) ? `\\${letter}` : letter };
  }

  private escape(): Node {
    const next = this.source[this.at + 1]!;
    if (next === 'b' || next === 'B') {
      this.at += 2;
      return { kind: 'edge', edge: next };
    }
    const from = this.at;
    const reference = this.take(REFERENCE);
    if (reference) {
      const group =
        reference[2] === undefined ? Number(reference[1]) : this.names.indexOf(reference[2]) + 1;
      if (group > 0 && group <= this.names.length) return { kind: 'again', group };
      // There is no group with this number, so this isn't a backreference. Rewind and parse it as an escape.
      this.at = from;
    }
    const octal = /\\[0-7]{1,3}/y;
    const found = next >= '1' && next <= '7' ? this.take(octal)! : this.take(ESCAPE)!;
    return { kind: 'letter', source: found[0] };
  }

  private group(): Node {
    const look = this.take(LOOK);
    let made: (body: Node) => Node = (body) => body;
    if (look) {
      made = (body) => ({ kind: 'look', body, behind: look[1] !== '', not: look[2] === '!' });
    } else if (this.source.startsWith('(?:', this.at)) this.at += 3;
    else {
      if (!this.take(NAMED)) this.at++;
      const index = ++this.opened;
      made = (body) => ({ kind: 'group', index, body });
    }
    const body = this.either();
    this.at++;
    return made(body);
  }
}
