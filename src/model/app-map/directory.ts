/**
 * The join of a call's two ends: the owner of the container that made it, and that of the address that it
 * dialed.
 */
import type { CallEdge } from '../../api/index.ts';
import type { NodeFacts } from '../cluster/facts.ts';
import { groupBy } from '../cluster/groups.ts';
import type { Owner } from './owners.ts';

export type Dialed = Pick<CallEdge, 'container' | 'host' | 'address' | 'port'>;

const isLoopback = (address: string) => /^(127\.|::1$|0\.0\.0\.0$)/.test(address);

export class Directory {
  readonly owners: readonly Owner[];
  private readonly byContainer: ReadonlyMap<string | undefined, Owner>;
  private readonly byAddress: ReadonlyMap<string, Owner>;
  private readonly byPort: ReadonlyMap<string, Owner>;
  private readonly byName: ReadonlyMap<string, readonly (readonly [string, Owner])[]>;
  private readonly nodeAt: ReadonlyMap<string, string>;
  /** The containers whose loopback interface is their node's. */
  private readonly onHost: ReadonlySet<string | undefined>;

  constructor(
    owners: readonly Owner[],
    nodes: readonly NodeFacts[],
    before: Directory | undefined,
  ) {
    this.owners = owners;
    const pairs = (field: 'containers' | 'addresses' | 'ports' | 'names') =>
      owners.flatMap((owner) => owner[field].map((key) => [key, owner] as const));
    this.byContainer = new Map(pairs('containers'));
    // A proxy may go on calling the address of a task that has been replaced.
    const byId = new Map(owners.map((owner) => [owner.box.id, owner]));
    const former = [...(before?.byAddress ?? [])].flatMap(([address, { box }]) =>
      byId.has(box.id) ? [[address, byId.get(box.id)!] as const] : [],
    );
    this.byAddress = new Map([...former, ...pairs('addresses')]);
    this.byPort = new Map(pairs('ports'));
    this.byName = groupBy(pairs('names'), ([name]) => name.toLowerCase());
    this.nodeAt = new Map(nodes.map(({ name, address }) => [address, name]));
    const shared = nodes
      .flatMap(({ engine }) => engine?.containers ?? [])
      .filter(({ record }) => record.HostConfig.NetworkMode === 'host');
    this.onHost = new Set([undefined, ...shared.map(({ id }) => id)]);
  }

  callerOf({ container }: Pick<Dialed, 'container'>): Owner | undefined {
    return this.byContainer.get(container);
  }

  /** The owner of a published port. Without `node`, that of any node. */
  publisherOf(port: number, node?: string): Owner | undefined {
    const own = node
      ? this.byPort.get(`${node} ${port}`)
      : this.owners.find(({ ports }) => ports.some((each) => each.endsWith(` ${port}`)));
    return this.byPort.get(String(port)) ?? own;
  }

  named(name: string): Owner[] {
    return (this.byName.get(name.toLowerCase().replace(/\.$/, '')) ?? []).map(([, owner]) => owner);
  }

  /** The name of a callee that is no container. A node has many servers, so its name comes with the port. */
  hostOf({ host, address, port }: Dialed): string {
    return this.nodeAt.has(address) ? `${this.nodeAt.get(address)}:${port}` : host;
  }

  /** `itself`: the call doesn't leave its container. */
  calleeOf(edge: Dialed, node: string): Owner | 'itself' | undefined {
    const { container, host, address, port } = edge;
    if (isLoopback(address))
      return (this.onHost.has(container) ? this.publisherOf(port, node) : undefined) ?? 'itself';
    if (this.nodeAt.has(address)) return this.publisherOf(port, this.nodeAt.get(address));
    const holder = this.byAddress.get(`${node} ${address}`) ?? this.byAddress.get(address);
    const named = this.named(host);
    if (holder && named.includes(holder)) return holder;
    // A container that stops gives up its address, which another one may have by now.
    const group = this.callerOf(edge)?.group;
    const neighbor = named.find((owner) => owner.group === group && (owner.node ?? node) === node);
    const isGateway = address.endsWith('.1');
    const published = isGateway ? this.publisherOf(port, node) : undefined;
    return neighbor ?? holder ?? published ?? (named.length === 1 ? named[0] : undefined);
  }
}
