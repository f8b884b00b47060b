/** String (ECMA-262, 22.1). Text is the host's own; patterns are in regexps.ts. */
import { checkStringLength, joined } from '../operators.ts';
import { checkItems, wordTable } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { tail } from '../calls.ts';
import { numberOf, textOf, toObject, toText } from '../conversions.ts';
import { fail } from '../fault.ts';
import { arrayOf } from '../iteration.ts';
import { defineHidden, get } from '../properties.ts';
import { functionOf, install, native, natives, protoFor, type } from '../realm.ts';
import { JsBox, JsIterator, JsObject, JsRegExp, type Run, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';
import { matchAllIn, matchIn, replaceIn, searchIn, splitBy } from './regexps.ts';

function selfText(v: Value, name: string): string {
  if (typeof v === 'string') return v;
  if (v instanceof JsBox && typeof v.value === 'string') return v.value;
  if (v === undefined || v === null)
    fail('TypeError', `String.prototype.${name} called on null or undefined`);
  return v instanceof JsObject ? '[object Object]' : toText(v);
}

/** A method of the host's strings: its arguments are numbers, or text where `texts` says so. */
type HostMethod = (this: string, ...args: unknown[]) => Value;
const host = (name: string): HostMethod =>
  (String.prototype as unknown as Record<string, HostMethod>)[name]!;

function* argument(vm: Vm, v: Value, isText: boolean): Sys<unknown> {
  if (v === undefined) return undefined;
  return isText ? yield* textOf(vm, v) : yield* numberOf(vm, v);
}

/** t: text, n: number */
const HOST: Readonly<Record<string, string>> = wordTable({
  at: 'n',
  charAt: 'n',
  charCodeAt: 'n',
  codePointAt: 'n',
  endsWith: 'tn',
  includes: 'tn',
  indexOf: 'tn',
  lastIndexOf: 'tn',
  slice: 'nn',
  startsWith: 'tn',
  substr: 'nn',
  substring: 'nn',
  toLowerCase: '',
  toUpperCase: '',
  trim: '',
  trimEnd: '',
  trimStart: '',
});

function viaHost(name: string, shape: string): Run {
  const method = host(name);
  return (vm, self, args) => {
    const text = selfText(self, name);
    const ready = [...shape].every((kind, i) => {
      const v = args[i];
      return v === undefined || typeof v === (kind === 't' ? 'string' : 'number');
    });
    if (ready) return method.call(text, ...args.slice(0, shape.length));
    if (args[0] instanceof JsRegExp)
      fail(
        'TypeError',
        `First argument to String.prototype.${name} must not be a regular expression`,
      );
    return tail(vm, slow(vm, text, method, shape, args));
  };
}

function* slow(
  vm: Vm,
  text: string,
  method: HostMethod,
  shape: string,
  args: readonly Value[],
): Sys<Value> {
  const made: unknown[] = [];
  for (let i = 0; i < Math.min(shape.length, args.length); i++)
    made.push(yield* argument(vm, args[i], shape[i] === 't'));
  return method.call(text, ...made);
}

function* pad(vm: Vm, self: Value, args: readonly Value[], atStart: boolean): Sys<Value> {
  const text = selfText(self, atStart ? 'padStart' : 'padEnd');
  const length = yield* numberOf(vm, args[0]);
  checkStringLength(length);
  const fill = args[1] === undefined ? ' ' : yield* textOf(vm, args[1]);
  return atStart ? text.padStart(length, fill) : text.padEnd(length, fill);
}

const METHODS = natives(
  {
    'toString/0': (_vm, self) => selfText(self, 'toString'),
    'valueOf/0': (_vm, self) => selfText(self, 'valueOf'),
    'toLocaleLowerCase/0': (_vm, self) => selfText(self, 'toLocaleLowerCase').toLowerCase(),
    'toLocaleUpperCase/0': (_vm, self) => selfText(self, 'toLocaleUpperCase').toUpperCase(),
    '@@iterator/0': (vm, self) =>
      new JsIterator(vm.realm.protos['Iterator']!, selfText(self, 'Symbol.iterator'), 'items'),
  },
  {
    *'normalize/0'(vm, self, [v]) {
      const text = selfText(self, 'normalize');
      const form = v === undefined ? 'NFC' : yield* textOf(vm, v);
      if (/^NFK?[CD]$/.test(form)) return text.normalize(form);
      const forms = 'NFC, NFD, NFKC, NFKD';
      return fail('RangeError', `The normalization form should be one of ${forms}.`);
    },
    *'concat/1'(vm, self, args) {
      let text = selfText(self, 'concat');
      for (const each of args) text = joined(text, yield* textOf(vm, each));
      return text;
    },
    *'repeat/1'(vm, self, [count]) {
      const text = selfText(self, 'repeat');
      const times = yield* numberOf(vm, count);
      if (times < 0 || times === Infinity)
        fail('RangeError', `Invalid count value: ${String(count)}`);
      checkStringLength(text.length * times);
      return text.repeat(times);
    },
    'padStart/2': (vm, self, args) => pad(vm, self, args, true),
    'padEnd/2': (vm, self, args) => pad(vm, self, args, false),
    *'localeCompare/1'(vm, self, [other]) {
      return compareTexts(selfText(self, 'localeCompare'), yield* textOf(vm, other));
    },
    *'split/2'(vm, self, [by, limit]) {
      const text = selfText(self, 'split');
      const most = limit === undefined ? Infinity : yield* numberOf(vm, limit);
      const mark = by instanceof JsRegExp || by === undefined ? by : yield* textOf(vm, by);
      if (mark === '') checkItems(Math.min(text.length, most));
      const parts =
        mark instanceof JsRegExp
          ? splitBy(mark, text)
          : mark === undefined
            ? [text]
            : text.split(mark);
      return arrayOf(vm, parts.length > most ? parts.slice(0, most) : parts);
    },
    *'replace/2'(vm, self, [what, by]) {
      return yield* replaceIn(vm, selfText(self, 'replace'), what, by, false);
    },
    *'replaceAll/2'(vm, self, [what, by]) {
      return yield* replaceIn(vm, selfText(self, 'replaceAll'), what, by, true);
    },
    *'match/1'(vm, self, [what]) {
      return yield* matchIn(vm, selfText(self, 'match'), what);
    },
    *'matchAll/1'(vm, self, [what]) {
      return yield* matchAllIn(vm, selfText(self, 'matchAll'), what);
    },
    *'search/1'(vm, self, [what]) {
      return yield* searchIn(vm, selfText(self, 'search'), what);
    },
  },
);

/** The order of English: letters before their case, and accents after all else. */
export function compareTexts(a: string, b: string): number {
  const plain = (text: string) => text.normalize('NFD').replace(/\p{M}/gu, '');
  const levels = [
    (text: string) => rank(plain(text).toLowerCase()),
    (text: string) => text.normalize('NFD').toLowerCase(),
    // Small letters come first.
    (text: string) => text.replace(/\p{L}/gu, (c) => (c === c.toLowerCase() ? '0' : '1')),
  ];
  for (const level of levels) {
    const x = level(a);
    const y = level(b);
    if (x !== y) return x < y ? -1 : 1;
  }
  return 0;
}

/** Spaces and signs come before digits, and those before letters. */
const rank = (text: string) =>
  text.replace(/[^\p{L}]/gu, (c) => (/\d/.test(c) ? `\u0001${c}` : `\u0000${c}`));

const STATICS = natives(
  {
    'fromCharCode/1': (_vm, _self, args) =>
      args.map((n) => String.fromCharCode(Number(n))).join(''),
    'fromCodePoint/1': (_vm, _self, args) => {
      const wrong = args.find(
        (n) => !(Number.isInteger(n) && Number(n) >= 0 && Number(n) <= 0x10ffff),
      );
      if (args.includes(undefined) || wrong !== undefined)
        fail('RangeError', `Invalid code point ${String(wrong)}`);
      return args.map((n) => String.fromCodePoint(Number(n))).join('');
    },
  },
  {
    *'raw/1'(vm, _self, [strings, ...values]) {
      const parts = toObject(vm, yield* vm.get(toObject(vm, strings), 'raw'));
      const count = Number(get(vm, parts, 'length'));
      let text = '';
      for (let i = 0; i < count; i++) {
        text += String(get(vm, parts, String(i)) as string);
        if (i + 1 < count && i < values.length) text += yield* textOf(vm, values[i]);
      }
      return text;
    },
  },
);

function* makeString(
  vm: Vm,
  _self: Value,
  args: readonly Value[],
  newTarget?: JsObject,
): Sys<Value> {
  const [v] = args;
  const text =
    typeof v === 'symbol' && !newTarget
      ? v.toString()
      : args.length === 0
        ? ''
        : yield* textOf(vm, v);
  return newTarget ? new JsBox(protoFor(vm, newTarget, 'String'), text) : text;
}

export function installStrings(vm: Vm): void {
  install(vm, type(vm, native('String', 1, makeString, true, true)), STATICS);
  const proto = vm.realm.protos['String']!;
  install(vm, proto, METHODS);
  for (const made of HOST_METHODS) defineHidden(proto, made.name, functionOf(vm, made));
  for (const [old, now] of [
    ['trimLeft', 'trimStart'],
    ['trimRight', 'trimEnd'],
  ] as const)
    defineHidden(proto, old, get(vm, proto, now));
}
const HOST_METHODS = Object.entries(HOST).map(([name, shape]) =>
  native(name, Math.min(1, shape.length), viaHost(name, shape)),
);
