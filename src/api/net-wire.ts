/**
 * Types of network traffic: a connection's first packet, which determines the path, and the segments that
 * follow it. Also the payloads that cross the LAN, between two nodes or between a node and an outside client.
 */
import type { Dial } from './net-evidence.ts';

/** The addresses and ports in a packet's headers. */
export interface Endpoints {
  src: string;
  srcPort: number;
  dst: string;
  dstPort: number;
}

/** A packet's way through one network namespace, with its addresses before that namespace's NAT rules. */
export interface NamespaceVisit extends Endpoints {
  readonly namespace: number;
  /** The index of the input interface; undefined where the packet was created. */
  readonly in: number | undefined;
  /** The index of the output interface; undefined where the packet ended. */
  out: number | undefined;
}

/** A packet being routed through namespaces. Rules modify it in place. */
export interface NetPacket extends Endpoints {
  readonly kind: 'connect' | 'echo';
  readonly protocol: 'tcp' | 'udp';
  /** Connection ID, the same on every node. */
  readonly flow: string;
  readonly dial?: Dial | undefined;
  ttl: number;
  /** The latency that the packet has accumulated so far while being routed inside this node. */
  costUs: number;
  /** Set when one of Docker's DNAT rules matched, so the firewall between bridges does not apply. */
  accepted: boolean;
  /**
   * Set on packets from the `chaos traffic` clients, which need to know the image of the container that
   * accepts the connection.
   */
  readonly reportsImage?: true | undefined;
  /**
   * The client's request, as with TCP Fast Open. `chaos traffic` saves most of a connection's packets this way,
   * but only where none of them could be delayed or filtered.
   */
  early?: Uint8Array | undefined;
  /** A service's name. The node then routes the packet as if one of its containers had connected to that name. */
  readonly service?: string | undefined;
  /**
   * The destination that IPVS most recently chose for this connection, kept to check later that it still
   * exists.
   */
  balanced?: { readonly namespace: number; readonly mark: number; readonly address: string };
  /** The largest packet that the endpoints will send. TCP negotiates it as the maximum segment size. */
  mtu?: number | undefined;
  /** The size of an echo request, including its headers. */
  bytes?: number;
  /** An echo request's identifier and sequence number. Undefined for another probe that is simulated as a ping. */
  readonly echo?: { readonly id: number; readonly seq: number } | undefined;
  /** The namespaces that the packet has entered on this node. */
  visits?: NamespaceVisit[] | undefined;
  /** The destination before this node forwarded a published port. */
  original?: { readonly address: string; readonly port: number };
  /** The packet as this node's FORWARD chain saw it, for filtering later segments. */
  forwarded?: Endpoints & { in: string; out: string };
}

/**
 * A connection's traffic after its first packet. `toServer` is true for traffic from the client to the
 * server.
 */
export type Segment =
  | { readonly kind: 'accepted'; readonly mtu?: number | undefined }
  | {
      readonly kind: 'reset';
      readonly refused: boolean;
      /** The error that a firewall's REJECT rule reports. */
      readonly errno?: 'ECONNREFUSED' | 'EHOSTUNREACH' | 'ENETUNREACH' | undefined;
    }
  | {
      readonly kind: 'data';
      readonly seq: number;
      readonly data: Uint8Array;
      /** FIN: no more data follows. Consumes one sequence number. */
      readonly fin: boolean;
    }
  /** Ends a connection with `early` data: acknowledges everything, closes, and needs no reply. */
  | { readonly kind: 'done' }
  | { readonly kind: 'ack'; readonly ack: number; readonly window: number };

/**
 * Network traffic sent between nodes. `leg` counts how often a connection has crossed the LAN so far, which
 * lets a node tell the visits apart if one connection passes through it twice.
 */
export type NetPayload =
  /** An ARP reply, which shows that the host is up although its firewall dropped a connection attempt. */
  | { readonly net: 'arp' }
  | {
      readonly net: 'connect';
      readonly leg: number;
      readonly vni: number | undefined;
      readonly packet: NetPacket;
    }
  | {
      readonly net: 'segment';
      readonly flow: string;
      readonly leg: number;
      readonly toServer: boolean;
      readonly segment: Segment;
      /**
       * The size of the largest packet that the sending node can send. Set only for segments with data, and only
       * if that node has a packet filter, which enforces firewall rules and MTUs.
       */
      mtu?: number;
    }
  | {
      readonly net: 'echo';
      readonly vni: number | undefined;
      readonly packet: NetPacket;
      readonly bytes: number;
    }
  | {
      readonly net: 'echo-reply';
      readonly flow: string;
      readonly ttl: number;
      readonly costUs: number;
      readonly unreachable: boolean;
      /** The size of the largest fragment that the replying node sends. */
      readonly mtu?: number;
    };
