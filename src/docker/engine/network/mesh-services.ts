/**
 * Services on this node's networks: DNS names and IPVS destinations (libnetwork `service_common.go`,
 * `service_linux.go`, `agent.go`). Each node publishes its own tasks in the gossiped endpoint table, and
 * learns about other nodes' tasks from it. `linux/kernel/net/path.ts` routes requests by the resulting rules.
 */
import type { PortConfig } from '../../../api/index.ts';
import {
  attempt,
  IpvsService,
  type ListenSocket,
  type NetNamespace,
  SysError,
} from '../../../linux/kernel/index.ts';
import type { EndpointRecord, TableEvent } from './contract.ts';
import type { OverlayHost, Overlays } from './overlays.ts';
import type { ContainerState, EndpointState, NetworkRecord } from './records.ts';

export interface ServiceHost extends OverlayHost {
  readonly overlays: Overlays;
  /** The network state of every container. */
  readonly states: Map<string, ContainerState>;
}

/** One load balancer: a service with a set of ports, on one network. */
interface Balancer {
  readonly networkId: string;
  readonly serviceName: string;
  readonly mark: number;
  readonly virtualIp: string;
  readonly ports: readonly PortConfig[];
  readonly service: IpvsService;
  /** The IP addresses of the service's tasks, keyed by endpoint ID. */
  readonly backends: Map<string, string>;
  programmed: boolean;
}

interface Named {
  readonly record: EndpointRecord;
  /** The task is stopping: only its service name still resolves. */
  readonly withdrawn: boolean;
}

interface OpenPort {
  readonly listener: ListenSocket | undefined;
  users: number;
}

/** The first firewall mark to assign. Each load balancer gets its own mark (libnetwork `fwMarkCtr`). */
const FIRST_MARK = 256;

export class ServiceRegistry {
  private readonly on: ServiceHost;
  /** Load balancers, keyed by "network/service/ports". */
  private readonly balancers = new Map<string, Balancer>();
  /** The endpoint records for which DNS names have been registered, keyed by "network/endpoint". */
  private readonly named = new Map<string, Named>();
  /**
   * Reference count for a service's own DNS name (as opposed to `tasks.NAME`): the number of tasks that
   * registered it, keyed by "network/name/address".
   */
  private readonly serviceNames = new Map<string, number>();
  /** Ports published on the routing mesh, keyed like "tcp/80". */
  private readonly openPorts = new Map<string, OpenPort>();
  private nextMark = FIRST_MARK;

  constructor(on: ServiceHost) {
    this.on = on;
  }

  // --- this node's tasks
  activate(container: ContainerState): void {
    if (!container.config.service || container.serviceState === 'active') return;
    container.serviceState = 'active';
    this.eachRecord(container, (network, id, record) => {
      this.on.tables?.create('endpoint_table', network.id, id, record);
      this.add(network, id, record);
    });
  }

  /**
   * Stops sending new connections to a task. `full` also deletes its records, because the container's
   * endpoints are about to be removed.
   */
  deactivate(container: ContainerState, full: boolean): void {
    const before = container.serviceState;
    if (before === 'hidden' || (before === 'draining' && !full)) return;
    container.serviceState = full ? 'hidden' : 'draining';
    this.eachRecord(container, (network, id, record) => {
      if (full) this.on.tables?.remove('endpoint_table', network.id, id);
      else
        this.on.tables?.update('endpoint_table', network.id, id, {
          ...record,
          serviceDisabled: true,
        });
      this.remove(network, id, record, full);
    });
  }

  /** Publishes the records of this node's active tasks to the gossiped endpoint table again. */
  announce(): void {
    for (const container of this.on.states.values()) {
      if (container.serviceState !== 'active') continue;
      this.eachRecord(container, (network, id, record) =>
        this.on.tables?.create('endpoint_table', network.id, id, record),
      );
    }
  }

  private eachRecord(
    container: ContainerState,
    use: (network: NetworkRecord, id: string, record: EndpointRecord) => void,
  ): void {
    for (const { networkId, endpoint, aliases } of container.attachments.values()) {
      const network = this.on.networkById(networkId);
      if (!network?.overlay || !endpoint) continue;
      use(network, endpoint.id, recordOf(container, network, endpoint, aliases ?? []));
    }
  }

  /** Adds a standalone container on an attachable network, which gets DNS names only. */
  addPlain(network: NetworkRecord, endpoint: EndpointState, container: ContainerState): void {
    const attachment = container.attachments.get(network.name);
    const record = recordOf(container, network, endpoint, attachment?.aliases ?? []);
    this.on.tables?.create('endpoint_table', network.id, endpoint.id, record);
    this.add(network, endpoint.id, record);
  }

  removePlain(network: NetworkRecord, endpoint: EndpointState): void {
    const record = this.named.get(`${network.id}/${endpoint.id}`)?.record;
    this.on.tables?.remove('endpoint_table', network.id, endpoint.id);
    if (record) this.remove(network, endpoint.id, record, true);
  }

  /** Handles an endpoint record that another node has created, updated or deleted. */
  onEndpoint(event: TableEvent): void {
    const network = this.on.networkById(event.networkId);
    if (!network?.overlay) return;
    const record = event.value as EndpointRecord;
    if (event.op === 'delete') this.remove(network, event.key, record, true);
    else if (record.serviceDisabled) this.remove(network, event.key, record, false);
    else this.add(network, event.key, record);
  }

  // --- adding and removing load balancer backends
  private add(network: NetworkRecord, id: string, record: EndpointRecord): void {
    this.addNames(network, id, record);
    const { serviceId, virtualIp, ingressPorts } = record;
    if (serviceId === '' || (virtualIp === '' && ingressPorts.length === 0)) return;
    if (virtualIp === '' && !network.ingress) return;
    const key = balancerKey(network, record);
    let balancer = this.balancers.get(key);
    if (!balancer) {
      const mark = this.nextMark++;
      balancer = {
        networkId: network.id,
        serviceName: record.serviceName,
        mark,
        virtualIp,
        ports: network.ingress ? ingressPorts : [],
        service: new IpvsService(mark, record.serviceName),
        backends: new Map(),
        programmed: false,
      };
      this.balancers.set(key, balancer);
    }
    balancer.backends.set(id, record.endpointIp);
    balancer.service.set(record.endpointIp, 1);
    this.program(network, balancer);
  }

  private remove(network: NetworkRecord, id: string, record: EndpointRecord, full: boolean): void {
    this.removeNames(network, id, full);
    const key = balancerKey(network, record);
    const balancer = this.balancers.get(key);
    if (!balancer?.backends.has(id)) return;
    if (!full) {
      balancer.service.set(record.endpointIp, 0);
      return;
    }
    balancer.backends.delete(id);
    balancer.service.remove(record.endpointIp);
    if (balancer.backends.size > 0) return;
    this.unprogram(network, balancer);
    this.balancers.delete(key);
  }

  // --- DNS
  private addNames(network: NetworkRecord, id: string, record: EndpointRecord): void {
    const key = `${network.id}/${id}`;
    const known = this.named.get(key);
    if (known && !known.withdrawn) return;
    this.named.set(key, { record, withdrawn: false });
    const { names } = network;
    const { endpointIp, name, virtualIp } = record;
    names.add(name, endpointIp);
    names.setReverse(endpointIp, name);
    for (const alias of record.taskAliases) names.add(alias, endpointIp);
    for (const alias of serviceNamesOf(record)) {
      names.add(`tasks.${alias}`, endpointIp);
      if (virtualIp === '') names.add(alias, endpointIp);
      else if (!known) this.holdName(network, alias, virtualIp);
    }
  }

  /**
   * Removes a task's DNS names. A stopping task loses its own names immediately, but the service's name stays
   * until the task's endpoint is removed.
   */
  private removeNames(network: NetworkRecord, id: string, full: boolean): void {
    const key = `${network.id}/${id}`;
    const known = this.named.get(key);
    if (!known) return;
    const { record, withdrawn } = known;
    const { virtualIp } = record;
    if (!withdrawn) this.withdrawTask(network, record);
    if (!full) {
      this.named.set(key, { record, withdrawn: true });
      return;
    }
    this.named.delete(key);
    if (virtualIp === '') return;
    for (const alias of serviceNamesOf(record)) this.releaseName(network, alias, virtualIp);
  }

  private withdrawTask({ names }: NetworkRecord, record: EndpointRecord): void {
    const { endpointIp, name, virtualIp } = record;
    names.remove(name, endpointIp);
    names.clearReverse(endpointIp);
    for (const alias of record.taskAliases) names.remove(alias, endpointIp);
    for (const alias of serviceNamesOf(record)) {
      names.remove(`tasks.${alias}`, endpointIp);
      if (virtualIp === '') names.remove(alias, endpointIp);
    }
  }

  private holdName({ id, names }: NetworkRecord, alias: string, address: string): void {
    const key = `${id}/${alias}/${address}`;
    const users = this.serviceNames.get(key) ?? 0;
    this.serviceNames.set(key, users + 1);
    if (users === 0) names.add(alias, address);
  }

  private releaseName({ id, names }: NetworkRecord, alias: string, address: string): void {
    const key = `${id}/${alias}/${address}`;
    const users = (this.serviceNames.get(key) ?? 1) - 1;
    if (users > 0) {
      this.serviceNames.set(key, users);
      return;
    }
    this.serviceNames.delete(key);
    names.remove(alias, address);
  }

  /** Services on a network by name, with their tasks on all nodes (libnetwork `agent.go` Services). */
  views(network: NetworkRecord): Record<string, unknown> {
    const views: Record<string, { Tasks: unknown[] } & Record<string, unknown>> = {};
    const prefix = `${network.id}/`;
    for (const [key, { record }] of this.named) {
      if (!key.startsWith(prefix)) continue;
      const id = key.slice(prefix.length);
      const { serviceName, virtualIp, ingressPorts, name, endpointIp } = record;
      const view = (views[serviceName] ??= {
        VIP: virtualIp === '' ? '<nil>' : virtualIp,
        Ports: network.ingress
          ? ingressPorts.map((p) => `Target: ${p.TargetPort}, Publish: ${p.PublishedPort}`)
          : [],
        LocalLBIndex: this.balancers.get(balancerKey(network, record))?.mark ?? 0,
        Tasks: [],
      });
      const host = network.overlay?.peers.get(id)?.vtep ?? this.on.address;
      const Info = { 'Host IP': host };
      view.Tasks.push({ Name: name, EndpointID: id, EndpointIP: endpointIp, Info });
    }
    return views;
  }

  // --- IPVS and the routing mesh
  /** Programs the known services into the network's load balancer once it is ready. */
  programNetwork(network: NetworkRecord): void {
    for (const balancer of this.balancers.values())
      if (balancer.networkId === network.id) this.program(network, balancer);
  }

  private program(network: NetworkRecord, balancer: Balancer): void {
    const ns = this.sandboxOf(network);
    if (!ns || balancer.programmed) return;
    balancer.programmed = true;
    const { mark, virtualIp } = balancer;
    ns.ipvs.set(mark, balancer.service);
    if (virtualIp !== '') {
      ns.named('eth0')?.addresses.push(`${virtualIp}/32`);
      ns.markRules.push({ kind: 'address', address: virtualIp, mark });
    }
    for (const port of balancer.ports) {
      if (port.Protocol === 'sctp') continue;
      const protocol = port.Protocol ?? 'tcp';
      const published = port.PublishedPort ?? 0;
      ns.markRules.unshift({ kind: 'port', protocol, port: published, mark });
      this.openPort(protocol, published);
    }
  }

  private unprogram(network: NetworkRecord, balancer: Balancer): void {
    const ns = this.sandboxOf(network);
    if (!ns || !balancer.programmed) return;
    balancer.programmed = false;
    ns.ipvs.delete(balancer.mark);
    ns.markRules = ns.markRules.filter((rule) => rule.mark !== balancer.mark);
    const device = ns.named('eth0');
    if (device)
      device.addresses = device.addresses.filter((one) => one !== `${balancer.virtualIp}/32`);
    for (const port of balancer.ports)
      if (port.Protocol !== 'sctp') this.closePort(port.Protocol ?? 'tcp', port.PublishedPort ?? 0);
  }

  private sandboxOf(network: NetworkRecord): NetNamespace | undefined {
    return this.on.stack.namespaceOf(network.overlay?.balancerNamespaceId ?? 0);
  }

  /** Adds a DNAT rule for the port on this node, and a dockerd socket that reserves the port. */
  private openPort(protocol: 'tcp' | 'udp', port: number): void {
    const key = `${protocol}/${port}`;
    const open = this.openPorts.get(key);
    if (open) {
      open.users++;
      return;
    }
    const { stack } = this.on;
    const owner = { pid: 0, program: 'dockerd' };
    // The DNAT rule is IPv4 only, so an IPv6 client reaches this socket, which never responds.
    const at = { address: '::', port };
    const socket = attempt(() => stack.listenFor(stack.host, at, protocol, owner, undefined));
    const listener = socket instanceof SysError ? undefined : socket;
    this.openPorts.set(key, { listener, users: 1 });
    const to = this.on.overlays.ingressGatewayAddress ?? '';
    stack.host.dockerNatRules.unshift({ kind: 'ingress', protocol, port, to });
    // Unlike its other chains, Docker recreates DOCKER-INGRESS whenever it publishes a port.
    for (const table of [stack.host.natTable, stack.host.filterTable])
      table?.restoreDockerRules(/(-N|-j) DOCKER-INGRESS|INGRESS -j RETURN/);
  }

  private closePort(protocol: 'tcp' | 'udp', port: number): void {
    const key = `${protocol}/${port}`;
    const open = this.openPorts.get(key);
    if (!open || --open.users > 0) return;
    this.openPorts.delete(key);
    open.listener?.close();
    const { host } = this.on.stack;
    host.dockerNatRules = host.dockerNatRules.filter(
      (rule) => rule.kind !== 'ingress' || rule.protocol !== protocol || rule.port !== port,
    );
  }

  /** Called when the network is removed from this node. */
  dropNetwork(network: NetworkRecord): void {
    for (const [key, balancer] of this.balancers) {
      if (balancer.networkId !== network.id) continue;
      this.unprogram(network, balancer);
      this.balancers.delete(key);
    }
    const prefix = `${network.id}/`;
    for (const key of Array.from(this.named.keys()))
      if (key.startsWith(prefix)) this.named.delete(key);
    for (const key of Array.from(this.serviceNames.keys()))
      if (key.startsWith(prefix)) this.serviceNames.delete(key);
  }
}

function serviceNamesOf({ serviceId, serviceName, aliases }: EndpointRecord): readonly string[] {
  return serviceId === '' ? [] : [serviceName, ...aliases];
}

/** Key for a service and its set of ports on one network (libnetwork `serviceKey`). */
function balancerKey(network: NetworkRecord, record: EndpointRecord): string {
  const ports = record.ingressPorts
    .map((port) => `${port.Protocol ?? 'tcp'}:${port.PublishedPort ?? 0}:${port.TargetPort ?? 0}`)
    .join(',');
  return `${network.id}/${record.serviceId}/${ports}`;
}

function recordOf(
  container: ContainerState,
  network: NetworkRecord,
  endpoint: EndpointState,
  taskAliases: readonly string[],
): EndpointRecord {
  const { service, containerId } = container.config;
  return {
    name: container.name,
    serviceName: service?.serviceName ?? '',
    serviceId: service?.serviceId ?? '',
    virtualIp: (service?.virtualIps[network.id] ?? '').split('/')[0]!,
    endpointIp: endpoint.address,
    ingressPorts: service?.ingressPorts ?? [],
    aliases: service?.aliases[network.id] ?? [],
    taskAliases,
    serviceDisabled: false,
    container: containerId,
  };
}
