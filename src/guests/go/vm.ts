/**
 * The machine that runs compiled Go: goroutines that are plain data, so that a program can be cloned between two
 * instructions. They take turns on the one process that the kernel sees. Who is woken goes first, as on one of the
 * runtime's processors (`runtime/proc.go`).
 */
import {
  SysError,
  signalNumber,
  sys,
  type PollEntry,
  type Signal,
  type Sys,
} from '../../linux/kernel/index.ts';
import { Pace } from '../interpreter/pace.ts';
import { WIDTH, type Code, type Func } from './code.ts';
import { NotSimulated } from './not-simulated.ts';
import { Frame, Goroutine, type Work, type Panicking } from './goroutine.ts';
import { heapSize } from './heap-size.ts';
import { isLibraryFile } from './library-texts.ts';
import type { Program } from './program.ts';
import { endBy } from './signals.ts';
import { makeTrace } from './trace.ts';
import { Closure, FatalError, GoPanic, Iface, RuntimeError } from './values.ts';
import { STRING } from './type.ts';

/** Instructions in a slice, and what it costs: a processor that does four hundred million a second. */
const SLICE = 40_000;
const SLICE_US = 100;
const EFFORT = 2;
/** The library has no locks of its own, so it isn't preempted until Go's own limit of 10 ms. */
const LIBRARY_SLICES_MAX = 100;
/** Memory of a program that does nothing. */
const BASE_BYTES = 1_600_000;
/** Where a stack would have a gigabyte. */
const FRAMES_MAX = 400_000;

/** What a run of instructions ends with, besides the end of the slice. */
export const PARKED = Symbol('parked');
export const OVER = Symbol('over');
export type Outcome = typeof PARKED | typeof OVER | Sys<typeof PARKED | void> | undefined;

interface Timer {
  readonly at: number;
  readonly order: number;
  readonly goroutine: Goroutine;
  readonly turn: number;
}
interface Watch {
  readonly fd: number;
  readonly write: boolean;
  readonly deadlineUs: number;
  readonly goroutine: Goroutine;
}

export class Vm {
  readonly program: Program;
  readonly argv: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly globals: unknown[];
  readonly pace = new Pace(BASE_BYTES, SLICE_US, SLICE, EFFORT);
  current!: Goroutine;
  private readonly queue: Goroutine[] = [];
  private first: Goroutine | undefined;
  private all: Goroutine[] = [];
  private goroutines = 0;
  timers: Timer[] = [];
  private watches: Watch[] = [];
  private order = 0;
  private turns = 0;
  /** The state of `math/rand` and of the order of maps. */
  seed = 1;
  signalled = false;
  /** Since boot. */
  startedUs = 0;
  /** Called for signals that the program asked for. */
  onSignal: Closure | undefined;
  readonly notified = new Set<Signal>();
  main: Goroutine | undefined;
  /** What the function returned that was called for its results. */
  results: readonly unknown[] = [];
  /** State of the library that programs do not see, by its name. */
  readonly held = new Map<string, unknown>();

  constructor(
    program: Program,
    argv: readonly string[],
    environment: Readonly<Record<string, string>>,
  ) {
    this.program = program;
    this.argv = argv;
    this.environment = environment;
    this.globals = program.firstValues();
  }

  // --- goroutines

  /** The connections that the program has accepted, by descriptor. */
  readonly accepted = new Map<number, Work>();
  strands = 0;

  start(fn: Closure, args: readonly unknown[]): Goroutine {
    const made = new Goroutine(++this.goroutines);
    this.all.push(made);
    this.enter(made, fn, args);
    this.wake(made);
    return made;
  }

  /** Begins a goroutine when a time has come; answers its number. */
  startAt(at: number, fn: Closure): number {
    const made = new Goroutine(++this.goroutines);
    this.enter(made, fn, []);
    made.waiting = 'sleep';
    this.addTimer(at, made);
    return made.id;
  }
  /** Whether it had not begun yet. */
  cancel(id: number): boolean {
    const at = this.timers.findIndex(({ goroutine }) => goroutine.id === id);
    if (at >= 0) this.timers.splice(at, 1);
    return at >= 0;
  }

  wake(goroutine: Goroutine): void {
    goroutine.waiting = '';
    goroutine.turn++;
    if (this.first) this.queue.push(this.first);
    this.first = goroutine;
  }
  /** Can go on, behind those that can already. */
  ready(goroutine: Goroutine): void {
    goroutine.waiting = '';
    goroutine.turn++;
    this.queue.push(goroutine);
  }
  /** Behind the others. */
  yieldNow(goroutine: Goroutine): void {
    this.queue.push(goroutine);
  }

  /** The one that runs waits from now on. */
  park(why: string): void {
    this.current.waiting = why;
  }

  frameOf(fn: Func): Frame {
    const code: Code = fn.code ?? this.program.codeOf(fn);
    return new Frame(fn, code, code.registers.slice());
  }

  enter(goroutine: Goroutine, closure: Closure, args: readonly unknown[]): Frame {
    const { fn, free, self } = closure;
    const frame = this.frameOf(fn);
    const { registers } = frame;
    let at = 0;
    if (self) registers[at++] = self[0];
    for (const arg of args) registers[at++] = arg;
    for (const each of free) registers[at++] = each;
    this.push(goroutine, frame);
    return frame;
  }

  push({ frames }: Goroutine, frame: Frame): void {
    if (frames.length >= FRAMES_MAX)
      throw new FatalError(
        'runtime: goroutine stack exceeds 1000000000-byte limit\nfatal error: stack overflow\n\n',
      );
    frames.push(frame);
  }

  // --- panics

  asPanic(error: unknown): GoPanic {
    if (error instanceof GoPanic) return error;
    if (error instanceof RuntimeError) {
      const type = this.program.runtimeError;
      return new GoPanic(new Iface(type, error.message), true);
    }
    throw error;
  }

  /** Goes up to the function that deferred something last, which may recover. */
  panic(error: GoPanic): void {
    const { frames } = this.current;
    const panicking: Panicking = {
      value: error.value,
      trace: makeTrace(this.program, this.current, error.isRuntime),
      recovered: false,
      isRuntime: error.isRuntime,
      isExit: error.isExit,
      before: frames.findLast(({ unwinding }) => unwinding)?.unwinding,
    };
    this.unwind(panicking, frames);
  }

  unwind(panicking: Panicking, frames: Frame[]): void {
    for (let frame = frames.at(-1); frame; frame = frames.at(-1)) {
      const next = frame.defers?.pop();
      if (next) {
        if (!frame.unwinding) frame.panickedAt = frame.pc;
        frame.unwinding = panicking;
        frame.pc = frame.code.exit;
        this.callDeferred(next.fn, next.args, panicking);
        return;
      }
      frames.pop();
    }
    if (!panicking.isExit) throw new Uncaught(panicking);
  }

  callDeferred(
    fn: Closure | null,
    args: readonly unknown[],
    panicking: Panicking | undefined,
  ): void {
    if (!fn) throw new RuntimeError('invalid memory address or nil pointer dereference');
    const frame = this.enter(this.current, fn, args);
    frame.panicking = panicking;
    frame.into = -1;
  }

  // --- turns

  /** The next goroutine that can go on. */
  private next(): Goroutine | undefined {
    const found = this.first ?? this.queue.shift();
    this.first = undefined;
    return found;
  }

  /** Sees what has come; waits for it if there is nothing else to do. */
  *look(waits: boolean): Sys<void> {
    if (this.signalled) yield* this.takeSignals();
    if (this.watches.length === 0 && this.timers.length === 0) {
      if (!waits || this.first || this.queue.length > 0) return;
      if (!this.onSignal) throw this.deadlock();
    }
    const { monotonicUs } = yield* sys.clock();
    let dueUs = this.timers[0]?.at ?? Infinity;
    for (const { deadlineUs } of this.watches) dueUs = Math.min(dueUs, deadlineUs);
    if (dueUs <= monotonicUs) this.endWatches(({ deadlineUs }) => deadlineUs <= monotonicUs);
    const isIdle = waits && !this.first && this.queue.length === 0;
    const leftUs = isIdle ? Math.max(0, dueUs - monotonicUs) : 0;
    const timeout = leftUs === Infinity ? undefined : leftUs;
    if (this.watches.length > 0 || timeout !== 0) {
      const entries: PollEntry[] = this.watches.map(({ fd, write }) =>
        write ? { fd, write: true } : { fd, read: true },
      );
      const found = yield* sys.attempt(sys.poll(entries, timeout), 'EINTR');
      if (found instanceof SysError) {
        this.signalled = true;
        return;
      }
      const keyOf = ({ fd, write }: PollEntry) => (write ? -1 - fd : fd);
      const ready = new Set(found.map(keyOf));
      if (ready.size > 0) this.endWatches((watch) => ready.has(keyOf(watch)));
    }
    yield* this.runTimers();
  }

  private *runTimers(): Sys<void> {
    if (this.timers.length === 0) return;
    const { monotonicUs } = yield* sys.clock();
    while (this.timers.length > 0 && this.timers[0]!.at <= monotonicUs) {
      const { goroutine, turn } = this.timers.shift()!;
      if (goroutine.turn === turn) {
        this.wake(goroutine);
        // Those that are due together go in their order.
        if (this.first) this.queue.push(this.first);
        this.first = undefined;
      }
    }
  }

  addTimer(at: number, goroutine = this.current): void {
    const timer = { at, order: this.order++, goroutine, turn: goroutine.turn };
    let place = this.timers.length;
    while (place > 0 && this.timers[place - 1]!.at > at) place--;
    this.timers.splice(place, 0, timer);
  }
  addWatch(fd: number, write: boolean, deadlineUs: number): void {
    this.watches.push({ fd, write, deadlineUs, goroutine: this.current });
  }
  /** Wakes the goroutines of the watches that have ended. */
  endWatches(hasEnded: (watch: Watch) => boolean): void {
    this.watches = this.watches.filter((watch) => {
      if (!hasEnded(watch)) return true;
      this.ready(watch.goroutine);
      return false;
    });
  }

  *takeSignals(): Sys<void> {
    this.signalled = false;
    for (const signal of yield* sys.sigpending()) {
      if (!this.notified.has(signal)) throw endBy(signal, this.traces());
      this.start(this.onSignal!, [signalNumber(signal)]);
    }
  }

  private traces(): string {
    const live = this.all.filter(({ frames }) => frames.length > 0);
    return live.map((each) => makeTrace(this.program, each, false)).join('\n');
  }

  private deadlock(): FatalError {
    return new FatalError(`fatal error: all goroutines are asleep - deadlock!\n\n${this.traces()}`);
  }

  /** Runs until `main` is over. */
  *run(steps: (vm: Vm) => Outcome, main: Goroutine): Sys<void> {
    for (;;) {
      // A copy would go on with the program, not with the telling of its panic.
      if (main === this.main && this.pace.isDue())
        yield* this.pace.keep(this, () => heapSize(this));
      const goroutine = this.next();
      if (!goroutine) {
        yield* this.look(true);
        continue;
      }
      this.current = goroutine;
      const outcome = yield* this.turn(steps);
      if (outcome === OVER) {
        if (goroutine === main) return;
        this.all = this.all.filter((each) => each !== goroutine);
      } else if (outcome !== PARKED) this.yieldNow(goroutine);
      if (++this.turns % 16 === 0 && (this.watches.length > 0 || this.timers.length > 0))
        yield* this.look(false);
    }
  }

  /** Lets one goroutine run until its slice is over or it waits. */
  private *turn(steps: (vm: Vm) => Outcome): Sys<typeof PARKED | typeof OVER | undefined> {
    for (let slices = 1; ;) {
      try {
        const { thrown } = this.current;
        if (thrown) {
          this.current.thrown = undefined;
          throw thrown;
        }
        const outcome = steps(this);
        if (outcome === PARKED || outcome === OVER) return outcome;
        if (outcome === undefined) {
          if (yield* this.pace.pay(() => heapSize(this))) this.signalled = true;
          if (this.signalled) yield* this.takeSignals();
          yield* this.runTimers();
          if (slices++ >= LIBRARY_SLICES_MAX || !this.isInLibrary()) return undefined;
        } else if ((yield* outcome) === PARKED) return PARKED;
      } catch (error) {
        this.panic(this.asPanic(error));
        if (this.current.frames.length === 0) return OVER;
      }
    }
  }

  private isInLibrary(): boolean {
    const { code, pc } = this.current.frames.at(-1)!;
    const at = code.places[Math.min(code.places.length - 1, pc / WIDTH)]!;
    return isLibraryFile(this.program.sources.place(at).file.path);
  }

  /** A number below 2^32, of the program's own chance. */
  chance(): number {
    let x = this.seed | 0;
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    this.seed = x;
    return x >>> 0;
  }

  /** Puts what a goroutine's function returns into `results`. */
  keepResults({ frames }: Goroutine, count: number): void {
    const list = new Array<unknown>(count).fill(undefined);
    this.results = list;
    const [first] = frames;
    const below = new Frame(first!.fn, first!.code, list);
    below.pc = first!.code.ops.length - WIDTH;
    frames.unshift(below);
  }

  goroutinesNow(): readonly Goroutine[] {
    return this.all;
  }

  text(value: string): Iface {
    return new Iface(STRING, value);
  }
  unsimulated(what: string): never {
    throw new NotSimulated(what);
  }
}

export class Uncaught extends Error {
  readonly panicking: Panicking;

  constructor(panicking: Panicking) {
    super('uncaught');
    this.panicking = panicking;
  }
}
