/** Calls and `new`: a frame is pushed, or the result is, or the work that gives it is answered. */
import { LONG_TEXT } from '../interpreter/pace.ts';
import { HUGE_LENGTH, checkHugeArgument, nameSet } from '../interpreter/heap.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { className, objectFor } from './conversions.ts';
import { Fault, fail } from './fault.ts';
import { Frame } from './frame.ts';
import { faultOfHost } from './host-errors.ts';
import { get } from './properties.ts';
import { proxyCall } from './proxies.ts';
import {
  EMPTY,
  JsBound,
  JsFunction,
  JsGenerator,
  JsNative,
  JsObject,
  JsPromise,
  JsProxy,
  Scope,
  TAIL,
  type Answer,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

export function invoke(
  vm: Vm,
  fn: Value,
  self: Value,
  args: readonly Value[],
): Sys<Answer> | undefined {
  if (fn instanceof JsFunction) {
    enter(vm, fn, self, args);
    return undefined;
  }
  if (fn instanceof JsNative) return native(vm, fn, self, args, undefined);
  if (fn instanceof JsBound) {
    const { target, self: own, given } = unbound(fn, args);
    return invoke(vm, target, own, given);
  }
  if (fn instanceof JsProxy) return proxyCall(vm, fn, self, args);
  return fail('TypeError', 'object is not a function');
}

/** What a bound function calls, and with what; it may have been bound again and again. */
function unbound(fn: JsBound, args: readonly Value[]) {
  let { target, self } = fn;
  let given = [...fn.args, ...args];
  while (target instanceof JsBound) {
    given = [...target.args, ...given];
    ({ target, self } = target);
  }
  return { target, self, given };
}

/** Built-ins that return an existing string, or a view of one. */
const ACCESSOR_NAMES =
  'get at pop shift deref toString valueOf slice substring substr trim trimStart trimEnd';
const ACCESSORS = nameSet(ACCESSOR_NAMES);
const TAKE_HUGE_STRINGS = nameSet(`
  ${ACCESSOR_NAMES} String push unshift set add has fill call apply bind resolve then concat
  repeat padStart padEnd charAt charCodeAt codePointAt indexOf lastIndexOf includes startsWith
  endsWith toUpperCase toLowerCase isArray is encode write`);

const isHuge = (v: Value) => typeof v === 'string' && v.length > HUGE_LENGTH;

function native(
  vm: Vm,
  fn: JsNative,
  self: Value,
  args: readonly Value[],
  newTarget: JsObject | undefined,
): Sys<Answer> | undefined {
  const { name, run, works } = fn.native;
  if (isHuge(self) || args.some(isHuge)) checkHugeArgument(name, TAKE_HUGE_STRINGS);
  // A program sees what it calls itself in the traces of errors.
  const isSeen = !vm.frame.code.source.isLibrary;
  let result: Answer | Sys<Answer>;
  try {
    result = run(vm, self, args, newTarget, fn);
  } catch (error) {
    throw isSeen ? seen(vm, error, fn, self, newTarget) : error;
  }
  if (works) {
    const work = result as Sys<Answer>;
    return isSeen ? watched(vm, work, fn, self, newTarget) : work;
  }
  if (typeof result === 'string' && result.length > LONG_TEXT && !ACCESSORS.has(name))
    vm.pace.allocate(result.length);
  if (result !== TAIL) vm.frame.stack.push(result as Value);
  const { tailWork } = vm;
  vm.tailWork = undefined;
  return tailWork;
}

/** For a native function whose result is that of another call. */
export function tail(vm: Vm, work: Sys<Answer> | undefined): typeof TAIL {
  vm.tailWork = work;
  return TAIL;
}

function* watched(
  vm: Vm,
  work: Sys<Answer>,
  fn: JsNative,
  self: Value,
  newTarget: JsObject | undefined,
): Sys<Answer> {
  try {
    return yield* work;
  } catch (error) {
    throw seen(vm, error, fn, self, newTarget);
  }
}

/** "JSON.parse (<anonymous>)": a function of the language at the top of the trace. */
function seen(
  vm: Vm,
  thrown: unknown,
  fn: JsNative,
  self: Value,
  newTarget: JsObject | undefined,
): unknown {
  const { name } = fn.native;
  if (name === 'Array' || name === 'eval') return thrown;
  const error = thrown instanceof Fault ? thrown : faultOfHost(thrown);
  if (!error || error.above.length > 0) return thrown;
  let shown = name;
  if (newTarget) shown = `new ${name}`;
  else if (self instanceof JsNative) shown = `Function.${name}`;
  else if (self !== undefined && self !== null && self !== vm.realm.global) {
    const tag = get(vm, objectFor(vm, self, undefined), Symbol.toStringTag);
    shown = `${typeof tag === 'string' ? tag : className(vm, objectFor(vm, self, undefined))}.${name}`;
  }
  error.above = [`${shown} (<anonymous>)`];
  return error;
}

/** So many variables. A literal is made quickest, and V8 gives it room for values of any kind at once. */
function variables(count: number): Value[] {
  switch (count) {
    case 0:
      return [];
    case 1:
      return [undefined];
    case 2:
      return [undefined, undefined];
    case 3:
      return [undefined, undefined, undefined];
    case 4:
      return [undefined, undefined, undefined, undefined];
    default: {
      const made: Value[] = [undefined, undefined, undefined, undefined, undefined];
      for (let i = made.length; i < count; i++) made.push(undefined);
      return made;
    }
  }
}

/** The variables that a call begins with: the parameters first, which are `args` from `first` on. */
function scopeOf(fn: JsFunction, args: readonly Value[], first: number): Scope {
  const { params, template } = fn.code;
  const { values, names } = template;
  const vars = variables(values.length);
  const given = Math.min(params, args.length - first);
  for (let i = 0; i < given; i++) vars[i] = args[first + i];
  for (let i = params; i < values.length; i++) vars[i] = values[i] as Value;
  return new Scope(vars, fn.scope, names);
}

/** A call of a function that is no class. */
function frameOf(vm: Vm, fn: JsFunction, self: Value, scope: Scope, args: readonly Value[]): Frame {
  const { code } = fn;
  const isArrow = code.kind === 'arrow';
  let receiver = self;
  if (!isArrow && !code.strict && (self === undefined || self === null)) receiver = vm.realm.global;
  const own = isArrow ? fn.self : receiver;
  const frame = new Frame(code, scope, own, fn, args, vm.spare.pop() ?? []);
  if (isArrow) frame.newTarget = fn.newTarget;
  frame.receiver = receiver;
  return frame;
}

/** The same for one that is simple; its arguments are the items of a list from `first` on. */
export function simpleFrame(
  vm: Vm,
  fn: JsFunction,
  self: Value,
  list: readonly Value[],
  first: number,
): Frame {
  return frameOf(vm, fn, self, scopeOf(fn, list, first), NO_ARGUMENTS);
}
const NO_ARGUMENTS: readonly Value[] = Object.freeze([]);

function enter(vm: Vm, fn: JsFunction, self: Value, args: readonly Value[]): Frame {
  const { code } = fn;
  const { kind } = code;
  const isClass = kind === 'constructor' || kind === 'derived';
  // Node's own are older than classes: `Stream.call(this)` is how they are inherited from.
  if (isClass && !(code.source.isLibrary && self instanceof JsObject))
    fail('TypeError', `Class constructor ${fn.name ?? code.name} cannot be invoked without 'new'`);
  const frame = frameOf(vm, fn, self, scopeOf(fn, args, 0), args);
  if (code.generates) {
    const proto = get(vm, fn, 'prototype');
    const fallback = vm.realm.protos[code.isAsync ? 'AsyncGenerator' : 'Generator']!;
    const made = new JsGenerator(proto instanceof JsObject ? proto : fallback, frame);
    frame.generator = made;
    vm.frame.stack.push(made);
    return frame;
  }
  if (code.isAsync) {
    frame.promise = new JsPromise(vm.realm.protos['Promise']!);
    frame.silent = true;
    vm.frame.stack.push(frame.promise);
  }
  vm.push(frame);
  if (kind === 'derived') frame.self = EMPTY;
  else if (isClass) addFields(vm, fn, self);
  return frame;
}

/** Runs what gives a new object its fields, before anything else. */
export function addFields(vm: Vm, fn: JsFunction, made: Value): void {
  const { fields } = fn;
  if (!fields) return;
  vm.push(new Frame(fields.code, scopeOf(fields, NO_ARGUMENTS, 0), made, fields, NO_ARGUMENTS));
  vm.frame.silent = true;
}

export function construct(
  vm: Vm,
  called: Value,
  given: readonly Value[],
  wanted: JsObject,
): Sys<Answer> | undefined {
  vm.pace.count(3);
  let fn = called;
  let args = given;
  let newTarget = wanted;
  while (fn instanceof JsBound || fn instanceof JsProxy) {
    const behind: Value = fn.target;
    if (fn instanceof JsBound) args = [...fn.args, ...args];
    if (newTarget === fn) newTarget = behind;
    fn = behind;
  }
  if (fn instanceof JsFunction) {
    const { code } = fn;
    const { kind } = code;
    if (kind === 'arrow' || kind === 'method' || code.isAsync || code.generates)
      fail('TypeError', `${fn.name ?? code.name} is not a constructor`);
    let self: Value = EMPTY;
    if (kind !== 'derived') {
      const proto = get(vm, newTarget, 'prototype');
      self = new JsObject(proto instanceof JsObject ? proto : vm.realm.protos['Object']!);
    }
    const frame = new Frame(code, scopeOf(fn, args, 0), self, fn, args);
    frame.constructs = true;
    frame.newTarget = newTarget;
    vm.push(frame);
    if (kind !== 'derived') addFields(vm, fn, self);
    return undefined;
  }
  if (fn instanceof JsNative && fn.native.constructs)
    return native(vm, fn, undefined, args, newTarget);
  return fail('TypeError', 'object is not a constructor');
}
