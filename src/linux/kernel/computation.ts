/** Host computations that a node component, rather than a process, waits for. */
import type { Kernel } from './kernel';
import type { Waiter } from './wait-queue';

/** Receives the result at the same virtual time as the request. */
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
