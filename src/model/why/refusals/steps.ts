/**
 * The safe order of steps for changes to a swarm's membership.
 * Untranslated: the strings are commands.
 */
import type { Node } from '../../../api/index.ts';
import { nodeNamed } from '../../cluster/find.ts';
import type { NodeCommand } from '../chain.ts';
import type { Inquiry } from '../inquiry.ts';
import { on, recordsOf, swarmOf, type Refused } from './refused.ts';

type Place = Pick<Refused, 'q' | 'node'>;

const until = (test: string) => `until ${test}; do sleep 2; done`;
const shows = (node: string, field: string, value: string) =>
  `docker node inspect -f '{{.${field}}}' ${node} | grep -qw ${value}`;

export const entriesOf = (place: Place): readonly Node[] => recordsOf(place)?.nodes ?? [];

/** A node's hostname or, if the swarm lists that twice, its ID. */
export function referenceTo(place: Place, { ID, Description: { Hostname } }: Node): string {
  const namesakes = entriesOf(place).filter(({ Description }) => Description.Hostname === Hostname);
  return namesakes.length > 1 ? ID : Hostname;
}

export const unreachableManagers = (place: Place): Node[] =>
  entriesOf(place).filter(({ ManagerStatus }) => ManagerStatus?.Reachability === 'unreachable');

export const untilDown = (reference: string): string =>
  until(shows(reference, 'Status.State', 'down'));

/** Steps after which the others keep a quorum without `manager`. Undefined if no node can take over. */
export function makeDispensable(place: Place, manager: Node): NodeCommand[] | undefined {
  const others = entriesOf(place).filter(({ ID }) => ID !== manager.ID);
  const lost = unreachableManagers(place).filter(({ ID }) => ID !== manager.ID);
  const working = others.filter(({ ManagerStatus }) => ManagerStatus?.Reachability === 'reachable');
  if (working.length > lost.length) return [];
  const demotions = lost.flatMap((each) => [
    `docker node demote ${referenceTo(place, each)}`,
    until(`! ${shows(referenceTo(place, each), 'ManagerStatus', 'unreachable')}`),
  ]);
  if (working.length > 0) return on(place.node, ...demotions);
  const heir = others.find(
    ({ Status, Spec }) => Status.State === 'ready' && Spec.Role === 'worker',
  );
  if (!heir) return undefined;
  const name = referenceTo(place, heir);
  const promotion = [
    `docker node promote ${name}`,
    until(`docker node ls | grep -w ${name} | grep -q Reachable`),
  ];
  return on(place.node, ...demotions, ...promotion);
}

/** Takes a node out of its swarm, and leaves that swarm working. Undefined if that can't be done. */
export function leaveSafely(place: Place): NodeCommand[] | undefined {
  const { q, node } = place;
  const { role, record } = nodeNamed(q.model, node) ?? {};
  const leave = on(node, 'docker swarm leave');
  if (role !== 'manager' && role !== 'leader') return leave;
  const first = record && swarmOf(place)?.hasQuorum && makeDispensable(place, record);
  if (!first) return undefined;
  const isWorker = until("docker info -f '{{.Swarm.ControlAvailable}}' | grep -q false");
  return [
    ...first,
    ...on(node, `docker node demote ${referenceTo(place, record)}`, isWorker),
    ...leave,
  ];
}

/** Joins with a token that is fetched from `manager`. */
export function joinCommand(q: Inquiry, manager: string, role = 'worker'): string {
  const { record, address } = nodeNamed(q.model, manager) ?? { address: manager };
  const remote = record?.ManagerStatus?.Addr ?? `${address}:2377`;
  return `docker swarm join --token $(ssh ${manager} docker swarm join-token -q ${role}) ${remote}`;
}
