/** The part of a goal's observation that is shown without help, as in an exam: no cause, and no advice. */
import type { CheckResult, Reason } from '../../sim/conditions/index.ts';

/** These only say why a goal can't be judged yet. Any other may be the answer to an exam's task. */
const WAITS = new Set<Reason['kind']>(['playing', 'unplayable', 'not-steady', 'no-traffic']);

function plainly(reason: Reason): Reason | undefined {
  // The traffic's own counts show the same.
  if (reason.kind === 'requests-failed' || reason.kind === 'update-lost-requests')
    return { kind: 'requests-failed', count: reason.count };
  if (reason.kind === 'update-not-measured') return { kind: 'traffic-incomplete' };
  return WAITS.has(reason.kind) ? reason : undefined;
}

export function undiagnosed({ reason: whole, ...result }: CheckResult): CheckResult {
  const reason = whole && plainly(whole);
  return reason ? { ...result, reason } : result;
}
