/** The two ways in which a copy gets the fleet: alone while the cluster waits, or in turns with the cluster. */
import { Copy } from './copy.ts';
import type { Runner } from '../run/runner.ts';
import { TaskTurn } from '../platform/task-turn.ts';

/** Ends a job that runs in turns. */
export class Canceled extends Error {}

interface Waiting {
  readonly copy: Copy;
  readonly position: number;
  readonly start: (end: () => void) => void;
  readonly cancel: (error: Canceled) => void;
}

export class CopySchedule {
  private readonly runner: Runner;
  /** The copy whose turn it is. */
  current: Copy | undefined;
  private readonly waiting: Waiting[] = [];
  private readonly gap = new TaskTurn();
  private isDealing = false;
  private isAlone = false;

  constructor(runner: Runner) {
    this.runner = runner;
  }

  /** Whether any copy has the fleet. */
  get isRunning(): boolean {
    return this.isAlone || this.current !== undefined;
  }

  /** Runs a job on a new copy. The clock doesn't catch up on the wall time that the job took. */
  alone<T>(job: (copy: Copy) => Promise<T>): Promise<T> {
    const { runner } = this;
    return runner.aside(() => {
      const copy = new Copy(runner.loop, runner.fleet);
      this.isAlone = true;
      return copy
        .borrowFleet(() => job(copy))
        .finally(() => {
          this.isAlone = false;
          copy.close();
        });
    });
  }

  /** Makes a copy for `inTurns`. */
  open(): Promise<Copy> {
    const { runner } = this;
    return new Promise((opened) => {
      void runner.perform(() => opened(new Copy(runner.loop, runner.fleet)));
    });
  }

  close(copy: Copy): Promise<void> {
    return this.runner.perform(() => copy.close());
  }

  /**
   * Runs a job in short turns. `afterTurn` returns the job's position, and the job that is furthest behind goes
   * next. Resolves to undefined if the job is canceled, or its copy is closed.
   */
  async inTurns<T>(copy: Copy, job: () => Promise<T>, afterTurn = () => Infinity) {
    let endTurn: (() => void) | undefined;
    const take = async (position: number) => {
      endTurn?.();
      endTurn = await new Promise<() => void>((start, cancel) => {
        this.waiting.push({ copy, position, start, cancel });
        if (!this.isDealing) void this.deal();
      });
      copy.pause = () => take(afterTurn());
    };
    try {
      await take(-Infinity);
      return await job();
    } catch (error) {
      if (error instanceof Canceled) return undefined;
      throw error;
    } finally {
      endTurn?.();
    }
  }

  private async deal(): Promise<void> {
    const { runner, waiting } = this;
    this.isDealing = true;
    while (waiting.length > 0) {
      // Lets the cluster run, and another request or a cancellation arrive.
      await this.gap.yield();
      await runner.perform(async () => {
        const { copy, start, cancel } = waiting.sort((a, b) => a.position - b.position).shift()!;
        // Loading a run may replace the fleet.
        if (copy.isClosed || copy.fleet !== runner.fleet) return cancel(new Canceled());
        this.current = copy;
        await copy.borrowFleet(() => new Promise<void>(start));
        this.current = undefined;
      });
    }
    this.isDealing = false;
  }
}
