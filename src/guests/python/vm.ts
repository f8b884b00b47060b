/**
 * The machine that runs compiled Python: a stack of frames, all plain data, so that a program between
 * two instructions can be cloned and kept by `checkpoint`. Instructions run in counted slices; after
 * each the process pays for its processor time, says how much memory it holds and takes signals. What
 * makes system calls is a generator that the machine delegates to. Calls from TypeScript back into
 * Python (a key of `sorted`) nest; while they do, nothing is checkpointed.
 */
import { HUGE_INTEGERS, OverLimit, assert, isIntegerTooLarge } from '../../lib/base/index.ts';
import {
  SysError,
  atDepth,
  onDeepStack,
  signalNumber,
  sys,
  type Signal,
  type Sys,
} from '../../linux/kernel/index.ts';
import { Pace } from '../interpreter/pace.ts';
import { ImportBill } from '../start-costs.ts';
import { Frame } from './frame.ts';
import { dataLength, heapSize } from './heap-size.ts';
import { DONE, type Work } from './handler.ts';
import { frameOf } from './trace-objects.ts';
import { steps } from './steps.ts';
import { IgnoredOptions } from './ignored-options.ts';
import { libraryPath } from './library-names.ts';
import { newerNamesFor } from './newer-names.ts';
import { osError } from './os-error.ts';
import { recordRefusal, refusalIn } from './unmodelled.ts';
import { setRunning } from './asking.ts';
import { makeException, raised, exceptionType, typeError } from './classes.ts';
import {
  NotSimulated,
  PyObject,
  PyTuple,
  Raised,
  type Keywords,
  type Names,
  type Native,
  type PyClass,
  type PyGenerator,
  type PyModule,
  type TraceLine,
  type Value,
} from './values.ts';
import { isWork } from './attributes.ts';
import { argsOf, invoke } from './calling.ts';
import { TooDeep } from './tree-depth.ts';
import { wordsThen } from './wording.ts';
import { Thread } from './thread.ts';

/** Instructions in a slice, and what it costs: a processor that does sixty million a second. */
const SLICE = 16_000;
const SLICE_US = 260;
/** sys.getrecursionlimit() */
const FRAMES_MAX = 1000;
/** Calls from our own code that are made on one stack of the host; see `atDepth`. */
const STRIDE = 24;
/** Calls from our own code into the program's that may be under way at a time. */
const NESTED_MAX = 1000;
/** Memory of the interpreter itself (resident set of python3.10). */
const BASE_BYTES = 9 << 20;
/** No single piece is as large as all memory: malloc refuses that at once. */
const MACHINE_BYTES = 2 ** 31;

export class Vm {
  readonly argv: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** The running thread. */
  thread = new Thread(0);
  /** The first is the main thread. */
  threads = [this.thread];
  /** The threads that still get a turn before the scheduler polls again. */
  round: Thread[] = [];
  /** Slices that the running thread has used of its turn. */
  turnSlices = 0;
  /** The number of strands so far (strands.ts). */
  strands = 0;
  /** Set while the running thread pays for a slice between two instructions. */
  isPausing = false;
  frames = this.thread.frames;
  frame!: Frame;
  /** Whose instruction answered work last: its value is for this one. */
  waiting!: Frame;
  /** Frames below are not ours to unwind: they wait in a call from TypeScript. */
  private base = 0;
  private nested = 0;
  private answer: Value = null;
  readonly pace = new Pace(BASE_BYTES, SLICE_US, SLICE);
  /** What `sys.setrecursionlimit` set. */
  deepest = FRAMES_MAX;
  readonly modules = new Map<string, PyModule>();
  readonly importBill = new ImportBill('python');
  cpythonFiles: ReadonlyMap<string, string> | undefined;
  builtins: Names = new Map();
  /** Handlers set by `signal.signal`. */
  readonly handlers = new Map<Signal, Value>();
  /** State of modules that is not visible in Python, by module. */
  readonly held = new Map<string, unknown>();
  private readonly ids = new Map<Value, number>();
  private steps = 0;
  /** Objects of Python's classes so far. */
  made = 0;
  /** Those of them with a `__del__` that has not run, and how often it was looked whether it has to. */
  mortal: PyObject[] = [];
  looks = 0;
  /** Lists that `collect` is filling, which no frame refers to yet. */
  readonly collecting = new Set<Value[]>();
  /** It has met texts with characters of two units. */
  hasPairs = false;
  /** The exit code so far, and the number of exit handlers that have been started. */
  readonly ending = { code: 0, handlers: 0 };
  /** Every run of frames needs one below it that waits for results. */
  bottom: Frame | undefined;
  /** What the call that is being made waits for, besides its time. */
  waitsFor: (() => boolean) | undefined;

  /** Of the version: 12 of Python 3.12. */
  readonly minor: number;
  readonly ignored = new IgnoredOptions();
  /** An exception that may be due to Drydock, until it is recorded as evidence. */
  private refusal: PyObject | undefined;
  /** The messages of caught errors that have been looked up in the list of names. */
  readonly checked = new Set<string>();
  /** The names that this version lacks, by owner, and the methods of built-in types among them. */
  readonly newerNames: Readonly<Record<string, readonly string[]>>;
  readonly newerMethods: ReadonlySet<string>;
  /** Those that the program has added itself, as `module.name`. */
  readonly assigned = new Set<string>();
  /** Where its library lies. */
  readonly library: string;
  /** `sys.prefix`, which a virtual environment changes. */
  prefix = '/usr/local';

  constructor(argv: readonly string[], environment: Readonly<Record<string, string>>) {
    this.argv = argv;
    this.environment = environment;
    this.minor = Number((environment['PYTHON_VERSION'] ?? '3.10').split('.')[1]);
    this.library = libraryPath(this.minor);
    this.newerNames = newerNamesFor(environment['PYTHON_VERSION']);
    this.newerMethods = new Set(
      Object.entries(this.newerNames).flatMap(([owner, names]) =>
        owner.startsWith('builtins.') ? names : [],
      ),
    );
  }

  get threadId(): number {
    return this.thread.id;
  }

  switchTo(thread: Thread): void {
    this.turnSlices = 0;
    if (thread === this.thread) return;
    const { frame, base, nested, answer } = this;
    this.thread.registers = { frame, base, nested, answer };
    this.thread = thread;
    this.frames = thread.frames;
    Object.assign(this, thread.registers ?? { frame: this.bottom, base: 0, nested: 0 });
    thread.registers = undefined;
  }

  push(frame: Frame): void {
    if (this.frames.length >= this.deepest) throw raised('RecursionError', RECURSION);
    this.frames.push(frame);
    this.frame = frame;
  }

  /** Takes the top frame off; answers whether the run is over. */
  leave(value: Value): boolean {
    const frame = this.frames.pop()!;
    const { length } = this.frames;
    this.frame = this.frames[length - 1]!;
    const result = frame.result ?? value;
    if (length === this.base) {
      this.answer = result;
      return true;
    }
    if (!frame.silent) this.frame.push(result);
    return false;
  }

  /** A text comes from outside, or may say such characters by their numbers. */
  note(text: string): string {
    this.hasPairs ||= PAIRS.test(text);
    return text;
  }

  /** A number that stays the same for an object: `id()`, and what `repr` shows. */
  idOf(v: Value): number {
    if (typeof v === 'number') return 139_900_000_000_000 + v * 32;
    if (v instanceof PyObject && v.mark > 0) return 139_200_000_000_000 + v.mark * 48;
    let id = this.ids.get(v);
    if (id === undefined) this.ids.set(v, (id = 140_000_000_000_048 + this.ids.size * 48));
    return id;
  }

  newObject(type: PyClass): PyObject {
    const made = new PyObject(type, ++this.made);
    if (type.isMortal) this.mortal.push(made);
    return made;
  }

  /** Objects were made; every so often the heap is measured. */
  count(objects: number): void {
    this.pace.count(objects);
  }

  /** Runs until the frames above `base` are gone; `begun` is what `waiting` waits for already. */
  *run(base: number, begun?: Work, waiting?: Frame): Sys<Value> {
    setRunning(this);
    const before = this.base;
    this.base = base;
    let work = begun;
    let frame = waiting;
    try {
      for (;;) {
        if (this.nested === 0 && work === undefined) {
          this.thread.call = undefined;
          if (this.pace.isDue()) yield* sys.checkpoint(this);
        }
        try {
          if (this.refusal !== undefined) {
            const { refusal } = this;
            this.refusal = undefined;
            yield* recordRefusal(this, refusal);
          }
          setRunning(this);
          work ??= steps(this, base);
          if (this.ignored.pending.length > 0) {
            yield* this.ignored.print();
            setRunning(this);
          }
          if (work === undefined) {
            this.isPausing = true;
            yield* this.pause();
          } else if (work === DONE) return this.answer;
          else {
            frame ??= this.waiting;
            const value = yield* work;
            if ((value as unknown) === DONE) return this.answer;
            if (value !== undefined) {
              frame.push(value);
              this.pace.allocate(dataLength(value));
            }
          }
        } catch (error) {
          this.unwind(this.asRaised(error));
        }
        work = undefined;
        frame = undefined;
      }
    } finally {
      this.base = before;
    }
  }

  /** Runs the frames above `base` until they are gone or have to wait. */
  private advance(base: number): Work {
    const before = this.base;
    this.base = base;
    try {
      for (;;) {
        try {
          return steps(this, base);
        } catch (error) {
          this.unwind(this.asRaised(error));
        }
      }
    } finally {
      this.base = before;
    }
  }

  private *pause(): Sys<void> {
    const hasSignals = yield* this.pace.pay(() => heapSize(this));
    this.isPausing = false;
    if (hasSignals) yield* this.takeSignals();
  }

  /** Runs the handlers of signals that arrived. Only the main thread does that. */
  *takeSignals(): Sys<void> {
    if (this.thread !== this.threads[0]) {
      this.threads[0]!.isInterrupted = true;
      return;
    }
    for (const signal of yield* sys.sigpending()) {
      const handler = this.handlers.get(signal);
      if (handler !== undefined && handler !== null)
        yield* this.call(handler, [signalNumber(signal), frameOf(lineOf(this.frame))]);
      else if (signal === 'INT') throw raised('KeyboardInterrupt');
    }
  }

  /** Makes a call that may wait: signals are handled and it is made again (PEP 475). */
  *wait<T>(make: () => Sys<T>): Sys<T> {
    for (;;) {
      const result = yield* sys.attempt(make(), 'EINTR');
      if (!(result instanceof SysError)) return result;
      yield* this.takeSignals();
    }
  }

  /** Calls a Python value from TypeScript. */
  *call(fn: Value, args: readonly Value[], named: Keywords = NO_NAMES): Sys<Value> {
    const found = this.start(fn, args, named);
    return isWork(found) ? yield* found : found;
  }

  /** The same: the answer where nothing has to wait for it, else the work that gives it. */
  start(fn: Value, args: readonly Value[], named: Keywords = NO_NAMES): Value | Sys<Value> {
    const { nested, frames, frame } = this;
    // A built-in that has called back into Python can't be repeated.
    this.thread.call = undefined;
    if (frame === undefined || (nested + 1) % STRIDE === 0)
      return this.within(this.enter(() => invoke(this, fn, args, named)));
    if (nested >= NESTED_MAX) throw raised('RecursionError', RECURSION);
    const depth = frames.length;
    this.nested++;
    let work: Work;
    try {
      work = invoke(this, fn, args, named);
      if (work === undefined && frames.length === depth) return frame.pop();
      if (work === undefined) {
        work = this.advance(depth);
        if (work === DONE) return this.answer;
        return this.within(this.run(depth, work ?? this.pausing(), this.waiting));
      }
    } finally {
      this.nested--;
    }
    return this.within(work as Sys<Value>);
  }

  private *pausing(): Sys<Value> {
    yield* this.pause();
    return undefined as unknown as Value;
  }

  /** Whether a copy can go on from here: nothing waits in our own code. */
  canFork(): boolean {
    return this.nested === 0;
  }

  /** Called when an instruction starts a built-in that may wait for long. */
  noteCall(run: Native, args: readonly Value[], named: Keywords): void {
    if (this.nested === 0) this.thread.call = { run, args, named, results: [] };
  }

  /** For what has to know at once: whether a key is equal to another. */
  callNow(fn: Value, args: readonly Value[]): Value {
    const found = this.start(fn, args);
    if (!isWork(found)) return found;
    const work = onDeepStack(found);
    let slices = 0;
    for (let step = work.next(); ; step = work.next(false)) {
      if (step.done === true) {
        this.pace.charge(slices * SLICE);
        return step.value;
      }
      if (step.value.call === 'work' && ++slices < SLICES_MAX) continue;
      work.return(null);
      throw typeError(
        'not simulated: dictionary keys whose __hash__ or __eq__ blocks or runs for a long time',
      );
    }
  }

  /** Begins a call and runs it to its end. */
  *enter(begin: () => Sys<Value> | undefined): Sys<Value> {
    const depth = this.frames.length;
    const { frame } = this;
    const height = frame?.sp ?? 0;
    const work = begin();
    if (work !== undefined) return yield* work;
    if (this.frames.length > depth) return yield* this.run(depth);
    assertHeight(frame.sp === height + 1);
    return frame.pop();
  }

  /** All that calls itself, for values within values or by way of a program's own methods. */
  *within<T>(work: Sys<T>, complaint = RECURSION): Sys<T> {
    if (this.nested >= NESTED_MAX) throw raised('RecursionError', complaint);
    this.thread.call = undefined;
    this.nested++;
    try {
      return yield* atDepth(this.nested, work);
    } finally {
      this.nested--;
    }
  }

  /** Runs the frames above `depth`, from TypeScript. */
  *nest(depth: number): Sys<Value> {
    return yield* this.within(this.run(depth));
  }

  /** Raises an exception in the top frame. Throws it where that does not catch it. */
  *throwInto(depth: number, error: Raised): Sys<void> {
    const before = this.base;
    this.base = depth;
    try {
      this.unwind(error);
    } finally {
      this.base = before;
    }
  }

  /** Takes so much more memory in one piece: the kernel kills who goes beyond a limit. */
  *claim(bytes: number): Sys<void> {
    if (bytes > MACHINE_BYTES) throw raised('MemoryError');
    const { pace } = this;
    pace.allocate(bytes);
    yield* sys.work(0, pace.memoryBytes + bytes, pace.heap.hostBytes);
  }

  /** Pays for so many steps of a loop that CPython makes in C, and that is short here. */
  *spend(steps: number): Sys<void> {
    for (let left = steps; left >= STEPS; left -= STEPS) yield* this.breathe(0);
  }

  /** Counts a step of a loop of our own; true when it is time to pay for them. */
  isLong(): boolean {
    return (++this.steps & 4095) === 0;
  }

  /** For long loops of our own: pays for so many steps and takes signals. */
  *breathe(steps: number): Sys<void> {
    this.pace.count(steps);
    yield* this.pause();
  }

  /** Makes a Python exception of what our own code threw. */
  asRaised(error: unknown): Raised {
    if (error instanceof Raised) return error.isOurs ? this.worded(error) : error;
    if (error instanceof SysError) {
      // A deadly signal that nobody catches is for the kernel to tell.
      if (error.errno === 'EINTR') throw error;
      return new Raised(osError(error.errno));
    }
    if (error instanceof OverLimit) {
      if (error.bytes > MACHINE_BYTES) return raised('MemoryError');
      throw error;
    }
    if (error instanceof TooDeep) return raised('RecursionError', error.message);
    if (isIntegerTooLarge(error)) throw new NotSimulated(HUGE_INTEGERS);
    // All else that the host throws is a mistake of ours, which no program may see or catch.
    if (error instanceof Error && NO_MEMORY.test(error.message)) return raised('MemoryError');
    throw error;
  }

  /** An exception of our own code says what this version says. */
  private worded(error: Raised): Raised {
    const { names } = error.value;
    const [message] = argsOf(error.value);
    if (typeof message === 'string' && this.minor < NEWEST) {
      const then = wordsThen(this.minor, message);
      if (then !== message) names.set('args', new PyTuple([then]));
    }
    error.isOurs = false;
    return error;
  }

  /** What `except` blocks are at work on, if any. */
  handledNow(): PyObject | undefined {
    for (let i = this.frames.length - 1; i >= 0; i--) {
      const { handled } = this.frames[i]!;
      if (handled) return handled.error;
    }
    return undefined;
  }

  private unwind(error: Raised): void {
    const { value } = error;
    const context = this.handledNow();
    if (context && context !== value && !value.names.has('__context__') && !error.again)
      value.names.set('__context__', context);
    const trace = (value.trace ??= []);
    let { again } = error;
    for (; this.frames.length > this.base;) {
      const { frame } = this;
      if (!again) trace.unshift(this.lineOfFrame(frame));
      this.refusal = refusalIn(this, value) ?? this.refusal;
      const { block } = frame;
      if (block) {
        frame.block = block.outer;
        frame.sp = block.height;
        frame.handled = { error: value, outer: block.handled };
        frame.push(value);
        frame.at = block.target;
        return;
      }
      if (frame.generator) frame.generator.state = 'over';
      this.frames.pop();
      this.frame = this.frames[this.frames.length - 1]!;
      again = this.isInline(frame);
      if (
        frame.generator &&
        value.type === exceptionType('StopIteration') &&
        !frame.code.file.includes('/lib/python3')
      )
        return this.unwind(stoppedIn(frame.generator, value));
    }
    throw error;
  }

  /** A comprehension, which newer versions run within the function that it stands in. */
  private isInline({ code }: Frame): boolean {
    return this.minor >= 12 && /^<(?:list|set|dict)comp>$/.test(code.name);
  }

  private lineOfFrame(frame: Frame): TraceLine {
    const line = lineOf(frame);
    if (!this.isInline(frame)) return line;
    const around = this.frames.findLast((each) => each !== frame && !this.isInline(each));
    return around ? { ...line, name: around.code.name, frame: around } : line;
  }

  /** For `sys.exit` and friends. */
  exception(name: string, ...args: Value[]): Raised {
    return new Raised(makeException(exceptionType(name), ...args));
  }
}

/** PEP 479 */
function stoppedIn({ isCoroutine }: PyGenerator, stop: PyObject): Raised {
  const error = raised(
    'RuntimeError',
    `${isCoroutine ? 'coroutine' : 'generator'} raised StopIteration`,
  );
  error.value.names.set('__cause__', stop);
  return error;
}

const RECURSION = 'maximum recursion depth exceeded';
/** Of a method that has to answer at once. */
const SLICES_MAX = 2000;
/** All messages are those of this version already. */
const NEWEST = 12;
/** What browsers say where a text, an array or a number grows beyond what they can hold. */
const NO_MEMORY =
  /^invalid (?:string|(?:typed )?array) length|array buffer allocation|too large|out of memory|allocation size overflow/i;
/** Steps of C's own loops in the time of a slice. */
const STEPS = 40_000;
const NO_NAMES: ReadonlyMap<string, Value> = new Map();

const PAIRS = /[\ud800-\udbff]|\\U000|\\N\{|\\u[dD][89abAB]/;

/** Where a frame stands, for a traceback. */
export function lineOf(frame: Frame): TraceLine {
  const { file, name, qualifiedName, places } = frame.code;
  const place = places[Math.max(0, frame.at - 1)];
  return { file, line: frame.line, name, qualifiedName, place, frame };
}

function assertHeight(holds: boolean): void {
  assert(holds, 'a call left its result nowhere');
}
