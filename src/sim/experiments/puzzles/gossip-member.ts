/**
 * The wrapper that takes defenses away from SWIM. It also replaces memberlist's random choices with fixed ones,
 * so that a debrief sends the same messages as the game: node1 probes node2, and no other node starts a probe.
 */
import {
  describeGossip,
  Memberlist,
  memberOf,
  PLAIN_SWIM,
  LAN_CONFIG,
  type GossipMessage,
  type Member,
  type MemberDelegate,
} from '../../../cluster/gossip/index.ts';
import { Runtime, SECOND_US } from '../../../lib/base/index.ts';
import { numberOf } from './moves.ts';
import type { Defense, PuzzleEvent, PuzzleMessage } from './game-data.ts';

/** In the order in which the levels add them. */
export const DEFENSES: readonly Defense[] = [
  'indirect',
  'tcp',
  'suspicion',
  'incarnation',
  'lifeguard',
];
const PROBER = 'node1';
export const TARGET = 'node2';
/** Every timer is a multiple of this. */
export const STEP_US = LAN_CONFIG.probeTimeoutUs;

/** The shortest suspicion that Lifeguard can extend. It then needs three nodes, where Swarm's needs four. */
const SUSPICION_SECONDS = 3;

export interface Datagram {
  readonly message: GossipMessage;
  readonly shown: PuzzleMessage;
}

/** Only the probed node is ever gossiped about, so a message carries at most one update. */
export const newsIn = ({ content }: PuzzleMessage) =>
  'updates' in content ? content.updates[0] : undefined;

const LETTERS = {
  ping: 'p',
  ack: 'a',
  nack: 'n',
  'indirect-ping': 'i',
  'forwarded-ack': 'f',
  'stream-ping': 's',
  'stream-ack': 'r',
  rumor: 'g',
  'push-pull': 'l',
};

const ignore = () => {};
const NO_DELEGATE: MemberDelegate = Object.freeze({
  onMemberJoin: ignore,
  onMemberLeave: ignore,
  onNews: ignore,
  mergeState: ignore,
  onBulkSync: ignore,
  localState: () => ({ attachments: [], time: 0 }),
});

type Roster = Memberlist['roster'];
const FIXED_CHOICES = {
  nextToProbe(this: Roster) {
    const target = this.byName.get(TARGET)!;
    return this.own === PROBER && target.state !== 'dead' ? target : undefined;
  },
  pick(this: Roster, count: number, wanted: (member: Member) => boolean) {
    return this.byName
      .values()
      .filter((member) => member.name !== this.own && wanted(member))

      // Pings already carry updates to the target, so the other nodes come first.
      .sort((a, b) => Number(a.name === TARGET) - Number(b.name === TARGET))
      .slice(0, count);
  },
};

class Outbox {
  private readonly from: string;
  readonly sent: Datagram[] = [];

  constructor(from: string) {
    this.from = from;
  }

  send(to: string, label: string, _bytes: number, message: GossipMessage): void {
    const { from } = this;
    const content = describeGossip(message, label)!;
    const id = `${LETTERS[content.kind]}${numberOf(from)}${numberOf(to)}`;
    this.sent.push({ message, shown: { id, from, to, content } });
  }
}

export class PuzzleMember extends Memberlist {
  readonly clock: Runtime;
  readonly outbox: Outbox;
  private readonly defenses: readonly Defense[];

  constructor(name: string, names: readonly string[], defenses: readonly Defense[]) {
    const runtime = new Runtime(0, name);
    const transport = new Outbox(name);
    const config = Object.freeze({
      ...PLAIN_SWIM,
      indirectChecks: defenses.includes('indirect') ? LAN_CONFIG.indirectChecks : 0,
      tcpPings: defenses.includes('tcp'),
      suspicionMaxMult: defenses.includes('lifeguard') ? LAN_CONFIG.suspicionMaxMult : 1,
      suspicionMult: SUSPICION_SECONDS,
      retransmitMult: 2,
      gossipIntervalUs: STEP_US,
    });
    super({ runtime, transport, name, address: name, config }, NO_DELEGATE);
    this.clock = runtime;
    this.outbox = transport;
    this.defenses = defenses;
    Object.assign(this.roster, FIXED_CHOICES);
    this.start(
      names.map((peer) =>
        Object.freeze(memberOf({ name: peer, address: peer, incarnation: 1, state: 'alive' }, 0)),
      ),
    );
    this.queue.clear();
    this.advance(SECOND_US);
  }

  /** What this node believes about the node that is probed. */
  get target(): Member {
    return this.members.get(TARGET)!;
  }

  override onProbeFailed(node: string, incarnation: number): void {
    super.onProbeFailed(node, incarnation);
    if (!this.defenses.includes('suspicion')) this.onSuspicionEnd(node);
  }

  advance(us: number): PuzzleEvent[] {
    const { clock, name: node } = this;
    const probe = this.prober.current;
    clock.now += us;
    while (clock.fireOne());
    const events: PuzzleEvent[] = [];
    if (probe?.startedAt === clock.now - STEP_US) {
      events.push({ kind: 'no-ack', node, peer: TARGET });
      for (const { name: peer } of probe.helpers) events.push({ kind: 'asked', node, peer });
      if (this.defenses.includes('tcp')) events.push({ kind: 'tried-tcp', node, peer: TARGET });
    }
    if (this.suspicions.of(TARGET)?.startedAt === clock.now - SUSPICION_SECONDS * SECOND_US)
      events.push({ kind: 'unconfirmed', node, peer: TARGET });
    return events;
  }

  accept({ message, shown }: Datagram): PuzzleEvent[] {
    const { from, content } = shown;
    const { name: node, target } = this;
    const events: PuzzleEvent[] = [];
    const update = newsIn(shown);
    if (
      update?.kind === 'alive' &&
      target.state !== 'alive' &&
      update.incarnation <= target.incarnation
    ) {
      const { incarnation } = update;
      const compares = this.defenses.includes('incarnation');
      if (!compares) this.roster.replace({ ...target, incarnation: incarnation - 1 });
      events.push({
        kind: compares ? 'old-news' : 'old-news-accepted',
        node,
        peer: TARGET,
        incarnation,
      });
    }
    const { kind } = content;
    const probe = this.prober.current;
    const isAwaited = 'seq' in message && message.seq === probe?.seq && !probe.connected;
    this.receive(from, message);
    if (isAwaited && (kind === 'ack' || kind === 'forwarded-ack' || kind === 'stream-ack'))
      events.push({ kind: this.target.state === 'suspect' ? 'bare-ack' : kind, node, peer: from });
    return events;
  }

  /** The state that affects this node's future, apart from the time. */
  key(): string {
    const { state, incarnation } = this.target;
    const { seq, connected, incarnation: probed } = this.prober.current ?? {};
    const queue = this.queue.size > 0 && this.queue;
    return JSON.stringify([
      this.isRunning,
      state,
      incarnation,
      this.suspicions.of(TARGET)?.endsAt,
      seq,
      connected,
      probed,
      queue,
    ]);
  }
}
