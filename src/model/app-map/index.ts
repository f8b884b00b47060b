/** The app map: a box for each service or container, and an edge wherever one has called another. */
import { BADGE_US } from '../../api/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import { groupBy } from '../cluster/groups.ts';
import { isSameList } from '../cluster/share.ts';
import type { InFlightFacts, RequestPlace } from '../cluster/wait-facts.ts';
import type { CallRecords, CallRow, Party } from '../waterfall/index.ts';
import { Directory, type Dialed } from './directory.ts';
import { callsOf, edgeOf, trafficOf, type Calls } from './edges.ts';
import type { AppBox, AppEdge, AppMap } from './facts.ts';
import { ownersOf, type Owner } from './owners.ts';
import { troublesOf, type Accounts, type Places } from './troubles.ts';

export type * from './facts.ts';

export const CLIENTS = 'clients';
const MAX_BOXES = 30;

type Cluster = Pick<
  ClusterModel,
  'nodes' | 'detailed' | 'services' | 'faults' | 'calls' | 'requests' | 'inFlight'
>;

type Ends = Pick<AppEdge, 'from' | 'to'>;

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
  readonly accounts: Accounts;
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

const hiddenBox = (count: number): AppBox => ({
  id: 'hidden',
  kind: 'hidden',
  name: String(count),
  rows: [],
});

/** `before` is the previous map of the same run. It remembers the calls of nodes that have gone down since. */
export function appMapOf(cluster: Cluster, records: CallRecords, before?: AppMap): AppMap {
  const { now } = records;
  const last = before && before.now <= now ? before : undefined;
  const memory = last && memories.get(last);
  const inputs = [cluster.detailed, cluster.services, cluster.faults];
  const known = memory?.directory;
  const directory =
    memory && isSameList(memory.inputs, inputs)
      ? memory.directory
      : new Directory(ownersOf(cluster, known?.owners ?? []), cluster.nodes, known);
  const sent = [...sentByClients(cluster, directory, now), ...sentInside(cluster, directory, now)];
  const all = boxesOf(directory.owners, sent, memory?.edges ?? []);
  const whole = edgesOf(sent, memory?.edges ?? [], all, now);
  const places = placesOf(directory, all, whole.edges);
  const { troubles, accounts } = troublesOf(records, places, whole.edges, memory?.accounts);
  const kept = all.length > MAX_BOXES ? mostImportant(all, whole.edges, troubles, last) : all;
  const hidden = all.length - kept.length;
  const shown =
    hidden > 0
      ? withHidden(kept, hiddenBox(hidden), sent, whole.edges, now)
      : { boxes: all, ...whole };
  const isShown = (id: string | undefined) => id === undefined || kept.some((box) => box.id === id);
  const map: AppMap = {
    now,
    ...shown,
    hidden,
    troubles: troubles.filter(({ box, chain }) => isShown(box) && chain.every(joins(kept))),
  };
  memories.set(map, { inputs, directory, edges: whole.edges, accounts });
  return map;
}

function edgesOf(
  sent: readonly Sent[],
  known: readonly Ends[],
  boxes: readonly AppBox[],
  now: number,
) {
  const pairs = [...groupBy(sent, ({ from, to }) => `${from.id}>${to.id}`)];
  const live = pairs.map(([id, same]) => {
    const { from, to } = same[0]!;
    const all = same.map(({ calls }) => calls);
    return edgeOf({ id, from: from.id, to: to.id }, to.name, all, now);
  });
  const isShown = joins(boxes);
  const marks = live.flatMap((each) => (isShown(each.edge) ? each.marks : []));
  return {
    edges: inOrderOfAppearance(
      live.map(({ edge }) => edge),
      known,
    ).filter(isShown),
    marks: {
      lives: marks.flatMap(({ lives }) => lives),
      waiting: marks.flatMap(({ waiting }) => waiting),
      failures: marks.flatMap(({ failures }) => failures),
    },
  };
}

/** One box stands for all that are left out, so that the others keep their arrows. */
function withHidden(
  kept: readonly AppBox[],
  rest: AppBox,
  sent: readonly Sent[],
  edges: readonly Ends[],
  now: number,
) {
  const boxes = [...kept, rest];
  const boxOf = (id: string) => kept.find((box) => box.id === id) ?? rest;
  const merged = sent
    .map(({ from, to, calls }) => ({ from: boxOf(from.id), to: boxOf(to.id), calls }))
    .filter(({ from, to }) => from !== rest || to !== rest);
  const known = edges
    .map(({ from, to }) => ({ from: boxOf(from).id, to: boxOf(to).id }))
    .filter(({ from, to }) => from !== rest.id || to !== rest.id);
  return { boxes, ...edgesOf(merged, known, boxes, now) };
}

function placesOf(
  directory: Directory,
  boxes: readonly AppBox[],
  edges: readonly AppEdge[],
): Places {
  const ids = new Set(boxes.map(({ id }) => id));
  const boxOf = (party: Party | undefined) => party && directory.callerOf(party)?.box.id;
  const troubled = edges.find(({ from, state }) => from === CLIENTS && state !== 'fine');
  const endsOf = ({ from, to, host, address = '', port = 0 }: CallRow) => {
    if (!from)
      return {
        from: CLIENTS,
        to: boxOf(to) ?? directory.publisherOf(port)?.box.id ?? troubled?.to,
      };
    const ends = boxesAt({ container: from.container, host, address, port }, from.node, directory);
    return { from: ends?.from.id, to: ends && (boxOf(to) ?? ends.to.id) };
  };
  return {
    boxOf,
    endsOf(call) {
      const { from = '', to = '' } = endsOf(call);
      return ids.has(from) && ids.has(to) ? { from, to } : undefined;
    },
  };
}

/** The boxes at the ends of a call from a node. */
function boxesAt(dialed: Dialed, node: string, directory: Directory) {
  const callee = directory.calleeOf(dialed, node);
  const caller = directory.callerOf(dialed)?.box;
  // Whatever else a node's commands call isn't part of an app.
  if (callee === 'itself' || !(caller ?? callee)) return undefined;
  const from = caller ?? (dialed.container === undefined ? CLIENTS_BOX : REMOVED_BOX);
  return { from, to: callee?.box ?? hostBox(directory.hostOf(dialed)) };
}

/** Leaves out most of the traveling calls, for a scene that is stored. */
export function stillMap(map: AppMap): AppMap {
  const lives = [...groupBy(map.marks.lives, ({ place }) => place.key).values()];
  const kept = lives.flatMap((same) => same.slice(-2));
  return { ...map, marks: { ...map.marks, lives: kept } };
}

function joins(boxes: readonly AppBox[]) {
  const ids = new Set(boxes.map(({ id }) => id));
  return ({ from, to }: Ends) => ids.has(from) && ids.has(to);
}

function sentInside({ calls, detailed }: Cluster, directory: Directory, now: number): Sent[] {
  const running = new Set(detailed.flatMap(({ name, power }) => (power === 'on' ? name : [])));
  const sent = Object.entries(calls.byNode).flatMap(([node, edges]) =>
    Object.values(running.has(node) ? edges : {}).flatMap((edge) => {
      const ends = boxesAt(edge, node, directory);
      // The container that had such an address is gone, and so are its calls.
      const isPast = edge.waiting === 0 && now - edge.lastAt >= BADGE_US;
      const isGone = ends?.to.kind === 'host' && isPast && /^(10|172)\./.test(edge.address);
      return ends && !isGone ? { ...ends, calls: callsOf(edge, now) } : [];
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
function inOrderOfAppearance(live: readonly AppEdge[], known: readonly Ends[]): AppEdge[] {
  const past = known.map(({ from, to }): AppEdge => ({
    id: `${from}>${to}`,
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
  troubles.forEach(({ box = '', chain }, i) => {
    for (const id of [box, ...chain.flatMap(({ from, to }) => [from, to])]) add(id, i ? 1e7 : 1e12);
  });
  const ranked = boxes.toSorted((a, b) => (scores.get(b.id) ?? 0) - (scores.get(a.id) ?? 0));
  const kept = new Set(ranked.slice(0, MAX_BOXES));
  return boxes.filter((box) => kept.has(box));
}
