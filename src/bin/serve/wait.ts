/**
 * Waiting for a condition on a cluster started by `drydock serve`: virtual time runs at full speed until the
 * wait condition or lab check is true.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import { stateAt, type SimulatedHost } from '../../host/index.ts';
import type { Check } from '../../labs/index.ts';
import { parseSentence, plainSentence } from '../../labs/format/check.ts';
import { waiting } from './conditions.ts';

/** The exit code reported for a command that didn't finish, the same as that of the `timeout` utility. */
const TIMED_OUT = 124;
const CHECK_EVERY_US = 250_000;

export interface Wait {
  readonly condition: string;
  /** The node that runs the commands of a wait condition. */
  readonly node: string;
  readonly seconds: number;
  /** The output of each node's last command, for lab checks that test what a command printed. */
  readonly printed: Readonly<Record<string, string>>;
}

/** Waits for the condition. Resolves to true once it holds, or to false on timeout. */
export function waitOn(host: SimulatedHost, wait: Wait): Promise<boolean> {
  const check = parseSentence(plainSentence(wait.condition));
  return check ? waitForCheck(host, check, wait) : waitForCondition(host, wait);
}

async function waitForCheck(host: SimulatedHost, check: Check, wait: Wait): Promise<boolean> {
  let { now } = await host.clock();
  const end = now + Math.round(wait.seconds * SECOND_US);
  let heldBefore = false;
  for (;;) {
    const state = await stateAt(host, now);
    const { done, isUnsure } = check.evaluate({ ...state, printed: wait.printed });
    if (done && (!isUnsure || heldBefore || now >= end)) return true;
    if (now >= end) return false;
    heldBefore = done;
    await host.runTo(Math.min(end, now + CHECK_EVERY_US));
    ({ now } = await host.clock());
  }
}

async function waitForCondition(host: SimulatedHost, wait: Wait): Promise<boolean> {
  const { condition, node, seconds } = wait;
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
