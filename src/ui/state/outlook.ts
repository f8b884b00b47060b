/**
 * What the swarm is about to do while something is broken. Seconds pass between a failure and the swarm's
 * reaction, and nothing else is visible during that time.
 */
import type { NodeScreen } from '../../api';
import type { LinkState, NodeState } from '../../host';
import { majorityOf, managersOf, membersOf, sidesOf, stepsDownIn } from './sides';
import { joinNames, plural } from './words';

export interface ClusterView {
  readonly screens: Readonly<Record<string, NodeScreen>>;
  readonly nodes: readonly NodeState[];
  readonly links: readonly LinkState[];
}

/** Whether a leader is cut off from the majority of managers. */
export function hasNoMajority({ screens, nodes, links }: ClusterView): boolean {
  return sidesOf(managersOf(screens), nodes, links).some((side) =>
    side.managers.some((manager) => stepsDownIn(manager, side) !== undefined),
  );
}

/** Returns '' if nothing is about to happen. */
export function outlookOf({ screens, nodes, links }: ClusterView): string {
  const managers = managersOf(screens);
  if (managers.length === 0) return '';
  const members = Math.max(...managers.map(membersOf));
  const needed = majorityOf(members);
  const sides = sidesOf(managers, nodes, links);
  const side = sides.find((one) => one.managers.length >= needed);
  if (!side)
    return `The swarm has no quorum, which takes ${needed} of ${plural(members, 'manager')}`;
  const leader = side.managers.find(({ raft }) => raft.role === 'leader')?.screen;
  if (!leader) {
    return `${joinNames(side.names)} will elect a leader when an election timeout expires`;
  }
  const lost = new Set(
    nodes.flatMap((n) => (n.power === 'off' || n.frozen || n.isCutOff ? n.name : [])),
  );
  const isSilent = (name: string) =>
    lost.has(name) || links.some((l) => l.from === name && l.to === leader.name && l.cut);
  const missed = (leader.cluster?.nodes ?? [])
    .filter((node) => node.Status.State === 'ready')
    .map((node) => node.Description.Hostname)
    .filter(isSilent);
  if (missed.length === 0) return '';
  return `${leader.name} gets no heartbeats from ${missed.length > 6 ? plural(missed.length, 'node') : joinNames(missed)} and may mark ${missed.length === 1 ? 'it' : 'them'} Down`;
}
