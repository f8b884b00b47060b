/**
 * Network state that survives a power loss (/var/lib/docker/network): local networks, and the networks each
 * container should be connected to.
 */
import type { NetworkConfiguration } from './network-configuration.ts';
import type { ContainerState } from './records.ts';

export interface SavedNetwork {
  readonly id: string;
  readonly configuration: NetworkConfiguration;
  /** The network's subnet; '' for a network without addresses. */
  readonly subnet: string;
  readonly gateway: string;
}

export class NetworkDisk {
  readonly networks = new Map<string, SavedNetwork>();
  readonly containers = new Map<string, ContainerState>();
  /** The daemon settings that the default bridge was created with. */
  bridgeSettings = '';

  /** Called after a reboot, when all kernel state is gone. */
  forgetRuntime(): void {
    for (const state of this.containers.values()) {
      state.sandbox = undefined;
      state.mappings.length = 0;
      state.serviceState = 'hidden';
      for (const attachment of state.attachments.values()) attachment.endpoint = undefined;
    }
  }
}
