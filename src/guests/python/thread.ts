/** A thread's state, as plain data. The generators that run it belong to the scheduler in threads.ts. */
import type { Errno, PollEntry, Syscall } from '../../linux/kernel/index.ts';
import { nameSet } from '../interpreter/heap.ts';
import type { Frame } from './frame.ts';
import type { Keywords, Native, Value } from './values.ts';

/** `sys.getswitchinterval()` is 5 ms. */
export const SLICES_PER_TURN = 20;

/** Built-ins that can wait for long, and change no Python object before their last wait. */
export const REPEATABLE = nameSet(`
  sleep pause wait acquire accept connect connect_ex gethostbyname gethostbyname_ex
  recv recv_into send sendall read read1 readline readinto peek __next__ waitpid reap gather`);

/** A call of such a built-in, with the results of its system calls so far. They are enough to recreate it. */
export interface BuiltInCall {
  readonly run: Native;
  readonly args: readonly Value[];
  readonly named: Keywords;
  readonly results: { call: Syscall['call']; value?: unknown; errno?: Errno }[];
}

/** The interpreter's registers, while another thread runs. */
interface Registers {
  readonly frame: Frame;
  readonly base: number;
  readonly nested: number;
  readonly answer: Value;
}

export interface Wait {
  readonly request: Extract<Syscall, { call: 'poll' }>;
  readonly deadline: number;
  /** Set once the wait is over. */
  found?: readonly PollEntry[];
}

export class Thread {
  readonly id: number;
  /** The function and its arguments, until the thread first runs. */
  public target: readonly [Value, readonly Value[]] | undefined;
  readonly frames: Frame[] = [];
  registers: Registers | undefined;
  wait: Wait | undefined;
  /** The built-in that the current instruction called. Recorded only while there are several threads. */
  call: BuiltInCall | undefined;
  isBetweenInstructions = false;
  /** Set on the main thread when a signal has arrived. */
  isInterrupted = false;
  /** The strand of the `contextvars` context that it runs in, or 0 outside any. */
  contextStrand = 0;
  /**
   * Its strand outside a context. Once it has run a context, it is taken for an event loop: each read then starts
   * a strand, which lasts until the loop waits.
   */
  ownStrand: number | undefined;
  isLoop = false;

  constructor(id: number, target?: readonly [Value, readonly Value[]]) {
    this.id = id;
    this.target = target;
  }

  /** Whether built-in code has called back into Python, so that part of the stack isn't in `frames`. */
  get isNested(): boolean {
    return this.registers !== undefined && this.registers.nested > 0;
  }

  get isReady(): boolean {
    return this.wait === undefined || this.wait.found !== undefined;
  }
}
