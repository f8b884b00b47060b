/**
 * The gap between Swarm's sending requests to a new task and the task's listening. It can be too short for a run's
 * few requests to hit, so it is read from the time of each socket.
 */
import type { SandboxXray } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { modelOf } from '../cluster/model.ts';
import type { Cause } from './report.ts';
import type { Stage } from './runs.ts';
import { runningAt } from './timing.ts';

const isReachable = ({ address }: { readonly address: string }) => !/^(127\.|::1$)/.test(address);

/** The cause, if a task that is newer than the baseline listened only after it was reported to run. */
export async function earlyStart(
  { sandbox, baseline }: Stage,
  isJudged: (service: string) => boolean,
): Promise<Cause | undefined> {
  const looks = baseline.nodes.map((node) => ({ node, path: '/xray/sandboxes' }));
  const { report, epochUs, answers = [] } = await sandbox.step({ looks });
  const namespaces = answers.flatMap(({ status, body }) =>
    status === 200 ? (JSON.parse(decodeUtf8(body)) as SandboxXray[]) : [],
  );
  const { services } = modelOf(report);
  for (const { service, facts } of baseline.states.filter((each) => isJudged(each.service.name))) {
    for (const task of services.find(({ id }) => id === facts.id)?.tasks ?? []) {
      const { phase, container } = task;
      const routedAt = runningAt(task, epochUs);
      if (phase !== 'running' || !container || routedAt < baseline.at) continue;
      const sockets = namespaces
        .filter((each) => each.container === container.id)
        .flatMap(({ listening }) => listening.filter(isReachable));
      if (sockets.length > 0 && sockets.every(({ since }) => since > routedAt))
        return {
          kind: container.health ? 'healthy-too-early' : 'not-ready',
          service: service.name,
        };
    }
  }
  return undefined;
}
