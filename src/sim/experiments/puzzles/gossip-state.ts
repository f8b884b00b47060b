/**
 * A SWIM puzzle's state. A player who could delay every message would fool any failure detector, so waiting
 * delivers the messages in the network, and drops are limited.
 */
import { deepClone, SECOND_US } from '../../../lib/base/index.ts';
import { newsIn, PuzzleMember, STEP_US, TARGET, type Datagram } from './gossip-member.ts';
import { messageMove, nodeMove, nodeNames, numberOf, WAIT } from './moves.ts';
import type {
  Defense,
  Ending,
  GossipPuzzle,
  GossipPuzzleNode,
  Move,
  Position,
  PuzzleBelief,
  PuzzleEvent,
  State,
} from './game-data.ts';

const GAME_US = 6 * SECOND_US;

export class GossipState implements State {
  private readonly puzzle: GossipPuzzle;
  private readonly members: PuzzleMember[];
  private waiting: Datagram[];
  private dropsLeft: number;
  private remainingUs: number;
  events: PuzzleEvent[] = [];
  ending: Ending | undefined;
  /** The members that this state doesn't share with the previous one. */
  private readonly cloned = new Set<string>();

  private constructor(
    puzzle: GossipPuzzle,
    members: PuzzleMember[],
    waiting: Datagram[],
    dropsLeft: number,
    remainingUs: number,
  ) {
    this.puzzle = puzzle;
    this.members = members;
    this.waiting = waiting;
    this.dropsLeft = dropsLeft;
    this.remainingUs = remainingUs;
  }

  /** The state before the puzzle's given moves, which have no limits. */
  static fresh(puzzle: GossipPuzzle, defenses: readonly Defense[]): GossipState {
    const names = nodeNames(puzzle.nodes);
    const members = names.map((name) => new PuzzleMember(name, names, Object.freeze(defenses)));
    const waiting = members.flatMap(({ outbox }) => outbox.sent.splice(0));
    return new GossipState(puzzle, members, waiting, Infinity, Infinity);
  }

  withLimits(): GossipState {
    return new GossipState(this.puzzle, this.members, this.waiting, this.puzzle.drops, GAME_US);
  }

  private get isTargetRunning(): boolean {
    return this.members[numberOf(TARGET) - 1]!.isRunning;
  }

  moves(): Move[] {
    const { goals } = this.puzzle;
    const mayHold = goals.includes('held') && !this.waiting.some(({ shown }) => shown.isHeld);
    const moves = [WAIT];
    for (const { shown } of this.waiting) {
      moves.push(messageMove('deliver', shown));
      if (this.dropsLeft > 0) moves.push(messageMove('drop', shown));
      if (mayHold && shown.to !== TARGET && newsIn(shown)?.kind === 'alive')
        moves.push(messageMove('hold', shown));
    }
    if (goals.includes('detected') && this.isTargetRunning) moves.push(nodeMove('crash', TARGET));
    return moves;
  }

  promisingMoves(): Move[] {
    return this.moves();
  }

  after(move: Move): GossipState {
    const { puzzle, members, waiting, dropsLeft, remainingUs } = this;
    const next = new GossipState(puzzle, [...members], [...waiting], dropsLeft, remainingUs);
    if ('message' in move) {
      const at = waiting.findIndex(({ shown }) => shown.id === move.message.id);
      const { message, shown } = next.waiting.splice(at, 1)[0]!;
      if (move.kind === 'drop') next.dropsLeft--;
      else if (move.kind === 'deliver') next.deliver({ message, shown });
      else next.waiting.push({ message, shown: { ...shown, id: `o${shown.id}`, isHeld: true } });
    } else if ('node' in move) next.edit(move.node).stop();
    else next.wait();
    return next;
  }

  private edit(name: string): PuzzleMember {
    const at = numberOf(name) - 1;
    if (!this.cloned.has(name)) this.members[at] = deepClone(this.members[at]!);
    this.cloned.add(name);
    return this.members[at]!;
  }

  private wait(): void {
    const nextDue = () => this.waiting.findIndex(({ shown }) => !shown.isHeld);
    for (let at = nextDue(); at >= 0 && !this.ending; at = nextDue())
      this.deliver(this.waiting.splice(at, 1)[0]!);
    for (const { name } of this.members) this.run(name, (member) => member.advance(STEP_US));
    this.remainingUs -= STEP_US;
    if (this.remainingUs <= 0) this.ending ??= { kind: 'out-of-time' };
  }

  private deliver(datagram: Datagram): void {
    this.run(datagram.shown.to, (member) => member.accept(datagram));
  }

  private run(node: string, work: (member: PuzzleMember) => PuzzleEvent[]): void {
    if (this.ending || (node === TARGET && !this.isTargetRunning)) return;
    const member = this.edit(node);
    const before = member.target;
    const events = work(member);
    const { state, incarnation } = member.target;
    const peer = TARGET;
    if (state !== before.state) events.push({ kind: state, node, peer });
    if (node === TARGET && incarnation > before.incarnation)
      events.push({ kind: 'refuted', node, incarnation });
    this.events.push(...events);
    this.waiting.push(...member.outbox.sent.splice(0));
    if (this.isTargetRunning) {
      if (state === 'dead') this.ending = { kind: 'false-death', node, peer };
    } else if (events.some(({ kind }) => kind === 'old-news-accepted'))
      this.ending = { kind: 'revived', node, peer };
  }

  position(): Position {
    const { dropsLeft, remainingUs } = this;
    const messages = this.waiting.map(({ shown }) => shown);
    return {
      protocol: 'gossip',
      nodes: this.members.map(describeMember),
      messages,
      dropsLeft,
      remainingUs,
    };
  }

  key(): string {
    const messages = this.waiting.map(({ shown }) => JSON.stringify(shown));
    return [
      this.remainingUs,
      this.dropsLeft,
      this.members.map((member) => member.key()),
      messages,
    ].join();
  }

  outline(): string {
    return this.members.map(({ target }) => target.state).join();
  }
}

function describeMember(member: PuzzleMember): GossipPuzzleNode {
  const beliefs: Record<string, PuzzleBelief> = {};
  for (const { name, state, incarnation } of member.members.values()) {
    const suspicion = member.suspicions.of(name);
    const remainingUs = suspicion && suspicion.endsAt - member.clock.now;
    if (name !== member.name) beliefs[name] = { state, incarnation, remainingUs };
  }
  const truth = member.isRunning ? 'running' : 'off';
  return { name: member.name, truth, beliefs, probes: member.prober.current?.node };
}
