/**
 * Checkpoints for long-running shell loops. Every few iterations, a loop gives the kernel all the state that
 * its body can have changed, and the kernel discards the journal (recorded system call results) of earlier
 * iterations. A clone of the node resumes from there. Real shells need nothing like this.
 */
import { sys, type Sys } from '../../kernel/index.ts';
import type { Shell, Snapshot } from './shell.ts';

/**
 * Loop iterations between checkpoints. A higher number lets the kernel's journal of system call results grow
 * longer; a lower number spends more time on checkpoints.
 */
const ROUNDS_KEPT = 32;
/** bash's measured time per iteration of a short loop, excluding system calls: 2 to 5 us. */
const ROUND_US = 4;

/**
 * In a shell loop, lists of commands, words or word parts up to this length cost no extra virtual CPU time.
 */
const SHORT = 16;

/**
 * Charges extra virtual CPU time for a loop body with many steps. Otherwise such a loop would use much real time
 * but little virtual time, and the user would wait too long for `timeout` to end it.
 */
export function oweFor(sh: Shell, steps: readonly unknown[], eachUs: number): void {
  if (sh.loopDepth > 0 && steps.length > SHORT) sh.owedUs += Math.floor(steps.length * eachUs);
}

interface Held<T> {
  readonly shell: Snapshot;
  readonly rounds: number;
  readonly own: T;
}

/** State of one run of a shell loop, across all its iterations. */
export class Rounds {
  private readonly sh: Shell;
  private rounds = 0;
  private readonly key: string;

  constructor(sh: Shell) {
    this.sh = sh;
    this.key = `loop ${sh.loopSerial++}`;
  }

  /**
   * Called at the start of each iteration of a shell loop, with the loop's state. Normally returns that same
   * state. In a process that was just cloned, returns the state saved at the last checkpoint.
   */
  *next<T>(own: T): Sys<T> {
    this.rounds++;
    if (this.rounds % ROUNDS_KEPT !== 0) return own;
    const spentUs = ROUNDS_KEPT * ROUND_US + this.sh.owedUs;
    this.sh.owedUs = 0;
    const given: Held<T> = { shell: this.sh.snapshot(), rounds: this.rounds, own };
    const held = yield* sys.turn(this.key, given, spentUs);
    // The kernel normally returns the state that was just saved. A cloned process gets the state of the
    // last checkpoint instead, and has to restore the shell from it.
    if (held === given) return own;
    this.sh.restore(held.shell);
    this.rounds = held.rounds;
    return held.own;
  }
}
