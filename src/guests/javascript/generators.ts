/** Generators (ECMA-262, 27.5) and asynchronous ones (27.6): frames that are put aside and taken up. */
import { fail } from './fault.ts';
import { iterResult } from './iteration.ts';
import { newPromise, promiseFor, rejectPromise, resolvePromise, waitFor } from './promises.ts';
import { JsGenerator, TAIL, Thrown, type Answer, type Value } from './values.ts';
import type { Vm } from './vm.ts';

type Kind = 'next' | 'throw' | 'return';
/** Where a `finally` goes on after `return()`: to the next one, or out. */
export const RETURNING = -2;

/** `next`, `throw` and `return` of a generator. */
export function request(vm: Vm, self: Value, kind: Kind, value: Value): Answer {
  if (!(self instanceof JsGenerator))
    fail('TypeError', `${kind} method called on incompatible receiver ${String(self)}`);
  if (self.frame.code.isAsync) return requestLater(vm, self, kind, value);
  if (self.state === 'running') fail('TypeError', 'Generator is already running');
  if (self.state === 'new' && kind !== 'next') self.state = 'over';
  if (self.state === 'over') {
    if (kind === 'throw') throw new Thrown(value);
    return iterResult(vm, kind === 'return' ? value : undefined, true);
  }
  goOn(vm, self, kind, value);
  return TAIL;
}

function goOn(vm: Vm, generator: JsGenerator, kind: Kind, value: Value): void {
  const { frame } = generator;
  const isFirst = generator.state === 'new';
  generator.state = 'running';
  vm.push(frame);
  if (kind === 'throw') throw new Thrown(value);
  if (kind === 'return') returnInto(vm, value);
  else if (!isFirst) frame.stack.push(value);
}

/** Leaves the top frame by way of its next `finally`; at its last instruction, which returns. */
export function returnInto(vm: Vm, value: Value): void {
  const { frame } = vm;
  for (let block = frame.takeBlock(); block; block = frame.takeBlock()) {
    if (!block.isFinally) continue;
    frame.stack.length = block.height;
    frame.scope = block.scope;
    frame.stack.push(value, RETURNING);
    frame.at = block.target;
    return;
  }
  frame.stack.push(value);
  frame.at = frame.code.ops.length - 1;
}

function requestLater(vm: Vm, generator: JsGenerator, kind: Kind, value: Value): Answer {
  const promise = newPromise(vm);
  generator.queue.push({ kind, value, promise });
  if (generator.state === 'running') return promise;
  vm.frame.stack.push(promise);
  serve(vm, generator);
  return TAIL;
}

/** Answers what an asynchronous generator was asked, as far as it goes without waiting. */
function serve(vm: Vm, generator: JsGenerator): void {
  for (let first = generator.queue[0]; first; first = generator.queue[0]) {
    const { kind, value, promise } = first;
    if (generator.state === 'new' && kind !== 'next') generator.state = 'over';
    if (generator.state !== 'over') {
      generator.frame.silent = true;
      goOn(vm, generator, kind, value);
      return;
    }
    generator.queue.shift();
    if (kind === 'throw') rejectPromise(vm, promise, value);
    else resolvePromise(vm, promise, iterResult(vm, kind === 'return' ? value : undefined, true));
  }
}

/** The frame on top has come to a `yield`, or to its end, and is taken off. */
export function deliver(vm: Vm, generator: JsGenerator, value: Value, done: boolean) {
  generator.state = done ? 'over' : 'waiting';
  vm.pop();
  if (generator.frame.code.isAsync) {
    const first = generator.queue.shift();
    if (first) resolvePromise(vm, first.promise, iterResult(vm, value, done));
    serve(vm, generator);
  } else vm.frame.stack.push(iterResult(vm, value, done));
  return vm.isOver();
}

/** It ended by an exception; true where a promise takes that. */
export function failGenerator(vm: Vm, generator: JsGenerator, reason: Value): boolean {
  generator.state = 'over';
  const first = generator.queue.shift();
  if (!first) return false;
  rejectPromise(vm, first.promise, reason);
  serve(vm, generator);
  return true;
}

/** `await`: takes the top frame off until the promise is settled. */
export function suspend(vm: Vm, value: Value) {
  const { frame } = vm;
  const promise = promiseFor(vm, value);
  vm.pop();
  waitFor(vm, frame, promise);
  return vm.isOver();
}
