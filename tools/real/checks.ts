/** An integration test's checklist, and helpers that wait for conditions. */
import { setTimeout } from 'node:timers/promises';

const TRY_MS = 100;

export class Checks {
  private held = 0;
  private failed = 0;

  /** Records whether the check named `what` passed. `found`, the actual result, is printed if it failed. */
  readonly check = (what: string, holds: boolean, found = ''): void => {
    if (holds) this.held++;
    else this.failed++;
    console.log(`${holds ? 'ok    ' : 'FAILED'} ${what}${holds ? '' : `\n       ${found}`}`);
  };

  /**
   * Verifies that the previous check can fail (a negative control). The caller breaks the tested feature on
   * purpose and passes the check's new result as `holds`, which must be false.
   */
  broken(how: string, holds: boolean, found = ''): void {
    this.check(`  negative control: the check fails ${how}`, !holds, found);
  }

  /** Prints how many checks passed and failed, then exits; the exit code is 1 if any failed. */
  end(): never {
    console.log(`${this.held} passed, ${this.failed} failed`);
    process.exit(this.failed === 0 ? 0 : 1);
  }
}

/** Polls until the condition holds and returns true, or returns false on timeout. */
export async function happens(
  holds: () => boolean | Promise<boolean>,
  seconds = 60,
): Promise<boolean> {
  for (let tries = 0; tries < (seconds * 1000) / TRY_MS; tries++) {
    if (await holds()) return true;
    await setTimeout(TRY_MS);
  }
  return false;
}

export async function until(holds: () => boolean | Promise<boolean>): Promise<void> {
  if (!(await happens(holds))) throw new Error(`timed out waiting for: ${holds}`);
}
