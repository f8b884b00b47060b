/** Shorter names for the packet types in api/net-wire.ts, and the sizes of packet headers. */
export type { NetPacket as Packet, NetPayload, Segment } from '../../../api';

/** Combined size of the Ethernet, IP and TCP headers, in bytes. */
export const HEADER_BYTES = 66;
/** VXLAN encapsulation overhead per frame. */
export const VXLAN_BYTES = 50;
/** The additional overhead of an encrypted overlay network (libnetwork `pktExpansion`). */
export const ESP_BYTES = 26;
