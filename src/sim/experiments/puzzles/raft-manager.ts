/**
 * An immutable Raft node that caches its reaction to each input. A search visits many combinations of only a few
 * node states, so it rarely has to clone a `Raft`.
 */
import { describeRaft, NOBODY, type Raft, type RaftMessage } from '../../../cluster/raft/index.ts';
import { deepClone } from '../../../lib/base/index.ts';
import { messageMove, numberOf } from './moves.ts';
import { boot, describeEntry, entriesOf, MANAGERS, receive, restart, write } from './raft-rules.ts';
import type { Move, PuzzleEntry, PuzzleEvent, PuzzleMessage, RaftRule } from './game-data.ts';

export interface Packet {
  readonly serial: number;
  readonly message: RaftMessage;
  readonly shown: PuzzleMessage;
  readonly delivery: Move;
}

export type Input = Packet | 'tick' | 'restart' | `scale web=${number}`;

interface Reaction {
  readonly manager: Manager;
  readonly sent: readonly Packet[];
  readonly events: readonly PuzzleEvent[];
}

/** The distinct node states and messages of one game. */
interface Pool {
  readonly off: RaftRule | undefined;
  readonly managers: Map<string, Manager>;
  readonly packets: Map<string, Packet>;
}

function intern<T>(known: Map<string, T>, facts: unknown, create: (serial: number) => T): T {
  const key = JSON.stringify(facts);
  if (!known.has(key)) known.set(key, create(known.size));
  return known.get(key)!;
}

function packetOf(pool: Pool, message: RaftMessage): Packet {
  return intern(pool.packets, message, (serial) => {
    const { type, from, to, term, entries } = message;
    const letter = type === 'append' && entries.length === 0 ? 'c' : type[0];
    const id = `${letter}${numberOf(from)}${numberOf(to)}t${term}`;
    const shown = { id, from, to, content: describeRaft(message)! };
    return { serial, message, shown, delivery: messageMove('deliver', shown) };
  });
}

function managerOf(pool: Pool, raft: Raft): Manager {
  const { id, role, term, votedFor, leader, log } = raft;
  const tally = role === 'leader' ? [...raft.progress] : [...raft.votes];
  // Clones share frozen entries.
  const entries = entriesOf(raft).map((entry) => describeEntry(Object.freeze(entry)));
  const facts = [id, role, term, votedFor, leader, log.committed, entries, tally];
  return intern(pool.managers, facts, (serial) => new Manager(pool, serial, raft, entries));
}

export function freshManagers(off: RaftRule | undefined): Manager[] {
  const pool: Pool = { off, managers: new Map(), packets: new Map() };
  return MANAGERS.map((id) =>
    managerOf(pool, boot(id, { term: 0, votedFor: NOBODY, commit: 0 }, [])),
  );
}

function run(before: Raft, off: RaftRule | undefined, input: Input): [Raft, PuzzleEvent[]] {
  if (input === 'restart') return restart(before, off);
  const raft = deepClone(before);
  if (typeof input === 'object') return [raft, receive(raft, off, input.message)];
  if (input !== 'tick') return [raft, write(raft, off, input)];
  raft.tick();
  return [
    raft,
    raft.role === 'leader' ? [] : [{ kind: 'campaigned', node: raft.id, term: raft.term }],
  ];
}

export class Manager {
  private readonly pool: Pool;
  readonly serial: number;
  readonly raft: Raft;
  readonly entries: readonly PuzzleEntry[];
  private readonly reactions = new Map<Input, Reaction>();

  constructor(pool: Pool, serial: number, raft: Raft, entries: readonly PuzzleEntry[]) {
    this.pool = pool;
    this.serial = serial;
    this.raft = raft;
    this.entries = entries;
  }

  has({ index, term }: PuzzleEntry): boolean {
    return this.entries[index - 1]?.term === term;
  }

  react(input: Input): Reaction {
    let reaction = this.reactions.get(input);
    if (!reaction) this.reactions.set(input, (reaction = this.compute(input)));
    return reaction;
  }

  private compute(input: Input): Reaction {
    const { pool, raft: before } = this;
    const [raft, events] = run(before, pool.off, input);
    const { id: node, term, log } = raft;
    log.stable = log.lastIndex;
    raft.ownEntriesStable();
    if (raft.role === 'leader') {
      if (before.role !== 'leader') events.push({ kind: 'elected', node, term });
      for (const entry of log.range(before.log.committed, log.committed))
        events.push({ kind: 'committed', node, entry: describeEntry(entry) });
    } else if (before.role === 'leader' && term > before.term)
      events.unshift({ kind: 'deposed', node, term });
    const sent = raft.messages.splice(0).map((message) => packetOf(pool, message));
    return { manager: managerOf(pool, raft), sent, events };
  }
}
