/** Goroutines as plain data: frames of functions, and what one waits for (`runtime/runtime2.go`). */
import { NO_STRAND } from '../../linux/kernel/index.ts';
import type { Code, Func } from './code.ts';
import type { Closure, GoPanic, Iface } from './values.ts';

export interface Deferred {
  readonly fn: Closure | null;
  readonly args: readonly unknown[];
}

/** A panic under way. */
export interface Panicking {
  readonly value: Iface | null;
  readonly trace: string;
  recovered: boolean;
  readonly isRuntime: boolean;
  /** `runtime.Goexit`: it only looks like a panic. */
  readonly isExit: boolean;
  /** The one that was under way when this one came. */
  readonly before: Panicking | undefined;
}

export class Frame {
  readonly fn: Func;
  readonly code: Code;
  readonly registers: unknown[];
  pc = 0;
  /** Where the results go in the registers of the frame below. */
  into = 0;
  defers: Deferred[] | undefined;
  /** It runs for a panic: `recover` in it ends that one. */
  panicking: Panicking | undefined;
  /** Of the body of `range f`: the frame whose registers it runs on. */
  home: Frame | undefined;
  /** A panic goes through this one, and on when what it deferred has run. */
  unwinding: Panicking | undefined;
  /** Where it stood then. */
  panickedAt = 0;

  constructor(fn: Func, code: Code, registers: unknown[]) {
    this.fn = fn;
    this.code = code;
    this.registers = registers;
  }
}

export interface Work {
  strand: number;
}
const NO_WORK = Object.freeze({ strand: NO_STRAND });

export class Goroutine {
  readonly id: number;
  readonly frames: Frame[] = [];
  /** As a trace calls it: `chan receive`. */
  waiting = '';
  /** Counts its waits, so that whoever comes late for one of them finds out. */
  turn = 0;
  /** What it wakes up with. */
  thrown: GoPanic | undefined;
  /** The request that it works for: the latest on the connection that it reads, or else its creator's. */
  work: Work = NO_WORK;

  constructor(id: number) {
    this.id = id;
  }
}

/** A goroutine that waits at a channel. */
export interface Waiter {
  readonly goroutine: Goroutine;
  readonly turn: number;
  /** What it wants to send. */
  readonly value: unknown;
  /** Where it takes what it receives, and whether it asks if there was something. */
  readonly into: number;
  readonly asks: boolean;
  /** Its place in a `select`. */
  readonly place: number;
}

export class Channel {
  readonly room: number;
  readonly zero: unknown;
  readonly items: unknown[] = [];
  receivers: Waiter[] = [];
  senders: Waiter[] = [];
  isClosed = false;

  constructor(room: number, zero: unknown) {
    this.room = room;
    this.zero = zero;
  }
}
