/**
 * The module re: Python's patterns as JavaScript's. What differs between the two and is not translated:
 * conditional groups that do not ask for an optional one just before them, which are refused. Possessive
 * matches and atomic groups give back what they took.
 */
import { LinearRegExp, portable, wordTable } from '../../../lib/base/index.ts';
import { nestsTooDeeply } from '../../interpreter/pattern-depth.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { natives } from '../builtins.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { dictOf } from '../keys.ts';
import {
  builtInType,
  bytesOf,
  define,
  exceptionType,
  makeException,
  raised,
  typeError,
  typeOf,
  valueError,
} from '../classes.ts';
import {
  PyIterator,
  PyList,
  PyObject,
  PyTuple,
  Raised,
  tuple,
  type Keywords,
  type Names,
  type Value,
} from '../values.ts';
import { repr } from '../text.ts';
import { encodeUtf8, latinText } from '../bytes-text.ts';
import type { Vm } from '../vm.ts';

const PATTERN = builtInType('Pattern');
const MATCH = builtInType('Match');
const ERROR = builtInType('error', exceptionType('Exception'));
for (const type of [PATTERN, MATCH, ERROR]) type.module = 're';
const FLAGS: Readonly<Record<string, number>> = wordTable({ I: 2, M: 8, S: 16, X: 64 });

/** What CPython says of a pattern that cannot be read (`Lib/sre_parse.py`). */
function complaint(source: string): string {
  const open: number[] = [];
  let repeats = true;
  for (let at = 0; at < source.length; at++) {
    const c = source[at]!;
    if (c === '\\') {
      if (at + 1 === source.length) return `bad escape (end of pattern) at position ${at}`;
      at++;
    } else if (c === '[') {
      const end = /^\[\^?\]?(?:\\.|[^\]\\])*\]/.exec(source.slice(at));
      if (!end) return `unterminated character set at position ${at}`;
      at += end[0].length - 1;
    } else if (c === '(') {
      open.push(at);
      at += /^\((?:\?(?:[:=!]|<[=!]|P<\w+>))?/.exec(source.slice(at))![0].length - 1;
    } else if (c === ')' && open.pop() === undefined)
      return `unbalanced parenthesis at position ${at}`;
    else if ('*+?'.includes(c)) {
      if (repeats) return `nothing to repeat at position ${at}`;
      if (/[*+?]{2}/.test(source.slice(at - 1, at + 1)) && c !== '?')
        return `multiple repeat at position ${at}`;
    }
    repeats = c === '(' || c === '|';
  }
  if (open.length > 0) return `missing ), unterminated subpattern at position ${open.at(-1)!}`;
  return 'bad pattern at position 0';
}

/** Letters of all scripts, where the text has others than ASCII. */
const WIDE = { w: '\\p{L}\\p{N}_', d: '\\p{Nd}' } as const;
function widened(source: string): string {
  let within = false;
  return source.replace(/\\([^])|[[\]]/g, (whole, c?: string) => {
    if (c === undefined) {
      if (whole === '[') within = true;
      else within = false;
      return whole;
    }
    if (c === 'w' || c === 'd') return within ? WIDE[c] : `[${WIDE[c]}]`;
    if ((c === 'W' || c === 'D') && !within) return `[^${WIDE[c === 'W' ? 'w' : 'd']}]`;
    if (c === 'b' && !within)
      return `(?:(?<=[${WIDE.w}])(?![${WIDE.w}])|(?<![${WIDE.w}])(?=[${WIDE.w}]))`;
    return whole;
  });
}

/** `(a)?(?(1)b|c)` is `(?:(a)b|c)`, which JavaScript has as well. */
const INNER = String.raw`\\.|\[(?:\\.|[^\]])*\]|[^()\\[]`;
const GROUP = String.raw`\((?:${INNER}|\((?:${INNER}|\((?:${INNER})*\))*\))*\)`;
const CONDITION = new RegExp(
  String.raw`(?<!\\)(${GROUP})\?\(\?\(1\)((?:\\.|[^()|\\])*)\|?((?:\\.|[^()|\\])*)\)(\??)`,
);
/** `a*+`, `a{1,2}+`, `(?>a)` */
const POSSESSIVE = /(\\.|\[(?:\\.|[^\]])*\])|([*+?]|\{\d*,?\d*\})\+|\(\?>/g;

/** `(?s:a.b)`, `(?m:^a)`, `(?x:a b)`: JavaScript has flags only for a whole pattern. */
function withScopedFlags(source: string): string {
  const open = [''];
  return source.replace(
    /\\[^]|\[(?:\\.|[^\]])*\]|\(\?([aiLmsux]+):|[().^$\s]/g,
    (whole, own?: string) => {
      const flags = open.at(-1) ?? '';
      if (whole.startsWith('(')) open.push([...new Set(flags + (own ?? ''))].join(''));
      if (whole === ')') open.pop();
      if (own !== undefined) return '(?:';
      if (whole === '.' && flags.includes('s')) return '[\\s\\S]';
      if (whole === '^' && flags.includes('m')) return '(?<![^\\n])';
      if (whole === '$' && flags.includes('m')) return '(?![^\\n])';
      return /^\s$/.test(whole) && flags.includes('x') ? '' : whole;
    },
  );
}

/** Removes the comments and white space of a verbose pattern. */
const withoutComments = (source: string) =>
  source.replace(/(\\.|\[(?:\\.|[^\]])*\])|\s+|#.*/g, '$1');

function translate(source: string, flags: number, wide = false): RegExp {
  const plain = source
    .replace(CONDITION, '(?:$1(?:$2)$4|(?:$3)$4)')
    .replace(POSSESSIVE, (whole, other?: string, many = '') =>
      whole === '(?>' ? '(?:' : (other ?? many),
    );
  let text = wide && (flags & 256) === 0 ? widened(plain) : plain;
  let letters = 'du';
  const inline = /^\(\?([aimsxLu]+)\)/.exec(text);
  let bits = flags;
  if (inline) {
    text = text.slice(inline[0].length);
    for (const c of inline[1]!) bits |= FLAGS[c.toUpperCase()] ?? 0;
  }
  if (/\(\?[aLmsux]*i[aLmsux]*:/.test(text)) bits |= 2;
  text = withScopedFlags(text);
  if (bits & 2) letters += 'i';
  if (bits & 8) letters += 'm';
  if (bits & 16) letters += 's';
  if (bits & 64) text = withoutComments(text);
  text = text
    // A bracket that stands first closes nothing.
    .replace(
      /(\\.)|\[(\^?)(\]?)((?:\\.|[^\]])*)\]/g,
      (whole, escaped?: string, not = '', first = '', rest = '') =>
        escaped === undefined && first !== '' ? `[${not}\\]${rest}]` : whole,
    )
    // The end is also before a last line's end.
    .replace(
      /(\\.|\[(?:\\.|[^\]])*\])|\$/g,
      (_whole, other?: string) => other ?? (bits & 8 ? '$' : '(?=\\n?(?![^]))'),
    )
    .replace(/\(\?P<(\w+)>/g, '(?<$1>')
    .replace(/\(\?P=(\w+)\)/g, '\\k<$1>')
    .replace(/\\A/g, '(?<![^])')
    .replace(/\\Z/g, '(?![^])')
    // What JavaScript's unicode mode does not let stand escaped.
    .replace(/\\([^\w\s^$\\.*+?()[\]{}|/-])/g, '$1')
    .replace(/\\_/g, '_');
  if (nestsTooDeeply(text)) throw raised('RecursionError', 'maximum recursion depth exceeded');
  try {
    return new RegExp(portable(text), letters);
  } catch {
    try {
      return new RegExp(portable(text), letters.replace('u', ''));
    } catch {
      throw new Raised(makeException(ERROR, complaint(source)));
    }
  }
}

const flag = (v: Value | undefined) => (typeof v === 'number' ? v : 0);
const patterns = (self: Value | undefined) => (self as PyObject).names;

function compiled(pattern: Value, flags: number): PyObject {
  if (pattern instanceof PyObject && pattern.type === PATTERN) {
    if (flags !== 0) throw valueError('cannot process flags argument with a compiled pattern');
    return pattern;
  }
  const source = pattern instanceof Uint8Array ? latinText(pattern) : pattern;
  if (typeof source !== 'string')
    throw typeError('first argument must be string or compiled pattern');
  const { source: translated, flags: letters } = translate(source, flags);
  const made = new PyObject(PATTERN);
  made.names.set('pattern', pattern);
  made.names.set('flags', flags | (pattern === source ? 32 : 0));
  const names = groupNames(made);
  made.names.set('groupindex', dictOf(Object.entries(names)));
  made.names.set('groups', new RegExp(`${translated}|`, letters).exec('')!.length - 1);
  return made;
}
const sourceOf = (self: Value | undefined): string => {
  const pattern = patterns(self).get('pattern')!;
  return pattern instanceof Uint8Array ? latinText(pattern) : (pattern as string);
};
/** A part of what was searched, which is bytes where the pattern is. */
const given = (self: Value, text: string): Value =>
  patterns(self).get('pattern') instanceof Uint8Array
    ? Uint8Array.from(text, (c) => c.charCodeAt(0))
    : text;

function regexOf(self: Value, mode: 'search' | 'match' | 'fullmatch', text: string): RegExp {
  const names = patterns(self);
  // oxlint-disable-next-line no-control-regex -- ASCII
  const wide = names.get('pattern') instanceof Uint8Array ? false : /[^\0-\x7f]/.test(text);
  const base = translate(sourceOf(self), names.get('flags') as number, wide);
  const flags = mode === 'search' ? `${base.flags}g` : `${base.flags}y`;
  return new LinearRegExp(mode === 'fullmatch' ? `(?:${base.source})(?![^])` : base.source, flags);
}

/** Names of groups with their numbers. */
function groupNames(pattern: Value | undefined): Record<string, number> {
  const text = sourceOf(pattern);
  const isVerbose = (flag(patterns(pattern).get('flags')) & 64) !== 0 || /^\(\?[a-z]*x/.test(text);
  const source = isVerbose ? withoutComments(text) : text;
  const names: Record<string, number> = {};
  let count = 0;
  for (const [, escape, name, open] of source.matchAll(
    /(\\.|\[(?:\\.|[^\]])*\])|\((?:\?P?<([A-Za-z_]\w*)>|(?!\?)())/g,
  )) {
    if (escape !== undefined) continue;
    count++;
    if (name !== undefined && open === undefined) names[name] = count;
  }
  return names;
}

/** The group that closed last: of those that end there, the outermost. */
function lastOf(spans: readonly (readonly [number, number] | undefined)[]): number | undefined {
  let last: number | undefined;
  spans.forEach((span, i) => {
    if (i > 0 && span && (last === undefined || span[1] > spans[last]![1])) last = i;
  });
  return last;
}

function matchObject(self: Value, text: string, found: RegExpExecArray): PyObject {
  const made = new PyObject(MATCH);
  const spans = (found.indices ?? []).map((span) => span && ([span[0], span[1]] as const));
  const last = lastOf(spans);
  const named = Object.entries(groupNames(self)).find(([, at]) => at === last);
  made.names.set('string', given(self, text));
  made.names.set('re', self);
  made.names.set('pos', 0);
  made.names.set('endpos', text.length);
  made.names.set('lastindex', last ?? null);
  made.names.set('lastgroup', named?.[0] ?? null);
  made.names.set(
    '$groups',
    new PyList(
      [...found].map((each) =>
        (each as string | undefined) === undefined ? null : given(self, each),
      ),
    ),
  );
  made.names.set(
    '$spans',
    new PyList(spans.map((span) => (span ? tuple(...span) : tuple(-1, -1)))),
  );
  return made;
}

function textOf(self: Value | undefined, v: Value | undefined): string {
  const own = v instanceof PyObject ? (v.inner ?? v) : v;
  const bytes = own === undefined ? undefined : bytesOf(own);
  const wanted =
    self === undefined ? undefined : patterns(self).get('pattern') instanceof Uint8Array;
  if (typeof own === 'string') {
    if (wanted === true) throw typeError('cannot use a bytes pattern on a string-like object');
    return own;
  }
  if (bytes === undefined)
    throw typeError(`expected string or bytes-like object, got '${typeOf(v ?? null).name}'`);
  if (wanted === false) throw typeError('cannot use a string pattern on a bytes-like object');
  return latinText(bytes);
}

type Span = readonly (Value | undefined)[];
const spanOf = ([from, to]: Span, named: Keywords): Span => [
  from ?? named.get('pos'),
  to ?? named.get('endpos'),
];

function once(
  self: Value,
  text: Value | undefined,
  mode: 'search' | 'match' | 'fullmatch',
  [from, to]: Span = [],
): Value {
  const whole = textOf(self, text);
  const subject = typeof to === 'number' ? whole.slice(0, to) : whole;
  const regex = regexOf(self, mode, subject);
  if (typeof from === 'number') {
    if (from > subject.length) return null;
    regex.lastIndex = Math.max(0, from);
  }
  const found = regex.exec(subject);
  return found ? matchObject(self, subject, found) : null;
}

function all(self: Value, text: Value | undefined, [from, to]: Span = []): PyObject[] {
  const whole = textOf(self, text);
  const subject = typeof to === 'number' ? whole.slice(0, to) : whole;
  const regex = regexOf(self, 'search', subject);
  if (typeof from === 'number') regex.lastIndex = from;
  return [...subject.matchAll(regex)].map((found) => matchObject(self, subject, found));
}
const each = (matches: readonly Value[]) => new PyIterator('items', [...matches]);

function groupsOf(match: Value | undefined): readonly Value[] {
  const groups = match instanceof PyObject ? match.names.get('$groups') : undefined;
  if (groups instanceof PyList) return groups.items;
  throw typeError("cannot create 're.Match' instances");
}
const spansOf = (match: Value | undefined) =>
  ((match as PyObject).names.get('$spans') as PyList).items;

function groupAt(match: Value | undefined, at: Value | undefined): number {
  const groups = groupsOf(match);
  const pattern = (match as PyObject).names.get('re');
  const number = typeof at === 'string' ? groupNames(pattern)[at] : ((at ?? 0) as number);
  if (number === undefined || number >= groups.length) throw raised('IndexError', 'no such group');
  return number;
}

const PAIRS = /[\ud800-\udbff]/;

/** By characters, as programs count them. */
function shownSpan(match: Value | undefined, group: number): PyTuple {
  const span = spansOf(match)[group] as PyTuple;
  const text = (match as PyObject).names.get('string');
  if (typeof text !== 'string' || !PAIRS.test(text)) return span;
  return new PyTuple(
    (span.items as number[]).map((at) => (at < 0 ? at : Array.from(text.slice(0, at)).length)),
  );
}

function found(self: Value, text: Value | undefined, span?: Span): PyList {
  return new PyList(
    all(self, text, span).map((match) => {
      const groups = groupsOf(match);
      if (groups.length === 1) return groups[0]!;
      if (groups.length === 2) return groups[1] ?? given(self, '');
      return new PyTuple(groups.slice(1).map((group) => group ?? given(self, '')));
    }),
  );
}

function cut(self: Value, text: Value | undefined, most: number): PyList {
  const subject = textOf(self, text);
  const parts: Value[] = [];
  let at = 0;
  for (const match of all(self, text).slice(0, most || undefined)) {
    const [from, to] = (spansOf(match)[0] as PyTuple).items as [number, number];
    parts.push(given(self, subject.slice(at, from)), ...groupsOf(match).slice(1));
    at = to;
  }
  return new PyList([...parts, given(self, subject.slice(at))]);
}

function* replaced(
  vm: Vm,
  self: Value,
  by: Value,
  text: Value | undefined,
  most: number,
): Sys<PyTuple> {
  const subject = textOf(self, text);
  let out = '';
  let at = 0;
  const matches = all(self, text).slice(0, most || undefined);
  for (const match of matches) {
    const [from, to] = (spansOf(match)[0] as PyTuple).items as [number, number];
    const template =
      typeof by === 'string' ? by : by instanceof Uint8Array ? latinText(by) : undefined;
    const value =
      template === undefined ? textOf(self, yield* vm.call(by, [match])) : expand(match, template);
    out += subject.slice(at, from) + value;
    at = to;
  }
  return tuple(given(self, out + subject.slice(at)), matches.length);
}

function expand(match: PyObject, by: string): string {
  return by.replace(
    /\\(?:g<(\w+)>|(\d{1,2})|(.))/g,
    (_all, name?: string, digits?: string, c?: string) => {
      if (c !== undefined) return { n: '\n', t: '\t', r: '\r', '\\': '\\' }[c] ?? `\\${c}`;
      const key = digits ?? name!;
      const group = groupsOf(match)[groupAt(match, /^\d+$/.test(key) ? Number(key) : key)] ?? '';
      return group instanceof Uint8Array ? latinText(group) : (group as string);
    },
  );
}

define(
  PATTERN,
  {
    search: (_vm, [self, text, ...span], named) => once(self!, text, 'search', spanOf(span, named)),
    match: (_vm, [self, text, ...span], named) => once(self!, text, 'match', spanOf(span, named)),
    fullmatch: (_vm, [self, text, ...span], named) =>
      once(self!, text, 'fullmatch', spanOf(span, named)),
    findall: (_vm, [self, text, ...span], named) => found(self!, text, spanOf(span, named)),
    finditer: (_vm, [self, text, ...span], named) => each(all(self!, text, spanOf(span, named))),
    split: (_vm, [self, text, most], named) =>
      cut(self!, text, flag(most ?? named.get('maxsplit'))),
  },
  {
    *sub(vm, [self, by, text, most], named) {
      const count = flag(most ?? named.get('count'));
      return (yield* replaced(vm, self!, by!, text, count)).items[0]!;
    },
    subn: (vm, [self, by, text, most], named) =>
      replaced(vm, self!, by!, text, flag(most ?? named.get('count'))),
  },
);
const FLAG_NAMES: readonly (readonly [number, string])[] = [
  [2, 're.IGNORECASE'],
  [8, 're.MULTILINE'],
  [16, 're.DOTALL'],
  [64, 're.VERBOSE'],
];
define(
  PATTERN,
  {},
  {
    *__repr__(vm, [self]) {
      const { names } = self as PyObject;
      const set = names.get('flags') as number;
      const shown = FLAG_NAMES.flatMap(([bit, name]) => (set & bit ? [name] : []));
      const more = shown.length > 0 ? `, ${shown.join('|')}` : '';
      return `re.compile(${yield* repr(vm, names.get('pattern')!)}${more})`;
    },
  },
);
define(
  MATCH,
  {},
  {
    *__repr__(vm, [self]) {
      const text = yield* repr(vm, groupsOf(self)[0]!);
      const [from, to] = shownSpan(self, 0).items as [number, number];
      return `<re.Match object; span=(${from}, ${to}), match=${text}>`;
    },
  },
);
define(MATCH, {
  group: (_vm, [self, ...which]) => {
    const values = (which.length === 0 ? [0] : which).map(
      (at) => groupsOf(self)[groupAt(self, at)]!,
    );
    return values.length === 1 ? values[0]! : new PyTuple(values);
  },
  __getitem__: (_vm, [self, at]) => groupsOf(self)[groupAt(self, at)]!,
  groups: (_vm, [self, fallback], named) => {
    const other = fallback ?? named.get('default') ?? null;
    return new PyTuple(
      groupsOf(self)
        .slice(1)
        .map((group) => group ?? other),
    );
  },
  expand: (_vm, [self, template]) => expand(self as PyObject, template as string),
  groupdict: (_vm, [self, fallback], options) => {
    const other = fallback ?? options.get('default') ?? null;
    const pattern = (self as PyObject).names.get('re');
    const entries = Object.entries(groupNames(pattern)).map(
      ([name, at]) => [name, groupsOf(self)[at] ?? other] as const,
    );
    return dictOf(entries);
  },
  start: (_vm, [self, at]) => shownSpan(self, groupAt(self, at)).items[0]!,
  end: (_vm, [self, at]) => shownSpan(self, groupAt(self, at)).items[1]!,
  span: (_vm, [self, at]) => shownSpan(self, groupAt(self, at)),
});

const made = (p: Value | undefined, flags: Value | undefined, named: Keywords) =>
  compiled(p!, flag(flags ?? named.get('flags')));
function reModule(): Names {
  return new Map<string, Value>([
    ['Pattern', PATTERN],
    ['Match', MATCH],
    ['error', ERROR],
    ...Object.entries(FLAGS),
    ['IGNORECASE', 2],
    ['MULTILINE', 8],
    ['DOTALL', 16],
    ['VERBOSE', 64],
    ['ASCII', 256],
    ['A', 256],
    ['UNICODE', 32],
    ['U', 32],
    ['LOCALE', 4],
    ['L', 4],
    ['NOFLAG', 0],
    ...natives(
      {
        compile: (_vm, [p, flags], named) => made(p, flags, named),
        search: (_vm, [p, text, flags], named) => once(made(p, flags, named), text, 'search'),
        match: (_vm, [p, text, flags], named) => once(made(p, flags, named), text, 'match'),
        fullmatch: (_vm, [p, text, flags], named) => once(made(p, flags, named), text, 'fullmatch'),
        findall: (_vm, [p, text, flags], named) => found(made(p, flags, named), text),
        finditer: (_vm, [p, text, flags], named) => each(all(made(p, flags, named), text)),
        split: (_vm, [p, text, most, flags], named) =>
          cut(made(p, flags, named), text, flag(most ?? named.get('maxsplit'))),
        escape: (_vm, [text]) => {
          const escaped = textOf(undefined, text).replace(/[\\^$.|?*+()[\]{}\-&~#\s]/g, '\\$&');
          return text instanceof Uint8Array ? encodeUtf8(escaped) : escaped;
        },
        purge: () => null,
      },
      {
        *sub(vm, args, named) {
          const [p, by, text, most, flags] = ['pattern', 'repl', 'string', 'count', 'flags'].map(
            (name, i) => args[i] ?? named.get(name),
          );
          const self = made(p, flags, named);
          return (yield* replaced(vm, self, by!, text, flag(most ?? named.get('count')))).items[0]!;
        },
        subn: (vm, [p, by, text, most, flags], named) =>
          replaced(vm, made(p, flags, named), by!, text, flag(most ?? named.get('count'))),
      },
    ),
  ]);
}
NATIVE_MODULES.set('re', reModule);
