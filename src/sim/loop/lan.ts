/** LAN addressing and message delivery. Unassigned addresses are silent, like an unanswered ARP request. */
import { MILLISECOND_US } from '../../lib/base/index.ts';
import { HoldLog } from '../../api/index.ts';
import type {
  Channel,
  Input,
  MessageContent,
  MessageKind,
  NetPayload,
  Span,
} from '../../api/index.ts';
import { Deliveries } from './agenda.ts';
import { DEFAULT_LINK } from './link.ts';
import type { NodeEntry } from './node-table.ts';
import { Network, sameSettings } from './network.ts';
import { nodeName } from './scenario.ts';
import { Traffic } from './traffic.ts';

/** Size of a TCP RST including its Ethernet frame, in bytes. */
const RESET_BYTES = 60;

/** Round-trip time to the outside world. */
const OUTSIDE_US = 60 * MILLISECOND_US;

/** The node that produced an output, and the time at which it did. */
export interface Origin {
  readonly node: NodeEntry;
  readonly at: number;
  readonly seq: number;
  readonly cause: number;
}

interface Wire {
  readonly channel: Channel;
  readonly bytes: number;
  /** The message's label in the visualization; undefined for messages that are not shown. */
  readonly label: string | undefined;
  readonly kind?: MessageKind | undefined;
  readonly content?: MessageContent | undefined;
}

export class Lan {
  readonly network: Network;
  readonly traffic = new Traffic();
  /** The packets of calls that a faulty link has delayed or lost. */
  readonly holds = new HoldLog();
  readonly deliveries = new Deliveries(this.traffic);
  private readonly byIndex = new Map<number, NodeEntry>();
  private readonly byAddress = new Map<string, NodeEntry>();

  constructor(seed: number, isLarge: boolean) {
    this.network = new Network(seed, isLarge);
  }

  attach(node: NodeEntry): void {
    this.byIndex.set(node.index, node);
    this.byAddress.set(node.config.address, node);
    this.network.add(node.config.name);
  }

  /** Assigns an additional address to a node, unless it is another node's primary address. */
  addAddress(address: string, node: NodeEntry): void {
    if (this.byAddress.get(address)?.config.address !== address) this.byAddress.set(address, node);
  }

  /** Removes an address from a node, unless it is the node's primary address. */
  removeAddress(address: string, node: NodeEntry): void {
    if (this.byAddress.get(address) === node && address !== node.config.address)
      this.byAddress.delete(address);
  }

  detach(node: NodeEntry): void {
    this.byIndex.delete(node.index);
    for (const [address, owner] of Array.from(this.byAddress)) {
      if (owner === node) this.byAddress.delete(address);
    }
    this.network.remove(node.config.name);
  }

  node(index: number): NodeEntry | undefined {
    return this.byIndex.get(index);
  }

  send(origin: Origin, to: string, input: Input, wire: Wire): void {
    const target = this.byAddress.get(to);
    if (target) this.transmit(origin, target, input, wire);
  }

  /** Sends an RST to one address, or to all nodes that may have a connection to the sender. */
  reset(origin: Origin, to: string, daemonOnly = false): void {
    const input: Input = { kind: 'reset', from: origin.node.config.address, daemonOnly };
    const wire: Wire = { channel: 'control', bytes: RESET_BYTES, label: undefined };
    if (to !== '') {
      this.send(origin, to, input, wire);
      return;
    }
    for (const peer of this.byIndex.values()) {
      if (
        peer !== origin.node &&
        this.network.mayBeConnected(origin.node.config.name, peer.config.name)
      )
        this.transmit(origin, peer, input, wire);
    }
  }

  /**
   * Broadcasts a change to the outside world's state (Docker Hub's contents) to every node, bypassing the
   * cluster's links.
   */
  publish(origin: Origin, record: unknown): void {
    const { node, at, seq, cause } = origin;
    const arrivesAt = at + Math.max(OUTSIDE_US, this.network.minDelayUs());
    const input: Input = { kind: 'published', record };
    let copy = 0;
    for (const to of this.byIndex.keys()) {
      const way = { at: arrivesAt, sentAt: at, from: node.index, seq, copy, to };
      this.deliveries.add({ ...way, input, cause, flight: 0 });
      copy++;
    }
  }

  /** Lets the messages on links that have just become faster arrive as if they were sent now. */
  release(now: number): void {
    const dueAt = this.network.release(now);
    if (!dueAt) return;
    this.deliveries.hurry(({ from, to, input }) =>
      input.kind === 'published' ? undefined : dueAt(nodeName(from + 1), nodeName(to + 1)),
    );
  }

  /** Replaces the addresses in a message's description with node names. */
  private withNames(content: MessageContent): MessageContent {
    if (!('updates' in content)) return content;
    if (content.updates.length === 0 && !('target' in content)) return content;
    const nameOf = (address: string) => this.byAddress.get(address)?.config.name ?? address;
    const updates = content.updates.map((update) => ({ ...update, node: nameOf(update.node) }));
    return { ...content, updates, ...('target' in content && { target: nameOf(content.target) }) };
  }

  private noteHold(from: string, to: string, payload: NetPayload, span: Span): void {
    if (payload.net !== 'connect' && payload.net !== 'segment') return;
    if (span.endedAt && sameSettings(this.network.settings(from, to), DEFAULT_LINK)) return;
    const hold = { ...span, by: 'link', from, to } as const;
    const place = `${from}>${to}#${payload.leg}`;
    if (payload.net === 'connect') this.holds.add({ ...hold, flow: payload.packet.flow }, place);
    else this.holds.add({ ...hold, flow: payload.flow }, place, payload.segment);
  }

  private transmit(origin: Origin, target: NodeEntry, input: Input, wire: Wire): void {
    const { node, at, seq, cause } = origin;
    const from = node.config.name;
    const to = target.config.name;
    const arrivals = this.network.transmit(from, to, at, wire.bytes, wire.channel);
    const { channel, label, kind } = wire;
    if (
      input.kind === 'message' &&
      channel === 'request' &&
      from !== to &&
      !this.network.isIntact()
    )
      this.noteHold(from, to, input.payload as NetPayload, { startedAt: at, endedAt: arrivals[0] });
    const shown = label !== undefined && target !== node;
    const flight = shown
      ? this.traffic.record({
          id: this.traffic.nextId,
          from,
          to,
          channel,
          label,
          kind,
          content: wire.content && this.withNames(wire.content),
          cause,
          sentAt: at,
          arrivesAt: target.isHostUp ? arrivals[0] : undefined,
        })
      : 0;
    for (let copy = 0; copy < arrivals.length; copy++) {
      this.deliveries.add({
        at: arrivals[copy]!,
        sentAt: at,
        from: node.index,
        seq,
        copy,
        to: target.index,
        input,
        cause,
        flight,
      });
    }
  }
}
