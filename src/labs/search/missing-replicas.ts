/** The reason why a service has too few replicas for a trial. */
import type { NodeScreen, StoreProblem } from '../../api/index.ts';

export function withCause(
  problem: StoreProblem,
  screens: Readonly<Record<string, NodeScreen>>,
): StoreProblem {
  if (problem.kind !== 'replica-count') return problem;
  const swarm = Object.values(screens).find(({ cluster, power }) => cluster && power === 'on');
  const { services = [], tasks = [] } = swarm?.cluster ?? {};
  for (const { ID, Spec } of services) {
    const port = Spec.EndpointSpec?.Ports?.find((each) => each.PublishedPort === problem.port);
    if (!port) continue;
    const service = Spec.Name ?? '';
    if (port.PublishMode !== 'host') return { ...problem, cause: { kind: 'mesh', service } };
    const own = tasks.filter(({ ServiceID }) => ServiceID === ID);
    const served = own.flatMap(({ Status, NodeID }) => (Status.State === 'running' ? NodeID : []));
    const failed = own
      .filter(({ Status, NodeID }) => Status.Err && !served.includes(NodeID))
      .sort((a, b) => b.Version.Index - a.Version.Index);
    const error = failed[0]?.Status.Err;
    if (error) return { ...problem, cause: { kind: 'task', service, error } };
  }
  return problem;
}
