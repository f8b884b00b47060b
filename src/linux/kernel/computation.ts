/** Computations of the host that a part of the machine waits for, not a process. */
import type { Kernel } from './kernel';
import type { Waiter } from './wait-queue';

/** Told of the result, at the very instant at which it was asked for. */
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
