export type { NetworkInterface } from './addresses.ts';
export { isHeartbeat } from './agent-routes.ts';
export type { ClusterEvent } from './cluster-events.ts';
export { SwarmDisk, type NodeIdentity } from './identity.ts';
export {
  certificateFiles,
  clusterIdOf,
  newCredentials,
  raftKeyOf,
  readCredentials,
  readStateFiles,
  stateFiles,
  type IdentityFiles,
} from './identity-files.ts';
export { authoritiesOf, handshakeRefusal } from './validity.ts';
export type { SwarmHost } from './swarm-host.ts';
export type { StatusReceiver } from './status.ts';
export { SwarmNode } from './swarm-node.ts';
