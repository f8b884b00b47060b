/** Promises (ECMA-262, 27.2), and the functions that wait for them. */
import type { Sys } from '../../linux/kernel/index.ts';
import { fail } from './fault.ts';
import type { Frame } from './frame.ts';
import { get } from './properties.ts';
import {
  JsNative,
  JsObject,
  JsPromise,
  isCallable,
  type Native,
  type Reaction,
  type Value,
} from './values.ts';
import { NO_STRAND } from '../../linux/kernel/index.ts';
import { enterScope, scopeOf, type Scope } from './async-scope.ts';
import type { Vm } from './vm.ts';

/** What runs between two turns of the event loop. */
export type Job =
  | { readonly kind: 'reaction'; readonly reaction: Reaction; readonly promise: JsPromise }
  | ({
      readonly kind: 'thenable';
      readonly promise: JsPromise;
      readonly then: Value;
      readonly from: Value;
    } & Scope)
  | ({ readonly kind: 'call'; readonly fn: Value } & Scope);

export const newPromise = (vm: Vm): JsPromise => new JsPromise(vm.realm.protos['Promise']!);

function settle(vm: Vm, promise: JsPromise, state: 'fulfilled' | 'rejected', value: Value): void {
  if (promise.state !== 'pending') return;
  promise.state = state;
  promise.value = value;
  const { reactions } = promise;
  promise.reactions = [];
  for (const reaction of reactions) vm.jobs.push({ kind: 'reaction', reaction, promise });
  if (state === 'rejected' && !promise.handled) vm.rejected.push(promise);
}

export function rejectPromise(vm: Vm, promise: JsPromise, reason: Value): void {
  settle(vm, promise, 'rejected', reason);
}

export function resolvePromise(vm: Vm, promise: JsPromise, value: Value): void {
  if (promise.state !== 'pending') return;
  if (value === promise) {
    const error = vm.asThrown(chainingCycle());
    rejectPromise(vm, promise, error.value);
    return;
  }
  if (!(value instanceof JsObject)) {
    settle(vm, promise, 'fulfilled', value);
    return;
  }
  let then: Value;
  try {
    then = get(vm, value, 'then');
  } catch (error) {
    rejectPromise(vm, promise, vm.asThrown(error).value);
    return;
  }
  if (isCallable(then))
    vm.jobs.push({ kind: 'thenable', promise, then, from: value, ...scopeOf(vm) });
  else settle(vm, promise, 'fulfilled', value);
}

function chainingCycle(): unknown {
  try {
    return fail('TypeError', 'Chaining cycle detected for promise #<Promise>');
  } catch (error) {
    return error;
  }
}

export function addReaction(vm: Vm, promise: JsPromise, asked: Reaction): void {
  const reaction =
    vm.context === undefined && vm.strand === NO_STRAND ? asked : { ...asked, ...scopeOf(vm) };
  if (promise.state === 'pending') promise.reactions.push(reaction);
  else vm.jobs.push({ kind: 'reaction', reaction, promise });
  if (promise.state === 'rejected' && !promise.handled) vm.handledLate(promise);
  promise.handled = true;
}

/** A promise for any value: itself where it is one. */
export function promiseFor(vm: Vm, value: Value): JsPromise {
  if (value instanceof JsPromise) return value;
  const made = newPromise(vm);
  resolvePromise(vm, made, value);
  return made;
}

/** The function `frame` waits; it has been taken off the stack. */
export function waitFor(vm: Vm, frame: Frame, value: Value): void {
  const reaction: Reaction = { onDone: undefined, onError: undefined, result: undefined, frame };
  addReaction(vm, promiseFor(vm, value), reaction);
}

const RESOLVE: Native = Object.freeze({
  name: '',
  length: 1,
  works: false,
  constructs: false,
  run: (vm, _self, [value], _new, fn) => {
    const [promise, once] = fn.held as [JsPromise, JsObject];
    if (!once.extensible) return undefined;
    once.extensible = false;
    resolvePromise(vm, promise, value);
    return undefined;
  },
} satisfies Native);
const REJECT: Native = Object.freeze({
  name: '',
  length: 1,
  works: false,
  constructs: false,
  run: (vm, _self, [reason], _new, fn) => {
    const [promise, once] = fn.held as [JsPromise, JsObject];
    if (!once.extensible) return undefined;
    once.extensible = false;
    rejectPromise(vm, promise, reason);
    return undefined;
  },
} satisfies Native);

/** The two functions that a promise's maker is given. */
export function settlers(vm: Vm, promise: JsPromise): readonly [JsNative, JsNative] {
  const proto = vm.realm.protos['Function']!;
  // Says by its being extensible that neither was called yet.
  const once = new JsObject(null);
  return [
    new JsNative(proto, RESOLVE, [promise, once]),
    new JsNative(proto, REJECT, [promise, once]),
  ];
}

/** Runs one job to its end. */
export function* runJob(vm: Vm, job: Job): Sys<void> {
  enterScope(vm, job.kind === 'reaction' ? job.reaction : job);
  if (job.kind === 'call') yield* vm.start(job.fn, undefined, []);
  else if (job.kind === 'thenable') yield* follow(vm, job.promise, job.then, job.from);
  else {
    const { reaction, promise } = job;
    const failed = promise.state === 'rejected';
    const handler = failed ? reaction.onError : reaction.onDone;
    const { result } = reaction;
    if (reaction.frame) yield* vm.resume(reaction.frame, failed, promise.value);
    else if (isCallable(handler)) yield* vm.start(handler, undefined, [promise.value], { result });
    else if (result && failed) rejectPromise(vm, result, promise.value);
    else if (result) resolvePromise(vm, result, promise.value);
  }
}

/** A promise was settled with another one, or with an object that has a `then`. */
function* follow(vm: Vm, promise: JsPromise, then: Value, from: Value): Sys<void> {
  if (from instanceof JsPromise && then === vm.realm.then) {
    addReaction(vm, from, {
      onDone: undefined,
      onError: undefined,
      result: promise,
      frame: undefined,
    });
    return;
  }
  const [resolve, reject] = settlers(vm, promise);
  try {
    yield* vm.call(then, from, [resolve, reject]);
  } catch (error) {
    yield* vm.call(reject, undefined, [vm.asThrown(error).value]);
  }
}
