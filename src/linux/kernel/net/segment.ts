/** The network stack's names for the traffic types in api/net-wire.ts, and their sizes on the wire. */
export type { NetPacket as Packet, NetPayload, Segment } from '../../../api';

/** Ethernet, IP and TCP headers. */
export const HEADER_BYTES = 66;
/** VXLAN encapsulation overhead per frame. */
export const VXLAN_BYTES = 50;
