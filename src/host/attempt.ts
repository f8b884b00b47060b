/**
 * Dry runs: runs a command line at full speed in a copy of the whole cluster, then restores everything.
 * Nothing is logged, printed or shown. Only valid between two simulation windows (the spans of virtual time
 * in which nodes run).
 */
import { deepClone } from '../lib/base';
import type { SimulationLoop } from '../sim/loop';
import type { Fleet } from './fleet';
import type { ExecAnswer, ExecRequest } from './messages';

/**
 * The ID of the snapshot that is taken before the dry run and restored after it. Snapshots for seeking never
 * use this ID.
 */
const ASIDE = -1;
/** The dry run's exec ID. It can't collide with logged execs, which are numbered from 1. */
const EXEC = 'x0';
/** Wall-clock time limit for a dry run. The page has to wait until the dry run ends. */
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
