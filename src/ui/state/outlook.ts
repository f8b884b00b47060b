/**
 * What the swarm is about to do while something is broken: whom it misses, who will elect a leader, and after
 * how long. Between a failure and its consequence seconds pass in which nothing else is to be seen.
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

/** Whether some manager leads others than a majority. */
export function hasNoMajority({ screens, nodes, links }: ClusterView): boolean {
  return sidesOf(managersOf(screens), nodes, links).some((side) =>
    side.managers.some((manager) => stepsDownIn(manager, side) !== undefined),
  );
}

/** '' where nothing is to come. */
export function outlookOf({ screens, nodes, links }: ClusterView): string {
  const managers = managersOf(screens);
  if (managers.length === 0) return '';
  const members = Math.max(...managers.map(membersOf));
  const needed = majorityOf(members);
  const sides = sidesOf(managers, nodes, links);
  const side = sides.find((one) => one.managers.length >= needed);
  if (!side) {
    const most = Math.max(0, ...sides.map((one) => one.managers.length));
    return `${most} of ${plural(members, 'manager')} can do nothing without the others, for a majority is ${needed}`;
  }
  const leader = side.managers.find(({ raft }) => raft.role === 'leader')?.screen;
  if (!leader) {
    return `${joinNames(side.names)} hear no leader, and elect one after 10 to 19 s`;
  }
  const isSilent = (name: string) =>
    nodes.some((n) => n.name === name && (n.power === 'off' || n.frozen)) ||
    links.some((l) => l.from === name && l.to === leader.name && l.cut);
  const missed = (leader.cluster?.nodes ?? [])
    .filter((node) => node.Status.State === 'ready')
    .map((node) => node.Description.Hostname)
    .filter(isSilent);
  if (missed.length === 0) return '';
  return `${leader.name} hears no heartbeat from ${joinNames(missed)}, and calls it Down after 15 s`;
}
