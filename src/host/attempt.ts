/** Dry runs: a command line that runs in a copy of the cluster, and so has no side effects. */
import type { SimulationLoop } from '../sim/loop';
import { withCopy, type Original } from './copy';
import { ATTEMPT_US, type AttemptRequest, type ExecAnswer, type ExecRequest } from './messages';
import { missingPackIn } from './missing-pack';

/** The dry run's exec ID. It can't collide with logged execs, which are numbered from 1. */
const EXEC = 'x0';
/**
 * The limit on a dry run's work, because the cluster waits until the dry run ends. It counts simulation steps and
 * not wall time, so that a command gets equally far on every computer.
 */
const MAX_STEPS = 50_000;

const stepsOf = ({ nodes }: SimulationLoop) => nodes.reduce((sum, { steps }) => sum + steps, 0);

export function attempt(
  original: Original,
  { before = [], timeoutUs = ATTEMPT_US, ...last }: AttemptRequest,
): Promise<ExecAnswer> {
  return withCopy(original, async (loop, advance) => {
    const startedAt = loop.edge();
    const lastId = loop.log.newestId();
    const lastStep = stepsOf(loop) + MAX_STEPS;
    const run = async ({ node, command, stdin = '' }: ExecRequest): Promise<ExecAnswer> => {
      const printed = { stdout: '', stderr: '' };
      let exitCode: number | undefined;
      loop.give(node, { kind: 'exec', exec: EXEC, command, stdin });
      while (exitCode === undefined && stepsOf(loop) < lastStep) {
        const exported = await advance(startedAt + timeoutUs);
        if (!exported) break;
        for (const { output } of exported) {
          if (!('exec' in output) || output.exec !== EXEC) continue;
          if (output.kind === 'exec-output') printed[output.stream] += output.data;
          else exitCode = output.exitCode;
        }
      }
      const answer = { ...printed, exitCode, startedAt, endedAt: loop.now };
      const missing = missingPackIn(loop.inputs(), lastId);
      return missing ? { ...answer, missingPack: missing.pack } : answer;
    };
    for (const request of before) {
      const answer = await run(request);
      if (answer.exitCode !== 0) return answer;
    }
    return run(last);
  });
}
