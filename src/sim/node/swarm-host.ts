/**
 * The functionality that the swarm code needs from the node that it runs on (moby `daemon/cluster/executor`,
 * `Backend`).
 */
import { LOG_DRIVERS, releaseOf, valueIn, INGRESS_SECONDS } from '../../api/versions/index.ts';
import { SECOND_US, type TimerHandle, type Wakeable } from '../../lib/base/index.ts';
import { randomContainerName, type Network, type NodeDescription } from '../../api/index.ts';
import {
  readHostFile,
  type Engine,
  type NetworkController,
  type NodeAttachment,
} from '../../docker/engine/index.ts';
import type {
  ClusterEvent,
  NetworkInterface,
  StoredNode,
  SwarmHost,
} from '../../cluster/swarm/index.ts';
import type { GossipAgent } from './gossip-agent.ts';
import { swarmFolderOf } from './swarm-folder/index.ts'; // deferred
import type { System } from './system.ts';

const PREDEFINED = ['bridge', 'host', 'none'];
/** Plugins of a stock engine, as `docker info` and node inspect list them. */
const PLUGINS: readonly (readonly [string, readonly string[]])[] = [
  ['Network', ['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay']],
  ['Volume', ['local']],
];

export class MachineForSwarm implements SwarmHost, Wakeable {
  private readonly system: System;
  private readonly networks: NetworkController;
  private readonly gossip: GossipAgent;
  private readonly core: Engine['core'];
  /** The node's network attachments, as the swarm last reported them. */
  private attachments: readonly NodeAttachment[] = [];
  private isIngressReady = false;
  private ingressTimer: TimerHandle | undefined;

  constructor(
    system: System,
    networks: NetworkController,
    gossip: GossipAgent,
    core: Engine['core'],
  ) {
    this.system = system;
    this.networks = networks;
    this.gossip = gossip;
    this.core = core;
  }

  /**
   * Time until ingress-sbox is attached to docker_gwbridge: dockerd creates its namespaces, bridges and rules
   * in the background (moby `daemon/network.go`, setupIngress).
   */
  private get ingressUs(): number {
    const release = releaseOf(this.system.disk.engineVersion);
    return valueIn(release, INGRESS_SECONDS) * SECOND_US;
  }

  clusterEvent({ type, action, id, attributes }: ClusterEvent): void {
    this.core.events.publish(type, action, id, attributes, 'swarm');
  }

  get hasLiveRestore(): boolean {
    return this.core.settings['live-restore'] ?? false;
  }

  get defaultAdvertise(): string {
    return this.core.settings['swarm-default-advertise-addr'] ?? '';
  }

  describe(): NodeDescription {
    const { labels, 'node-generic-resources': resources } = this.core.settings;
    const { config, engineVersion } = this.system.disk;
    return {
      Hostname: config.name,
      Platform: { Architecture: 'x86_64', OS: 'linux' },
      Resources: {
        NanoCPUs: config.cpus * 1_000_000_000,
        MemoryBytes: config.memoryBytes,
        ...(resources && { GenericResources: resources.map(genericResource) }),
      },
      Engine: {
        EngineVersion: engineVersion,
        ...(labels && { Labels: Object.fromEntries(labels.map(splitPair)) }),
        Plugins: [
          ['Log', valueIn(releaseOf(engineVersion), LOG_DRIVERS)] as const,
          ...PLUGINS,
        ].flatMap(([Type, names]) => names.map((Name) => ({ Type, Name }))),
      },
    };
  }

  interfaces(): readonly NetworkInterface[] {
    return [...this.system.stack.host.interfaces.values()]
      .filter(({ kind }) => kind === 'ethernet' || kind === 'loopback')
      .flatMap(({ name, addresses }) =>
        addresses.map((cidr) => ({ name, address: cidr.split('/')[0]! })),
      )
      .filter(({ address }) => !/^(127\.|169\.254\.)|:/.test(address));
  }

  hasAddress(address: string): boolean {
    return this.system.stack.host.holder(address) !== undefined;
  }

  isPortTaken(address: string, port: number): boolean {
    return [...this.system.stack.host.listeners].some(
      (other) =>
        other.protocol === 'tcp' &&
        other.port === port &&
        other.owner?.program !== 'dockerd' &&
        (other.address === address || [other.address, address].includes('0.0.0.0')),
    );
  }

  resolveName(name: string): { readonly address: string } | { readonly reason: string } {
    const { kernel } = this.system;
    for (const line of readHostFile(kernel, '/etc/hosts').split('\n')) {
      const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
      if (names.includes(name) && !address.includes(':')) return { address };
    }
    const servers = readHostFile(kernel, '/etc/resolv.conf');
    const server = /^nameserver\s+(\S+)/m.exec(servers)?.[1] ?? '127.0.0.1';
    return { reason: `lookup ${name} on ${server}:53: no such host` };
  }

  newName(): string {
    return randomContainerName(this.system.runtime.random('swarm/names'), false);
  }

  localNetwork(name: string): 'predefined' | 'local' | undefined {
    if (PREDEFINED.includes(name)) return 'predefined';
    const found = this.networks.list().find((network) => network.Name === name);
    return found && found.Scope === 'local' ? 'local' : undefined;
  }

  swarmStarted(_nodeId: string): void {
    const { advertiseAddress, dataPathAddress, remotes } = this.system.disk.swarm.identity!;
    const hostOf = (address: string) => address.split(':')[0]!;
    const advertised = hostOf(advertiseAddress);
    this.networks.address = dataPathAddress || advertised;
    this.system.lan.ports.open('gossip');
    this.gossip.start(
      advertised,
      remotes.map(({ address }) => hostOf(address)),
    );
  }

  managerListens(isListening: boolean): void {
    if (isListening) this.system.lan.ports.open('manager');
    else this.system.lan.ports.close('manager');
  }

  keepFiles(): void {
    swarmFolderOf(this.system).keep(this.system.kernel);
  }

  swarmLeft(): void {
    swarmFolderOf(this.system).clear(this.system.kernel);
    this.stop();
    this.gossip.stop();
    this.networks.leaveSwarm();
  }

  /** Called when the daemon stops: nothing more may be created on networks that are being torn down. */
  stop(): void {
    this.system.lan.closePorts();
    this.system.runtime.cancelTimer(this.ingressTimer);
    this.ingressTimer = undefined;
    this.isIngressReady = false;
  }

  nodeUpdated(node: StoredNode, networks: readonly Network[], dataPathPort?: number): void {
    if (dataPathPort) this.system.stack.vxlanPort = dataPathPort;
    this.system.lan.ports.open('vxlan');
    const known = new Map(networks.map((network) => [network.ID, network]));
    this.attachments = (node.Attachments ?? []).flatMap(({ NetworkID, Addresses }) => {
      const network = known.get(NetworkID);
      const address = Addresses[0];
      return network && address !== undefined ? [{ network, address }] : [];
    });
    const hasIngress = this.attachments.some(({ network }) => network.Spec.Ingress === true);
    if (this.isIngressReady || !hasIngress)
      return this.networks.setNodeAttachments(this.attachments);
    this.ingressTimer ??= this.system.runtime.setTimer(this.ingressUs, this, 'ingress');
  }

  wake(): void {
    this.ingressTimer = undefined;
    this.isIngressReady = true;
    this.networks.setNodeAttachments(this.attachments);
  }
}

function splitPair(text: string): [string, string] {
  const [name = '', ...value] = text.split('=');
  return [name, value.join('=')];
}

function genericResource(text: string) {
  const [Kind, Value] = splitPair(text);
  return /^\d+$/.test(Value)
    ? { DiscreteResourceSpec: { Kind, Value: Number(Value) } }
    : { NamedResourceSpec: { Kind, Value } };
}
