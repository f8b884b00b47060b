/** Gossip between the nodes of a swarm: membership, failure detection and the overlay network tables. */
export { baselineOf, type Baseline, type NodeReport } from './baseline.ts';
export { LAN_CONFIG, PLAIN_SWIM, type GossipConfig } from './config.ts';
export { Crowd, type CrowdEvent } from './crowd.ts';
export { describeGossip } from './describe.ts';
export * from './formulas.ts';
export { Memberlist, type MemberDelegate } from './memberlist.ts';
export type { GossipMessage, GossipStep, GossipTransport } from './messages.ts';
export { NetworkDb } from './network-db.ts';
export type { EntryEvent, GossipListener } from './options.ts';
export * from './predictions.ts';
export { memberOf, type Member } from './roster.ts';
