/** Methods of str and bytes (`Objects/unicodeobject.c`, `bytesobject.c`). */
import {
  bytesOfText,
  checkBuffer,
  checkReplace,
  checkText,
  concatBytes,
  countIn,
  joinChecked,
  wordTable,
} from '../../lib/base/index.ts';
import { hexOf, latinText } from './bytes-text.ts';
import { decodeText, encodeText } from './encodings.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { getAttribute, isWork } from './attributes.ts';
import { formatText } from './format.ts';
import { collect, isRaised } from './iteration.ts';
import { byteOf, item, quickItem } from './operators.ts';
import { setItem } from './keys.ts';
import { asIndex } from './text.ts';
import {
  BYTEARRAY,
  BYTES,
  STR,
  bytesOf,
  define,
  plain,
  raised,
  typeError,
  typeOf,
  valueError,
} from './classes.ts';
import {
  PyByteArray,
  PyDict,
  PyList,
  PyTuple,
  type Keywords,
  type Native,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

function text(given: Value | undefined): string {
  const v = plain(given ?? null);
  if (typeof v === 'string') return v;
  throw typeError(`must be str, not ${typeOf(v).name}`);
}

const optional = (v: Value | undefined, fallback: number) =>
  v === undefined || v === null ? fallback : asIndex(v)!;

const PAIRS = /[\ud800-\udbff]/;
/** How many characters a text has up to there. */
const charactersTo = (text: string, at: number): number =>
  PAIRS.test(text) ? Array.from(text.slice(0, at)).length : at;
const lengthOf = (text: string): number => charactersTo(text, text.length);

function clip(self: string, args: readonly Value[]): readonly [string, number] {
  if (PAIRS.test(self)) {
    const all = [...self];
    const first = bound(optional(args[2], 0), all.length);
    return [all.slice(first, bound(optional(args[3], all.length), all.length)).join(''), first];
  }
  const from = bound(optional(args[2], 0), self.length);
  const to = bound(optional(args[3], self.length), self.length);
  return [self.slice(from, to), from];
}
const bound = (at: number, length: number) =>
  at < 0 ? Math.max(0, at + length) : Math.min(at, length);

function strip(self: string, chars: Value | undefined, left: boolean, right: boolean): string {
  const set = typeof chars === 'string' ? chars : undefined;
  const gone = (c: string) => (set === undefined ? /\s/.test(c) : set.includes(c));
  let from = 0;
  let to = self.length;
  while (left && from < to && gone(self[from]!)) from++;
  while (right && to > from && gone(self[to - 1]!)) to--;
  return self.slice(from, to);
}

function split(self: string, args: readonly Value[], named: Keywords): Value[] {
  const separator = args[1] ?? named.get('sep') ?? null;
  const most = optional(args[2] ?? named.get('maxsplit'), -1);
  if (separator === null) {
    const words: string[] = [];
    let rest = self.trimStart();
    while (rest !== '') {
      if (most >= 0 && words.length === most) return [...words, rest.trimEnd()];
      const word = /^\S+/.exec(rest)![0];
      words.push(word);
      rest = rest.slice(word.length).trimStart();
    }
    return words;
  }
  if (separator === '') throw valueError('empty separator');
  if (typeof separator !== 'string')
    throw typeError(`must be str or None, not ${typeOf(separator).name}`);
  const parts = self.split(separator);
  if (most < 0 || parts.length <= most + 1) return parts;
  return [...parts.slice(0, most), parts.slice(most).join(separator as string)];
}

function rsplit(self: string, args: readonly Value[], named: Keywords): Value[] {
  const separator = args[1] ?? named.get('sep') ?? null;
  const most = optional(args[2] ?? named.get('maxsplit'), -1);
  const parts = split(self, [self, separator], new Map()) as string[];
  if (most < 0 || parts.length <= most + 1) return parts;
  if (separator === null) {
    const tail = parts.slice(parts.length - most);
    const cut = self.trimEnd().lastIndexOf(tail[0] ?? '');
    return [self.slice(0, cut).trimEnd(), ...tail];
  }
  const head = parts.slice(0, parts.length - most).join(separator as string);
  return [head, ...parts.slice(parts.length - most)];
}

function starts(self: string, what: Value, end: boolean): boolean {
  const name = end ? 'endswith' : 'startswith';
  for (const one of what instanceof PyTuple ? what.items : [what]) {
    if (typeof one !== 'string')
      throw typeError(
        what instanceof PyTuple
          ? `tuple for ${name} must only contain str, not ${typeOf(one).name}`
          : `${name} first arg must be str or a tuple of str, not ${typeOf(one).name}`,
      );
    if (end ? self.endsWith(one) : self.startsWith(one)) return true;
  }
  return false;
}

function padded(self: string, args: readonly Value[], side: -1 | 0 | 1): string {
  const lack = asIndex(args[1]!)! - lengthOf(self);
  if (lack <= 0) return self;
  checkText(self.length + lack);
  const fill = args[2] ?? ' ';
  if (typeof fill !== 'string')
    throw typeError(`The fill character must be a unicode character, not ${typeOf(fill).name}`);
  if (lengthOf(fill) !== 1)
    throw typeError('The fill character must be exactly one character long');
  // CPython gives the odd one to the left side if the width is odd.
  const half = Math.floor(lack / 2) + (lack & (lack + lengthOf(self)) & 1);
  const left = side < 0 ? lack : side > 0 ? 0 : half;
  return fill.repeat(left) + self + fill.repeat(lack - left);
}

const title = (s: string) =>
  s.replace(/\p{L}+/gu, (word) => word[0]!.toUpperCase() + word.slice(1).toLowerCase());

function parted(self: string, mark: string, last: boolean): PyTuple {
  if (mark === '') throw valueError('empty separator');
  const at = last ? self.lastIndexOf(mark) : self.indexOf(mark);
  if (at < 0) return new PyTuple(last ? ['', '', self] : [self, '', '']);
  return new PyTuple([self.slice(0, at), mark, self.slice(at + mark.length)]);
}

function found(args: readonly Value[], last: boolean): number {
  const [part, from] = clip(text(args[0]), args);
  const at = last ? part.lastIndexOf(text(args[1])) : part.indexOf(text(args[1]));
  return at < 0 ? -1 : charactersTo(part, at) + from;
}

function indexed(args: readonly Value[], last: boolean): number {
  const at = found(args, last);
  if (at < 0) throw valueError('substring not found');
  return at;
}

const test =
  (pattern: RegExp): Native =>
  (_vm, [self]) =>
    pattern.test(text(self));

/** Tabs lead to the next column that is a multiple of `size`. */
function tabbed(self: string, size: number): string {
  let column = 0;
  checkText(self.length + countIn(self, '\t') * size);
  return self.replace(/[^]/g, (c) => {
    if (c !== '\t') {
      column = c === '\n' || c === '\r' ? 0 : column + 1;
      return c;
    }
    const gap = size > 0 ? size - (column % size) : 0;
    column += gap;
    return ' '.repeat(gap);
  });
}

const CASES: Record<string, Native> = wordTable({
  upper: (_vm, [self]) => text(self).toUpperCase(),
  lower: (_vm, [self]) => text(self).toLowerCase(),
  casefold: (_vm, [self]) => text(self).toLowerCase().replace(/ß/g, 'ss').replace(/ς/g, 'σ'),
  capitalize: (_vm, [self]) =>
    text(self).slice(0, 1).toUpperCase() + text(self).slice(1).toLowerCase(),
  title: (_vm, [self]) => title(text(self)),
  swapcase: (_vm, [self]) =>
    [...text(self)]
      .map((c) => (c === c.toUpperCase() ? c.toLowerCase() : c.toUpperCase()))
      .join(''),
  isdigit: test(/^\p{Nd}+$/u),
  isdecimal: test(/^\p{Nd}+$/u),
  isnumeric: test(/^\p{N}+$/u),
  isalpha: test(/^\p{L}+$/u),
  isalnum: test(/^[\p{L}\p{N}]+$/u),
  isspace: test(/^\s+$/),
  isupper: (_vm, [self]) => text(self) === text(self).toUpperCase() && /\p{L}/u.test(text(self)),
  islower: (_vm, [self]) => text(self) === text(self).toLowerCase() && /\p{L}/u.test(text(self)),
  istitle: (_vm, [self]) => text(self) === title(text(self)) && /\p{L}/u.test(text(self)),
  isidentifier: test(/^[\p{L}_][\p{L}\p{N}_]*$/u),
  isascii: (_vm, [self]) => [...text(self)].every((c) => c.charCodeAt(0) < 128),
  isprintable: test(/^[^\p{C}]*$/u),
});

/** What stands for a character: by its number, or all of them for `str.translate`. */
function* translated(vm: Vm, [self, table]: readonly Value[]): Sys<Value> {
  let out = '';
  for (const c of text(self)) {
    let to: Value;
    try {
      const quick = quickItem(table!, c.codePointAt(0)!);
      to = quick === undefined ? yield* item(vm, table!, c.codePointAt(0)!) : quick;
    } catch (error) {
      if (!isRaised(error, 'LookupError')) throw error;
      to = c;
    }
    if (to !== null) out += typeof to === 'number' ? String.fromCodePoint(to) : text(to);
    checkText(out.length);
  }
  return out;
}

function makeTable(args: readonly Value[]): Value {
  const [from, to, gone] = args;
  const made = new PyDict();
  if (to === undefined) {
    const given = plain(from ?? null);
    if (!(given instanceof PyDict))
      throw typeError('if you give only one argument to maketrans it must be a dict');
    for (const [key, value] of given.entries.values())
      setItem(made, typeof key === 'string' ? key.codePointAt(0)! : key, value);
    return made;
  }
  const left = [...text(from)];
  const right = [...text(to)];
  if (left.length !== right.length)
    throw valueError('the first two maketrans arguments must have equal length');
  left.forEach((c, i) => setItem(made, c.codePointAt(0)!, right[i]!.codePointAt(0)!));
  for (const c of gone === undefined ? '' : text(gone)) setItem(made, c.codePointAt(0)!, null);
  return made;
}

/* oxlint-disable no-control-regex -- these end lines too */
const LINES =
  /[^\r\n\v\f\x1c-\x1e\x85\u2028\u2029]*(?:\r\n|[\r\n\v\f\x1c-\x1e\x85\u2028\u2029])|[^\r\n\v\f\x1c-\x1e\x85\u2028\u2029]+/g;
const LINE_END = /(?:\r\n|[\r\n\v\f\x1c-\x1e\x85\u2028\u2029])$/;
/* oxlint-enable no-control-regex */
const PARTS: Record<string, Native> = wordTable({
  strip: (_vm, [self, chars]) => strip(text(self), chars, true, true),
  lstrip: (_vm, [self, chars]) => strip(text(self), chars, true, false),
  rstrip: (_vm, [self, chars]) => strip(text(self), chars, false, true),
  split: (_vm, args, named) => new PyList(split(text(args[0]), args, named)),
  rsplit: (_vm, args, named) => new PyList(rsplit(text(args[0]), args, named)),
  splitlines: (_vm, [self, keep], named) => {
    const lines = text(self).match(LINES) ?? [];
    const whole = Boolean(keep ?? named.get('keepends'));
    return new PyList(whole ? lines : lines.map((line) => line.replace(LINE_END, '')));
  },
  partition: (_vm, [self, mark]) => parted(text(self), text(mark), false),
  rpartition: (_vm, [self, mark]) => parted(text(self), text(mark), true),
  startswith: (_vm, args) => starts(clip(text(args[0]), args)[0], args[1]!, false),
  endswith: (_vm, args) => starts(clip(text(args[0]), args)[0], args[1]!, true),
  find: (_vm, args) => found(args, false),
  rfind: (_vm, args) => found(args, true),
  index: (_vm, args) => indexed(args, false),
  rindex: (_vm, args) => indexed(args, true),
  count: (_vm, args) => {
    const [part] = clip(text(args[0]), args);
    return text(args[1]) === '' ? lengthOf(part) + 1 : countIn(part, text(args[1]));
  },
  replace: (_vm, [self, from, to, most]) => {
    if (typeof from !== 'string' || typeof to !== 'string')
      throw typeError(
        `replace() argument ${typeof from === 'string' ? 2 : 1} must be str, not ${typeOf((typeof from === 'string' ? to : from) ?? null).name}`,
      );
    const count = optional(most, -1);
    checkReplace(text(self), from, count < 0 ? to : '');
    if (count >= 0) checkText(Math.min(count, text(self).length + 1) * to.length);
    const parts = text(self).split(from);
    if (count < 0 || parts.length <= count + 1) return parts.join(to);
    return [parts.slice(0, count + 1).join(to), ...parts.slice(count + 1)].join(from);
  },
  removeprefix: (_vm, [self, what]) =>
    text(self).startsWith(text(what)) ? text(self).slice(text(what).length) : text(self),
  removesuffix: (_vm, [self, what]) =>
    text(what) !== '' && text(self).endsWith(text(what))
      ? text(self).slice(0, -text(what).length)
      : text(self),
  ljust: (_vm, args) => padded(text(args[0]), args, 1),
  rjust: (_vm, args) => padded(text(args[0]), args, -1),
  center: (_vm, args) => padded(text(args[0]), args, 0),
  zfill: (_vm, [self, width]) => {
    const [, sign, digits] = /^([-+]?)([^]*)$/.exec(text(self))!;
    const size = asIndex(width!)! - sign!.length;
    checkText(size);
    return sign! + '0'.repeat(Math.max(0, size - lengthOf(digits!))) + digits!;
  },
  expandtabs: (_vm, [self, size]) => tabbed(text(self), optional(size, 8)),
  encode: (_vm, [self, encoding, errors], named) =>
    encodeText(text(self), [encoding, errors, named]),
});

function bytes(v: Value, i: number): Uint8Array {
  const own = bytesOf(v);
  if (own) return own;
  const found = typeOf(v).name;
  throw typeError(`sequence item ${i}: expected a bytes-like object, ${found} found`);
}

function* join(vm: Vm, [self, items]: readonly Value[]): Sys<Value> {
  if (typeof items === 'number' || items === null) throw typeError('can only join an iterable');
  const all = yield* collect(vm, items!);
  const parts = all.map((each, i) => {
    const part = plain(each);
    if (typeof part === 'string') return part;
    throw typeError(`sequence item ${i}: expected str instance, ${typeOf(each).name} found`);
  });
  return joinChecked(parts, text(self));
}

/** `.name[0]` behind a field of `'{}'.format`. */
function reach(vm: Vm) {
  return function* (value: Value, path: string): Sys<Value> {
    let at = value;
    for (const [, name, index] of path.matchAll(/\.(\w+)|\[([^\]]*)\]/g)) {
      if (name !== undefined) {
        const next = getAttribute(vm, at, name);
        at = isWork(next) ? yield* next : next;
      } else at = yield* anyItem(vm, at, /^\d+$/.test(index!) ? Number(index) : index!);
    }
    return at;
  };
}

function* anyItem(vm: Vm, self: Value, index: Value): Sys<Value> {
  if (self instanceof PyList || self instanceof PyTuple) return self.items[index as number] ?? null;
  return yield* item(vm, self, index);
}

define(
  STR,
  { ...CASES, ...PARTS, '@maketrans': (_vm, [, ...args]) => makeTable(args) },
  {
    join,
    translate: translated,
    *format_map(vm, [self, table]) {
      const names = new Map<string, Value>();
      for (const [, name] of text(self).matchAll(/\{(\w+)/g))
        names.set(name!, quickItem(table!, name!) ?? (yield* item(vm, table!, name!)));
      return yield* formatText(vm, text(self), [], names, reach(vm));
    },
    format: (vm, [self, ...args], named) => formatText(vm, text(self), args, named, reach(vm)),
  },
);

const latin = (v: Value | undefined): Value => {
  const bytes = v === undefined ? undefined : bytesOf(v);
  if (bytes) return latinText(bytes);
  return v instanceof PyTuple ? new PyTuple(v.items.map(latin)) : (v ?? null);
};
const unlatin = (v: Value): Value => {
  if (typeof v === 'string') return bytesOfText(v);
  if (v instanceof PyList) return new PyList(v.items.map(unlatin));
  return v instanceof PyTuple ? new PyTuple(v.items.map(unlatin)) : v;
};
const BOTH = (
  'strip lstrip rstrip split rsplit splitlines partition rpartition startswith endswith find rfind ' +
  'index rindex count replace removeprefix removesuffix upper lower ljust rjust center isdigit ' +
  'isalpha isalnum isspace isupper islower istitle isascii title capitalize swapcase zfill expandtabs'
).split(' ');

const OF_BYTES: Record<string, Native> = {
  ...Object.fromEntries(
    BOTH.map((name): [string, Native] => [
      name,
      (vm, args, named) =>
        unlatin((PARTS[name] ?? CASES[name]!)(vm, args.map(latin), named) as Value),
    ]),
  ),
  decode: (vm, [self, encoding, errors], named) =>
    vm.note(decodeText(bytesOf(self!)!, [encoding, errors, named])),
  hex: (_vm, [self, separator, size]) => {
    const hex = hexOf(bytesOf(self!)!);
    if (typeof separator !== 'string') return hex;
    const group = 2 * Math.abs(optional(size, 1));
    const lead = hex.length % group;
    const parts = hex.slice(lead).match(new RegExp(`.{${group}}`, 'g')) ?? [];
    return [...(lead > 0 ? [hex.slice(0, lead)] : []), ...parts].join(separator);
  },
  '@fromhex': (_vm, [, hex]) => {
    const bare = text(hex).replace(/\s/g, '');
    const wrong = /^(?:[\da-fA-F]{2})*/.exec(bare)![0].length;
    if (wrong < bare.length)
      throw valueError(`non-hexadecimal number found in fromhex() arg at position ${wrong}`);
    return Uint8Array.from(bare.match(/../g) ?? [], (pair) => parseInt(pair, 16));
  },
  translate: (_vm, [self, table, gone]) => {
    const left = gone === undefined ? undefined : bytesOf(gone);
    const to = table === null || table === undefined ? undefined : bytesOf(table);
    return bytesOf(self!)!
      .filter((byte) => !left?.includes(byte))
      .map((byte) => to?.[byte] ?? byte);
  },
  '@maketrans': (_vm, [, from, to]) => {
    const table = Uint8Array.from({ length: 256 }, (_, i) => i);
    bytesOf(from!)!.forEach((byte, i) => (table[byte] = bytesOf(to!)![i]!));
    return table;
  },
};
function* joinedBytes(vm: Vm, [self, items]: readonly Value[]): Sys<Value> {
  const all = yield* collect(vm, items!);
  const between = bytesOf(self!)!;
  const parts = all.flatMap((each, i) => (i === 0 ? [bytes(each, i)] : [between, bytes(each, i)]));
  checkBuffer(parts.reduce((sum, part) => sum + part.length, 0));
  return concatBytes(parts);
}
define(BYTES, OF_BYTES, { join: joinedBytes });

/** The same give arrays of bytes where they are called on one. */
const alike = (v: Value): Value => {
  if (v instanceof Uint8Array) return new PyByteArray(v.slice());
  if (v instanceof PyList) return new PyList(v.items.map(alike));
  return v instanceof PyTuple ? new PyTuple(v.items.map(alike)) : v;
};
const array = (v: Value | undefined) => v as PyByteArray;
const items = (v: Value | undefined) => array(v).items;
BYTEARRAY.names.set('__hash__', null);
define(
  BYTEARRAY,
  {
    ...Object.fromEntries(
      Object.entries(OF_BYTES).map(([name, run]): [string, Native] => [
        name,
        (vm, args, named) => alike(run(vm, args, named) as Value),
      ]),
    ),
    append: (_vm, [self, value]) => {
      array(self).splice(items(self).length, 0, [byteOf(value!)]);
      return null;
    },
    insert: (_vm, [self, at, value]) => {
      array(self).splice(bound(asIndex(at!)!, items(self).length), 0, [byteOf(value!)]);
      return null;
    },
    pop: (_vm, [self, at]) => {
      const all = items(self);
      if (all.length === 0) throw raised('IndexError', 'pop from empty bytearray');
      const index = optional(at, -1);
      const byte = all.at(index);
      if (byte === undefined) throw raised('IndexError', 'pop index out of range');
      array(self).splice(bound(index, all.length), 1);
      return byte;
    },
    remove: (_vm, [self, value]) => {
      const at = items(self).indexOf(byteOf(value!));
      if (at < 0) throw valueError('value not found in bytearray');
      array(self).splice(at, 1);
      return null;
    },
    reverse: (_vm, [self]) => {
      items(self).reverse();
      return null;
    },
    clear: (_vm, [self]) => {
      array(self).items = new Uint8Array(0);
      return null;
    },
    copy: (_vm, [self]) => new PyByteArray(items(self).slice()),
  },
  {
    *join(vm, args) {
      return alike(yield* joinedBytes(vm, args));
    },
    *extend(vm, [self, more]) {
      const added = bytesOf(more!) ?? (yield* collect(vm, more!)).map(byteOf);
      array(self).splice(items(self).length, 0, added);
      vm.pace.allocate(added.length);
      return null;
    },
  },
);
