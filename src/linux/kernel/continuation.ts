/**
 * A running program that can be cloned. A generator can't be copied, so every system call result that it
 * receives is recorded in a journal. When a clone is next resumed, it restarts the program and replays the
 * journal.
 *
 * Two calls keep the journal short. `checkpoint` saves the program's state and clears the journal, so a clone
 * restarts from that state. `turn` does the same for a loop inside a program: a clone replays the journal up
 * to the loop's first iteration, then continues with the state saved by the latest iteration.
 */
import { CLONE, assert, deepClone, type CopyValue } from '../../lib/base/index.ts';
import {
  SysError,
  type Errno,
  type Program,
  type Signal,
  type Syscall,
  type Sys,
} from './syscalls.ts';

interface JournalEntry {
  /** The system call that this result belongs to. A replay must make the same calls. */
  readonly call: Syscall['call'];
  readonly value: unknown;
  readonly errno?: Errno;
  readonly signal?: Signal | undefined;
  /**
   * Set if this is the result of a `turn` call, which marks a loop iteration: the name of the loop. `value` is
   * then a copy of the loop state that the program passed to that call.
   */
  readonly loop?: string | undefined;
  /**
   * The system call and its arguments as text. Recorded only in tests, to verify that a replay of the program
   * makes the same call.
   */
  readonly asked?: string | undefined;
}

let rehearses = false;

/**
 * Enables a test mode that catches programs which save too little state to be cloned. A program that saves state
 * is then replayed, as a clone would be, whenever its journal (its recorded system call results) is truncated and
 * when it exits. Without this mode, such a bug shows only in a clone made at an unlucky time.
 */
export function rehearseReplays(): void {
  rehearses = true;
}

export interface Image {
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly image: unknown;
}

/** A program's next action: another system call, or its exit. */
export type Step = IteratorResult<Syscall, number>;

export class Continuation {
  private program: Program;
  private readonly image: Image;
  private generator: Sys<number> | undefined;
  private journal: JournalEntry[] = [];
  private resumeState: unknown = undefined;
  /** The system call that is awaiting a result; undefined until the program makes its first call. */
  private pending: Syscall['call'] | undefined;
  /** Name of the loop, if the pending call is a `turn` (which marks a loop iteration). */
  private loop: string | undefined;
  private asked: string | undefined;
  /** Whether the pending call has saved the program's state, so that a replay starts after that call. */
  private hasSaved = false;

  constructor(program: Program, image: Image) {
    this.program = program;
    this.image = image;
  }

  get journalLength(): number {
    return this.journal.length;
  }

  /** Runs the program until it makes its first system call. */
  start(): Step {
    return this.note(this.revive());
  }

  /**
   * Saves the program's state and clears the journal of system call results. The next result recorded is that
   * of the `checkpoint` call.
   */
  checkpoint(state: unknown, program = this.program): void {
    this.rehearse();
    this.program = program;
    this.journal = [];
    this.resumeState = { state: deepClone(state) };
    this.hasSaved = true;
  }

  /**
   * Drops the system call results recorded since this loop's first iteration. The next result recorded is
   * that of this `turn` call.
   */
  turn(loop: string): void {
    const first = this.journal.findIndex((entry) => entry.loop === loop);
    if (first >= 0) {
      this.rehearse();
      this.journal = this.journal.slice(0, first);
    }
    this.loop = loop;
  }

  resume(value: unknown): Step {
    const call = this.pending!;
    if (this.hasSaved) return this.note(this.resumeCheckpoint());
    const { loop, asked } = this;
    const entry: JournalEntry =
      loop === undefined ? { call, value, asked } : turnEntry(loop, value);
    this.loop = undefined;
    const generator = this.generator;
    this.journal.push(entry);
    return this.note(generator ? generator.next(value) : this.revive());
  }

  fail(error: SysError): Step {
    const entry: JournalEntry = {
      call: this.pending!,
      value: undefined,
      errno: error.errno,
      signal: error.signal,
      asked: this.asked,
    };
    const generator = this.generator;
    this.journal.push(entry);
    return this.note(generator ? generator.throw(error) : this.revive());
  }

  private note(step: Step): Step {
    this.pending = step.done === true ? undefined : step.value.call;
    if (!rehearses) return step;
    this.asked = askedBy(step);
    if (step.done === true) this.rehearse();
    return step;
  }

  private rehearse(): void {
    if (!rehearses) return;
    if (this.resumeState === undefined && this.journal.every(({ loop }) => loop === undefined))
      return;
    this.follow(this.replay().step, { call: this.pending, asked: this.asked });
  }

  private resumeCheckpoint(): Step {
    this.hasSaved = false;
    return this.generator ? this.generator.next(undefined) : this.revive();
  }

  private revive(): Step {
    const { generator, step } = this.replay();
    this.generator = generator;
    return step;
  }

  /** Creates a new generator and replays all recorded system call results into it. */
  private replay(): { readonly generator: Sys<number>; readonly step: Step } {
    const held = this.resumeState as { readonly state: unknown } | undefined;
    const generator = this.program({
      argv: this.image.argv,
      env: this.image.env,
      image: deepClone(this.image.image),
      resume: held === undefined ? undefined : deepClone(held.state),
    });
    let step = generator.next();
    for (const entry of this.journal) {
      this.follow(step, entry);
      step =
        entry.errno === undefined
          ? generator.next(entry.loop === undefined ? entry.value : deepClone(entry.value))
          : generator.throw(new SysError(entry.errno, entry.signal));
    }
    return { generator, step };
  }

  private follow(
    step: Step,
    { call, asked }: { call: string | undefined; asked?: string | undefined },
  ): void {
    const isSame = (step.done === true ? undefined : step.value.call) === call;
    if (isSame && (asked === undefined || asked === askedBy(step))) return;
    const name = this.image.argv[0] ?? 'a program';
    assert(
      false,
      `replay of ${name} strayed from its journal: ${askedBy(step)}, not ${asked ?? call}`,
    );
  }

  [CLONE](_copy: CopyValue, remember: (made: unknown) => void): Continuation {
    const made = new Continuation(this.program, this.image);
    remember(made);
    made.journal = [...this.journal];
    // The clone can share the checkpoint state: it is never mutated, because a replay works on a copy.
    made.resumeState = this.resumeState;
    made.pending = this.pending;
    made.loop = this.loop;
    made.asked = this.asked;
    made.hasSaved = this.hasSaved;
    return made;
  }
}

function turnEntry(loop: string, state: unknown): JournalEntry {
  return { call: 'turn', value: deepClone(state), loop };
}

function askedBy(step: Step): string {
  if (step.done === true) return `exit ${step.value}`;
  if (step.value.call === 'checkpoint' || step.value.call === 'turn') return step.value.call;
  return Object.values(step.value).map(plainly).join(' ');
}

function plainly(value: unknown): string {
  if (value instanceof Uint8Array) return `${value.length} bytes`;
  const isPlain =
    typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
  return isPlain ? String(value) : '...';
}
