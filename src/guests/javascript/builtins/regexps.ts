/** RegExp (ECMA-262, 22.2) over the host's own matcher, and the methods of strings that take patterns. */
import { checkStringLength } from '../operators.ts';
import { LinearRegExp, checkEntries, memoized } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { nestsTooDeeply } from '../../interpreter/pattern-depth.ts';
import { textOf } from '../conversions.ts';
import { fail } from '../fault.ts';
import { arrayOf } from '../iteration.ts';
import { install, native, natives, protoFor, type } from '../realm.ts';
import { regExpError } from '../regexp-errors.ts';
import {
  JsIterator,
  JsObject,
  JsRegExp,
  Slot,
  isCallable,
  type JsArray,
  type Value,
} from '../values.ts';
import type { Vm } from '../vm.ts';

/** The compiled patterns of each set of flags. False for a pattern that nests too deeply. */
const compiled = memoized(64, (flags: string) =>
  memoized(512, (source: string) => !nestsTooDeeply(source) && new LinearRegExp(source, flags)),
);

/** The result is shared, so callers must be done with it before they yield. */
function hostOf(re: Pick<JsRegExp, 'source' | 'flags'>, flags = re.flags): RegExp {
  let regex: RegExp | false;
  try {
    regex = compiled(flags)(re.source);
  } catch {
    return fail('SyntaxError', regExpError(re.source, flags));
  }
  if (!regex)
    fail(
      'SyntaxError',
      `Invalid regular expression: /${re.source}/${re.flags}: Regular expression too large`,
    );
  regex.lastIndex = 0;
  return regex;
}

const lastIndexOf = (re: JsRegExp) => (re.props.get('lastIndex') as Slot).value as number;
function setLastIndex(re: JsRegExp, at: number): void {
  (re.props.get('lastIndex') as Slot).value = at;
}

function resultOf(vm: Vm, found: RegExpExecArray): JsArray {
  const made = arrayOf(vm, [...found]);
  made.props.set('index', found.index);
  made.props.set('input', found.input);
  made.props.set('groups', found.groups && groupsOf(found.groups));
  return made;
}

function groupsOf(groups: Readonly<Record<string, string>>): JsObject {
  const made = new JsObject(null);
  for (const [name, text] of Object.entries(groups)) made.props.set(name, text);
  return made;
}

/** One match, from `lastIndex` where the pattern goes on from there. */
function exec(re: JsRegExp, text: string): RegExpExecArray | null {
  const goesOn = /[gy]/.test(re.flags);
  const regex = hostOf(re);
  regex.lastIndex = goesOn ? lastIndexOf(re) : 0;
  const found = regex.exec(text);
  if (goesOn) setLastIndex(re, found ? regex.lastIndex : 0);
  return found;
}

function* patternOf(vm: Vm, what: Value, flags: string): Sys<JsRegExp> {
  if (what instanceof JsRegExp) return what;
  const source = what === undefined ? '(?:)' : yield* textOf(vm, what);
  return new JsRegExp(vm.realm.protos['RegExp']!, source, flags);
}

export const splitBy = (re: JsRegExp, text: string): Value[] =>
  text.split(hostOf(re, re.flags.replace(/[gy]/g, '')));

export function* matchIn(vm: Vm, text: string, what: Value): Sys<Value> {
  const re = yield* patternOf(vm, what, '');
  if (re.flags.includes('g')) {
    setLastIndex(re, 0);
    const all = text.match(hostOf(re));
    return all ? arrayOf(vm, [...all]) : null;
  }
  const found = exec(re, text);
  return found ? resultOf(vm, found) : null;
}

export function* matchAllIn(vm: Vm, text: string, what: Value): Sys<Value> {
  const re = yield* patternOf(vm, what, 'g');
  if (!re.flags.includes('g'))
    fail('TypeError', 'String.prototype.matchAll called with a non-global RegExp argument');
  const all = [...text.matchAll(hostOf(re))].map((found) => resultOf(vm, found));
  return new JsIterator(vm.realm.protos['Iterator']!, arrayOf(vm, all), 'items');
}

export function* searchIn(vm: Vm, text: string, what: Value): Sys<number> {
  return text.search(hostOf(yield* patternOf(vm, what, '')));
}

/** `$1`, `$<name>` and their like in what is put in. */
function expand(by: string, found: readonly string[], at: number, text: string, groups?: JsObject) {
  return by.replace(/\$(?:(\$)|(&)|(`)|(')|(\d{1,2})|<([^>]*)>)/g, (all, ...m: string[]) => {
    const [dollar, whole, before, after, number, name] = m;
    if (dollar !== undefined) return '$';
    if (whole !== undefined) return found[0]!;
    if (before !== undefined) return text.slice(0, at);
    if (after !== undefined) return text.slice(at + found[0]!.length);
    if (name !== undefined)
      return groups ? ((groups.props.get(name) as string | undefined) ?? '') : all;
    const index = Number(number);
    if (index > 0 && index < found.length) return found[index] ?? '';
    const first = Number(number![0]);
    return first > 0 && first < found.length ? (found[first] ?? '') + number!.slice(1) : all;
  });
}

interface Place {
  readonly at: number;
  readonly found: readonly string[];
  readonly groups?: JsObject;
}

function places(re: JsRegExp, text: string): Place[] {
  const toPlace = (found: RegExpExecArray): Place => ({
    at: found.index,
    found: [...found],
    ...(found.groups ? { groups: groupsOf(found.groups) } : {}),
  });
  if (re.flags.includes('g')) {
    setLastIndex(re, 0);
    const list: Place[] = [];
    for (const found of text.matchAll(hostOf(re))) checkEntries(list.push(toPlace(found)), 0);
    return list;
  }
  const found = exec(re, text);
  return found ? [toPlace(found)] : [];
}

function textPlaces(text: string, what: string, all: boolean): Place[] {
  const list: Place[] = [];
  for (let at = text.indexOf(what); at >= 0; at = text.indexOf(what, at + (what.length || 1))) {
    checkEntries(list.push({ at, found: [what] }), 0);
    if (!all || at >= text.length) break;
  }
  return list;
}

export function* replaceIn(vm: Vm, text: string, what: Value, by: Value, all: boolean): Sys<Value> {
  let list: Place[];
  if (what instanceof JsRegExp) {
    if (all && !what.flags.includes('g'))
      fail('TypeError', 'replaceAll must be called with a global RegExp');
    list = places(what, text);
  } else list = textPlaces(text, yield* textOf(vm, what), all);
  const pattern = isCallable(by) ? '' : yield* textOf(vm, by);
  let made = '';
  let last = 0;
  for (const { at, found, groups } of list) {
    made += text.slice(last, at);
    if (isCallable(by)) {
      const args = [...found, at, text, ...(groups ? [groups] : [])];
      made += yield* textOf(vm, yield* vm.call(by, undefined, args));
    } else made += expand(pattern, found, at, text, groups);
    checkStringLength(made.length);
    last = at + found[0]!.length;
  }
  return made + text.slice(last);
}

const regexOf = (v: Value): JsRegExp =>
  v instanceof JsRegExp ? v : fail('TypeError', 'Receiver is not a RegExp');
const flag = (letter: string) => (_vm: Vm, self: Value) => regexOf(self).flags.includes(letter);

const METHODS = natives(
  {
    'toString/0': (_vm, self) => `/${regexOf(self).source}/${regexOf(self).flags}`,
    'get source/0': (_vm, self) => (self instanceof JsRegExp ? self.source : '(?:)'),
    'get flags/0': (_vm, self) => (self instanceof JsRegExp ? self.flags : ''),
    'get global/0': flag('g'),
    'get ignoreCase/0': flag('i'),
    'get multiline/0': flag('m'),
    'get sticky/0': flag('y'),
    'get unicode/0': flag('u'),
    'get dotAll/0': flag('s'),
  },
  {
    *'exec/1'(vm, self, [v]) {
      const found = exec(regexOf(self), yield* textOf(vm, v));
      return found ? resultOf(vm, found) : null;
    },
    *'test/1'(vm, self, [v]) {
      return exec(regexOf(self), yield* textOf(vm, v)) !== null;
    },
  },
);

function* makeRegExp(
  vm: Vm,
  _self: Value,
  [pattern, flags]: readonly Value[],
  newTarget: JsObject | undefined,
): Sys<Value> {
  const isPattern = pattern instanceof JsRegExp;
  const source = isPattern
    ? pattern.source
    : pattern === undefined
      ? ''
      : yield* textOf(vm, pattern);
  const letters = flags === undefined ? (isPattern ? pattern.flags : '') : yield* textOf(vm, flags);
  // The error quotes the pattern and the flags as they were given.
  hostOf({ source, flags: letters });
  return new JsRegExp(
    protoFor(vm, newTarget, 'RegExp'),
    source === '' ? '(?:)' : source.replace(/(\\.)|\//g, (all, escaped) => (escaped ? all : '\\/')),
    [...letters].sort().join(''),
  );
}

export function installRegExps(vm: Vm): void {
  type(vm, native('RegExp', 2, makeRegExp, true, true));
  install(vm, vm.realm.protos['RegExp']!, METHODS);
}
