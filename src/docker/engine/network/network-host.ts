/** What the routes of `/networks` and the drivers' rules ask of the controller. */
import { type Release } from '../../../api/versions';
import type { ApiError, NetworkResource } from '../../../api';
import type { ConnectHost } from './connecting';
import type { NetworkConfiguration } from './network-configuration';
import type { PruneHost } from './prune';
import type { NetworkRecord } from './records';

export interface NetworkHost extends ConnectHost, PruneHost {
  /** Of the engine. */
  readonly release: Release;
  /** Of this machine on the LAN. */
  readonly address: string;
  event(action: string, network: NetworkRecord, container?: string): void;
  /** Makes a network of this machine and writes it down. */
  addNetwork(configuration: NetworkConfiguration): NetworkRecord | ApiError;
  /** For a network that was refused after it had an id. */
  nextNetworkId(): string;
  /** With its containers and, for an overlay, the nodes that share it. */
  view(network: NetworkRecord): NetworkResource;
  /** `docker network inspect --verbose`. */
  serviceViews(network: NetworkRecord): Record<string, unknown> | undefined;
}
