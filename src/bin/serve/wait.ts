/** Waits of a served cluster: its time passes at full speed until something is so. */
import { SECOND_US } from '../../lib/base';
import type { SimulatedHost } from '../../host';
import { waiting } from './conditions';

/** What `timeout` exits with. */
const TIMED_OUT = 124;

/** False if it is not so within that time; the commands that ask are typed on `node`. */
export async function waitOn(
  host: SimulatedHost,
  node: string,
  condition: string,
  seconds: number,
): Promise<boolean> {
  let { now } = await host.clock();
  const steps = waiting(() => now / SECOND_US, condition, seconds);
  let step = steps.next();
  while (!step.done) {
    const { value } = step;
    if (typeof value === 'number') {
      now += Math.round(value * SECOND_US);
      await host.runTo(now);
      step = steps.next();
      continue;
    }
    const { exitCode = TIMED_OUT, ...answer } = await host.exec({ node, command: value });
    now = answer.endedAt;
    step = steps.next({ ...answer, exit: exitCode });
  }
  return step.value;
}
