/** Single Raft members for unit tests. The member under test is "a", and the test plays its peers. */
import { RandomStream } from '../../../lib/base/index.ts';
import {
  message,
  type Entry,
  type MessageType,
  type RaftId,
  type RaftMessage,
  type Snapshot,
} from '../message.ts';
import { EMPTY_SNAPSHOT, Raft, type RaftConfig, type StoredState } from '../raft.ts';

/** Entries of one byte each, with these terms. */
export const entriesOf = (terms: readonly number[], first = 1): Entry[] =>
  terms.map((term, i) => ({ index: first + i, term, kind: 'normal', data: undefined, bytes: 1 }));

export const snapshotAt = (index: number, term: number, voters = ['a', 'b', 'c']): Snapshot => ({
  index,
  term,
  membership: { voters, learners: [] },
  data: undefined,
});

export interface Setup extends Partial<RaftConfig> {
  readonly voters?: readonly RaftId[];
  readonly learners?: readonly RaftId[];
  readonly snapshot?: Snapshot;
  /** The terms of the entries after the snapshot. */
  readonly log?: readonly number[];
  readonly term?: number;
  readonly commit?: number;
}

export function argumentsOf(setup: Setup): [RaftConfig, StoredState] {
  const { voters = ['a', 'b', 'c'], learners = [], log = [], term = 1, commit = 0 } = setup;
  const { snapshot = { ...EMPTY_SNAPSHOT, membership: { voters, learners } } } = setup;
  const config: RaftConfig = {
    id: 'a',
    electionTicks: 10,
    heartbeatTicks: 1,
    preVote: false,
    checkQuorum: false,
    maxBytesPerAppend: 100,
    maxInflight: 256,
    forwardProposals: true,
    stepDownOnRemoval: false,
    random: new RandomStream(1, 'a'),
    ...setup,
  };
  const entries = entriesOf(log, snapshot.index + 1);
  return [config, { hardState: { term, votedFor: '', commit }, snapshot, entries }];
}

export const member = (setup: Setup = {}): Raft => new Raft(...argumentsOf(setup));

/** Takes the messages that the member has queued. */
export const sent = (raft: Raft): RaftMessage[] => raft.messages.splice(0);

/** Delivers a message, by default of the member's own term, and returns what the member sends. */
export function receive(
  raft: Raft,
  type: MessageType,
  from: RaftId,
  fields: Partial<RaftMessage> = {},
): RaftMessage[] {
  raft.step({ ...message(type, from, raft.id, raft.term), ...fields });
  return sent(raft);
}

export const ack = (raft: Raft, from: RaftId, index: number): RaftMessage[] =>
  receive(raft, 'append-response', from, { index });

export function tick(raft: Raft, count: number): RaftMessage[] {
  for (let i = 0; i < count; i++) raft.tick();
  return sent(raft);
}

/** Proposes one command, and returns what the member sends. */
export function propose(raft: Raft): RaftMessage[] {
  raft.propose('normal', 'x', 1);
  return sent(raft);
}

export function persist(raft: Raft): RaftMessage[] {
  raft.log.stable = raft.log.lastIndex;
  raft.ownEntriesStable();
  return sent(raft);
}

/** A follower of "b". */
export function follower(setup: Setup = {}): Raft {
  const raft = member(setup);
  receive(raft, 'heartbeat', 'b');
  return raft;
}

/** Wins an election. The leader's empty entry is then on its own disk, and on its way to the others. */
export function elect(raft: Raft): Raft {
  raft.campaign();
  for (const id of raft.voters) if (id !== raft.id) receive(raft, 'vote-response', id);
  persist(raft);
  return raft;
}

/** A leader whose whole log every member has stored, and that it has applied. */
export function leader(setup: Setup = {}): Raft {
  const raft = elect(member(setup));
  for (const id of raft.progress.keys()) if (id !== raft.id) ack(raft, id, raft.log.lastIndex);
  raft.log.applied = raft.log.committed;
  return raft;
}
