/** Instructions that jump, catch, loop, and leave a function for good or for a while. */
import type { Sys } from '../../linux/kernel/index.ts';
import { invoke, simpleFrame } from './calls.ts';
import type { Template } from './code.ts';
import { numberOf, toNumber } from './conversions.ts';
import { fail } from './fault.ts';
import { deliver, returnInto, suspend, RETURNING } from './generators.ts';
import type { Handlers, Work } from './handler.ts';
import { OVER, advance, arrayOf, closeIterator, iteratorOf, quickIterator } from './iteration.ts';
import { resolvePromise } from './promises.ts';
import { enumerableKeys } from './properties.ts';
import { proxyKeys } from './proxies.ts';
import type { Sorting } from './sorting.ts';
import {
  EMPTY,
  JsFunction,
  JsIterator,
  JsObject,
  JsProxy,
  Scope,
  TAIL,
  Thrown,
  type Answer,
  type Value,
} from './values.ts';
import type { Vm } from './vm.ts';

export const JUMPS = {
  JUMP: (_vm, f, at: number) => {
    f.at = at;
    return undefined;
  },
  JUMP_FALSE: (_vm, f, at: number) => {
    if (!f.stack.pop()) f.at = at;
    return undefined;
  },
  JUMP_TRUE: (_vm, f, at: number) => {
    if (f.stack.pop()) f.at = at;
    return undefined;
  },
  KEEP_FALSE: (_vm, f, at: number) => {
    if (!f.stack[f.stack.length - 1]) f.at = at;
    else f.stack.pop();
    return undefined;
  },
  KEEP_TRUE: (_vm, f, at: number) => {
    if (f.stack[f.stack.length - 1]) f.at = at;
    else f.stack.pop();
    return undefined;
  },
  KEEP_VALUE: (_vm, f, at: number) => {
    const top = f.stack[f.stack.length - 1];
    if (top !== undefined && top !== null) f.at = at;
    else f.stack.pop();
    return undefined;
  },
  /** Of an optional chain: so many values give way to undefined. */
  JUMP_NULLISH: (_vm, f, [at, drop]: readonly [number, number]) => {
    const top = f.stack[f.stack.length - 1];
    if (top !== undefined && top !== null) return undefined;
    f.stack.length -= drop;
    f.stack.push(undefined);
    f.at = at;
    return undefined;
  },
  /** A default value is only for undefined. */
  JUMP_GIVEN: (_vm, f, at: number) => {
    if (f.stack[f.stack.length - 1] === undefined) f.stack.pop();
    else f.at = at;
    return undefined;
  },
} satisfies Handlers;

export const BLOCKS = {
  SETUP: (_vm, f, arg: number | readonly [number, boolean]) => {
    const isFinally = typeof arg !== 'number';
    const target = isFinally ? arg[0] : arg;
    const { scope, block: outer } = f;
    f.block = { target, height: f.stack.length, isFinally, scope, outer };
    return undefined;
  },
  POP_BLOCK: (_vm, f) => void f.takeBlock(),
  /** value address -> value, and on from there */
  END_FINALLY: (vm, f) => {
    const address = f.stack.pop() as number;
    if (address >= 0) {
      f.at = address;
      return undefined;
    }
    const value = f.stack.pop();
    if (address !== RETURNING) throw new Thrown(value);
    returnInto(vm, value);
    return undefined;
  },
  /** iterator value address -> out of the loop, by an exception or a return */
  END_LOOP: (vm, f) => {
    const address = f.stack.pop() as number;
    const value = f.stack.pop();
    return endLoop(vm, f.stack.pop() as JsIterator, value, address === RETURNING);
  },
  THROW: (vm, f, again: boolean | undefined) => {
    const value = f.stack.pop();
    if (again !== true) vm.noteThrow();
    throw new Thrown(value);
  },
  FAIL: (_vm, _f, [type, text]: readonly ['TypeError', string]) => fail(type, text),
  ENTER: (_vm, f, { values, names }: Template) => {
    f.scope = new Scope(values.slice() as Value[], f.scope, names);
    return undefined;
  },
  LEAVE: (_vm, f) => {
    f.scope = f.scope.outer!;
    return undefined;
  },
  /** Each turn of a `for` has variables of its own, which begin as the last turn's ended. */
  RENEW: (_vm, f) => {
    const { vars, outer, names } = f.scope;
    f.scope = new Scope(vars.slice(), outer, names);
    return undefined;
  },
} satisfies Handlers;

export const LOOPS = {
  ITER: (vm, f, [isAsync, text]: readonly [boolean, string]) => {
    const v = f.stack.pop();
    const quick = isAsync ? undefined : quickIterator(vm, v);
    if (!quick) return iteratorOf(vm, v, isAsync, text);
    f.stack.push(quick);
    return undefined;
  },
  KEYS: (vm, f) => {
    const v = f.stack.pop();
    if (v instanceof JsProxy) return proxyNames(vm, v);
    const names: string[] = [];
    const seen = new Set<string>();
    for (let o = v instanceof JsObject ? v : null; o; o = o.proto)
      for (const key of enumerableKeys(vm, o)) {
        if (seen.has(key)) continue;
        seen.add(key);
        names.push(key);
      }
    if (typeof v === 'string') for (let i = 0; i < v.length; i++) names.push(String(i));
    f.stack.push(new JsIterator(null, arrayOf(vm, names), 'items'));
    return undefined;
  },
  /** Leaves the iterator and, above it, what its `next` answers; or jumps without either. */
  NEXT: (vm, f, end: number) => {
    const it = f.stack[f.stack.length - 1] as JsIterator;
    if (it.kind === 'other') {
      it.over = true;
      return invoke(vm, it.next, it.source as JsObject, []);
    }
    const value = advance(vm, it);
    if (value === OVER) {
      f.stack.pop();
      f.at = end;
    } else f.stack.push(value);
    return undefined;
  },
  VALUE: (vm, f, end: number) => {
    const it = f.stack[f.stack.length - 2] as JsIterator;
    if (it.kind !== 'other') return undefined;
    const result = f.stack.pop();
    if (!(result instanceof JsObject))
      fail('TypeError', `Iterator result ${String(result)} is not an object`);
    // What generators answer has no getters.
    const done = result.props.get('done');
    if (done === false && result.props.size === 2) {
      it.over = false;
      f.stack.push(result.props.get('value') as Value);
      return undefined;
    }
    return valueOf(vm, it, result, end);
  },
  /** Calls the program's function for two items after two; leaves them sorted. */
  SORT: (vm, f) => {
    const order = f.stack.pop();
    const sorting = f.stack[f.stack.length - 1] as unknown as Sorting;
    const { compare, pair } = sorting;
    f.at--;
    if (order instanceof JsObject) return numberOf(vm, order);
    if (sorting.next(typeof order === 'number' ? order : toNumber(order))) {
      if (!(compare instanceof JsFunction && compare.code.isSimple))
        return invoke(vm, compare, undefined, [...pair]);
      vm.push(simpleFrame(vm, compare, undefined, pair, 0));
      return undefined;
    }
    f.at++;
    f.stack.pop();
    f.stack.push(arrayOf(vm, sorting.items));
    return undefined;
  },
  CLOSE: (vm, f, quiet: boolean | undefined) => {
    const it = f.stack.pop() as JsIterator;
    return it.kind === 'other' && !it.over ? close(vm, it, quiet === true) : undefined;
  },
} satisfies Handlers;

function* valueOf(vm: Vm, it: JsIterator, result: JsObject, end: number): Sys<Answer> {
  const { frame } = vm;
  if (yield* vm.get(result, 'done')) {
    frame.stack.pop();
    frame.at = end;
    return TAIL;
  }
  it.over = false;
  return yield* vm.get(result, 'value');
}

function* close(vm: Vm, it: JsIterator, quiet: boolean): Sys<Answer> {
  try {
    yield* closeIterator(vm, it);
  } catch (error) {
    if (!quiet || !(error instanceof Thrown)) throw error;
  }
  return TAIL;
}

function* endLoop(vm: Vm, it: JsIterator, value: Value, isReturn: boolean): Sys<Answer> {
  if (it.kind === 'other' && !it.over) yield* close(vm, it, !isReturn);
  if (!isReturn) throw new Thrown(value);
  returnInto(vm, value);
  return TAIL;
}

function* proxyNames(vm: Vm, proxy: JsProxy): Sys<Value> {
  const keys = (yield* proxyKeys(vm, proxy)) ?? enumerableKeys(vm, proxy.target);
  return new JsIterator(null, arrayOf(vm, keys as string[]), 'items');
}

export const EXITS = {
  RETURN: (vm, f): Work => {
    let value = f.stack.pop();
    if (f.generator) return deliver(vm, f.generator, value, true);
    if (f.constructs && !(value instanceof JsObject)) value = f.self;
    if (value === EMPTY)
      fail(
        'ReferenceError',
        "Must call super constructor in derived class before accessing 'this' or returning from derived constructor",
      );
    vm.pop();
    if (f.promise) resolvePromise(vm, f.promise, value);
    if (!f.silent) vm.frame.stack.push(value);
    return vm.isOver();
  },
  YIELD: (vm, f) => deliver(vm, f.generator!, f.stack.pop(), false),
  AWAIT: (vm, f) => suspend(vm, f.stack.pop()),
  /** `yield*`: the iterator and what was sent are on the stack. */
  DELEGATE: (vm, f) => delegate(vm, f.stack.pop()),
  /** The value of a statement at the prompt. */
  RESULT: (vm, f) => {
    vm.result = f.stack.pop();
    return undefined;
  },
} satisfies Handlers;

function* delegate(vm: Vm, sent: Value): Sys<Answer> {
  const f = vm.frame;
  const it = f.stack[f.stack.length - 1] as JsIterator;
  let value: Value;
  if (it.kind === 'other') {
    const result = yield* vm.call(it.next, it.source as JsObject, [sent]);
    if (!(result instanceof JsObject)) fail('TypeError', 'Iterator result is not an object');
    const done = yield* vm.get(result, 'done');
    value = yield* vm.get(result, 'value');
    if (done) {
      f.stack.pop();
      return value;
    }
  } else {
    const next = advance(vm, it);
    if (next === OVER) {
      f.stack.pop();
      return undefined;
    }
    value = next;
  }
  // Comes here again with what it is sent next.
  f.at--;
  deliver(vm, f.generator!, value, false);
  return TAIL;
}
