/**
 * Request counts for the learner's latest attempt at updating a service.
 * Untranslated: the strings are Docker commands.
 */
import type { RequestSecond } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { commandFacts } from '../../model/commands/facts.ts';
import {
  NOT_YET,
  serviceNamed,
  type CheckResult,
  type LabView,
} from '../../sim/conditions/index.ts';

const UPDATES = new Set(['service update', 'service rollback']);

function totals(seconds: readonly RequestSecond[], of: 'answered' | 'failed') {
  const sums = new Map<string, number>();
  for (const [key, count] of seconds.flatMap((second) => Object.entries(second[of])))
    sums.set(key, (sums.get(key) ?? 0) + count);
  return Object.fromEntries(sums);
}

/** Evaluates a sentence about requests, for those that were sent since the update started. */
export function sinceLastUpdate(
  view: LabView,
  name: string,
  evaluate: (view: LabView) => CheckResult,
): CheckResult {
  const { commands, requests } = view;
  if (!commands) return evaluate(view);
  const service = serviceNamed(view, name);
  if (!service) return { ...NOT_YET, reason: { kind: 'no-service', name } };
  if (!requests?.rate) return { ...NOT_YET, reason: { kind: 'no-traffic' } };
  const isService = (arg: string) => arg === name || service.ID.startsWith(arg);
  const stack = service.Spec.Labels?.['com.docker.stack.namespace'];
  const attempts = commands
    .map(commandFacts)
    // A command that the manager refused isn't an attempt. A real shell reports no writes, only an exit status.
    .flatMap(({ docker, writes }) => docker.filter(({ status }) => writes.length > 0 || !status))
    .filter(({ command, args }) =>
      command === 'stack deploy' ? args[0] === stack : UPDATES.has(command) && args.some(isService),
    );
  // An update that replaces no task leaves no status, and doesn't make up for earlier failures.
  const state = service.UpdateStatus?.State;
  const attempt = attempts.at(state ? -1 : 0);
  if (!attempt) return { ...NOT_YET, reason: { kind: 'no-update' } };
  const first = Math.ceil(attempt.at / SECOND_US);
  const seconds = requests.seconds.filter(({ second }) => second >= first);
  const answered = totals(seconds, 'answered');
  const failed = totals(seconds, 'failed');
  const result = evaluate({ ...view, requests: { ...requests, answered, failed } });
  if (state === 'updating' || state === 'rollback_started')
    return { done: false, begun: true, reason: result.reason ?? { kind: 'changing' } };
  if (result.reason?.kind === 'requests-failed')
    return {
      ...result,
      reason: { kind: 'update-lost-requests', count: result.reason.count, name },
    };
  if (result.done && seconds.some(({ second }, i) => second > first + i + 1))
    return { done: false, begun: true, reason: { kind: 'update-not-measured', name } };
  return result;
}
