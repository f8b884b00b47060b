/** What would help a task that fits on no node: one command, for the filter that turns down most nodes. */
import type { FilterName, Objection, PlacementXray } from '../../../api';

export interface Remedy {
  /** "Let node2 take tasks again:" */
  readonly why: string;
  readonly command: string;
}

/** The filter that is the first obstacle on most nodes. */
export function mainObstacle({ filters, nodes }: PlacementXray): FilterName | undefined {
  const counts = filters.map((_, i) => nodes.filter((n) => n.objections[i]).length);
  const most = Math.max(0, ...counts);
  return most === 0 ? undefined : filters[counts.indexOf(most)];
}

export function remedyOf(placement: PlacementXray, service: string): Remedy | undefined {
  const name = mainObstacle(placement);
  if (name === undefined) return undefined;
  const at = placement.filters.indexOf(name);
  const node = placement.nodes.find((n) => n.objections[at])!;
  const { isUp, constraint } = node.objections[at]!;
  const update = (flags: string) => `docker service update ${flags} ${service}`;
  switch (name) {
    case 'ready':
      return isUp
        ? {
            why: `${node.name} is up but takes no tasks. Let it:`,
            command: `docker node update --availability active ${node.name}`,
          }
        : { why: `${node.name} is gone. Start it:`, command: `chaos start ${node.name}` };
    case 'resources':
      return {
        why: 'It reserves more than any node has left. Reserve less:',
        command: update('--reserve-memory 64m --reserve-cpu 0.1'),
      };
    case 'constraints':
      return constraintRemedy(constraint!, node.name, update);
    case 'host ports':
      return {
        why: 'A host port exists once a node. Ask for no more copies than there are nodes:',
        command: `docker service scale ${service}=${placement.nodes.length}`,
      };
    case 'max replicas':
      return {
        why: 'Each node runs as many as it may. Allow any number:',
        command: update('--replicas-max-per-node 0'),
      };
    case 'platform':
      return {
        why: 'The image is for other machines. Do not ask the registry about it:',
        command: update('--no-resolve-image --force'),
      };
    case 'plugins':
      return { why: 'See which plugins the nodes have:', command: 'docker plugin ls' };
  }
}

const LABELS = 'node.labels.';

/** A label can be set, other facts of a node cannot. */
function constraintRemedy(
  { key, operator, value }: NonNullable<Objection['constraint']>,
  node: string,
  update: (flags: string) => string,
): Remedy {
  if (key.startsWith(LABELS) && operator === '==') {
    return {
      why: `No node has the label that it asks for. Give it to ${node}:`,
      command: `docker node update --label-add ${key.slice(LABELS.length)}=${value} ${node}`,
    };
  }
  return {
    why: 'No node is as it asks. Drop the constraint:',
    command: update(`--constraint-rm '${key}${operator}${value}'`),
  };
}
