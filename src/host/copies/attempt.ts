/** Dry runs: a command line that runs in a copy of the cluster, and so has no side effects. */
import type { Copy } from './copy.ts';
import { ATTEMPT_US, type AttemptRequest, type ExecAnswer } from '../protocol/messages.ts';

/**
 * The limit on a dry run's work, because the cluster waits until the dry run ends. It counts simulation steps and
 * not wall time, so that a command gets equally far on every computer.
 */
const MAX_STEPS = 50_000;

export async function attempt(
  copy: Copy,
  { before = [], timeoutUs = ATTEMPT_US, ...last }: AttemptRequest,
): Promise<ExecAnswer> {
  const startedAt = copy.loop.edge();
  const lastStep = copy.steps + MAX_STEPS;
  const limits = { until: startedAt + timeoutUs, stops: () => copy.steps >= lastStep };
  let answer: ExecAnswer | undefined;
  for (const request of [...before, last]) {
    const lastInput = copy.loop.log.newestId();
    const ended = await copy.exec(request, limits);
    const trace = copy.loop.commands.all().find(({ id }) => id > lastInput);
    answer = { ...answer, ...ended, startedAt, trace };
    if (answer.exitCode !== 0) break;
  }
  return answer!;
}
