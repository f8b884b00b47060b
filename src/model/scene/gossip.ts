/** The gossip facts of a scene. */
import type { ClusterModel } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import type { SceneGossip } from './facts.ts';

/** `prober` is the node whose probe to show, if any. */
export function gossipOf(model: ClusterModel, prober: string | undefined): SceneGossip {
  const nameOf = (address: string) =>
    model.nodes.find((node) => node.address === address)?.name ?? address;
  const lists = model.nodes.map(({ name, gossip = [] }) => {
    const members = gossip.map(
      ({ address, state, incarnation = 0 }) => [nameOf(address), { state, incarnation }] as const,
    );
    return [name, Object.fromEntries(members)] as const;
  });
  const probe = nodeNamed(model, prober)?.probe;
  return {
    beliefs: Object.fromEntries(lists),
    probe: probe && {
      from: prober!,
      target: nameOf(probe.target),
      helpers: probe.helpers.map(nameOf).sort(),
      ackedBy: probe.ackedBy && nameOf(probe.ackedBy),
    },
  };
}
