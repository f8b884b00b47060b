/**
 * Runs a command line in a copy of the whole cluster, at full speed, and puts everything back: nothing of
 * it is logged, printed or seen. Only between two windows.
 */
import { deepClone } from '../lib/base';
import type { SimulationLoop } from '../sim/loop';
import type { Fleet } from './fleet';
import type { ExecAnswer, ExecRequest } from './messages';

/** No mark of the past has this number. */
const ASIDE = -1;
/** Those that are logged count from 1. */
const EXEC = 'x0';
/** The page waits meanwhile. */
const WALL_MS = 4_000;
const LIMIT_US = 20_000_000;

export async function attempt(
  original: SimulationLoop,
  fleet: Fleet,
  { node, command, stdin = '', timeoutUs = LIMIT_US }: ExecRequest,
): Promise<ExecAnswer> {
  const loop = deepClone(original);
  const startedAt = loop.edge();
  const printed = { stdout: '', stderr: '' };
  let exitCode: number | undefined;
  fleet.keep(ASIDE);
  try {
    loop.give(node, { kind: 'exec', exec: EXEC, command, stdin });
    const endMs = performance.now() + WALL_MS;
    while (exitCode === undefined && performance.now() < endMs) {
      const plan = loop.plan(startedAt + timeoutUs);
      if (!plan) break;
      if (plan.add) fleet.add(plan.add.index, plan.add.config);
      const results = plan.work.length === 0 ? [] : await fleet.run(plan.work);
      if (plan.remove !== undefined) await fleet.remove(plan.remove);
      loop.commit(plan, results);
      loop.takeAnswers();
      for (const { output } of loop.takeExported()) {
        if (!('exec' in output) || output.exec !== EXEC) continue;
        if (output.kind === 'exec-output') printed[output.stream] += output.data;
        else exitCode = output.exitCode;
      }
    }
  } finally {
    fleet.restore(ASIDE);
    fleet.forget(ASIDE);
  }
  return { ...printed, exitCode, startedAt, endedAt: loop.now };
}
