/** Quorum: the managers that can get a write committed, and the sides that they form. */
import type { ManagerFacts, NetworkFacts, Side, Standing } from './facts.ts';
import { groupsOf } from './groups.ts';
import { isRunningManager, lists, memberEntry, type Manager } from './managers.ts';
import { areLinked } from './network.ts';

export const majorityOf = (members: number): number => Math.floor(members / 2) + 1;

/** A leader checks its quorum once per election timeout, which is ten one-second ticks by default. */
const CHECK_TICKS = 10;

export interface QuorumSource {
  readonly swarm: number;
  readonly managers: readonly Manager[];
  readonly network: NetworkFacts;
  readonly hasDiskSpace: (manager: Manager) => boolean;
  /** Whether a manager has lately sent to all its peers, and has had time to hear back. */
  readonly hasTriedPeers: (manager: Manager) => boolean;
}

export function judgeManagers(source: QuorumSource): ManagerFacts[] {
  const { swarm, managers, hasDiskSpace } = source;
  const totalOf = ({ raft }: Manager) => raft.members.length || managers.length;
  const peers = new Map(managers.map((manager) => [manager, peersOf(manager, source)]));
  const isMajority = (of: Manager, voters: readonly Manager[]) =>
    voters.length >= majorityOf(totalOf(of));
  // A member that has seen a later term rejects the leader's entries. An attached engine's term is unknown.
  const followersOf = (leader: Manager) =>
    peers.get(leader)!.filter(({ raft }) => !leader.raft.term || raft.term <= leader.raft.term);
  const leaders = managers
    .filter(({ state }) => state === 'leader')
    .sort((a, b) => b.raft.term - a.raft.term);
  const working = leaders.find((leader) => isMajority(leader, followersOf(leader)));
  const canStore =
    working &&
    hasDiskSpace(working) &&
    isMajority(working, followersOf(working).filter(hasDiskSpace));

  const standingOf = (manager: Manager, follows: string | undefined): Standing => {
    if (!isRunningManager(manager)) return 'down';
    if (manager.raft.members.length === 0) return 'unknown';
    // A follower forwards writes to its leader, so it needs no majority of its own.
    const isLed = working && manager.raft.leader !== '' && follows === working.name;
    if (manager === working || (isLed && followersOf(working).includes(manager)))
      return canStore ? 'commits' : 'disk-full';
    return isMajority(manager, peers.get(manager)!) ? 'no-leader' : 'no-quorum';
  };

  return managers.map((manager) => {
    const follows = followedBy(manager, managers);
    const standing = standingOf(manager, follows);
    const total = totalOf(manager);
    return {
      ...manager,
      swarm,
      standing,
      reachable: peers.get(manager)!.length,
      total,
      follows,
      stepsDownIn: standing === 'no-quorum' ? stepsDownIn(manager, total) : undefined,
      behind: lagOf(manager, leaders[0]),
    };
  });
}

/** The running members that a manager exchanges messages with, including itself. */
function peersOf(manager: Manager, { managers, network, hasTriedPeers }: QuorumSource) {
  if (!isRunningManager(manager) || manager.raft.isStalled) return [];
  // The links don't show a firewall or a bad certificate. A manager's transport does, but only for peers
  // that it has sent to lately.
  const getsNoAnswer = (from: Manager, to: Manager) =>
    hasTriedPeers(from) &&
    memberEntry(from, to)?.reachable === false &&
    // A follower that has a leader ignores candidates, so its silence proves nothing.
    (from.state === 'leader' || to.raft.leader === '');
  const isPeer = (other: Manager) =>
    isRunningManager(other) &&
    !other.raft.isStalled &&
    lists(manager, other) &&
    areLinked(network, manager.name, other.name) &&
    !getsNoAnswer(manager, other) &&
    // A firewall may let a candidate's requests out, and drop the answers.
    !(other.state === 'candidate' && getsNoAnswer(other, manager));
  return managers.filter((other) => other === manager || isPeer(other));
}

function followedBy({ raft }: Manager, managers: readonly Manager[]): string | undefined {
  const id = raft.role === 'follower' ? raft.leader || raft.votedFor : '';
  if (id === '' || id === raft.raftId) return undefined;
  const known = managers.find((other) => other.raft.raftId === id);
  return (known ?? raft.members.find(({ raftId }) => raftId === id))?.name;
}

function stepsDownIn({ state, raft }: Manager, total: number): number | undefined {
  // A real engine hides its timers.
  if (state !== 'leader' || raft.electionElapsed === undefined) return undefined;
  const period = raft.electionTicks ?? CHECK_TICKS;
  const left = Math.max(0, period - raft.electionElapsed);
  // Followers that have responded since the last check still count at the next one.
  const active = raft.progress.filter((follower) => follower.active).length;
  return active >= majorityOf(total) ? left + period : left;
}

function lagOf({ raft }: Manager, leader: Manager | undefined): number {
  const { progress, lastIndex = 0 } = leader?.raft ?? {};
  // A new leader starts with a match index of 0 for every follower, which says nothing about their logs.
  return lastIndex - (progress?.find(({ raftId }) => raftId === raft.raftId)?.match || lastIndex);
}

/** The quorum of some managers of one swarm, such as those in a partition. Undefined if there are none. */
export function quorumOf(managers: readonly ManagerFacts[]): Side | undefined {
  const leader = managers.find(
    ({ state, standing }) => state === 'leader' && standing === 'commits',
  );
  const best = leader ?? managers.toSorted((a, b) => b.reachable - a.reachable)[0];
  if (!best) return undefined;
  const { reachable, total } = best;
  return {
    managers: managers.map(({ name }) => name),
    reachable,
    total,
    hasQuorum: reachable >= majorityOf(total),
    leader: leader?.name,
  };
}

export function sidesOf(managers: readonly ManagerFacts[], network: NetworkFacts): Side[] {
  const running = managers.filter(isRunningManager).map(({ name }) => name);
  const groups = groupsOf(running, (a, b) => areLinked(network, a, b)).map((names) =>
    Array.from(names),
  );
  for (const { name } of managers.filter((manager) => !isRunningManager(manager))) {
    const group = groups.find((names) => names.some((other) => areLinked(network, name, other)));
    if (group) group.push(name);
    else groups.push([name]);
  }
  return groups
    .map((names) => managers.filter(({ name }) => names.includes(name)))
    .sort((a, b) => managers.indexOf(a[0]!) - managers.indexOf(b[0]!))
    .map((members) => quorumOf(members)!);
}
