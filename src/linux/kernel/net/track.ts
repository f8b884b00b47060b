/**
 * The conntrack table: the connections passing through this node, and where each direction leads. The first
 * packet creates an entry; later segments skip the rules.
 */
import { SECOND_US } from '../../../lib/base/index.ts';
import type { ListenSocket } from './listen-socket.ts';
import type { PendingConnect } from './pending-connect.ts';
import type { Packet } from './segment.ts';
import type { SiteConnection } from './site.ts';
import type { StreamSocket } from './stream-socket.ts';

/**
 * The next destination, as seen from this node, of the segments that travel in one direction of a connection.
 */
export type TrackEnd =
  | { readonly kind: 'pending'; readonly pending: PendingConnect }
  | { readonly kind: 'listener'; readonly listener: ListenSocket }
  | { readonly kind: 'socket'; readonly socket: StreamSocket }
  | { readonly kind: 'site'; readonly site: SiteConnection }
  | {
      readonly kind: 'lan';
      readonly address: string;
      readonly vni: number | undefined;
      /**
       * How many times the connection has crossed the LAN once it reaches the remote node. It is part of that
       * node's conntrack key, so that a connection that passes through a node twice gets two entries.
       */
      readonly leg: number;
    };

/** `dropped`, `sent` and `refused` describe the first packet, and the other states what followed it. */
export type FlowState =
  | 'dropped'
  | 'sent'
  | 'refused'
  | 'established'
  | 'client-closed'
  | 'server-closed'
  | 'closed'
  | 'reset';

/** The facts about a connection or a ping that `conntrack` and `ipvsadm` list (flows.ts). */
export interface Flow {
  /** The first packet, after this node's rules were applied to it. */
  readonly packet: Packet;
  state: FlowState;
  /** When the last packet passed. */
  seenAt: number;
}

export interface Track extends Flow {
  readonly key: string;
  readonly flow: string;
  readonly leg: number;
  client: TrackEnd;
  server: TrackEnd;
  readonly costUs: number;
  /** True once the server has sent data to the client. */
  answered: boolean;
  /** True once a segment from the server has arrived over the LAN. */
  isHeard?: boolean;
  /**
   * True if docker-proxy accepted the connection but nothing listens in the container. The connection is then
   * reset when its first data arrives.
   */
  forsaken?: boolean;
  /** True once its first packet has found the backlog full. */
  hasOverflowed?: boolean;
  /** When the last segment passed. Kept only for connections that IPVS balances on this node. */
  activeAt: number;
  clientFin: boolean;
  serverFin: boolean;
}

/** Time for which entries of finished connections are kept, to handle retransmitted segments (TIME_WAIT). */
const LINGER_US = 120 * SECOND_US;
/** The maximum number of tracked connections (net.netfilter.nf_conntrack_max). */
const TRACKS_MAX = 65536;
/** The number of flows that are kept only to be listed. */
const ENDED_MAX = 1024;

export class TrackTable {
  private readonly tracks = new Map<string, Track>();
  /** Finished connections, oldest first. */
  private readonly finished: { readonly key: string; readonly at: number }[] = [];
  /** The number of entries at the front of `finished` that have already expired. */
  private expired = 0;
  /** The entry that was used last. Consecutive segments usually belong to the same connection. */
  private last: Track | undefined;
  /** The recent flows that have no track anymore, oldest first. They are frozen, so snapshots share them. */
  readonly ended: Flow[] = [];
  /** When the latest flow that didn't fit in `ended` was last seen. */
  private overflowAt = -Infinity;

  static key(flow: string, leg: number): string {
    return `${flow}#${leg}`;
  }

  get(key: string): Track | undefined {
    return this.last?.key === key ? this.last : (this.last = this.tracks.get(key));
  }

  find(flow: string, leg: number): Track | undefined {
    const { last } = this;
    return last?.flow === flow && last.leg === leg ? last : this.get(TrackTable.key(flow, leg));
  }

  add(track: Track, now: number): void {
    this.expire(now);
    this.tracks.set(track.key, (this.last = track));
    if (this.tracks.size <= TRACKS_MAX) return;
    for (const oldest of this.tracks.keys()) {
      this.delete(oldest);
      return;
    }
  }

  delete(key: string): void {
    const track = this.get(key);
    this.last = undefined;
    if (!track) return;
    this.tracks.delete(key);
    this.remember(track.packet, endState(track), track.seenAt);
  }

  /** Keeps a flow for listing. Its packet must not change anymore. */
  remember(packet: Packet, state: FlowState, seenAt: number): void {
    const { ended } = this;
    if (packet.kind === 'echo' && !packet.echo) return;
    ended.push(Object.freeze({ packet, state, seenAt }));
    while (ended[0]!.seenAt + LINGER_US < seenAt) ended.shift();
    if (ended.length > ENDED_MAX) this.overflowAt = ended.shift()!.seenAt;
  }

  /** Whether `ended` lacks flows that Linux would still list. */
  isPartial(now: number): boolean {
    return now < this.overflowAt + LINGER_US;
  }

  /**
   * Marks a connection as finished. If it crosses the LAN, its entry is kept for a while to handle retransmitted
   * segments; otherwise the entry is removed immediately.
   */
  finish(track: Track, now: number): void {
    const local = track.client.kind !== 'lan' && track.server.kind !== 'lan';
    track.state = endState(track);
    if (local) this.delete(track.key);
    else this.finished.push({ key: track.key, at: now + LINGER_US });
  }

  values(): IterableIterator<Track> {
    return this.tracks.values();
  }

  get size(): number {
    return this.tracks.size;
  }

  private expire(now: number): void {
    const { finished } = this;
    while (this.expired < finished.length && finished[this.expired]!.at <= now)
      this.tracks.delete(finished[this.expired++]!.key);
    this.last = undefined;
    // Remove expired entries only once they fill more than half of the array, because each removal moves all the
    // remaining entries.
    if (2 * this.expired <= finished.length) return;
    finished.splice(0, this.expired);
    this.expired = 0;
  }
}

/** A connection that ends without a FIN has been reset. */
function endState({ state }: Track): FlowState {
  return state === 'established' ? 'reset' : state;
}
