/** The application that a what-if compares. */
import type { ClusterModel } from '../cluster/facts.ts';

/**
 * The name of the service or container that gets the requests, or else of the first one that `script` names.
 * Failing that, it is the oldest service, so that adding another changes nothing.
 */
export function comparedApp(model: ClusterModel, script: readonly string[]): string | undefined {
  const { services, nodes, requests } = model;
  const containers = nodes
    .flatMap(({ otherContainers }) => otherContainers)
    .filter(({ taskId }) => !taskId)
    .map(({ name, ports }) => ({ name, ports: ports.map(({ PublicPort }) => PublicPort) }));
  const apps = [...services, ...containers];
  const asked = script.map((line) => /^traffic (\d+)/.exec(line)?.[1]).find(Boolean);
  const port = asked === undefined ? requests?.report.port : Number(asked);
  if (port) return apps.find(({ ports }) => ports.includes(port))?.name;
  const words = script.flatMap((line) => line.split(/[^\w-]+/));
  const named = words.find((word) => apps.some(({ name }) => name === word));
  return named ?? services[0]?.name;
}
