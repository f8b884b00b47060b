/**
 * The swarm side of /networks on one node (moby `daemon/cluster/networks.go`). Overlay networks live in the
 * cluster's store, so create and remove requests go to the leader.
 */
import {
  decodePath,
  type ApiCall,
  type ApiError,
  type IpamConfig,
  type Labels,
  type Network,
  type NetworkSpec,
} from '../../api/index.ts';
import { decodeFirstJson, isJsonFailure } from '../../lib/go-compat/index.ts';
import type { Completion, RemovalEnd, SwarmNetworks } from '../../docker/engine/index.ts';
import {
  toApiError,
  type Failure,
  type RpcReply,
  type SwarmNode,
} from '../../cluster/swarm/index.ts';
import type { ContainerAttachments } from './attachments.ts';

/**
 * Whether this swarm network only represents a node-local network (bridge, host). Such networks are never
 * listed.
 */
export function isStandIn({ Spec }: Network): boolean {
  return Spec.Labels['com.docker.swarm.predefined'] !== undefined;
}

interface CreateBody {
  readonly Name?: string;
  readonly Driver?: string;
  readonly EnableIPv6?: boolean;
  readonly Internal?: boolean;
  readonly Attachable?: boolean;
  readonly Ingress?: boolean;
  readonly Options?: Labels | null;
  readonly Labels?: Labels | null;
  readonly Scope?: string;
  readonly IPAM?: {
    readonly Driver?: string;
    readonly Options?: Labels | null;
    readonly Config?: readonly IpamConfig[];
  } | null;
}

/** Responds to a request to create or remove a swarm network once the leader has replied. */
class NetworkReply implements RpcReply {
  private readonly call: ApiCall;
  private readonly isCreate: boolean;

  constructor(call: ApiCall, isCreate: boolean) {
    this.call = call;
    this.isCreate = isCreate;
  }

  answered(value: unknown): void {
    if (!this.isCreate) return this.call.empty(204);
    const { ID } = value as { readonly ID: string };
    this.call.json(201, { Id: ID, Warning: '' });
  }

  failed(error: Failure): void {
    this.call.fail(toApiError(error));
  }
}

export class ClusterNetworks implements SwarmNetworks {
  private readonly swarm: SwarmNode;
  private readonly attachments: ContainerAttachments;

  constructor(swarm: SwarmNode, attachments: ContainerAttachments) {
    this.swarm = swarm;
    this.attachments = attachments;
  }

  role(): 'inactive' | 'worker' | 'manager' {
    if (!this.swarm.managerRefusal()) return 'manager';
    return this.swarm.statusNow().LocalNodeState === 'active' ? 'worker' : 'inactive';
  }

  networks(): readonly Network[] {
    return this.stored().filter((network) => !isStandIn(network));
  }

  standIns(): readonly Network[] {
    return this.stored().filter(isStandIn);
  }

  addressesIn(networkId: string): readonly string[] {
    const store = this.swarm.life?.manager?.store;
    if (!store) return [];
    const attachments = [
      ...store.all('node').flatMap((node) => node.Attachments ?? []),
      ...store
        .all('task')
        .flatMap((task) => task.NetworksAttachments ?? [])
        .map(({ Network, Addresses }) => ({ NetworkID: Network.ID, Addresses })),
    ];
    const virtual = store.all('service').flatMap((service) => service.Endpoint?.VirtualIPs ?? []);
    return [
      ...attachments.flatMap((one) => (one.NetworkID === networkId ? (one.Addresses ?? []) : [])),
      ...virtual.flatMap((one) => (one.NetworkID === networkId ? (one.Addr ?? []) : [])),
    ];
  }

  private stored(): readonly Network[] {
    return this.swarm.life?.manager?.store.all('network') ?? [];
  }

  handle(call: ApiCall): void {
    if (call.method === 'POST') {
      // Like Go, decode the first value and ignore anything after it.
      const parsed = decodeFirstJson(call.bodyText());
      if (isJsonFailure(parsed)) return call.fail({ status: 400, message: parsed.message });
      const body = parsed.value as CreateBody;
      const request = { method: 'network.create', params: { spec: specOf(body) } };
      return this.swarm.controlCall(request, new NetworkReply(call, true));
    }
    const refusal = this.swarm.managerRefusal();
    if (refusal) return call.fail(refusal);
    const reference = decodePath(call.path.slice(call.path.lastIndexOf('/') + 1));
    const found = this.networks().find(
      ({ ID, Spec }) => ID === reference || Spec.Name === reference || ID.startsWith(reference),
    );
    const request = { method: 'network.remove', params: { id: found?.ID ?? reference } };
    this.swarm.controlCall(request, new NetworkReply(call, false));
  }

  notManager(): ApiError {
    return this.swarm.managerRefusal() ?? { status: 503, message: 'not a manager' };
  }

  attach(network: string, containerId: string, address: string, end: Completion): void {
    this.attachments.attach(network, containerId, address, end);
  }

  detach(taskId: string): void {
    this.attachments.detach(taskId);
  }

  removeUnused(networks: readonly Network[], end: RemovalEnd): void {
    new Removals(this.swarm, [...networks], end).next();
  }
}

/** Removes networks one at a time (moby `daemon/prune.go` clusterNetworksPrune). */
class Removals implements RpcReply {
  private readonly swarm: SwarmNode;
  private readonly left: Network[];
  private readonly end: RemovalEnd;
  private readonly names: string[] = [];

  constructor(swarm: SwarmNode, left: Network[], end: RemovalEnd) {
    this.swarm = swarm;
    this.left = left;
    this.end = end;
  }

  next(): void {
    const [network] = this.left;
    if (!network) return this.end.removed(this.names);
    this.swarm.controlCall({ method: 'network.remove', params: { id: network.ID } }, this);
  }

  answered(): void {
    this.names.push(this.left.shift()!.Spec.Name);
    this.next();
  }

  failed(): void {
    this.left.shift();
    this.next();
  }
}

/** Converts a create request to a swarm network spec, like moby's `convert.BasicNetworkCreateToGRPC`. */
function specOf(body: CreateBody): NetworkSpec {
  const { Driver, Options, IPAM } = body;
  const configs = IPAM?.Config ?? [];
  return {
    Name: body.Name ?? '',
    Labels: body.Labels ?? {},
    DriverConfiguration: {
      Name: Driver ?? 'overlay',
      ...(Options && Object.keys(Options).length > 0 ? { Options } : {}),
    },
    ...(body.EnableIPv6 ? { IPv6Enabled: true } : {}),
    ...(body.Internal ? { Internal: true } : {}),
    ...(body.Attachable ? { Attachable: true } : {}),
    ...(body.Ingress ? { Ingress: true } : {}),
    ...(IPAM
      ? {
          IPAMOptions: {
            Driver: { Name: IPAM.Driver ?? 'default' },
            ...(configs.length > 0 ? { Configs: [...configs] } : {}),
          },
        }
      : {}),
    Scope: 'swarm',
  };
}
