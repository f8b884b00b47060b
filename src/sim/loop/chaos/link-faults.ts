/** The faults of the network's links, grouped the way that a user would name them. */
import type { ActiveFault, FaultDetail, LinkPlace } from '../../../api/index.ts';
import { listNodes } from './targets.ts';
import { formatDelay, formatRate } from './words.ts';
import { DEFAULT_LINK, type LinkSettings } from '../link.ts';
import type { Network } from '../network.ts';

/** Nodes whose links all have the same settings, so that the first can stand for the others. */
type Group = readonly string[];
type Edge = readonly [from: Group, to: Group];

function detailsOf(link: LinkSettings): FaultDetail[] {
  const details: FaultDetail[] = [];
  if (link.cut) details.push({ kind: 'cut' });
  const hasJitter = link.jitterUs !== DEFAULT_LINK.jitterUs;
  if (link.delayUs !== DEFAULT_LINK.delayUs || hasJitter) {
    const jitter = hasJitter && { jitter: formatDelay(link.jitterUs) };
    details.push({ kind: 'delay', time: formatDelay(link.delayUs), ...jitter });
  }
  for (const kind of ['loss', 'duplicate', 'reorder'] as const) {
    const permille = link[`${kind}Permille`];
    if (permille > 0) details.push({ kind, percent: permille / 10 });
  }
  if (link.bytesPerSecond !== DEFAULT_LINK.bytesPerSecond)
    details.push({ kind: 'bandwidth', rate: formatRate(link.bytesPerSecond) });
  return details;
}

/** A large cluster has millions of links, but only a few groups. */
function groupsOf(network: Network, names: readonly string[], isLarge: boolean): Group[] {
  if (!isLarge) return names.map((name) => [name]);
  const own = new Set(network.changed().flatMap(({ from, to }) => [from, to]));
  const groups = new Map<string, string[]>();
  for (const name of names) {
    const sides = network.rules.map(({ from, to }) => `${+from.has(name)}${+to.has(name)}`);
    const key = own.has(name) ? name : sides.join('');
    if (!groups.has(key)) groups.set(key, []);
    groups.get(key)!.push(name);
  }
  return [...groups.values()];
}

const edgesOf = (groups: readonly Group[]): Edge[] =>
  groups.flatMap((from) =>
    groups.filter((to) => to !== from || to.length > 1).map((to): Edge => [from, to]),
  );

/** Covers the edges with few places: all links, then all links of a node, then links between groups. */
function placesOf(edges: readonly Edge[], groups: readonly Group[], total: number): LinkPlace[] {
  const isPair = groups.flat().length === 2;
  if (edges.length === total && !isPair) return [{ kind: 'all-links' }];
  const left = new Map(groups.map((group) => [group, new Set<Group>()]));
  for (const [from, to] of edges) left.get(from)!.add(to);
  const has = (from: Group, to: Group) => left.get(from)!.has(to);
  const hasBoth = (a: Group, b: Group) => has(a, b) && has(b, a);
  const whole = groups.filter(
    (a) => !isPair && groups.every((b) => hasBoth(a, b) || (a === b && a.length === 1)),
  );
  const places: LinkPlace[] = whole.map((nodes) => ({ kind: 'node-links', nodes }));
  const remove = (senders: readonly Group[], receivers: readonly Group[], isOneWay: boolean) => {
    for (const from of senders)
      for (const to of receivers) {
        left.get(from)!.delete(to);
        if (!isOneWay) left.get(to)!.delete(from);
      }
  };
  remove(whole, groups, false);
  for (const isOneWay of [false, true]) {
    const isHit = isOneWay ? has : hasBoth;
    for (const first of groups) {
      const to = groups.filter((other) => isHit(first, other));
      if (to.length === 0) continue;
      const from = groups.filter((each) => to.every((other) => isHit(each, other)));
      places.push({ kind: 'links', from: from.flat(), to: to.flat(), isOneWay });
      remove(from, to, isOneWay);
    }
  }
  return places;
}

/** A place as the arguments of a `chaos` command. */
function linkArguments(place: LinkPlace): string {
  if (place.kind === 'all-links') return 'all';
  if (place.kind === 'node-links') return listNodes(place.nodes);
  return `${listNodes(place.from)} ${place.isOneWay ? 'to ' : ''}${listNodes(place.to)}`;
}

const faultAt = (detail: FaultDetail, place: LinkPlace): ActiveFault => ({
  detail,
  place,
  mend: `${detail.kind} ${linkArguments(place)} off`,
});

/** The faults that change the settings of links. */
export function linkFaults(
  network: Network,
  names: readonly string[],
  isLarge: boolean,
): ActiveFault[] {
  const groups = groupsOf(network, names, isLarge);
  const edges = edgesOf(groups);
  const found = new Map<string, { detail: FaultDetail; edges: Edge[] }>();
  for (const edge of edges)
    for (const detail of detailsOf(network.settings(edge[0][0]!, edge[1].at(-1)!))) {
      const key = JSON.stringify(detail);
      if (!found.has(key)) found.set(key, { detail, edges: [] });
      found.get(key)!.edges.push(edge);
    }
  return [...found.values()].flatMap((fault) =>
    placesOf(fault.edges, groups, edges.length).map((place) => faultAt(fault.detail, place)),
  );
}

/** The links that will drop their next messages. */
export function dropFaults(network: Network, nodeCount: number): ActiveFault[] {
  const links = network.dropping();
  const isAll = nodeCount > 2 && links.length === nodeCount * (nodeCount - 1);
  const count = isAll ? Math.max(...links.map(({ dropNext }) => dropNext)) : network.dropFirst;
  const all = count > 0 ? [faultAt({ kind: 'drop', count }, { kind: 'all-links' })] : [];
  const single = links.map(({ from, to, dropNext }) =>
    faultAt(
      { kind: 'drop', count: dropNext },
      { kind: 'links', from: [from], to: [to], isOneWay: true },
    ),
  );
  return isAll ? all : [...all, ...single];
}
