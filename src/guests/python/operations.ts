/** What each instruction does. A handler answers nothing, work that makes calls, or `DONE`. */
import { dataLength, ownBytes } from './heap-size.ts';
import { checkItems, joinChecked } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { negate } from './arithmetic.ts';
import { deleteAttribute, getAttribute, isWork, setAttribute, special } from './attributes.ts';
import { invoke } from './calling.ts';
import { CLASS_OPERATIONS } from './class-operations.ts';
import { ERROR_OPERATIONS } from './error-operations.ts';
import { OPS, type CallShape, type OpName } from './code.ts';
import type { Frame } from './frame.ts';
import { DONE, NO_VALUE, type Handler, type Work } from './handler.ts';
import { format } from './format.ts';
import {
  collect,
  iterate,
  next,
  resume,
  simpleIterator,
  simpleNext,
  simpleTruth,
  truth,
  wake,
  isRaised,
} from './iteration.ts';
import { addTo, setItem, setOf } from './keys.ts';
import {
  binary,
  compare,
  deleteItem,
  item,
  quickBinary,
  quickCompare,
  quickItem,
  quickSetItem,
  setItemOf,
} from './operators.ts';
import { repr, str } from './text.ts';
import { plain, raised, typeError, typeOf, valueError } from './classes.ts';
import {
  Cell,
  PyByteArray,
  PyDict,
  PyGenerator,
  PyIterator,
  PyList,
  PyMethod,
  PySet,
  PySlice,
  PyTuple,
  type Keywords,
  type Value,
} from './values.ts';
import { LATE, lateName } from './late-names.ts';
import { notDefined } from './suggestions.ts';
import type { Vm } from './vm.ts';

type Done = typeof DONE;
const NO_NAMES: Keywords = new Map();

/** Undefined for what a module of ours has yet to be loaded for. */
function global(vm: Vm, f: Frame, name: string): Value | undefined {
  let found = f.globals.get(name);
  if (found === undefined) found = vm.builtins.get(name);
  if (found === undefined && !LATE.has(name)) throw notDefined(vm, name);
  return found;
}

/** Jumps where the top is true (or false); may have to ask it. */
function branch(vm: Vm, f: Frame, on: boolean, target: number, keep: boolean) {
  const value = keep ? f.top() : f.pop();
  const simple = simpleTruth(value);
  if (simple === undefined) return slowBranch(vm, f, value, on, target, keep);
  if (simple === on) f.at = target;
  else if (keep) f.pop();
  return undefined;
}

function* slowBranch(
  vm: Vm,
  f: Frame,
  v: Value,
  on: boolean,
  target: number,
  keep: boolean,
): Sys<Value> {
  if ((yield* truth(vm, v)) === on) f.at = target;
  else if (keep) f.pop();
  return NO_VALUE;
}

function pushGlobal(vm: Vm, f: Frame, name: string): Work {
  const found = global(vm, f, name);
  if (found === undefined) return lateName(vm, name);
  f.push(found);
  return undefined;
}

function* mapped(vm: Vm, f: Frame, name: string): Sys<Value> {
  try {
    return yield* item(vm, f.mapping!, name);
  } catch (error) {
    if (!isRaised(error, 'KeyError')) throw error;
    const found = global(vm, f, name);
    return found === undefined ? yield* lateName(vm, name) : found;
  }
}

const unboundLocal = (name: string) =>
  raised(
    'UnboundLocalError',
    `cannot access local variable '${name}' where it is not associated with a value`,
  );
const unboundFree = (name: string) =>
  raised(
    'NameError',
    `cannot access free variable '${name}' where it is not associated with a value in enclosing scope`,
  );

function cellValue(f: Frame, cell: Cell, name: string, isFree: boolean): undefined {
  if (cell.value === undefined) throw isFree ? unboundFree(name) : unboundLocal(name);
  f.push(cell.value);
  return undefined;
}

const NAMES: Partial<Record<OpName, Handler>> = {
  CONST: (_vm, f, arg) => void f.push(arg as Value),
  POP: (_vm, f) => void f.pop(),
  DUP: (_vm, f) => void f.push(f.top()),
  DUP2: (_vm, f) => {
    const a = f.stack[f.sp - 2]!;
    const b = f.top();
    f.push(a);
    f.push(b);
    return undefined;
  },
  SWAP: (_vm, f) => {
    const b = f.pop();
    const a = f.pop();
    f.push(b);
    f.push(a);
    return undefined;
  },
  /** a b c -> c a b */
  ROT3: (_vm, f) => {
    const [a, b, c] = f.take(3);
    f.push(c!);
    f.push(a!);
    f.push(b!);
    return undefined;
  },
  LOCAL: (_vm, f, arg) => {
    const value = f.stack[arg as number];
    if (value === undefined) throw unboundLocal(f.code.vars[arg as number]!);
    f.push(value);
    return undefined;
  },
  SET_LOCAL: (_vm, f, arg) => void (f.stack[arg as number] = f.pop()),
  DEL_LOCAL: (_vm, f, arg) => {
    if (f.stack[arg as number] === undefined) throw unboundLocal(f.code.vars[arg as number]!);
    f.stack[arg as number] = undefined as unknown as Value;
    return undefined;
  },
  CELL: (_vm, f, arg) =>
    cellValue(f, f.stack[arg as number] as Cell, f.code.vars[arg as number]!, false),
  SET_CELL: (_vm, f, arg) => void ((f.stack[arg as number] as Cell).value = f.pop()),
  DEL_CELL: (_vm, f, arg) => void ((f.stack[arg as number] as Cell).value = undefined),
  FREE: (_vm, f, arg) => cellValue(f, f.cells[arg as number]!, f.code.free[arg as number]!, true),
  SET_FREE: (_vm, f, arg) => void (f.cells[arg as number]!.value = f.pop()),
  DEL_FREE: (_vm, f, arg) => void (f.cells[arg as number]!.value = undefined),
  GLOBAL: (vm, f, arg) => pushGlobal(vm, f, arg as string),
  NAME: (vm, f, arg) => {
    const own = f.names!.get(arg as string);
    if (own === undefined)
      return f.mapping ? mapped(vm, f, arg as string) : pushGlobal(vm, f, arg as string);
    f.push(own);
    return undefined;
  },
  SET_GLOBAL: (_vm, f, arg) => void f.globals.set(arg as string, f.pop()),
  SET_NAME: (_vm, f, arg) => void f.names!.set(arg as string, f.pop()),
  DEL_NAME: (_vm, f, arg) => remove(f.names!, arg as string),
  DEL_GLOBAL: (_vm, f, arg) => remove(f.globals, arg as string),
};

function remove(names: Map<string, Value>, name: string): undefined {
  if (!names.delete(name)) throw raised('NameError', `name '${name}' is not defined`);
  return undefined;
}

const VALUES: Partial<Record<OpName, Handler>> = {
  ATTR: (vm, f, arg) => {
    const found = getAttribute(vm, f.pop(), arg as string);
    if (isWork(found)) return found;
    f.push(found);
    return undefined;
  },
  SET_ATTR: (vm, f, arg) => {
    const self = f.pop();
    return setAttribute(vm, self, arg as string, f.pop());
  },
  DEL_ATTR: (vm, f, arg) => deleteAttribute(vm, f.pop(), arg as string),
  ITEM: (vm, f) => {
    const [self, index] = f.take(2) as [Value, Value];
    const quick = quickItem(self, index);
    if (quick === undefined) return item(vm, self, index);
    if (index instanceof PySlice && typeof quick !== 'string') vm.pace.allocate(ownBytes(quick));
    f.push(quick);
    return undefined;
  },
  SET_ITEM: (vm, f) => {
    const [value, self, index] = f.take(3) as [Value, Value, Value];
    return quickSetItem(self, index, value) ? undefined : setItemOf(vm, self, index, value);
  },
  DEL_ITEM: (vm, f) => {
    const [self, index] = f.take(2) as [Value, Value];
    return deleteItem(vm, self, index);
  },
  ...Object.fromEntries(
    Object.entries({
      ADD: '+',
      SUBTRACT: '-',
      MULTIPLY: '*',
      DIVIDE: '/',
      FLOOR: '//',
      REMAINDER: '%',
      BIT_AND: '&',
      BIT_OR: '|',
    }).map(([name, op]): [string, Handler] => [
      name,
      (vm, f, arg) => operate(vm, f, op, arg === true),
    ]),
  ),
  /** The other operators; their argument is the sign, with `=` behind it where it changes its left side. */
  BINARY: (vm, f, arg) => {
    const sign = arg as string;
    const isInPlace = sign.endsWith('=');
    return operate(vm, f, isInPlace ? sign.slice(0, -1) : sign, isInPlace);
  },
  UNARY: (vm, f, arg) => {
    const value = f.pop();
    const result = negate(arg as string, value);
    if (result === undefined) return unary(vm, arg as string, value);
    f.push(result);
    return undefined;
  },
  ...Object.fromEntries(
    Object.entries({
      EQUAL: '==',
      UNEQUAL: '!=',
      LESS: '<',
      GREATER: '>',
      AT_MOST: '<=',
      AT_LEAST: '>=',
    }).map(([name, op]): [string, Handler] => [name, (vm, f) => compareTop(vm, f, op)]),
  ),
  IS: (_vm, f) => void f.push(f.pop() === f.pop()),
  IS_NOT: (_vm, f) => void f.push(f.pop() !== f.pop()),
  COMPARE: (vm, f, arg) => compareTop(vm, f, arg as string),
  NOT: (vm, f) => {
    const value = f.pop();
    const simple = simpleTruth(value);
    if (simple === undefined) return not(vm, value);
    f.push(!simple);
    return undefined;
  },
  FORMAT: (vm, f, arg) => {
    const [change, hasSpec] = arg as [string | undefined, boolean];
    const spec = hasSpec ? (f.pop() as string) : '';
    const value = f.pop();
    if (typeof value === 'string' && spec === '' && change === undefined) {
      f.push(value);
      return undefined;
    }
    return formatted(vm, value, change, spec);
  },
  JOIN: (vm, f, arg) => {
    const text = joinChecked(f.take(arg as number) as string[], '');
    vm.pace.allocate(text.length);
    return void f.push(text);
  },
};

function compareTop(vm: Vm, f: Frame, op: string): Work {
  const b = f.pop();
  const a = f.pop();
  const quick = quickCompare(op, a, b);
  if (quick === undefined) return compare(vm, op, a, b);
  f.push(quick);
  return undefined;
}

/** What can change does so, and others who have it see that. */
function changesInPlace(a: Value, made: Value): boolean {
  if (a instanceof PyList && made instanceof PyList) a.items = made.items;
  else if (a instanceof PyByteArray && made instanceof PyByteArray) a.items = made.items;
  else if (a instanceof PyDict && made instanceof PyDict)
    for (const [key, entry] of made.entries) a.entries.set(key, entry);
  else return false;
  return true;
}

function operate(vm: Vm, f: Frame, op: string, isInPlace: boolean): Work {
  const b = f.pop();
  const a = f.pop();
  if (isInPlace && op === '+' && a instanceof PyList) return extendList(vm, a, b, true);
  if (isInPlace && op === '+' && a instanceof PyByteArray && b instanceof Uint8Array) {
    a.splice(a.items.length, 0, b);
    vm.pace.allocate(b.length);
    return void f.push(a);
  }
  const quick = quickBinary(op, a, b);
  if (quick === undefined) return binary(vm, op, a, b, isInPlace);
  if (op === '+' && typeof quick === 'string') vm.pace.join(dataLength(a), dataLength(b));
  else vm.pace.allocate(ownBytes(isInPlace && op === '|' ? b : quick));
  if (isInPlace && changesInPlace(a, quick)) {
    f.push(a);
    return undefined;
  }
  if (isInPlace && a instanceof PySet && quick instanceof PySet && !a.frozen) {
    a.entries.clear();
    for (const [key, value] of quick.entries) a.entries.set(key, value);
    f.push(a);
  } else f.push(quick);
  return undefined;
}

function* formatted(vm: Vm, value: Value, change: string | undefined, spec: string): Sys<Value> {
  if (change === undefined) return yield* format(vm, value, spec);
  const text = change === 's' ? yield* str(vm, value) : yield* repr(vm, value);
  return yield* format(vm, text, spec);
}

function* not(vm: Vm, value: Value): Sys<Value> {
  return !(yield* truth(vm, value));
}

function* unary(vm: Vm, op: string, value: Value): Sys<Value> {
  const name = op === '-' ? '__neg__' : op === '+' ? '__pos__' : '__invert__';
  const fn = special(value, name);
  if (fn === undefined)
    throw typeError(`bad operand type for unary ${op}: '${typeOf(value).name}'`);
  return yield* vm.call(fn, []);
}

function* extendList(vm: Vm, list: PyList, more: Value, answer: boolean): Sys<Value> {
  const items = yield* collect(vm, more);
  checkItems(list.items.length + items.length);
  vm.count(items.length / 4);
  for (const each of items) list.items.push(each);
  return answer ? list : NO_VALUE;
}

/** `**` of what has keys, and values for them. */
function* addMapping(vm: Vm, dict: PyDict, more: Value): Sys<Value> {
  const keys = special(more, 'keys');
  if (keys === undefined) throw typeError(`'${typeOf(more).name}' object is not a mapping`);
  for (const key of yield* collect(vm, yield* vm.call(keys, [])))
    setItem(dict, key, yield* item(vm, more, key));
  return NO_VALUE;
}

const JUMPS: Partial<Record<OpName, Handler>> = {
  JUMP: (_vm, f, arg) => {
    f.at = arg as number;
    return undefined;
  },
  JUMP_FALSE: (vm, f, arg) => branch(vm, f, false, arg as number, false),
  JUMP_TRUE: (vm, f, arg) => branch(vm, f, true, arg as number, false),
  KEEP_FALSE: (vm, f, arg) => branch(vm, f, false, arg as number, true),
  KEEP_TRUE: (vm, f, arg) => branch(vm, f, true, arg as number, true),
  ITER: (vm, f) => {
    const simple = simpleIterator(f.top());
    if (simple) {
      f.pop();
      f.push(simple);
      return undefined;
    }
    return iterate(vm, f.pop());
  },
  FOR: (vm, f, arg) => {
    const it = f.top();
    if (it instanceof PyGenerator) {
      if (wake(vm, it, null)) return undefined;
      f.pop();
      f.at = arg as number;
      return undefined;
    }
    const simple = it instanceof PyIterator ? simpleNext(it) : false;
    if (simple === false) return step(vm, f, it, arg as number);
    if (simple) f.push(simple.value);
    else {
      f.pop();
      f.at = arg as number;
    }
    return undefined;
  },
  SETUP: (_vm, f, arg) => {
    const { sp: height, handled, block: outer } = f;
    f.block = { target: arg as number, height, handled, outer };
    return undefined;
  },
  POP_BLOCK: (_vm, f) => void (f.block = f.block!.outer),
  HANDLED: (_vm, f) => void (f.handled = f.handled!.outer),
};

function* step(vm: Vm, f: Frame, it: Value, end: number): Sys<Value> {
  const value = yield* next(vm, it);
  if (value !== undefined) return value;
  f.pop();
  f.at = end;
  return NO_VALUE;
}

const DISPLAYS: Partial<Record<OpName, Handler>> = {
  LIST: (vm, f, arg) => {
    vm.count(1);
    f.push(new PyList(f.take(arg as number)));
    return undefined;
  },
  TUPLE: (_vm, f, arg) => void f.push(new PyTuple(f.take(arg as number))),
  SET: (_vm, f, arg) => void f.push(setOf(f.take(arg as number))),
  DICT: (vm, f) => {
    vm.count(2);
    f.push(new PyDict());
    return undefined;
  },
  APPEND: (vm, f, arg) => {
    const value = f.pop();
    vm.count(0.25);
    (f.stack[f.sp - (arg as number)] as PyList).items.push(value);
    return undefined;
  },
  ADD_TO: (_vm, f, arg) => {
    const value = f.pop();
    addTo(f.stack[f.sp - (arg as number)] as PySet, value);
    return undefined;
  },
  PUT: (vm, f, arg) => {
    const [key, value] = f.take(2) as [Value, Value];
    vm.count(1);
    setItem(f.stack[f.sp - (arg as number)] as PyDict, key, value);
    return undefined;
  },
  EXTEND: (vm, f) => {
    const more = f.pop();
    return extendList(vm, f.top() as PyList, more, false);
  },
  UPDATE: (vm, f) => {
    const more = f.pop();
    const held = plain(more);
    const dict = f.top() as PyDict;
    if (!(held instanceof PyDict)) return addMapping(vm, dict, more);
    vm.pace.allocate(ownBytes(held));
    for (const [key, entry] of held.entries) dict.entries.set(key, entry);
    return undefined;
  },
  /** list set -> set with the list's items */
  MERGE: (_vm, f) => {
    const items = f.pop() as PyList;
    f.pop();
    f.push(setOf(items.items));
    return undefined;
  },
  TO_TUPLE: (_vm, f) => void f.push(new PyTuple((f.pop() as PyList).items)),
  SLICE: (_vm, f) => {
    const [start, stop, stride] = f.take(3) as [Value, Value, Value];
    f.push(new PySlice(start, stop, stride));
    return undefined;
  },
  UNPACK: (vm, f, arg) => unpack(vm, f, f.pop(), arg as number),
  UNPACK_STAR: (vm, f, arg) => unpackStar(vm, f, f.pop(), arg as [number, number]),
};

function* unpack(vm: Vm, f: Frame, value: Value, count: number): Sys<Value> {
  if (
    simpleIterator(value) === undefined &&
    (special(value, '__iter__') ?? special(value, '__getitem__')) === undefined
  )
    throw typeError(`cannot unpack non-iterable ${typeOf(value).name} object`);
  const items = yield* collect(vm, value);
  if (items.length > count) throw valueError(`too many values to unpack (expected ${count})`);
  if (items.length < count)
    throw valueError(`not enough values to unpack (expected ${count}, got ${items.length})`);
  for (const item of items.reverse()) f.push(item);
  return NO_VALUE;
}

function* unpackStar(
  vm: Vm,
  f: Frame,
  value: Value,
  [before, after]: [number, number],
): Sys<Value> {
  const items = yield* collect(vm, value);
  const least = before + after;
  if (items.length < least)
    throw valueError(
      `not enough values to unpack (expected at least ${least}, got ${items.length})`,
    );
  const middle = new PyList(items.slice(before, items.length - after));
  const all = [...items.slice(0, before), middle, ...items.slice(items.length - after)];
  for (const item of all.reverse()) f.push(item);
  return NO_VALUE;
}

const CALLS: Partial<Record<OpName, Handler>> = {
  CALL: (vm, f, arg) => {
    const args = f.take(arg as number);
    return invoke(vm, f.pop(), args, NO_NAMES);
  },
  /** object -> its method and itself, or its attribute and nothing */
  METHOD: (vm, f, arg) => {
    const self = f.pop();
    const found = getAttribute(vm, self, arg as string);
    if (isWork(found)) return methodFrom(f, found);
    pushMethod(f, found);
    return undefined;
  },
  CALL_METHOD: (vm, f, arg) => {
    const args = f.take((arg as number) + 1);
    if (args[0] === undefined) args.shift();
    return invoke(vm, f.pop(), args, NO_NAMES);
  },
  CALL_NAMED: (vm, f, arg) => {
    const { count, names } = arg as CallShape;
    const args = f.take(count);
    const fn = f.pop();
    const cut = count - names.length;
    const named = new Map(names.map((name, i) => [name, args[cut + i]!]));
    return invoke(vm, fn, args.slice(0, cut), named);
  },
  CALL_EX: (vm, f) => {
    const [fn, args, named] = f.take(3) as [Value, PyList, PyDict];
    const names = new Map<string, Value>();
    for (const [key, value] of named.entries.values()) names.set(plain(key) as string, value);
    return invoke(vm, fn, args.items, names);
  },
  RETURN: (vm, f) => {
    const value = f.pop();
    const { generator } = f;
    if (!generator) return vm.leave(value) ? DONE : undefined;
    generator.state = 'over';
    generator.result = value;
    f.silent = true;
    if (vm.leave(value)) return DONE;
    // It fed a `for`, which ends.
    const caller = vm.frame;
    caller.pop();
    caller.at = caller.code.args[caller.at - 1] as number;
    return undefined;
  },
  YIELD: (vm, f) => yielded(vm, f, f.pop()),
  DELEGATE: (vm, f) => delegate(vm, f),
};

function pushMethod(f: Frame, found: Value): void {
  const isMethod = found instanceof PyMethod;
  f.push(isMethod ? found.fn : found);
  f.push(isMethod ? found.self : NO_VALUE);
}

function* methodFrom(f: Frame, work: Sys<Value>): Sys<Value> {
  pushMethod(f, yield* work);
  return NO_VALUE;
}

function yielded(vm: Vm, f: Frame, value: Value): Done | undefined {
  const generator = f.generator!;
  generator.state = 'waiting';
  generator.frame = f;
  return vm.leave(value) ? DONE : undefined;
}

/** `yield from`: iterator and what was sent are on the stack. */
function* delegate(vm: Vm, f: Frame): Sys<Value> {
  const sent = f.pop();
  const it = f.top();
  const value = it instanceof PyGenerator ? yield* resume(vm, it, sent) : yield* next(vm, it);
  if (value === undefined) {
    f.pop();
    return it instanceof PyGenerator ? it.result : null;
  }
  f.at--;
  return (yielded(vm, f, value) ?? NO_VALUE) as unknown as Value;
}

const ALL: Partial<Record<OpName, Handler>> = {
  ...NAMES,
  ...VALUES,
  ...JUMPS,
  ...DISPLAYS,
  ...CALLS,
  ...ERROR_OPERATIONS,
  ...CLASS_OPERATIONS,
};
/** By number of the instruction. */
export const HANDLERS: readonly Handler[] = OPS.map((name) => ALL[name]!);
