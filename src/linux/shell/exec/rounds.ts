/**
 * Loops of scripts that go on for long. Every so many rounds a loop hands the kernel all that its body
 * can have changed, and the journal of the rounds before is forgotten: a copy of the machine goes on
 * from there. Real shells need nothing of the kind.
 */
import { sys, type Sys } from '../../kernel';
import type { Shell, Snapshot } from './shell';

/** Rounds between two such points: few enough to keep the journal short, many enough to cost little. */
const ROUNDS_KEPT = 32;
/** What bash was seen to take for a round of a short loop, beside its system calls: 2 to 5 us. */
const ROUND_US = 4;

/** Commands, words or parts of a word that such a round has at most. */
const SHORT = 16;

/** A long body takes its time too, or no `timeout` would ever end its loop. */
export function oweFor(sh: Shell, steps: readonly unknown[], eachUs: number): void {
  if (sh.loopDepth > 0 && steps.length > SHORT) sh.owedUs += Math.floor(steps.length * eachUs);
}

interface Held<T> {
  readonly shell: Snapshot;
  readonly rounds: number;
  readonly own: T;
}

/** One run of a loop. */
export class Rounds {
  private rounds = 0;
  private readonly key: string;

  constructor(private readonly sh: Shell) {
    this.key = `loop ${sh.loopSerial++}`;
  }

  /** Called at the start of a round with the loop's own variables; answers those to go on with. */
  *next<T>(own: T): Sys<T> {
    this.rounds++;
    if (this.rounds % ROUNDS_KEPT !== 0) return own;
    const spentUs = ROUNDS_KEPT * ROUND_US + this.sh.owedUs;
    this.sh.owedUs = 0;
    const given: Held<T> = { shell: this.sh.snapshot(), rounds: this.rounds, own };
    const held = yield* sys.turn(this.key, given, spentUs);
    // In the run itself this is what was given; in a copy it is the state of the last such point.
    if (held === given) return own;
    this.sh.restore(held.shell);
    this.rounds = held.rounds;
    return held.own;
  }
}
