/**
 * The last machine that was lost, and when each of the three detectors noticed: gossip among engines, the
 * dispatcher's heartbeats, and Raft among managers. They know nothing of each other.
 */
import type { GossipXray, NodeScreen } from '../../../api';
import type { LinkState, NodeState } from '../../../host';
import type { CommandRecord } from '../../state/command-store';

export interface Loss {
  readonly node: string;
  readonly address: string;
  /** Virtual microseconds, as all times here. */
  readonly at: number;
  readonly rank: 'leader' | 'manager' | 'worker';
  /** Managers that are still there, and how many there are in all. */
  readonly managers: readonly [number, number];
  /** Machines that gossip, the lost one included. */
  readonly members: number;
  readonly suspectedAt?: number;
  readonly deadAt?: number;
  readonly downAt?: number;
  readonly electedAt?: number;
  readonly newLeader?: string;
  readonly backAt?: number;
}

export interface ClusterView {
  readonly now: number;
  readonly nodes: readonly NodeState[];
  readonly links: readonly LinkState[];
  readonly screens: Readonly<Record<string, NodeScreen>>;
  readonly beliefs: Readonly<Record<string, GossipXray>>;
  readonly commands: readonly CommandRecord[];
}

/** Machines that nobody can reach; none while there is only one. */
export function lostNodes({
  nodes,
  links,
}: Pick<ClusterView, 'nodes' | 'links'>): readonly NodeState[] {
  const runs = (node: NodeState) => node.power === 'on' && !node.frozen;
  const cut = new Set(links.flatMap((link) => (link.cut ? [`${link.from} ${link.to}`] : [])));
  const hears = (a: string, b: string) => !cut.has(`${a} ${b}`) && !cut.has(`${b} ${a}`);
  const up = nodes.filter(runs);
  const alone = ({ name }: NodeState) =>
    up.length > 2 && up.every((other) => other.name === name || !hears(name, other.name));
  const lost = nodes.filter((node) => !runs(node) || alone(node));
  return lost.length < nodes.length ? lost : [];
}

/** What is known of the last loss now. */
export function followLoss(known: Loss | undefined, room: ClusterView): Loss | undefined {
  // Time may have been turned back behind it.
  const before = known && known.at <= room.now ? known : undefined;
  const lost = lostNodes(room);
  const still = before && lost.some(({ name }) => name === before.node);
  if (before && !still && before.backAt === undefined) return { ...before, backAt: room.now };
  // One that was told already and is still away does not begin anew.
  const fresh = lost.find(({ name }) => name !== before?.node || before.backAt !== undefined);
  const loss = still || !fresh ? before : beginLoss(fresh, room, lost);
  return loss && loss.backAt === undefined ? notice(loss, room, lost) : loss;
}

function beginLoss(node: NodeState, room: ClusterView, lost: readonly NodeState[]): Loss {
  const { name, address } = node;
  const at = momentOf(name, room);
  return {
    node: name,
    address,
    at,
    ...rankOf(address, room, lost, at),
    members: Object.keys(room.beliefs).length + (name in room.beliefs ? 0 : 1),
  };
}

/** What it was to those who are left: the managers' own list, or else what workers know of managers. */
function rankOf(
  address: string,
  { screens }: ClusterView,
  lost: readonly NodeState[],
  at: number,
): Pick<Loss, 'rank' | 'managers'> {
  const left = Object.values(screens).filter(({ name }) =>
    lost.every((node) => node.name !== name),
  );
  const rafts = left.flatMap(({ raft }) => raft ?? []);
  const isAt = (place: string) => place.split(':')[0] === address;
  if (rafts.length === 0) {
    const known = left.flatMap(({ info }) => info?.Swarm.RemoteManagers ?? []);
    const places = new Set(known.map(({ Addr }) => Addr));
    return { rank: [...places].some(isAt) ? 'leader' : 'worker', managers: [0, places.size] };
  }
  const { members } = rafts[0]!;
  const member = members.find((other) => isAt(other.address));
  // Who looks late finds its successor: only a leader's loss makes the others elect one.
  const led = rafts.some(
    ({ leader, leaderSince }) => leader === member?.raftId || (leaderSince ?? 0) > at,
  );
  const rank = !member ? 'worker' : led ? 'leader' : 'manager';
  return { rank, managers: [rafts.length, members.length] };
}

/** When it was lost: by the command that did it, else when it was first seen. */
function momentOf(name: string, { now, commands }: ClusterView): number {
  const did = commands.findLast(
    ({ text, at, node }) =>
      at <= now &&
      ((/\bchaos\b/.test(text) && (text.includes(name) || /power-cut|undo|demo/.test(text))) ||
        (node === name && /\b(poweroff|halt|reboot|shutdown|kill|pkill|systemctl)\b/.test(text))),
  );
  return did?.at ?? now;
}

function notice(loss: Loss, room: ClusterView, lost: readonly NodeState[]): Loss {
  const away = new Set(lost.map(({ name }) => name));
  const { at } = loss;
  const since = (time: number | undefined) => (time !== undefined && time >= at ? time : undefined);
  const suspected: number[] = [];
  const dead: number[] = [];
  let epochUs = 0;
  for (const [name, view] of Object.entries(room.beliefs)) {
    if (away.has(name)) continue;
    ({ epochUs } = view);
    for (const belief of view.beliefs) {
      if (belief.address !== loss.address) continue;
      suspected.push(since(belief.suspectedAt) ?? Infinity);
      if (belief.state === 'dead') dead.push(since(belief.changedAt) ?? Infinity);
    }
  }
  const leader = Object.values(room.screens)
    .filter(({ name, raft }) => raft?.role === 'leader' && !away.has(name))
    .toSorted((a, b) => b.raft!.term - a.raft!.term)[0];
  const record = leader?.cluster?.nodes.find(({ Status }) => Status.Addr === loss.address);
  const down = record?.Status.State === 'down' ? Date.parse(record.UpdatedAt) * 1000 - epochUs : 0;
  const elected = loss.rank === 'leader' ? since(leader?.raft?.leaderSince) : undefined;
  return {
    ...loss,
    ...keep('suspectedAt', loss.suspectedAt ?? finite(Math.min(...suspected))),
    ...keep('deadAt', loss.deadAt ?? finite(Math.min(...dead))),
    ...keep('downAt', loss.downAt ?? since(down)),
    ...keep('electedAt', loss.electedAt ?? elected),
    ...keep('newLeader', loss.newLeader ?? (elected === undefined ? undefined : leader?.name)),
  };
}

function finite(time: number): number | undefined {
  return Number.isFinite(time) ? time : undefined;
}

function keep<K extends string, V>(key: K, value: V | undefined): Partial<Record<K, V>> {
  return value === undefined ? {} : ({ [key]: value } as Record<K, V>);
}
