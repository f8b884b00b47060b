/**
 * The turns that forks take on the fleet. The fork that is furthest behind goes next, so the sides of a what-if
 * advance together.
 */
import type { Runner } from './runner';

interface Waiting {
  readonly position: number;
  readonly start: (end: () => void) => void;
}

export class ForkTurns {
  private readonly waiting: Waiting[] = [];

  constructor(private readonly runner: Runner) {}

  /** Resolves when the fleet is free, to the function that gives it back. */
  take(position: number): Promise<() => void> {
    const { runner, waiting } = this;
    return new Promise((start) => {
      waiting.push({ position, start });
      void runner.perform(async () => {
        // Lets the other side's request, or a cancellation, arrive.
        await runner.turn.yield();
        const next = waiting.sort((a, b) => a.position - b.position).shift()!;
        await new Promise<void>(next.start);
        // The clock doesn't catch up on the wall time that the turn took.
        runner.pacer.anchor(performance.now(), runner.loop.now);
      });
    });
  }
}
