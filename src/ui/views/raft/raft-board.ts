/** The managers of a live swarm, as the Raft board's nodes, sides and links. */
import { inContext, localized, t } from '../../../i18n/index.ts';
import type { RaftMember } from '../../../api/index.ts';
import {
  areLinked,
  entryChange,
  entryNames,
  isClientWrite,
  isRunningManager,
  majorityOf,
  type ClusterModel,
} from '../../../model/index.ts';
import {
  canMove,
  fireElectionTimer,
  fireHeartbeatTimer,
  sendWrite,
} from '../../lab-state/swarm-moves.ts';
import { host } from '../../state/cluster.ts';
import { commandById, useCommands } from '../../state/command-store.ts';
import { select } from '../../state/page-store.ts';
import type { BoardEntry, BoardLink, BoardSide, RaftNode } from '../board/board.ts';
import { faultyLinks } from '../protocol/link-faults.ts';
import { menuOf } from '../protocol/live-board.ts';
import { divergesAt, stateOf } from './logs.ts';
import type { Member, Partition } from './model.ts';

export function boardOf(
  partitions: readonly Partition[],
  { network, faults }: Pick<ClusterModel, 'network' | 'faults'>,
  nodeNames: readonly string[],
) {
  const taken = partitions.flatMap(({ members }) => members.map(({ name }) => name));
  const groups = partitions.map(({ members, leader, gone }) => [
    ...members.map((member) => nodeOf(member, leader)),
    ...gone.map((member) => goneNode(member, taken, nodeNames)),
  ]);
  const nodes = groups.flat();
  const sides = partitions.map((each, at) => sideOf(each, groups[at]!, partitions[at - 1]));
  const followed = partitions.flatMap(({ members }) =>
    members.filter(isRunningManager).flatMap(({ name, raft }): BoardLink[] => {
      const leader = members.find(
        (each) => each.state === 'leader' && each.raft.raftId === raft.leader,
      );
      return leader && leader.name !== name && areLinked(network, name, leader.name)
        ? [{ from: leader.name, to: name, state: 'working' }]
        : [];
    }),
  );
  const faulty = faultyLinks(network, faults, sides);
  const isHealthy = ({ from, to }: BoardLink) =>
    !faulty.some((link) => [link.from, link.to].every((end) => end === from || end === to));
  const links = [...followed.filter(isHealthy), ...faulty];
  // A real engine encrypts its log.
  return { nodes, sides, links, hidesTable: nodes.every(({ log }) => log.length === 0) };
}

function sideOf(
  partition: Partition,
  nodes: readonly RaftNode[],
  before: Partition | undefined,
): BoardSide {
  const { reachable, total, hasQuorum, swarm } = partition;
  const count = t`${reachable} of ${total}`;
  const fraction = `${reachable}/${total}`;
  const verdict = hasQuorum ? t`quorum` : t`no quorum`;
  return {
    names: nodes.map(({ name }) => name),
    headings: [`${count}: ${verdict}`, `${fraction}: ${verdict}`, count, fraction],
    isWorking: hasQuorum,
    isApart: before?.swarm !== swarm,
  };
}

/** `taken` are the names on the board so far. A node that left and joined again is a member twice. */
function goneNode(
  { name, raftId }: RaftMember,
  taken: string[],
  nodeNames: readonly string[],
): RaftNode {
  const shown = name === '' || taken.includes(name) ? `${name} ${raftId.slice(0, 4)}`.trim() : name;
  taken.push(shown);
  return {
    name: shown,
    role: nodeNames.includes(name) ? 'left' : 'deleted',
    term: 0,
    notes: [t`counts until it is demoted`, t`still counts`],
    isTroubled: true,
    log: [],
    isLogUnknown: true,
  };
}

function nodeOf(member: Member, leader: Member | undefined): RaftNode {
  const { name, state, raft, standing } = member;
  const { electionElapsed = 0, electionTimeout = 0 } = raft;
  const leads = state === 'leader';
  const hasTimer = isRunningManager(member) && electionTimeout > 0;
  const fires =
    hasTimer && canMove() ? [leads ? fireHeartbeatTimer(name) : fireElectionTimer(name)] : [];
  const elapsed = leads ? 0 : Math.min(1, electionElapsed / electionTimeout);
  return {
    name,
    role: state,
    term: raft.term,
    votes: state === 'candidate' ? raft.votes.filter(({ granted }) => granted).length : 0,
    notes: notesOf(member),
    isTroubled: standing === 'no-quorum',
    timer: hasTimer ? { elapsed, fire: fires[0] } : undefined,
    menu: () => menuOf(name, ...(leads && host().can.change ? [sendWrite(name)] : []), ...fires),
    log: logOf(member, leader),
    isLogUnknown: raft.lastIndex === undefined,
  };
}

function logOf({ name, raft }: Member, leader: Member | undefined): BoardEntry[] {
  const divergence = divergesAt(raft, leader?.raft);
  return raft.log.map((entry) => ({
    index: entry.index,
    term: entry.term,
    // Most entries are never drawn.
    get names() {
      return entryNames(entryChange(entry));
    },
    state: stateOf(entry.index, raft, divergence),
    isWrite: isClientWrite(entry),
    open: () => {
      const command = commandById(useCommands.getState().commands, entry.cause);
      select(command ? { kind: 'cause', id: command.id } : { kind: 'node', node: name });
    },
  }));
}

// translators: Follows "Frozen", and names the Raft role that the manager had.
const FROZEN_AS = localized(() => ({
  leader: t`as leader`,
  follower: t`as follower`,
  candidate: t`as candidate`,
  'pre-candidate': t`as pre-candidate`,
}));

/** What a manager is waiting for, in a long and a short form. */
function notesOf({ raft, state, standing, stepsDownIn }: Member): readonly string[] {
  if (state === 'off' || state === 'stopped')
    return raft.lastIndex ? [t`log kept on disk`, t`log on disk`] : [];
  if (state === 'frozen') return [FROZEN_AS[raft.role]];
  // A real engine doesn't report its timers.
  const { electionElapsed = 0, electionTimeout = 0 } = raft;
  const hasTimer = electionTimeout > 0;
  if (stepsDownIn !== undefined)
    return [t`steps down in ${stepsDownIn} s`, t`${stepsDownIn} s left`];
  if (state === 'leader') return standing === 'no-quorum' ? [t`cut off`] : [];
  const left = `${Math.max(0, electionTimeout - electionElapsed)} s`;
  if (raft.votes.length > 0) {
    const granted = raft.votes.filter((vote) => vote.granted).length;
    const needed = majorityOf(raft.members.length);
    return [
      t`has ${granted} of ${needed} votes, retry in ${left}`,
      t`${granted} of ${needed} votes`,
    ];
  }
  const vote = raft.members.find(
    ({ raftId }) => raftId === raft.votedFor && raftId !== raft.raftId,
  );
  if (vote && (raft.leader === '' || !hasTimer))
    return [t`voted for ${vote.name}`, inContext('voted for')`for ${vote.name}`];
  return hasTimer ? [t`election timeout in ${left}`, t`timeout in ${left}`, left] : [];
}
