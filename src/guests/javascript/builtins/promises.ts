/** Promise, generators and iterators as programs see them (ECMA-262, 27). */
import type { Sys } from '../../../linux/kernel/index.ts';
import { fail } from '../fault.ts';
import { request } from '../generators.ts';
import { OVER, advance, iterResult } from '../iteration.ts';
import { addReaction, newPromise, promiseFor, rejectPromise, settlers } from '../promises.ts';
import { get } from '../properties.ts';
import { install, native, natives, needNew, protoFor, tag, type } from '../realm.ts';
import { JsIterator, JsObject, JsPromise, Slot, isCallable, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';

const MADE: readonly string[] = Object.freeze(['new Promise (<anonymous>)']);

function* makePromise(
  vm: Vm,
  _self: Value,
  [run]: readonly Value[],
  newTarget?: JsObject,
): Sys<Value> {
  if (!newTarget) fail('TypeError', "Promise constructor cannot be invoked without 'new'");
  if (!isCallable(run)) fail('TypeError', `Promise resolver ${String(run)} is not a function`);
  const made = new JsPromise(protoFor(vm, needNew(newTarget, 'Promise'), 'Promise'));
  const [resolve, reject] = settlers(vm, made);
  try {
    yield* vm.call(run, undefined, [resolve, reject], undefined, MADE);
  } catch (error) {
    yield* vm.call(reject, undefined, [vm.asThrown(error).value]);
  }
  return made;
}

const METHODS = natives({
  'then/2': (vm, self, [onDone, onError]) => {
    if (!(self instanceof JsPromise))
      fail('TypeError', 'Method Promise.prototype.then called on incompatible receiver');
    const result = newPromise(vm);
    addReaction(vm, self as JsPromise, { onDone, onError, result, frame: undefined });
    return result;
  },
});
const STATICS = natives({
  'resolve/1': (vm, _self, [value]) => promiseFor(vm, value),
  'reject/1': (vm, _self, [reason]) => {
    const made = newPromise(vm);
    rejectPromise(vm, made, reason);
    return made;
  },
});

const GENERATOR = natives({
  'next/1': (vm, self, [value]) => request(vm, self, 'next', value),
  'return/1': (vm, self, [value]) => request(vm, self, 'return', value),
  'throw/1': (vm, self, [value]) => request(vm, self, 'throw', value),
});
const SELF = natives({ '@@iterator/0': (_vm, self) => self });
const ASYNC_SELF = natives({ '@@asyncIterator/0': (_vm, self) => self });
const NEXT = natives({
  'next/0': (vm, self) => {
    const next = advance(vm, self as JsIterator);
    return next === OVER ? iterResult(vm, undefined, true) : iterResult(vm, next, false);
  },
});

export function installPromises(vm: Vm): void {
  const { protos } = vm.realm;
  install(vm, type(vm, native('Promise', 1, makePromise, true, true)), STATICS);
  install(vm, protos['Promise']!, METHODS);
  tag(vm, 'Promise');
  vm.realm.then = get(vm, protos['Promise']!, 'then');
  const object = protos['Object']!;
  const iterator = new JsObject(object);
  install(vm, iterator, SELF);
  const asyncIterator = new JsObject(object);
  install(vm, asyncIterator, ASYNC_SELF);
  for (const name of ['Generator', 'AsyncGenerator', 'Iterator']) {
    protos[name] = new JsObject(name === 'AsyncGenerator' ? asyncIterator : iterator);
    install(vm, protos[name], name === 'Iterator' ? NEXT : GENERATOR);
    if (name !== 'Iterator') tag(vm, name);
  }
  for (const name of ['Generator', 'AsyncGenerator'])
    protos[`${name}Function`]!.props.set(
      'prototype',
      new Slot(protos[name], undefined, undefined, false, false, false, true),
    );
}
