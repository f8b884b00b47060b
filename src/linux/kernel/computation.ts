/**
 * Computations that run outside the simulation on behalf of a node component (such as the engine) rather than
 * a process.
 */
import type { Kernel } from './kernel';
import type { Waiter } from './wait-queue';

/** Receives the result of a computation. No virtual time passes between the request and the result. */
export interface Computed {
  computed(result: unknown): void;
}

class Computation implements Waiter {
  constructor(
    private readonly kernel: Kernel,
    private readonly token: number,
    private readonly then: Computed,
  ) {}

  wakeUp(): void {
    this.then.computed(this.kernel.takeAnswer(this.token));
  }
}

export function computeOutside(kernel: Kernel, job: unknown, then: Computed): void {
  const { token, question } = kernel.ask();
  question.waitQueue.add(new Computation(kernel, token, then));
  kernel.outside.compute(job, token);
}
