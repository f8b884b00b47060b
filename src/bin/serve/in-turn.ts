/**
 * A queue that runs jobs one at a time, in order. Each job first waits for the promise that `needs` returns,
 * and runs immediately if there is nothing to wait for.
 */
export class InTurn {
  private readonly needs: () => Promise<unknown> | undefined;
  private last: Promise<void> | undefined;

  constructor(needs: () => Promise<unknown> | undefined) {
    this.needs = needs;
  }

  do(work: () => void): void {
    const need = this.needs();
    if (!this.last && !need) return work();
    const done = this.after(this.last, need, work).finally(() => {
      if (this.last === done) this.last = undefined;
    });
    this.last = done;
  }

  private async after(
    last: Promise<void> | undefined,
    need: Promise<unknown> | undefined,
    work: () => void,
  ): Promise<void> {
    // Run the job even if its prerequisite fails, so that the client still gets the remaining data.
    await Promise.allSettled([last, need]);
    work();
  }
}
