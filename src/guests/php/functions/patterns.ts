/**
 * `preg_...`: Perl's patterns on an engine that answers in time. Differs: what that engine does not know (atomic
 * groups, recursion) is not simulated.
 */
import { LinearRegExp, wordTable } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { ANY_ARGUMENTS } from '../calls.ts';
import { NotSimulated } from '../errors.ts';
import { fromBytes, toBytes } from '../texts.ts';
import { arrayOf, kept, PhpArray, textOf, wholeOf, type Value } from '../values.ts';
import { define, type Php } from './define.ts';

interface Known {
  readonly pattern: LinearRegExp;
  readonly names: readonly (string | undefined)[];
  readonly isUnicode: boolean;
}
const KEPT = 200;
const known = new Map<string, Known>();
const CLASSES: Readonly<Record<string, string>> = wordTable({
  alpha: 'A-Za-z',
  digit: '0-9',
  alnum: 'A-Za-z0-9',
  space: '\\s',
  upper: 'A-Z',
  lower: 'a-z',
  punct: '!-\\/:-@\\[-`{-~',
  word: '\\w',
  xdigit: '0-9A-Fa-f',
});

function patternOf(php: Php, text: string): Known | undefined {
  const before = known.get(text);
  if (before) return before;
  const [, open = '', rest = ''] = /^\s*([^\sA-Za-z0-9\\])([^]*)$/.exec(text) ?? [];
  const close = { '(': ')', '[': ']', '{': '}', '<': '>' }[open] ?? open;
  const end = rest.lastIndexOf(close);
  if (open === '' || end < 0) {
    php.complain(
      'Warning',
      open === ''
        ? 'preg_match(): Delimiter must not be alphanumeric, backslash, or NUL'
        : `preg_match(): No ending delimiter '${open}' found`,
    );
    return undefined;
  }
  const flags = rest.slice(end + 1);
  let source = rest.slice(0, end);
  if (flags.includes('x'))
    source = source.replace(/\\[^]|\[(?:\\[^]|[^\]])*\]|\s+|#[^\n]*/g, (part) =>
      /^[\\[]/.test(part) ? part : '',
    );
  const names: (string | undefined)[] = [undefined];
  source = source
    .replace(/\[:(\^?)(\w+):\]/g, (_all, _not, name: string) => CLASSES[name] ?? '')
    .replace(/\\A/g, '^')
    .replace(/\\[zZ]/g, '$')
    .replace(/\\h/g, '[ \\t]')
    .replace(/\\R/g, '(?:\\r?\\n)')
    .replace(
      /\\[^]|\[(?:\\[^]|[^\]])*\]|\((?:\?(?:P?<([A-Za-z_]\w*)>|'(\w+)'))?(?!\?)/g,
      (part, name?: string, quoted?: string) => {
        if (!part.startsWith('(')) return part;
        names.push(name ?? quoted);
        return '(';
      },
    )
    .replace(/([*+?}])\+/g, '$1');
  const isUnicode = flags.includes('u');
  try {
    const more =
      (flags.includes('i') ? 'i' : '') +
      (flags.includes('m') ? 'm' : '') +
      (flags.includes('s') ? 's' : '');
    const pattern = new LinearRegExp(
      isUnicode ? fromBytes(source) : source,
      `g${more}${isUnicode ? 'u' : ''}`,
    );
    if (known.size > KEPT) known.clear();
    const found = { pattern, names, isUnicode };
    known.set(text, found);
    return found;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new NotSimulated(`the pattern ${text}`);
  }
}

interface Match {
  readonly groups: readonly (string | undefined)[];
  readonly index: number;
  readonly length: number;
}
function matchesOf({ pattern, isUnicode }: Known, text: string, limit: number, from = 0): Match[] {
  const subject = isUnicode ? fromBytes(text) : text;
  const found: Match[] = [];
  pattern.lastIndex = from;
  while (found.length < limit) {
    const match = pattern.exec(subject);
    if (!match) break;
    if (match[0] === '') pattern.lastIndex = match.index + 1;
    found.push({
      groups: [...match].map((each) =>
        each === undefined ? undefined : isUnicode ? toBytes(each) : each,
      ),
      index: isUnicode ? toBytes(subject.slice(0, match.index)).length : match.index,
      length: (isUnicode ? toBytes(match[0]) : match[0]).length,
    });
  }
  pattern.lastIndex = 0;
  return found;
}
function groupsOf(match: Match, names: Known['names'], keepsAll = false): PhpArray {
  const found = new PhpArray();
  let last = match.groups.length;
  while (!keepsAll && last > 1 && match.groups[last - 1] === undefined) last--;
  for (let i = 0; i < last; i++) {
    const value = match.groups[i] ?? '';
    if (names[i] !== undefined) found.set(names[i]!, value);
    found.set(i, value);
  }
  return found;
}

const OFFSET = 256;
const SET_ORDER = 2;

function* replaced(
  php: Php,
  pattern: Value,
  subject: Value,
  limit: number,
  make: (match: PhpArray, i: number) => Sys<string>,
): Sys<Value> {
  if (subject instanceof PhpArray) {
    const found = new PhpArray();
    for (const key of subject.entries.keys())
      found.set(key, yield* replaced(php, pattern, subject.get(key)!, limit, make));
    return found;
  }
  let text = yield* php.text(subject);
  for (const [i, each] of (pattern instanceof PhpArray ? pattern.values() : [pattern]).entries()) {
    const how = patternOf(php, textOf(each));
    if (!how) return null;
    let made = '';
    let last = 0;
    for (const match of matchesOf(how, text, limit)) {
      made += text.slice(last, match.index) + (yield* make(groupsOf(match, how.names), i));
      last = match.index + match.length;
    }
    text = made + text.slice(last);
  }
  return text;
}

export const PATTERNS = define({
  'preg_match&2/2': (php, [pattern, s, , flags = 0, from = 0], refs) => {
    const how = patternOf(php, textOf(pattern!));
    if (!how) return false;
    const [match] = matchesOf(how, textOf(s!), 1, wholeOf(from));
    if (refs[2]) {
      const groups = match ? groupsOf(match, how.names) : new PhpArray();
      if (match && (wholeOf(flags) & OFFSET) !== 0)
        for (const key of groups.entries.keys())
          groups.set(
            key,
            arrayOf([groups.get(key)!, textOf(s!).indexOf(textOf(groups.get(key)!), match.index)]),
          );
      refs[2].v = groups;
    }
    return match ? 1 : 0;
  },
  'preg_match_all&2/2': (php, [pattern, s, , flags = 1], refs) => {
    const how = patternOf(php, textOf(pattern!));
    if (!how) return false;
    const found = matchesOf(how, textOf(s!), Infinity).map((match) =>
      groupsOf(match, how.names, true),
    );
    if (refs[2] && (wholeOf(flags) & SET_ORDER) !== 0) refs[2].v = arrayOf(found);
    else if (refs[2]) {
      const columns = new PhpArray();
      for (const [i, name] of how.names.entries()) {
        const list = arrayOf(found.map((each) => each.get(i) ?? ''));
        if (name !== undefined) columns.set(name, kept(list));
        columns.set(i, list);
      }
      refs[2].v = columns;
    }
    return found.length;
  },
  'preg_replace/3': function* (php, [pattern, by, s, limit = -1]) {
    return yield* replaced(
      php,
      pattern!,
      s!,
      wholeOf(limit) < 0 ? Infinity : wholeOf(limit),
      function* (match, i) {
        const own = textOf(by instanceof PhpArray ? (by.values()[i] ?? '') : by!);
        return own.replace(/(?:\\|\$)(\d{1,2})|\$\{(\d{1,2})\}/g, (_all, a?: string, b?: string) =>
          textOf(match.get(Number(a ?? b)) ?? ''),
        );
      },
    );
  },
  'preg_replace_callback/3': function* (php, [pattern, fn, s, limit = -1]) {
    return yield* replaced(
      php,
      pattern!,
      s!,
      wholeOf(limit) < 0 ? Infinity : wholeOf(limit),
      function* (match) {
        return yield* php.text(yield* php.callValue(fn!, ANY_ARGUMENTS([match])));
      },
    );
  },
  'preg_split/2': (php, [pattern, s, limit = -1, flags = 0]) => {
    const how = patternOf(php, textOf(pattern!));
    if (!how) return false;
    const text = textOf(s!);
    const parts: string[] = [];
    let last = 0;
    const count = wholeOf(limit) <= 0 ? Infinity : wholeOf(limit) - 1;
    for (const match of matchesOf(how, text, Infinity)) {
      if (parts.length >= count) break;
      if (match.length === 0 && (match.index === 0 || match.index >= text.length)) continue;
      parts.push(text.slice(last, match.index));
      if ((wholeOf(flags) & 2) !== 0)
        parts.push(...match.groups.slice(1).map((each) => each ?? ''));
      last = match.index + match.length;
    }
    parts.push(text.slice(last));
    return arrayOf((wholeOf(flags) & 1) !== 0 ? parts.filter((each) => each !== '') : parts);
  },
  'preg_quote/1': (_p, [s, mark]) =>
    textOf(s!).replace(/[.\\+*?[^\]$(){}=!<>|:#/-]/g, (letter) =>
      letter === '/' && (mark === undefined || mark === null || textOf(mark) !== '/')
        ? letter
        : `\\${letter}`,
    ),
  'preg_grep/2': (php, [pattern, list]) => {
    const how = patternOf(php, textOf(pattern!));
    const found = new PhpArray();
    if (how)
      for (const [key] of (list as PhpArray).entries)
        if (matchesOf(how, textOf((list as PhpArray).get(key)!), 1).length > 0)
          found.set(key, (list as PhpArray).get(key)!);
    return found;
  },
  preg_last_error: () => 0,
  preg_last_error_msg: () => 'No error',
  'fnmatch/2': (_p, [pattern, s]) =>
    new RegExp(
      `^${textOf(pattern!)
        .replace(/[.+^${}()|\\]/g, '\\$&')
        .replace(/\*/g, '[^]*')
        .replace(/\?/g, '[^]')}$`,
    ).test(textOf(s!)),
});
