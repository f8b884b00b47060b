/** The app map: a box for each service or container, and an edge wherever one has called another. */
import { BADGE_US } from '../../api/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import { groupBy } from '../cluster/groups.ts';
import { isSameList } from '../cluster/share.ts';
import type { InFlightFacts, RequestPlace } from '../cluster/wait-facts.ts';
import { Directory } from './directory.ts';
import { callsOf, edgeOf, trafficOf, type Calls } from './edges.ts';
import type { AppBox, AppEdge, AppMap } from './facts.ts';
import { ownersOf, type Owner } from './owners.ts';
import { troublesOf } from './troubles.ts';

export type * from './facts.ts';
export { isWait } from './troubles.ts';

export const CLIENTS = 'clients';
const MAX_BOXES = 30;

type Cluster = Pick<
  ClusterModel,
  'nodes' | 'detailed' | 'services' | 'faults' | 'calls' | 'requests' | 'inFlight'
>;

interface Sent {
  readonly from: AppBox;
  readonly to: AppBox;
  readonly calls: Calls;
}

interface Memory {
  readonly inputs: readonly unknown[];
  readonly directory: Directory;
  /** Also those of hidden boxes. */
  readonly edges: readonly AppEdge[];
}

const memories = new WeakMap<AppMap, Memory>();

const CLIENTS_BOX: AppBox = {
  id: CLIENTS,
  kind: 'clients',
  name: '',
  labName: 'port:requests',
  rows: [],
};
const REMOVED_BOX: AppBox = { id: 'removed', kind: 'removed', name: '', rows: [] };
const hostBox = (name: string): AppBox => ({ id: `host:${name}`, kind: 'host', name, rows: [] });

/** `before` is the previous map of the same run. It remembers the calls of nodes that have gone down since. */
export function appMapOf(cluster: Cluster, now: number, before?: AppMap): AppMap {
  const last = before && before.now <= now ? before : undefined;
  const memory = last && memories.get(last);
  const inputs = [cluster.detailed, cluster.services, cluster.faults];
  const known = memory?.directory;
  const directory =
    memory && isSameList(memory.inputs, inputs)
      ? memory.directory
      : new Directory(ownersOf(cluster, known?.owners ?? []), cluster.nodes, known);
  const sent = [...sentByClients(cluster, directory, now), ...sentInside(cluster, directory, now)];
  const pairs = [...groupBy(sent, ({ from, to }) => `${from.id}>${to.id}`)];
  const live = pairs.map(([id, same]) => {
    const { from, to } = same[0]!;
    const all = same.map(({ calls }) => calls);
    return edgeOf({ id, from: from.id, to: to.id }, to.name, all, now);
  });
  const all = boxesOf(directory.owners, sent, memory?.edges ?? []);
  const edges = inOrderOfAppearance(
    live.map(({ edge }) => edge),
    memory?.edges ?? [],
  ).filter(joins(all));
  const troubles = troublesOf(edges);
  const boxes = all.length > MAX_BOXES ? mostImportant(all, edges, troubles, last) : all;
  const isShown = joins(boxes);
  const marks = live.flatMap((each) => (isShown(each.edge) ? each.marks : []));
  const map: AppMap = {
    now,
    boxes,
    edges: edges.filter(isShown),
    hidden: all.length - boxes.length,
    troubles: troubles.filter((chain) => chain.every(isShown)),
    marks: {
      lives: marks.flatMap(({ lives }) => lives),
      waiting: marks.flatMap(({ waiting }) => waiting),
      failures: marks.flatMap(({ failures }) => failures),
    },
  };
  memories.set(map, { inputs, directory, edges });
  return map;
}

/** Leaves out most of the traveling calls, for a scene that is stored. */
export function stillMap(map: AppMap): AppMap {
  const lives = [...groupBy(map.marks.lives, ({ place }) => place.key).values()];
  const kept = lives.flatMap((same) => same.slice(-2));
  return { ...map, marks: { ...map.marks, lives: kept } };
}

function joins(boxes: readonly AppBox[]) {
  const ids = new Set(boxes.map(({ id }) => id));
  return ({ from, to }: AppEdge) => ids.has(from) && ids.has(to);
}

function sentInside({ calls, detailed }: Cluster, directory: Directory, now: number): Sent[] {
  const running = new Set(detailed.flatMap(({ name, power }) => (power === 'on' ? name : [])));
  const sent = Object.entries(calls.byNode).flatMap(([node, edges]) =>
    Object.values(running.has(node) ? edges : {}).flatMap((edge) => {
      const callee = directory.calleeOf(edge, node);
      const caller = directory.callerOf(edge)?.box;
      // Whatever else a node's commands call isn't part of an app.
      if (callee === 'itself' || !(caller ?? callee)) return [];
      // The container that had such an address is gone, and so are its calls.
      const isPast = edge.waiting === 0 && now - edge.lastAt >= BADGE_US;
      if (!callee && isPast && /^(10|172)\./.test(edge.address)) return [];
      const from = caller ?? (edge.container === undefined ? CLIENTS_BOX : REMOVED_BOX);
      return {
        from,
        to: callee?.box ?? hostBox(directory.hostOf(edge)),
        calls: callsOf(edge, now),
      };
    }),
  );
  // The containers that an update has replaced made the same calls as their successors.
  const called = new Set(sent.flatMap(({ from, to }) => (from.rows.length > 0 ? to.id : [])));
  return sent
    .filter(({ from, to }) => from !== REMOVED_BOX || !called.has(to.id))
    .sort((a, b) => (a.to.name < b.to.name ? -1 : Number(a.to.name > b.to.name)));
}

function sentByClients({ requests, inFlight }: Cluster, directory: Directory, now: number): Sent[] {
  const { report } = requests ?? {};
  const targets = (report?.targets ?? (report ? [report] : [])).flatMap((each) => {
    const service = 'target' in each ? each.target.service : undefined;
    const owner = service ? directory.named(service)[0] : directory.publisherOf(each.port);
    return owner ? { report: each, owner } : [];
  });
  // A request that has reached no container counts for the first target.
  const targetAt = ({ name }: RequestPlace) =>
    targets.find(({ owner }) =>
      owner.box.rows.some(({ labName }) => labName.endsWith(`:${name}`)),
    ) ?? targets[0];
  return targets.map((target) => {
    const marks: InFlightFacts = {
      lives: inFlight.lives.filter(({ from, place }) => !from && targetAt(place) === target),
      waiting: inFlight.waiting.filter(
        ({ oldest, place }) => !oldest[0]!.from && targetAt(place) === target,
      ),
      failures: inFlight.failures.filter(
        ({ why, place }) => why.startsWith('traffic-') && targetAt(place) === target,
      ),
    };
    return { from: CLIENTS_BOX, to: target.owner.box, calls: trafficOf(target.report, marks, now) };
  });
}

function boxesOf(owners: readonly Owner[], sent: readonly Sent[], known: readonly AppEdge[]) {
  const ends = sent.flatMap(({ from, to }) => [from, to]);
  const used = new Set([
    ...ends.map(({ id }) => id),
    ...known.flatMap(({ from, to }) => [from, to]),
  ]);
  const shown = owners.filter(({ box, isOptional }) => !isOptional || used.has(box.id));
  const namesakes = groupBy(shown, ({ box }) => box.name);
  const own = shown
    .map(({ box, fullName }) =>
      namesakes.get(box.name)!.length > 1 ? { ...box, name: fullName } : box,
    )
    .sort((a, b) => (a.name < b.name ? -1 : Number(a.name > b.name)));
  // The clients' box is there before the first request, so that the others needn't make room for it.
  const hasClients = used.has(CLIENTS) || shown.some(({ ports }) => ports.length > 0);
  const others = ends.filter(({ kind }) => kind === 'host' || kind === 'removed');
  return [
    ...(hasClients ? [CLIENTS_BOX] : []),
    ...own,
    ...new Map(others.map((box) => [box.id, box])).values(),
  ];
}

/** An edge that no node reports any longer stays, without its figures. */
function inOrderOfAppearance(live: readonly AppEdge[], known: readonly AppEdge[]): AppEdge[] {
  const past = known.map(({ id, from, to }): AppEdge => ({
    id,
    from,
    to,
    rate: 0,
    waiting: 0,
    state: 'fine',
    isActive: false,
    isIdle: true,
  }));
  return [...new Map([...past, ...live].map((edge) => [edge.id, edge])).values()];
}

/** The failing boxes, and then the busiest. One that is shown gives way only to a much busier one. */
function mostImportant(
  boxes: readonly AppBox[],
  edges: readonly AppEdge[],
  troubles: AppMap['troubles'],
  before: AppMap | undefined,
): AppBox[] {
  const scores = new Map<string, number>([[CLIENTS, Infinity]]);
  const add = (id: string, score: number) => scores.set(id, (scores.get(id) ?? 0) + score);
  const isShown = new Set(before?.boxes.map(({ id }) => id));
  for (const { from, to, rate } of edges)
    for (const id of [from, to]) add(id, (1 + rate) * (isShown.has(id) ? 2 : 1));
  for (const { id, rows } of boxes)
    if (rows.some(({ state, fault }) => fault || state !== 'running')) add(id, 1e5);
  for (const { from, to } of troubles.flat()) for (const id of [from, to]) add(id, 1e7);
  const ranked = boxes.toSorted((a, b) => (scores.get(b.id) ?? 0) - (scores.get(a.id) ?? 0));
  const kept = new Set(ranked.slice(0, MAX_BOXES));
  return boxes.filter((box) => kept.has(box));
}
