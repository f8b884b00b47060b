/**
 * Requests for work that the program hosting the simulator does, such as hashing data or loading files. This
 * module serves node components such as the Docker engine; processes use the `compute` system call.
 */
import type { Kernel } from './kernel.ts';
import type { Waiter } from './wait-queue.ts';

/** Receives the result of a computation. No virtual time passes between the request and the result. */
export interface Computed {
  computed(result: unknown): void;
}

class Computation implements Waiter {
  private readonly kernel: Kernel;
  private readonly token: number;
  private readonly then: Computed;

  constructor(kernel: Kernel, token: number, then: Computed) {
    this.kernel = kernel;
    this.token = token;
    this.then = then;
  }

  wakeUp(): void {
    this.then.computed(this.kernel.takeAnswer(this.token));
  }
}

export function computeOutside(kernel: Kernel, job: unknown, then: Computed): void {
  const { token, question } = kernel.ask();
  question.waitQueue.add(new Computation(kernel, token, then));
  kernel.outside.compute(job, token);
}
