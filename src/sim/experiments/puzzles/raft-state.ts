/**
 * A Raft puzzle's state: three managers, the waiting requests, and the history that the safety checks need.
 * A request is delivered together with its reply, which halves the length of a game.
 */
import { messageMove, nodeMove, numberOf } from './moves.ts';
import { freshManagers, type Input, type Manager, type Packet } from './raft-manager.ts';
import type {
  Ending,
  Move,
  Position,
  PuzzleEntry,
  PuzzleEvent,
  RaftPuzzle,
  State,
} from './game-data.ts';

/** More messages from one node to another would be hard to read, so the oldest is lost. */
const MESSAGES_PER_LINK = 2;

interface Commit {
  readonly entry: PuzzleEntry;
  /** The term of the leader that committed the entry. */
  readonly term: number;
}

const isOnLink = ({ message: a }: Packet, { message: b }: Packet) =>
  a.from === b.from && a.to === b.to;

/** A message supersedes a copy of itself, and any earlier heartbeat or empty append. */
function post(waiting: readonly Packet[], packet: Packet): Packet[] {
  const kept = waiting
    .filter(
      (old) =>
        isOnLink(old, packet) &&
        old.shown.id !== packet.shown.id &&
        (old.message.type === 'vote' || old.message.entries.length > 0),
    )
    .slice(1 - MESSAGES_PER_LINK);
  return [...waiting.filter((old) => !isOnLink(old, packet) || kept.includes(old)), packet];
}

export class RaftState implements State {
  private readonly puzzle: RaftPuzzle;
  private readonly managers;
  private waiting: readonly Packet[];
  private commits: readonly Commit[];
  /** Indexed by term. */
  private leaders: readonly (string | undefined)[];
  private replicas: number;
  events: PuzzleEvent[] = [];
  ending: Ending | undefined;

  constructor(
    puzzle: RaftPuzzle,
    managers = freshManagers(puzzle.off),
    waiting: readonly Packet[] = [],
    commits: readonly Commit[] = [],
    leaders: readonly (string | undefined)[] = [],
    replicas = 5,
  ) {
    this.puzzle = puzzle;
    this.managers = managers;
    this.waiting = waiting;
    this.commits = commits;
    this.leaders = leaders;
    this.replicas = replicas;
  }

  moves(): Move[] {
    const moves = this.waiting.flatMap(({ delivery, shown }) => [
      delivery,
      messageMove('drop', shown),
    ]);
    for (const { raft } of this.managers) {
      const kinds =
        raft.role === 'leader' ? (['write', 'heartbeat'] as const) : (['timeout'] as const);
      moves.push(...kinds.map((kind) => nodeMove(kind, raft.id)), nodeMove('restart', raft.id));
    }
    return moves;
  }

  promisingMoves(): Move[] {
    const { off, goals } = this.puzzle;
    const answered = this.waiting.filter(
      (packet) => this.manager(packet.message.to).react(packet).sent.length > 0,
    );
    const moves = answered.map(({ delivery }) => delivery);
    const top = Math.max(...this.managers.map(({ raft }) => raft.term));
    const isSettled =
      !off && this.managers.some(({ raft }) => raft.role === 'leader' && raft.term === top);
    for (const { raft, entries } of this.managers) {
      const { id, role, term, log } = raft;
      const asks = answered.filter(
        ({ message }) =>
          message.from === id &&
          message.term === term &&
          (message.type === 'vote') === (role === 'candidate'),
      );
      // While both peers have a request to answer, another election or heartbeat rarely helps.
      const isAsking = asks.some(({ message }) => message.to !== asks[0]!.message.to);
      if (role !== 'leader') {
        if (!isSettled && (!isAsking || role === 'follower' || off === 'vote-term'))
          moves.push(nodeMove('timeout', id));
      } else if (!goals.includes('two-leaders')) {
        if (!entries.some(({ write, index }) => write && index > log.committed))
          moves.push(nodeMove('write', id));
        if (!isAsking) moves.push(nodeMove('heartbeat', id));
      }
      if (off === 'saved-log' || off === 'saved-vote' || (off && role === 'leader'))
        moves.push(nodeMove('restart', id));
    }
    return moves;
  }

  after(move: Move): RaftState {
    const { puzzle, managers, waiting, commits, leaders, replicas } = this;
    const next = new RaftState(puzzle, [...managers], waiting, commits, leaders, replicas);
    if ('message' in move) {
      const packet = waiting.find(({ shown }) => shown.id === move.message.id)!;
      next.waiting = waiting.filter((other) => other !== packet);
      if (move.kind === 'deliver') next.feed(packet.message.to, packet);
    } else if (move.kind === 'write') next.feed(move.node, `scale web=${next.replicas++}`);
    else if ('node' in move) next.feed(move.node, move.kind === 'restart' ? 'restart' : 'tick');
    next.ending ??= next.loss() ?? next.achievement();
    return next;
  }

  private manager(name: string): Manager {
    return this.managers[numberOf(name) - 1]!;
  }

  private feed(node: string, input: Input): void {
    const { manager, sent, events } = this.manager(node).react(input);
    const { term } = manager.raft;
    this.managers[numberOf(node) - 1] = manager;
    for (const event of events) {
      this.events.push(event);
      if (event.kind === 'committed')
        this.commits = [...this.commits, { entry: event.entry, term }];
      if (event.kind !== 'elected') continue;
      const peer = this.leaders[term];
      if (peer) this.ending = { kind: 'two-leaders', node, peer, term };
      this.leaders = Object.assign([...this.leaders], { [term]: node });
    }
    for (const packet of sent) {
      if (packet.message.type.endsWith('-response')) this.feed(packet.message.to, packet);
      else this.waiting = post(this.waiting, packet);
    }
  }

  /** A committed entry is lost if a newer leader lacks it, or if another entry is committed in its place. */
  private loss(): Ending | undefined {
    let found: Ending | undefined;
    for (const { entry, term } of this.commits)
      for (const manager of this.managers) {
        const { raft } = manager;
        const needsIt =
          (raft.role === 'leader' && raft.term > term) || raft.log.committed >= entry.index;
        if (!needsIt || manager.has(entry)) continue;
        found = { kind: entry.write ? 'lost-write' : 'lost-entry', node: raft.id, entry };
        if (entry.write) return found;
      }
    return found;
  }

  /** The goals of the opening levels, which break nothing. */
  private achievement(): Ending | undefined {
    const kind = this.puzzle.goals.at(-1);
    const node = this.leaders.at(-1);
    if (kind === 'leader' && node) return { kind, node };
    if (kind !== 'known-to-all') return undefined;
    const known = Math.min(...this.managers.map(({ raft }) => raft.log.committed));
    return this.commits.some(({ entry }) => entry.write && entry.index <= known)
      ? { kind }
      : undefined;
  }

  position(): Position {
    const newest = this.managers.find(
      ({ raft }) => raft.role === 'leader' && raft.term === this.leaders.length - 1,
    );
    const nodes = this.managers.map(({ raft, entries }) => {
      const { id: name, role, term } = raft;
      const stateOf = (entry: PuzzleEntry) => {
        if (entry.index <= raft.log.committed) return 'committed';
        return newest && !newest.has(entry) ? 'conflict' : 'uncommitted';
      };
      const votes =
        role === 'candidate' ? [...raft.votes.values()].filter(Boolean).length : undefined;
      const log = entries.map((entry) => ({ ...entry, state: stateOf(entry) }) as const);
      return { name, role, term, votedFor: raft.votedFor || undefined, votes, log };
    });
    return { protocol: 'raft', nodes, messages: this.waiting.map(({ shown }) => shown) };
  }

  key(): string {
    const facts = this.waiting.map(({ serial }) => serial).sort((a, b) => a - b);
    facts.push(-1);
    for (const { serial } of this.managers) facts.push(serial);
    for (const { entry, term } of this.commits) facts.push(entry.index, entry.term, term);
    facts.push(-1);
    for (const leader of this.leaders) facts.push(leader ? numberOf(leader) : 0);
    return facts.join();
  }

  outline(): string {
    const nodes = this.managers.map(({ raft, entries }) => [raft.role === 'leader', entries]);
    const writes = new Set(this.commits.map(({ entry }) => entry.write));
    return JSON.stringify([nodes, [...writes]]);
  }
}
