/** Texts of values: `repr`, `str`, and how CPython writes numbers and quotes (`Objects/*object.c`). */
import { HUGE_LENGTH, checkHugeArgument } from '../interpreter/heap.ts';
import { TextParts } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { special } from './attributes.ts';
import { escaped, latinText } from './bytes-text.ts';
import { askNow } from './asking.ts';
import { argsOf } from './calling.ts';
import { itemsOf } from './iteration.ts';
import { membersOf } from './set-order.ts';
import { exceptionType, BASE_EXCEPTION, plain, typeError, typeOf } from './classes.ts';
import {
  PyBuiltin,
  PyByteArray,
  PyClass,
  PyComplex,
  PyDict,
  PyFloat,
  PyFunction,
  PyGenerator,
  PyIterator,
  PyList,
  PyMethod,
  PyModule,
  PyObject,
  PyRange,
  PySet,
  PySingleton,
  PySlice,
  PyTuple,
  PyView,
  isSubclass,
  lookup,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

/** Values within values, before it is given up as CPython does. */

export function floatText(x: number): string {
  if (Number.isNaN(x)) return 'nan';
  if (!Number.isFinite(x)) return x > 0 ? 'inf' : '-inf';
  if (Object.is(x, -0)) return '-0.0';
  const [digits, power] = x.toExponential().split('e') as [string, string];
  const exponent = Number(power);
  if (exponent >= 16 || exponent < -4) {
    const size = String(Math.abs(exponent)).padStart(2, '0');
    return `${digits}e${exponent < 0 ? '-' : '+'}${size}`;
  }
  const text =
    exponent < 0
      ? x.toFixed(Math.min(100, digits.replace(/^-?\d\.?/, '').length - exponent))
      : String(x);
  return text.includes('.') ? text : `${text}.0`;
}

function complexText({ re, im }: PyComplex): string {
  const part = (x: number) => floatText(x).replace(/\.0$/, '');
  const sign = im < 0 || Object.is(im, -0) ? '' : '+';
  return re === 0 && !Object.is(re, -0) ? `${part(im)}j` : `(${part(re)}${sign}${part(im)}j)`;
}

export function quoted(text: string): string {
  if (text.length > HUGE_LENGTH) checkHugeArgument('repr');
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  // oxlint-disable-next-line no-control-regex -- these are what must be escaped
  const body = text.replace(/[\\'"\x00-\x1f\x7f-\xa0\xad]/g, (c) => {
    if (c === '\\') return '\\\\';
    if (c === quote) return `\\${c}`;
    if (c === "'" || c === '"') return c;
    if (c === '\n') return '\\n';
    if (c === '\r') return '\\r';
    if (c === '\t') return '\\t';
    return escaped(c);
  });
  return quote + body.replace(/(?! )[\p{C}\p{Z}]/gu, escaped) + quote;
}

export function bytesText(bytes: Uint8Array): string {
  if (bytes.length > HUGE_LENGTH) checkHugeArgument('repr');
  const text = latinText(bytes);
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  let out = '';
  for (const c of text) {
    const code = c.charCodeAt(0);
    if (c === '\\' || c === quote) out += `\\${c}`;
    else if (c === '\n') out += '\\n';
    else if (c === '\r') out += '\\r';
    else if (c === '\t') out += '\\t';
    else if (code < 32 || code > 126) out += escaped(c);
    else out += c;
  }
  return `b${quote}${out}${quote}`;
}

const TOO_DEEP = 'maximum recursion depth exceeded while getting the repr of an object';
const address = (vm: Vm, v: Value) => `0x${vm.idOf(v).toString(16)}`;

/** `around`: what it is a part of, which is not told again. */
export function* repr(vm: Vm, v: Value, around: readonly Value[] = []): Sys<string> {
  switch (typeof v) {
    case 'string':
      return quoted(v);
    case 'number':
    case 'bigint':
      return String(v);
    case 'boolean':
      return v ? 'True' : 'False';
  }
  if (v === null) return 'None';
  if (v instanceof PyFloat) return floatText(v.value);
  if (v instanceof PyComplex) return complexText(v);
  if (v instanceof PyByteArray) return `bytearray(${bytesText(v.items)})`;
  if (v instanceof Uint8Array) return bytesText(v);
  if (v instanceof PyObject) return yield* vm.within(reprObject(vm, v, around), TOO_DEEP);
  const ofMeta = v instanceof PyClass ? special(v, '__repr__') : undefined;
  if (ofMeta !== undefined) return (yield* vm.call(ofMeta, [])) as string;
  if (around.includes(v))
    return v instanceof PyList ? '[...]' : v instanceof PyDict ? '{...}' : '(...)';
  return yield* vm.within(reprInside(vm, v, [...around, v]), TOO_DEEP);
}

function* reprInside(vm: Vm, v: Value, inside: readonly Value[]): Sys<string> {
  if (v instanceof PyList) return `[${yield* reprs(vm, v.items, inside)}]`;
  if (v instanceof PyTuple)
    return `(${yield* reprs(vm, v.items, inside)}${v.items.length === 1 ? ',' : ''})`;
  if (v instanceof PyDict) return yield* reprDict(vm, v, inside);
  if (v instanceof PySet) {
    const text = v.entries.size > 0 ? `{${yield* reprs(vm, membersOf(v), inside)}}` : '';
    return v.frozen ? `frozenset(${text})` : text || 'set()';
  }
  if (v instanceof PyView) return `${v.kind}([${yield* reprs(vm, itemsOf(v)!, inside)}])`;
  if (v instanceof PySlice) return `slice(${yield* reprs(vm, [v.start, v.stop, v.step], inside)})`;
  return reprOther(vm, v);
}

function* reprs(vm: Vm, items: readonly Value[], around: readonly Value[]): Sys<string> {
  const texts = new TextParts(2);
  for (const item of items) texts.push(yield* repr(vm, item, around));
  return texts.list.join(', ');
}

function* reprDict(vm: Vm, dict: PyDict, around: readonly Value[]): Sys<string> {
  const texts = new TextParts(2);
  for (const [key, value] of dict.entries.values()) {
    const name = yield* repr(vm, key, around);
    texts.push(`${name}: ${yield* repr(vm, value, around)}`);
  }
  return `{${texts.list.join(', ')}}`;
}

function* reprObject(vm: Vm, v: PyObject, around: readonly Value[]): Sys<string> {
  const method = special(v, '__repr__');
  if (method !== undefined) {
    const text = plain(yield* vm.call(method, []));
    if (typeof text !== 'string')
      throw typeError(`__repr__ returned non-string (type ${typeOf(text).name})`);
    return text;
  }
  return yield* usualRepr(vm, v, around);
}

/** What it is where its class has no `__repr__`. */
export function* usualRepr(vm: Vm, v: Value, around: readonly Value[] = []): Sys<string> {
  if (v instanceof PyClass) return reprOther(vm, v);
  if (!(v instanceof PyObject)) return yield* repr(vm, v);
  if (v.inner !== undefined) return yield* repr(vm, v.inner, around);
  if (isSubclass(v.type, BASE_EXCEPTION)) {
    const args = argsOf(v);
    return `${v.type.name}(${yield* reprs(vm, args, around)})`;
  }
  const module = v.type.module === 'builtins' ? '' : `${v.type.module}.`;
  return `<${module}${qualified(v.type)} object at ${address(vm, v)}>`;
}

function qualified({ name, names }: PyClass): string {
  const whole = names.get('__qualname__');
  return typeof whole === 'string' && whole.endsWith(`.${name}`) ? whole : name;
}

function reprOther(vm: Vm, v: Value): string {
  if (v instanceof PyClass)
    return `<class '${v.module === 'builtins' ? '' : `${v.module}.`}${qualified(v)}'>`;
  if (v instanceof PyFunction) return `<function ${v.qualifiedName} at ${address(vm, v)}>`;
  if (v instanceof PyBuiltin) return `<built-in function ${v.name.replace(/^@/, '')}>`;
  if (v instanceof PyMethod) {
    const name = v.fn instanceof PyFunction || v.fn instanceof PyBuiltin ? v.fn.name : '?';
    const type = typeOf(v.self).name;
    if (v.fn instanceof PyFunction)
      return `<bound method ${v.fn.qualifiedName} of ${reprOther(vm, v.self)}>`;
    return `<built-in method ${name} of ${type} object at ${address(vm, v.self)}>`;
  }
  if (v instanceof PyModule) {
    const file = v.names.get('__file__');
    return `<module '${v.name}' ${typeof file === 'string' ? `from '${file}'` : '(built-in)'}>`;
  }
  if (v instanceof PyRange)
    return `range(${v.start}, ${v.stop}${v.step === 1 ? '' : `, ${v.step}`})`;
  if (v instanceof PySingleton) return v.name;
  if (v instanceof PyGenerator) return `<${typeOf(v).name} object ${v.name} at ${address(vm, v)}>`;
  if (v instanceof PyIterator) return `<${typeOf(v).name} object at ${address(vm, v)}>`;
  return `<${typeOf(v).name} object at ${address(vm, v)}>`;
}

/** Of what needs no Python code, and is met most; undefined for the rest. */
export function simpleStr(v: Value): string | undefined {
  if (typeof v === 'string') return v;
  if (typeof v === 'number') return `${v}`;
  return undefined;
}

export function* str(vm: Vm, v: Value): Sys<string> {
  const simple = simpleStr(v);
  if (simple !== undefined) return simple;
  if (!(v instanceof PyObject || v instanceof PyClass)) return yield* repr(vm, v);
  const method = special(v, '__str__');
  if (method !== undefined) {
    const text = plain(yield* vm.call(method, []));
    if (typeof text === 'string') return text;
    throw typeError(`__str__ returned non-string (type ${typeOf(text).name})`);
  }
  return yield* usualStr(vm, v);
}

/** What it is where its class has no `__str__`. */
export function* usualStr(vm: Vm, v: Value): Sys<string> {
  if (typeof v === 'string') return v;
  if (!(v instanceof PyObject)) return yield* repr(vm, v);
  if (typeof v.inner === 'string') return v.inner;
  if (isSubclass(v.type, BASE_EXCEPTION)) return yield* vm.within(errorText(vm, v));
  return yield* repr(vm, v);
}

/** What stands behind the colon of a traceback's last line. */
function* errorText(vm: Vm, v: PyObject): Sys<string> {
  const args = argsOf(v);
  const told = v.names.get('$text');
  if (typeof told === 'string') return told;
  const at = v.names.get('$at');
  if (at instanceof PyTuple) {
    const [file, line] = at.items as readonly [string, number];
    return `${yield* str(vm, args[0]!)} (${file.replace(/^.*\//, '')}, line ${line})`;
  }
  if (v.names.has('strerror') && args.length >= 2) {
    const file = v.names.get('filename');
    const other = v.names.get('filename2') ?? null;
    let tail = file === null || file === undefined ? '' : `: ${yield* repr(vm, file)}`;
    if (tail && other !== null) tail += ` -> ${yield* repr(vm, other)}`;
    return `[Errno ${yield* str(vm, args[0]!)}] ${yield* str(vm, args[1]!)}${tail}`;
  }
  if (args.length === 0) return '';
  if (args.length > 1) return yield* repr(vm, new PyTuple(args));
  return isSubclass(v.type, exceptionType('KeyError'))
    ? yield* repr(vm, args[0]!)
    : yield* str(vm, args[0]!);
}

/** An int of any size, or undefined: what can be an index. */
export function asIndex(value: Value): number | undefined {
  const own = value instanceof PyObject ? lookup(value.type, '__index__') : undefined;
  const v = own === undefined ? plain(value) : askNow(own, [value]);
  if (typeof v === 'number') return v;
  if (typeof v === 'boolean') return v ? 1 : 0;
  return typeof v === 'bigint' ? Number(v) : undefined;
}
