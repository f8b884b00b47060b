/** Dry runs: a command line that runs in a copy of the cluster, and so has no side effects. */
import type { SimulationLoop } from '../sim/loop';
import { withCopy } from './copy';
import type { Fleet } from './fleet';
import type { ExecAnswer, ExecRequest } from './messages';

/** The dry run's exec ID. It can't collide with logged execs, which are numbered from 1. */
const EXEC = 'x0';
/** Wall-clock time limit for a dry run. The page has to wait until the dry run ends. */
const WALL_MS = 4_000;
const LIMIT_US = 20_000_000;

export function attempt(
  original: SimulationLoop,
  fleet: Fleet,
  { node, command, stdin = '', timeoutUs = LIMIT_US }: ExecRequest,
): Promise<ExecAnswer> {
  return withCopy(original, fleet, async (loop, advance) => {
    const startedAt = loop.edge();
    const printed = { stdout: '', stderr: '' };
    let exitCode: number | undefined;
    loop.give(node, { kind: 'exec', exec: EXEC, command, stdin });
    const endMs = performance.now() + WALL_MS;
    while (exitCode === undefined && performance.now() < endMs) {
      const exported = await advance(startedAt + timeoutUs);
      if (!exported) break;
      for (const { output } of exported) {
        if (!('exec' in output) || output.exec !== EXEC) continue;
        if (output.kind === 'exec-output') printed[output.stream] += output.data;
        else exitCode = output.exitCode;
      }
    }
    return { ...printed, exitCode, startedAt, endedAt: loop.now };
  });
}
