/**
 * The ports on which a node is reachable from outside: those of its own containers and those of the swarm's
 * routing mesh.
 */
import type { NodeScreen } from './screen';

/** The TCP ports published on a node, derived from the state that all nodes report to the page. */
export function publishedPorts(screens: readonly NodeScreen[], node: string): readonly number[] {
  const own = screens.find(({ name }) => name === node);
  const bound = (own?.containers ?? [])
    .flatMap(({ Ports }) => Ports ?? [])
    .flatMap(({ Type, PublicPort }) => (Type === 'tcp' && PublicPort ? [PublicPort] : []));
  const isMember = own?.info?.Swarm.LocalNodeState === 'active';
  const mesh = (isMember ? screens : [])
    .flatMap(({ cluster }) => cluster?.services ?? [])
    .flatMap(({ Endpoint }) => Endpoint?.Ports ?? [])
    .filter(({ PublishMode, Protocol }) => PublishMode !== 'host' && (Protocol ?? 'tcp') === 'tcp')
    .flatMap(({ PublishedPort }) => PublishedPort ?? []);
  return [...new Set([...bound, ...mesh])].toSorted((a, b) => a - b);
}
