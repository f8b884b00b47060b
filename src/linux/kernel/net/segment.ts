/** Shorter names for the packet types in api/net-wire.ts, the sizes of packet headers, and copies of packets. */
import type { Endpoints, NetPacket } from '../../../api/index.ts';

export type { NetPacket as Packet, NetPayload, Segment } from '../../../api/index.ts';

/** Combined size of the Ethernet, IP and TCP headers, in bytes. */
export const HEADER_BYTES = 66;
/** VXLAN encapsulation overhead per frame. */
export const VXLAN_BYTES = 50;
/** The additional overhead of an encrypted overlay network (libnetwork `pktExpansion`). */
export const ESP_BYTES = 26;
/** The size of the IP and TCP headers, with timestamps. */
export const TCP_BYTES = 52;
export const SYN_BYTES = 60;
/** A source port for traffic whose real source port isn't simulated. */
export const EPHEMERAL_PORT = 49152;

export function endpointsOf({ src, srcPort, dst, dstPort }: Endpoints): Endpoints {
  return { src, srcPort, dst, dstPort };
}

/** The addresses and ports of a reply. */
export function reversed({ src, srcPort, dst, dstPort }: Endpoints): Endpoints {
  return { src: dst, srcPort: dstPort, dst: src, dstPort: srcPort };
}

/**
 * Copies a packet to send to another node, omitting state that is local to this node. The fields are copied
 * one by one because V8 is slow to add a field to the result of a spread.
 */
export function copyPacket(packet: NetPacket, costUs: number): NetPacket {
  const { kind, protocol, flow, src, srcPort, dst, dstPort, ttl, reportsImage } = packet;
  return {
    kind,
    protocol,
    flow,
    dial: packet.dial,
    src,
    srcPort,
    dst,
    dstPort,
    ttl,
    costUs,
    accepted: false,
    mtu: packet.mtu,
    reportsImage,
    early: packet.early,
  };
}
