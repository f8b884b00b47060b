/**
 * Types of network traffic: a connection's first packet, which determines the path, and the segments that
 * follow it. Also the payloads that cross the LAN, between two nodes or between a node and an outside client.
 */

/** A packet being routed through namespaces. Rules modify it in place. */
export interface NetPacket {
  readonly kind: 'connect' | 'echo';
  readonly protocol: 'tcp' | 'udp';
  /** Connection ID, the same on every node. */
  readonly flow: string;
  src: string;
  srcPort: number;
  dst: string;
  dstPort: number;
  ttl: number;
  /** Latency accumulated by the hops on this node so far. */
  costUs: number;
  /** Set when one of Docker's DNAT rules matched, so the firewall between bridges does not apply. */
  accepted: boolean;
  /** Set by the clients of `chaos traffic`, which need to know the image that accepts the connection. */
  readonly reportsImage?: true;
  /** The latest IPVS destination, kept to check later that it still exists. */
  balanced?: { readonly namespace: number; readonly mark: number; readonly address: string };
}

/** Traffic after the first packet. `toServer` gives the direction, from client to server. */
export type Segment =
  | { readonly kind: 'accepted' }
  | { readonly kind: 'reset'; readonly refused: boolean }
  | {
      readonly kind: 'data';
      readonly seq: number;
      readonly data: Uint8Array;
      /** FIN: no more data follows. Consumes one sequence number. */
      readonly fin: boolean;
    }
  | { readonly kind: 'ack'; readonly ack: number; readonly window: number };

/** Payloads between nodes. `leg` counts LAN crossings, so a flow can return to a node it has already passed. */
export type NetPayload =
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
    };
