/**
 * Of `regexp`: Go's patterns on an engine that answers in time. Places are those of bytes. Differs: of what is
 * wrong with a pattern only the most common mistakes have Go's own words.
 */
import { LinearRegExp } from '../../../lib/base/index.ts';
import { fromBytes, toBytes } from '../sources.ts';
import { sliceOf } from '../values.ts';
import type { Native } from '../native.ts';
import type { Vm } from '../vm.ts';

const CLASSES: Readonly<Record<string, string>> = {
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: '0-9A-Za-z',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\t\\n\\v\\f\\r ',
  punct: '!-\\/:-@\\[-`{-~',
  word: '0-9A-Za-z_',
  xdigit: '0-9A-Fa-f',
};

/** The pattern and its flags as JavaScript has them, or what is wrong. */
function translated(expr: string): { readonly source: string; readonly flags: string } | string {
  let flags = 'dgu';
  const rest = expr.replace(/^\(\?([imsU]+)\)/, (_all, given: string) => {
    flags += given.replace(/[sU]/g, '');
    if (given.includes('s')) flags += 's';
    return '';
  });
  let open = 0;
  let wrong = '';
  const TOKEN =
    /\\Q([^]*?)(?:\\E|$)|\[\^?\]?(?:\[:\^?\w+:\]|\\[^]|[^\]\\])*\]|\\(?:[pP]\{\^?\w+\}|[pP]\w|x\{[\da-fA-F]+\}|x..|[^])|\(\?P?<\w+>|\(\?[a-zA-Z]*:?|[^]/gu;
  const source = rest.replace(TOKEN, (part, literal?: string) => {
    if (literal !== undefined) return literal.replace(/[.*+?^${}()|[\]\\/]/g, '\\$&');
    if (part.startsWith('[') && part.length > 1)
      return part
        .replace(/\[:(\^?)(\w+):\]/g, (_all, _not, name: string) => CLASSES[name] ?? '')
        .replace(/(?!^)\[/g, '\\[')
        .replace(/\\\\\[/g, '\\[');
    if (part === '[') wrong ||= `missing closing ]: \`${rest.slice(rest.indexOf('['))}\``;
    if (part.startsWith('(')) open++;
    if (part === ')' && --open < 0) wrong ||= `unexpected ): \`${expr}\``;
    if (part.startsWith('(?P<')) return part.replace('P', '');
    if (part === '.') return flags.includes('s') ? part : '[^\\n]';
    if (part === '\\z') return '(?![^])';
    if (part === '\\A') return '(?<![^])';
    if (/^\\[pP]\w$/.test(part)) return `${part.slice(0, 2)}{${part[2]}}`;
    if (part.startsWith('\\x{')) return `\\u${part.slice(2)}`;
    if (/^\\[-"'#%&,:;<=>@_`~! ]$/.test(part)) return part.slice(1);
    if (/^\\[1-9]$/.test(part)) wrong ||= `invalid escape sequence: \`${part}\``;
    return part;
  });
  if (open > 0) wrong ||= `missing closing ): \`${expr}\``;
  if (/^[*+?]/.test(source)) wrong ||= `missing argument to repetition operator: \`${source[0]}\``;
  return wrong || { source, flags };
}

interface Known {
  readonly pattern: LinearRegExp | undefined;
  readonly groups: number;
  readonly names: readonly string[];
  readonly wrong: string;
}
const KEPT = 200;
const known = new Map<string, Known>();

function patternOf(expr: string): Known {
  let found = known.get(expr);
  if (found) return found;
  const made = translated(fromBytes(expr));
  if (typeof made === 'string')
    found = { pattern: undefined, groups: 0, names: [], wrong: toBytes(made) };
  else {
    try {
      const pattern = new LinearRegExp(made.source, made.flags);
      const names = [''];
      for (const [, name] of made.source
        .replace(/\\[^]|\[(?:\\[^]|[^\]])*\]/g, '')
        .matchAll(/\((?:\?<(\w+)>|(?!\?))/g))
        names.push(name ?? '');
      found = { pattern, groups: names.length - 1, names, wrong: '' };
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      found = { pattern: undefined, groups: 0, names: [], wrong: `invalid pattern: \`${expr}\`` };
    }
  }
  if (known.size > KEPT) known.clear();
  known.set(expr, found);
  return found;
}

/** Places in bytes for those in a text of UTF-16. */
function byteAt(text: string, isPlain: boolean): (at: number) => number {
  return isPlain ? (at) => at : (at) => (at < 0 ? at : toBytes(text.slice(0, at)).length);
}

function find(vm: Vm, expr: string, bytes: string, limit: number): readonly number[] {
  const { pattern } = patternOf(expr);
  if (!pattern) return [];
  const text = fromBytes(bytes);
  const place = byteAt(text, text.length === bytes.length);
  const found: number[] = [];
  vm.pace.charge(20 + bytes.length / 4);
  let last = -1;
  pattern.lastIndex = 0;
  for (let count = 0; limit < 0 || count < limit;) {
    const match = pattern.exec(text);
    if (!match) break;
    const end = match.index + match[0].length;
    if (match[0] === '') pattern.lastIndex = end + ((text.codePointAt(end) ?? 0) > 0xffff ? 2 : 1);
    // Nothing right behind a match is none.
    if (match[0] === '' && end === last) continue;
    last = end;
    count++;
    found.push(place(match.index), place(end));
    for (const part of match.indices!.slice(1))
      found.push(part ? place(part[0]) : -1, part ? place(part[1]) : -1);
  }
  return found;
}

export const PATTERNS: Readonly<Record<string, Native>> = {
  'regexp.inspect': {
    plain: (_vm: Vm, expr: string) => {
      const { groups, names, wrong } = patternOf(expr);
      return [groups, sliceOf([...names]), wrong];
    },
  },
  'regexp.find': {
    plain: (vm: Vm, expr: string, text: string, limit: number) =>
      sliceOf([...find(vm, expr, text, limit)]),
  },
};
