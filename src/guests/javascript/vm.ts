/**
 * The machine that runs compiled JavaScript: a stack of frames, all plain data, so that a program
 * between two instructions can be cloned. What makes system calls, or has to run a program's function
 * in the middle of our own code, is a generator that the machine delegates to; while such a call is
 * under way nothing is checkpointed, so functions of the language that take callbacks are themselves
 * written in JavaScript (library/prelude.js).
 */
import { NO_STRAND, SysError, atDepth, sys, type Sys } from '../../linux/kernel/index.ts';
import { Pace } from '../interpreter/pace.ts';
import { construct, invoke } from './calls.ts';
import { arrowAt, makeError, tooDeepAt } from './errors.ts';
import { Loop } from './event-loop.ts';
import { Fault, tooDeep } from './fault.ts';
import { FRAMES_MAX, Frame } from './frame.ts';
import { LARGE_HEAP_BYTES, defaultHeapLimit, heapSize } from './heap-size.ts';
import { DONE } from './handler.ts';
import { faultOfHost } from './host-errors.ts';
import { failGenerator } from './generators.ts';
import { nodeLines, type NodeLines } from './node-lines.ts';
import { rejectPromise, resolvePromise, type Job } from './promises.ts';
import { ownProperty } from './properties.ts';
import { proxyHas } from './proxies.ts';
import { ABSENT } from './absent.ts';
import { lookup, store } from './reading.ts';
import type { Realm } from './realm.ts';
import { recordRefusal, refusalIn } from './not-simulated.ts';
import type { Suspect } from './missing-names.ts';
import { ROOT_CODE } from './root-code.ts';
import { steps } from './steps.ts';
import { failedCall } from './system/failures.ts';
import {
  JsProxy,
  Scope,
  TAIL,
  Thrown,
  type Answer,
  type JsError,
  type JsObject,
  type JsPromise,
  type Key,
  type Property,
  type Value,
} from './values.ts';

/** Instructions in a slice, and what it costs: a processor that does twenty million a second. */
const SLICE = 8000;
const SLICE_US = 400;
/** Calls from our own code into the program's that may be under way at a time. */
const NESTED_MAX = 500;
/** Memory of node itself. */
const BASE_BYTES = 38 << 20;

const NO_LINES: readonly string[] = Object.freeze([]);

export class Vm {
  readonly frames: Frame[] = [];
  frame: Frame;
  /** Frames below are not ours to unwind: they wait in a call from our own code. */
  private base = 1;
  nested = 0;
  /** Work of a call that a native function has passed its own on to; only between two steps. */
  tailWork: Sys<Answer> | undefined;
  readonly pace = new Pace(BASE_BYTES, SLICE_US, SLICE);
  /** From `--max-old-space-size`. The default is looked up only when the heap gets large. */
  heapLimitBytes: number | undefined;
  /** Stacks of calls that are over, for the next ones. */
  readonly spare: Value[][] = [];
  realm!: Realm;
  /** What runs before the event loop goes on: callbacks of promises. */
  readonly jobs: Job[] = [];
  /** What `AsyncLocalStorage` holds for what runs now, and for all that it starts. */
  context: Value = undefined;
  /** Each read from a socket starts a strand, which is passed on like `context`. */
  strand = NO_STRAND;
  strands = 0;
  /** Set while the callback of `setImmediate` runs, where drivers write the commands of several requests. */
  isBatching = false;
  /** Promises that were broken and that nobody looks at yet. */
  readonly rejected: JsPromise[] = [];
  /** What Node's own calls are called in traces, by its version. */
  lines: NodeLines = nodeLines('');
  readonly loop = new Loop();
  /** State of modules that programs do not see, by module. */
  readonly held = new Map<string, unknown>();
  /** Node's version, as a `versionNumber`. */
  node = Infinity;
  /** Arrays that `collect` is filling, which no frame refers to yet. */
  readonly collecting = new Set<Value[]>();
  /** What is printed above an exception that nobody catches: the place of the last `throw`. */
  thrownAt = '';
  /** The value of the last statement at the prompt. */
  result: Value = undefined;
  /** Undefined for a Node that came from a distribution's package. */
  imageVersion: string | undefined;
  /** The latest read of each name that found nothing (missing-names.ts). */
  readonly missed = new Map<string, Suspect>();
  /** The caught errors that have been looked up in the list of names. */
  readonly checked = new Set<string>();
  /** Hidden built-ins, by name and owner (newer-names.ts). */
  readonly newer = new Map<Key, Map<JsObject, Property>>();
  /** An exception that may be due to Drydock, until it is recorded as evidence. */
  private refusal: JsError | undefined;

  constructor() {
    this.frame = new Frame(ROOT_CODE, new Scope([], undefined, []), undefined, undefined, []);
    this.frames.push(this.frame);
  }

  private get ticks(): readonly string[] {
    return this.loop.inTicks ? this.lines.ticks : NO_LINES;
  }

  push(frame: Frame): void {
    if (this.frames.length >= FRAMES_MAX) throw tooDeepAt(this, frame);
    this.frames.push(frame);
    this.frame = frame;
  }

  /** Takes the top frame off. */
  pop(): void {
    this.frames.pop();
    this.frame = this.frames[this.frames.length - 1]!;
  }

  isOver(): typeof DONE | undefined {
    return this.frames.length === this.base ? DONE : undefined;
  }

  /** Runs until the frames above `base` are gone. */
  *run(base: number): Sys<void> {
    const before = this.base;
    this.base = base;
    try {
      while (this.frames.length > base) {
        if (this.pace.isDue() && this.nested === 0)
          yield* this.pace.keep(this, () => heapSize(this));
        try {
          if (this.refusal !== undefined) yield* this.takeRefusal();
          const work = steps(this, base);
          if (work === undefined) yield* this.pause();
          else if (work !== DONE) {
            const { frame } = this;
            const value = yield* work;
            if (value !== TAIL) frame.stack.push(value);
            if (typeof value === 'string') this.pace.allocate(value.length);
          }
        } catch (error) {
          this.unwind(this.asThrown(error));
        }
      }
      if (this.refusal !== undefined) yield* this.takeRefusal();
    } finally {
      this.base = before;
    }
  }

  private takeRefusal(): Sys<void> {
    const error = this.refusal!;
    this.refusal = undefined;
    return recordRefusal(this, error);
  }

  /** Pays for a slice. Signals wait for the event loop, as in Node. */
  *pause(): Sys<void> {
    if (this.pace.heap.bytes > LARGE_HEAP_BYTES)
      this.heapLimitBytes ??= yield* defaultHeapLimit(this);
    if (yield* this.pace.pay(() => heapSize(this))) this.loop.signalled = true;
  }

  /** Makes a call that may wait; a signal in between is for the event loop to handle. */
  *wait<T>(make: () => Sys<T>): Sys<T> {
    for (;;) {
      const result = yield* sys.attempt(make(), 'EINTR');
      if (!(result instanceof SysError)) return result;
      this.loop.signalled = true;
    }
  }

  /**
   * Calls a function for the event loop, to its end. `result`: the promise that its own result settles.
   */
  *start(
    fn: Value,
    self: Value,
    args: readonly Value[],
    { result, below }: { result?: JsPromise | undefined; below?: readonly string[] } = {},
  ): Sys<void> {
    const depth = this.frames.length;
    const root = this.frame;
    try {
      yield* this.begin(depth, () => invoke(this, fn, self, args));
    } catch (error) {
      if (!result) throw error;
      rejectPromise(this, result, this.asThrown(error).value);
      return;
    }
    const answered = root.stack.length > 0;
    if (answered && result) resolvePromise(this, result, root.stack.pop());
    if (this.frames.length > depth) {
      const frame = this.frames[depth]!;
      if (!answered) frame.promise = result;
      frame.silent = true;
      frame.resumed = true;
      frame.below = below ?? this.ticks;
      yield* this.run(depth);
    }
    root.stack.length = 0;
  }

  /** Goes on with a function behind its `await`. */
  *resume(frame: Frame, failed: boolean, value: Value): Sys<void> {
    const depth = this.frames.length;
    frame.resumed = true;
    frame.below = this.ticks;
    this.push(frame);
    if (failed) this.throwInto(depth, new Thrown(value));
    else frame.stack.push(value);
    yield* this.run(depth);
    this.frame.stack.length = 0;
  }

  /** Makes a call; what it throws into a function that it has gone on with is that one's to catch. */
  private *begin(depth: number, make: () => Sys<Answer> | undefined): Sys<void> {
    const { frame } = this;
    try {
      const work = make();
      if (work === undefined) return;
      const value = yield* work;
      if (value !== TAIL) frame.stack.push(value);
    } catch (error) {
      if (this.frames.length <= depth) throw error;
      this.throwInto(depth, this.asThrown(error));
    }
  }

  private throwInto(depth: number, thrown: Thrown): void {
    const before = this.base;
    this.base = depth;
    try {
      this.unwind(thrown);
    } finally {
      this.base = before;
    }
  }

  /** Calls a function from our own code. */
  *call(
    fn: Value,
    self: Value,
    args: readonly Value[],
    newTarget?: JsObject,
    below = NO_LINES,
  ): Sys<Value> {
    const make = () =>
      newTarget ? construct(this, fn, args, newTarget) : invoke(this, fn, self, args);
    return yield* this.within(this.toItsEnd(make, below));
  }

  private *toItsEnd(make: () => Sys<Answer> | undefined, below: readonly string[]): Sys<Value> {
    const { frame } = this;
    const depth = this.frames.length;
    yield* this.begin(depth, make);
    if (this.frames.length > depth) {
      if (below.length > 0) this.frames[depth]!.below = below;
      yield* this.run(depth);
    }
    return frame.stack.pop();
  }

  /** All that calls itself, for values within values or by way of a program's own functions. */
  *within<T>(work: Sys<T>): Sys<T> {
    if (this.nested >= NESTED_MAX) throw tooDeep();
    this.nested++;
    try {
      return yield* atDepth(this.nested, work);
    } finally {
      this.nested--;
    }
  }

  /** `new fn(...args)` from our own code. */
  *create(fn: JsObject, args: readonly Value[]): Sys<Value> {
    return yield* this.call(fn, undefined, args, fn);
  }

  /** A property, whatever has to run for it. */
  get(o: Value, key: Key): Sys<Value> {
    return lookup(this, o, key);
  }

  *set(o: JsObject, key: Key, value: Value): Sys<void> {
    yield* store(this, o, key, value);
  }

  *has(o: JsObject, key: Key): Sys<boolean> {
    for (let at: JsObject | null = o; at; at = at.proto) {
      if (at instanceof JsProxy) return yield* proxyHas(this, at, key);
      if (ownProperty(this, at, key) !== ABSENT) return true;
    }
    return false;
  }

  /** From 0 to 1, of the machine's own chance. */
  *randomNumbers(count: number): Sys<number[]> {
    const bytes = yield* sys.random(count * 6);
    return Array.from({ length: count }, (_, i) => {
      const part = bytes.subarray(i * 6, i * 6 + 6);
      return part.reduce((sum, byte) => sum * 256 + byte, 0) / 2 ** 48;
    });
  }

  /** Leaves everything that was under way, after an exception that nobody caught. */
  settle(): void {
    this.frames.length = 1;
    this.frame = this.frames[0]!;
    this.frame.stack.length = 0;
    this.nested = 0;
    this.base = 1;
    this.loop.draining = undefined;
  }

  /** Remembers the place of a `throw`. */
  noteThrow(): void {
    if (!this.frame.code.source.isLibrary) this.thrownAt = arrowAt(this);
  }

  /** Somebody looks at the error of a promise after all. */
  handledLate(promise: JsPromise): void {
    const at = this.rejected.indexOf(promise);
    if (at >= 0) this.rejected.splice(at, 1);
  }

  /** Makes an exception of the program of what our own code threw. */
  asThrown(error: unknown): Thrown {
    if (error instanceof Thrown) return error;
    // A deadly signal that nobody catches is for the kernel to tell.
    const isFailure = error instanceof SysError && error.errno !== 'EINTR';
    const fault =
      error instanceof Fault ? error : isFailure ? failedCall(error) : faultOfHost(error);
    if (fault) return new Thrown(makeError(this, fault));
    throw error;
  }

  /** Finds the `catch` for an exception, or the promise that it breaks. */
  private unwind(thrown: Thrown): void {
    while (this.frames.length > this.base) {
      const { frame } = this;
      this.refusal = refusalIn(this, thrown.value) ?? this.refusal;
      const block = frame.takeBlock();
      if (block) {
        frame.stack.length = block.height;
        frame.scope = block.scope;
        frame.stack.push(thrown.value);
        if (block.isFinally) frame.stack.push(-1);
        frame.at = block.target;
        return;
      }
      this.frames.pop();
      this.frame = this.frames[this.frames.length - 1]!;
      if (frame.generator && failGenerator(this, frame.generator, thrown.value)) return;
      if (frame.promise) {
        rejectPromise(this, frame.promise, thrown.value);
        return;
      }
    }
    throw thrown;
  }
}
