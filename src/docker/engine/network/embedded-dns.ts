/**
 * The embedded DNS server at 127.0.0.11 in containers on user-defined networks (libnetwork `resolver.go`,
 * `sandbox.go` ResolveName). Resolves names on the container's own networks and forwards everything else to
 * the servers of `--dns`, daemon.json or the host.
 */
import type { Runtime } from '../../../lib/base/index.ts';
import type { NameAnswer, NameServer, RecordType } from '../../../linux/kernel/index.ts';
import type { DaemonSettings } from '../settings.ts';
import { hostServers } from './container-files.ts';
import type { ContainerState, NetworkRecord } from './records.ts';

/** The part of the network controller that the DNS server needs. */
export interface NameSource {
  readonly runtime: Runtime;
  networkById(id: string): NetworkRecord | undefined;
  readonly settings: DaemonSettings;
  readonly hostResolvConf: string;
}

export class EmbeddedDns implements NameServer {
  private readonly source: NameSource;
  private readonly container: ContainerState;

  constructor(source: NameSource, container: ContainerState) {
    this.source = source;
    this.container = container;
  }

  lookup(name: string, type: RecordType): NameAnswer | undefined {
    const bare = name.replace(/\.$/, '');
    if (type === 'PTR') return this.reverse(bare);
    const found = this.resolve(bare);
    if (!found) return undefined;
    const wanted = found.filter((address) => address.includes(':') === (type === 'AAAA'));
    return { addresses: this.shuffle(wanted) };
  }

  upstreamServers(): readonly string[] {
    const { settings, hostResolvConf } = this.source;
    return (
      [this.container.config.dns, settings.dns ?? []].find(({ length }) => length > 0) ??
      hostServers(hostResolvConf)
    );
  }

  private reverse(address: string): NameAnswer | undefined {
    for (const network of this.searchOrder()) {
      const name = network.names.reverse(address);
      if (name !== undefined) return { addresses: [`${name}.${network.name}`] };
    }
    return undefined;
  }

  /** `--link NAME:ALIAS` on a user-defined network: the alias resolves only in this container. */
  private linked(alias: string): string | undefined {
    for (const { links } of this.container.attachments.values())
      for (const link of links ?? []) if (link.split(':')[1] === alias) return link.split(':')[0];
    return undefined;
  }

  /** For a.b.c, tries the full name in any network, then a.b in network c, then a in network b.c. */
  private resolve(asked: string): string[] | undefined {
    const name = this.linked(asked) ?? asked;
    const networks = this.searchOrder();
    const labels = name.split('.');
    for (let cut = labels.length; cut > 0; cut--) {
      const wanted = labels.slice(0, cut).join('.');
      const suffix = labels.slice(cut).join('.');
      for (const network of networks) {
        if (suffix !== '' && network.name.toLowerCase() !== suffix.toLowerCase()) continue;
        const found = network.names.lookup(wanted);
        if (found) return found;
      }
    }
    return undefined;
  }

  /**
   * The container's networks in the order in which DNS searches them: user-defined overlays, then ingress,
   * then local networks.
   */
  private searchOrder(): NetworkRecord[] {
    const networks: NetworkRecord[] = [];
    for (const { networkId, endpoint } of this.container.attachments.values()) {
      const network = endpoint && this.source.networkById(networkId);
      if (network) networks.push(network);
    }
    const rank = (network: NetworkRecord) =>
      network.ingress ? 1 : network.driver === 'overlay' ? 0 : 2;
    return networks.sort((a, b) => rank(a) - rank(b));
  }

  /** Multiple addresses are returned in random order. */
  private shuffle(addresses: readonly string[]): readonly string[] {
    if (addresses.length < 2) return addresses;
    return this.source.runtime.random('dns').shuffle(addresses);
  }
}
