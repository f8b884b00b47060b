/** The controller interface used by the `/networks` routes and by driver validation. */
import { type Release } from '../../../api/versions/index.ts';
import type { ApiError, NetworkResource } from '../../../api/index.ts';
import type { ConnectHost } from './connecting.ts';
import type { NetworkConfiguration } from './network-configuration.ts';
import type { PruneHost } from './prune.ts';
import type { NetworkRecord } from './records.ts';
import type { DaemonSettings } from '../settings.ts';

export interface NetworkHost extends ConnectHost, PruneHost {
  /** The engine release. */
  readonly release: Release;
  readonly settings: DaemonSettings;
  /** This node's LAN address. */
  readonly address: string;
  event(action: string, network: NetworkRecord, container?: string): void;
  /** Creates a local network and persists it. */
  addNetwork(configuration: NetworkConfiguration): NetworkRecord | ApiError;
  /** Generates an ID to show in the error message for a network that could not be created. */
  nextNetworkId(): string;
  /** The network with its containers and, for an overlay, its peer nodes. */
  view(network: NetworkRecord): NetworkResource;
  /** Returns an overlay network's services, for `docker network inspect --verbose`. */
  serviceViews(network: NetworkRecord): Record<string, unknown> | undefined;
}
