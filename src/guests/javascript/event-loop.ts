/**
 * The event loop (libuv's `uv_run` and Node's queues around it) as plain data: each turn of it takes what is
 * due, waits for the rest with poll(2), and can be gone on with in a clone of the machine.
 */
import {
  NO_STRAND,
  SysError,
  sys,
  type PollEntry,
  type Signal,
  type Sys,
} from '../../linux/kernel/index.ts';
import { enterScope, type Scope } from './async-scope.ts';
import { get } from './properties.ts';
import { runJob } from './promises.ts';
import { JsObject, JsPromise, Thrown, type Value } from './values.ts';
import type { Vm } from './vm.ts';

/** Where a timer keeps the scope in which it was made. */
const CONTEXT = '\0context';
const STRAND = '\0strand';
export function keepContext(vm: Vm, { props }: JsObject): void {
  if (vm.context !== undefined && !props.has(CONTEXT)) props.set(CONTEXT, vm.context);
  if (vm.strand !== NO_STRAND && !props.has(STRAND)) props.set(STRAND, vm.strand);
}
const keptScope = ({ props }: JsObject) =>
  ({ context: props.get(CONTEXT), strand: props.get(STRAND) }) as Scope;

interface Timer {
  /** Milliseconds since boot. */
  readonly at: number;
  readonly order: number;
  readonly owner: JsObject;
}
interface Watch extends Scope {
  readonly fd: number;
  readonly callback: Value;
  readonly write: boolean;
  /** Keeps the program alive. */
  readonly counts: boolean;
}

/** What is still to do in a turn of the loop. Each chore calls the program once at most. */
type Chore =
  | {
      readonly kind:
        | 'signals'
        | 'signal'
        | 'timers'
        | 'files'
        | 'last'
        | 'end'
        | 'wait'
        | 'immediates';
    }
  | { readonly kind: 'child'; readonly pid: number }
  | { readonly kind: 'timer'; readonly now: number; readonly last: number }
  | { readonly kind: 'file' | 'immediate'; readonly left: number }
  | { readonly kind: 'ready'; readonly fd: number; readonly write: boolean };

/** From its end, as the agenda has it. */
const TURN: readonly Chore[] = (
  ['immediates', 'wait', 'last', 'files', 'timers', 'signals'] as const
).map((kind) => ({ kind }));

export class Loop {
  /** The next chore is the last. A clone that is made within a callback goes on here. */
  agenda: Chore[] = [];
  /** The queue that is being served. */
  draining: 'ticks' | 'jobs' | undefined;
  timers: Timer[] = [];
  immediates: JsObject[] = [];
  readonly ticks: ({ readonly fn: Value; readonly args: readonly Value[] } & Scope)[] = [];
  /** File operations that are done, and have not told yet. */
  done: ({ readonly fn: Value } & Scope)[] = [];
  readonly watches = new Map<string, Watch>();
  /** Child processes: who wants to know of their end. */
  readonly children = new Map<number, Value>();
  order = 0;
  /** The first turn: a program's start takes more than the millisecond that `setTimeout` waits at least. */
  isFirst = true;
  /** Promises are served by Node's queue, which shows in traces, and not by V8 itself. */
  inTicks = false;
  /** Signals may have arrived while the program ran. */
  signalled = false;
  readonly arrived: Signal[] = [];
  /** Functions of the library that the loop calls. */
  hooks: JsObject | undefined;
}

/** `process.exit`, past all that the program could catch. */
export class Exit extends Error {
  readonly code: number;

  constructor(code: number) {
    super('exit');
    this.code = code;
  }
}

const hook = (vm: Vm, name: string): Value => get(vm, vm.loop.hooks!, name);

function* milliseconds(): Sys<number> {
  return Math.floor((yield* sys.clock()).monotonicUs / 1000);
}

/** What has to run before the loop goes on: `process.nextTick`, promises, and errors of theirs. */
function* drain(vm: Vm): Sys<void> {
  const { loop, jobs } = vm;
  if (!loop.draining) loop.inTicks = loop.ticks.length > 0 || vm.rejected.length > 0;
  for (;;) {
    if (loop.draining !== 'jobs') {
      loop.draining = 'ticks';
      for (let tick = loop.ticks.shift(); tick; tick = loop.ticks.shift()) {
        enterScope(vm, tick);
        yield* vm.start(tick.fn, undefined, tick.args, { below: vm.lines.tick });
      }
    }
    loop.draining = 'jobs';
    for (let job = jobs.shift(); job; job = jobs.shift()) yield* runJob(vm, job);
    loop.draining = undefined;
    if (loop.ticks.length > 0) {
      loop.inTicks = true;
      continue;
    }
    const promise = vm.rejected.shift();
    if (!promise) return;
    yield* unhandled(vm, promise);
  }
}

function* unhandled(vm: Vm, promise: JsPromise): Sys<void> {
  const taken = yield* vm.call(hook(vm, 'rejection'), undefined, [promise.value, promise]);
  if (taken === true) return;
  throw new UnhandledRejection(promise.value);
}
/** The error of a promise that nobody looked at. */
export class UnhandledRejection extends Thrown {}

/** Runs until there is nothing left to wait for. */
export function* runLoop(vm: Vm): Sys<void> {
  const { loop } = vm;
  if (vm.frames.length > 1) yield* vm.run(1);
  vm.frame.stack.length = 0;
  for (;;) {
    yield* drain(vm);
    if (loop.agenda.length === 0) loop.agenda.push(...TURN);
    const chore = loop.agenda.pop()!;
    if (chore.kind !== 'end') yield* doChore(vm, chore);
    else if (!isAlive(loop)) break;
  }
  loop.agenda = [];
}

function* doChore(vm: Vm, chore: Chore): Sys<void> {
  const { loop } = vm;
  const { agenda } = loop;
  switch (chore.kind) {
    case 'signals':
      enterScope(vm);
      if (loop.signalled) loop.arrived.push(...(yield* sys.sigpending()));
      loop.signalled = false;
      return yield* takeSignal(vm);
    case 'signal':
      return yield* takeSignal(vm);
    case 'child':
      return yield* reap(vm, chore.pid);
    case 'timers':
      if (loop.timers.length === 0) return;
      return yield* runTimer(vm, (yield* milliseconds()) + (loop.isFirst ? 1 : 0), loop.order);
    case 'timer':
      return yield* runTimer(vm, chore.now, chore.last);
    case 'files':
      loop.isFirst = false;
      return yield* tellOfFile(vm, loop.done.length);
    case 'file':
      return yield* tellOfFile(vm, chore.left);
    case 'last':
      if (isAlive(loop)) return;
      agenda.push({ kind: 'end' });
      yield* vm.call(hook(vm, 'beforeExit'), undefined, []);
      return;
    case 'wait':
      return yield* wait(vm);
    case 'ready':
      return yield* tellOfReady(vm, chore.fd, chore.write);
    case 'immediates':
      return yield* runImmediate(vm, loop.immediates.length);
    case 'immediate':
      return yield* runImmediate(vm, chore.left);
    case 'end':
  }
}

function* tellOfFile(vm: Vm, left: number): Sys<void> {
  if (left === 0) return;
  vm.loop.agenda.push({ kind: 'file', left: left - 1 });
  const done = vm.loop.done.shift()!;
  enterScope(vm, done);
  yield* vm.start(done.fn, undefined, [], { below: [] });
}

function* runImmediate(vm: Vm, left: number): Sys<void> {
  const owner = left > 0 ? vm.loop.immediates.shift() : undefined;
  if (!owner) return;
  vm.loop.agenda.push({ kind: 'immediate', left: left - 1 });
  enterScope(vm, keptScope(owner));
  vm.isBatching = true;
  yield* vm.start(get(vm, owner, '_onImmediate'), owner, argsOf(vm, owner), {
    below: vm.lines.immediate,
  });
}

const argsOf = (vm: Vm, owner: JsObject): readonly Value[] =>
  (get(vm, owner, '_args') as unknown as { readonly items: Value[] } | undefined)?.items ?? [];

function isAlive(loop: Loop): boolean {
  return (
    loop.timers.some(({ owner }) => owner.props.get('\0unref') !== true) ||
    loop.immediates.length > 0 ||
    loop.done.length > 0 ||
    loop.ticks.length > 0 ||
    loop.children.size > 0 ||
    [...loop.watches.values()].some(({ counts }) => counts)
  );
}

const byTime = (a: Timer, b: Timer) => a.at - b.at || a.order - b.order;

/** Called for `setTimeout` and again for each turn of an interval. */
export function* addTimer(vm: Vm, owner: JsObject, delay: number): Sys<void> {
  const { loop } = vm;
  keepContext(vm, owner);
  removeTimer(vm, owner);
  loop.timers.push({ at: (yield* milliseconds()) + delay, order: loop.order++, owner });
  loop.timers.sort(byTime);
}

export function removeTimer(vm: Vm, owner: JsObject): void {
  const { loop } = vm;
  loop.timers = loop.timers.filter((timer) => timer.owner !== owner);
}

/** The first timer that was due at `now`, and set before the `last`. */
function* runTimer(vm: Vm, now: number, last: number): Sys<void> {
  const { loop } = vm;
  const first = loop.timers.find(({ at, order }) => at <= now && order < last);
  if (!first) return;
  loop.agenda.push({ kind: 'timer', now, last });
  const { owner } = first;
  loop.timers.splice(loop.timers.indexOf(first), 1);
  enterScope(vm, keptScope(owner));
  const repeat = get(vm, owner, '_repeat');
  if (typeof repeat === 'number') {
    loop.timers.push({ at: now + repeat, order: loop.order++, owner });
    loop.timers.sort(byTime);
  }
  yield* vm.start(get(vm, owner, '_onTimeout'), owner, argsOf(vm, owner), {
    below: vm.lines.timeout,
  });
}

export const watchKey = (fd: number, write: boolean): string => `${write ? 'w' : 'r'}${fd}`;

/** Until something can be read, a timer is due, or a signal comes. */
function* wait(vm: Vm): Sys<void> {
  const { loop } = vm;
  const busy = loop.immediates.length > 0 || loop.done.length > 0 || loop.signalled;
  let timeoutUs: number | undefined;
  if (busy) timeoutUs = 0;
  else if (loop.timers.length > 0) {
    const { monotonicUs } = yield* sys.clock();
    timeoutUs = Math.max(0, loop.timers[0]!.at * 1000 - monotonicUs);
  }
  if (timeoutUs === 0 && loop.watches.size === 0) return;
  const entries: PollEntry[] = [...loop.watches.values()].map(({ fd, write }) =>
    write ? { fd, write: true } : { fd, read: true },
  );
  const ready = yield* sys.attempt(sys.poll(entries, timeoutUs), 'EINTR');
  if (ready instanceof SysError) {
    loop.signalled = true;
    return;
  }
  for (const { fd, write = false } of ready.toReversed())
    loop.agenda.push({ kind: 'ready', fd, write });
}

function* tellOfReady(vm: Vm, fd: number, write: boolean): Sys<void> {
  const watch = vm.loop.watches.get(watchKey(fd, write));
  if (!watch) return;
  enterScope(vm, watch);
  yield* vm.start(watch.callback, undefined, [fd], { below: [] });
}

function* takeSignal(vm: Vm): Sys<void> {
  const { agenda, arrived, children } = vm.loop;
  const signal = arrived.shift();
  if (!signal) return;
  agenda.push({ kind: 'signal' });
  if (signal !== 'CHLD')
    yield* vm.start(hook(vm, 'signal'), undefined, [`SIG${signal}`], { below: [] });
  else for (const pid of [...children.keys()].reverse()) agenda.push({ kind: 'child', pid });
}

function* reap(vm: Vm, pid: number): Sys<void> {
  const callback = vm.loop.children.get(pid);
  const status = callback === undefined ? undefined : yield* sys.waitpidNow(pid);
  if (!status) return;
  vm.loop.children.delete(pid);
  const { exitCode, termSignal } = status;
  const signal = termSignal === undefined ? null : `SIG${termSignal}`;
  yield* vm.start(callback, undefined, [exitCode ?? null, signal], { below: [] });
}
