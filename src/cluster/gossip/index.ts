/** Gossip between the nodes of a swarm: membership, failure detection and the overlay network tables. */
export { LAN_CONFIG, PLAIN_SWIM, type GossipConfig } from './config';
export { Crowd, type CrowdEvent, type CrowdOptions } from './crowd';
export * from './formulas';
export { Memberlist, type MemberDelegate, type MemberlistOptions } from './memberlist';
export type { GossipMessage, GossipTransport, MemberState, News } from './messages';
export { NetworkDb, type EntryEvent, type GossipListener, type GossipOptions } from './network-db';
export * from './predictions';
export { memberOf, type Member } from './roster';
