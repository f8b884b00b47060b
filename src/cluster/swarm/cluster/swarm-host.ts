/** The interface that a node's swarm component needs from its host, in addition to time, disk and network. */
import type { NodeDescription } from '../../../api/index.ts';
import type { StoredNetwork, StoredNode } from '../store/index.ts';
import type { NetworkInterface } from './addresses.ts';
import type { ClusterEvent } from './cluster-events.ts';

export interface SwarmHost {
  readonly hasLiveRestore?: boolean;
  /** The address to advertise if `swarm init` or `swarm join` gives none. */
  readonly defaultAdvertise?: string;
  /** Describes the node's hostname, platform, resources and plugins. The caller adds the certificate fields. */
  describe(): NodeDescription;
  interfaces(): readonly NetworkInterface[];
  /** Whether any device of the node has this address. */
  hasAddress(address: string): boolean;
  /** Whether another program listens on a TCP port, at an address that overlaps this one. */
  isPortTaken(address: string, port: number): boolean;
  /** Resolves another node's name to its address, or returns the reason that the lookup failed. */
  resolveName(name: string): { readonly address: string } | { readonly reason: string };
  /** Generates a random name, like those that the engine gives to containers. */
  newName(): string;
  localNetwork(name: string): 'predefined' | 'local' | undefined;
  /** Called when the node starts or stops running in a swarm, so that swarm networks are added or removed. */
  swarmStarted(nodeId: string): void;
  swarmLeft(): void;
  /** Called when the node starts or stops listening on the manager's port. */
  managerListens(isListening: boolean): void;
  /** Called when the node's identity may have changed, or it has gained or lost its Raft log. */
  keepFiles(): void;
  /**
   * Called when the dispatcher session delivers this node's own node object, along with the networks in which
   * the node has addresses.
   */
  nodeUpdated(node: StoredNode, networks: readonly StoredNetwork[], dataPathPort?: number): void;
  /** Reports an event about a swarm object, for `docker events`. Called only on managers. */
  clusterEvent(event: ClusterEvent): void;
}
