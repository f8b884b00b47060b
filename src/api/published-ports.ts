/**
 * The ports on which a node is reachable from outside: those of its own containers and those of the swarm's
 * routing mesh.
 */
import type { ContainerSummary } from './engine-wire.ts';
import type { NodeScreen } from './screen.ts';
import type { Service } from './swarm-wire.ts';

/** The TCP ports published on a node, derived from the state that all nodes report to the page. */
export function publishedPorts(screens: readonly NodeScreen[], node: string): readonly number[] {
  const own = screens.find(({ name }) => name === node);
  const isMember = own?.info?.Swarm.LocalNodeState === 'active';
  const services = (isMember ? screens : []).flatMap(({ cluster }) => cluster?.services ?? []);
  return tcpPortsOf(own?.containers ?? [], services);
}

/** The TCP ports that these containers publish, and that these services publish through the routing mesh. */
export function tcpPortsOf(
  containers: readonly Pick<ContainerSummary, 'Ports'>[],
  services: readonly Pick<Service, 'Endpoint'>[],
): number[] {
  const bound = containers
    .flatMap(({ Ports }) => Ports ?? [])
    .flatMap(({ Type, PublicPort }) => (Type === 'tcp' && PublicPort ? [PublicPort] : []));
  const mesh = services
    .flatMap(({ Endpoint }) => Endpoint?.Ports ?? [])
    .filter(({ PublishMode, Protocol }) => PublishMode !== 'host' && (Protocol ?? 'tcp') === 'tcp')
    .flatMap(({ PublishedPort }) => PublishedPort ?? []);
  return [...new Set([...bound, ...mesh])].toSorted((a, b) => a - b);
}
