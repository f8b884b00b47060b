/** A request's path through the cluster, in terms of the objects that the scenes draw. */
import { wasReset } from '../../../api/index.ts';
import { english } from '../../../i18n/index.ts';
import { nodeNamed, containerName, type NodeFacts } from '../../../model/index.ts';
import type { ChosenRequest, PathContainer, PathFailure } from './chosen.ts';
import { dropIndex, lostOnTheWayTo, type Flow, type Hop } from './flows.ts';

type Nodes = readonly NodeFacts[];

export function pathOf(flow: Flow, nodes: Nodes): ChosenRequest {
  const first = flow.hops[0]!;
  const published = flow.hops.find((hop) => hop.step === 'published-port');
  const isOrigin = first.step === 'connect' || first.step === 'dns';
  return {
    ...flow,
    nodes: [...new Set(flow.hops.map((hop) => hop.node))],
    from: isOrigin ? findContainer(nodes, first.node, first.in) : undefined,
    to: flow.hops.map((hop) => containerAt(hop, nodes)).findLast(Boolean),
    port: published && { node: published.node, port: published.port },
    failure: failureOf(flow, nodes),
  };
}

function containerAt(hop: Hop, nodes: Nodes): PathContainer | undefined {
  if ((hop.step !== 'bridge' && hop.step !== 'accept') || !hop.container) return undefined;
  const { node, container: id } = hop;
  const name = (hop.step === 'bridge' ? hop.into : hop.in) || id.slice(0, 12);
  return findContainer(nodes, node, id) ?? { node, id, name, isTask: false };
}

function findContainer(nodes: Nodes, node: string, idOrName: string): PathContainer | undefined {
  const found = nodeNamed({ nodes }, node)?.engine?.containers.find(
    ({ id, name }) =>
      name === containerName(idOrName) || (idOrName.length >= 12 && id.startsWith(idOrName)),
  );
  if (!found) return undefined;
  return { node, id: found.id, name: found.name, isTask: found.taskId !== undefined };
}

function failureOf(flow: Flow, nodes: Nodes): PathFailure | undefined {
  if (flow.outcome === 'answered') return undefined;
  const drop = dropIndex(flow.hops);
  if (drop >= 0)
    return { hop: drop, node: flow.hops[drop]!.node, lostTo: undefined, label: english`dropped` };
  const hop = flow.hops.findLastIndex((each) => failureLabel(each) !== undefined);
  const failed = flow.hops[hop];
  if (!failed || (failed.step === 'dns' && hop < flow.hops.length - 1)) return undefined;
  const address = lostOnTheWayTo(flow);
  return {
    hop,
    node: (flow.hops.findLast((each) => each.step !== 'timeout') ?? failed).node,
    lostTo: nodes.find((node) => address !== '' && node.address === address)?.name,
    label: wasReset(flow.hops) ? english`connection reset` : failureLabel(failed)!,
  };
}

function failureLabel(hop: Hop): string | undefined {
  if (hop.step === 'timeout') return english`timed out`;
  if (hop.step === 'dns') return hop.addresses ? undefined : english`name not found`;
  if (hop.step !== 'refused') return undefined;
  return hop.why === 'no-destination' ? english`no running task` : english`connection refused`;
}
