/**
 * The network allocator. It assigns subnets to networks, virtual IPs and ports to services, and addresses to
 * nodes and tasks, and moves tasks from New to Pending (swarmkit `manager/allocator/{allocator,network}.go`).
 * swarmkit allocates first and merges the result into the stored object afterward; this allocator does both
 * in one store transaction. After each commit, it handles networks, then services, nodes and tasks.
 */
import { SECOND_US } from '../../../lib/base/index.ts';
import { recordEvidence, type NetworkAttachment } from '../../../api/index.ts';
import type { LeaderComponent, ManagerContext } from '../leader.ts';
import { PENDING, RUNNING, stateRank } from '../orchestrator/task-state.ts';
import { OwnedBatch, type BatchWriter } from '../orchestrator/writing.ts';
import type {
  StoredNetwork,
  StoredNode,
  StoredService,
  StoredTask,
  StoreEvent,
  StoreListener,
  WriteView,
} from '../store/index.ts';
import { DEFAULT_POOLS } from './address-pools.ts';
import { hasAllocation, isIngressNetwork, isOverlay, NetworkState } from './network-state.ts';
import { hostPortsNeedUpdate, isIngress } from './published-ports.ts';
import { hasEndpoint, ServiceEndpoints } from './service-endpoints.ts';
import { taskNetworks } from './task-networks.ts';

const TASK_FAILURE = 'task allocation failure';

/**
 * How long to wait before retrying failed allocations. The retry runs on the next store commit after that
 * (swarmkit's `retryInterval`).
 */
const RETRY_INTERVAL_US = 300 * SECOND_US;
const ALLOCATED_MESSAGE = 'pending task scheduling';

interface Item {
  readonly kind: 'network' | 'service' | 'node' | 'task';
  readonly id: string;
}

export class Allocator implements LeaderComponent, StoreListener, BatchWriter {
  private readonly context: ManagerContext;
  readonly name = 'allocator';
  private networks = new NetworkState(DEFAULT_POOLS);
  private endpoints = new ServiceEndpoints(this.networks);
  /** IDs of the tasks that have IP addresses allocated. */
  private readonly tasks = new Set<string>();
  /** The networks in which each node holds an address. */
  private readonly nodes = new Map<string, Set<string>>();
  private ingressId: string | undefined;
  /**
   * `todo` holds the objects that still need allocation after a commit, and `unallocated` those whose
   * allocation failed.
   */
  private readonly todo: Readonly<Record<Item['kind'], Set<string>>> = newSets();
  private readonly unallocated: Readonly<Record<Item['kind'], Set<string>>> = newSets();
  private lastRetry = 0;
  private somethingFreed = false;
  private queued = false;

  constructor(context: ManagerContext) {
    this.context = context;
  }

  start(): void {
    const { store, runtime } = this.context;
    const cluster = store.all('cluster')[0];
    if (cluster && cluster.DefaultAddrPool.length > 0)
      this.networks = new NetworkState({
        pools: cluster.DefaultAddrPool,
        subnetBits: cluster.SubnetSize || DEFAULT_POOLS.subnetBits,
      });
    this.endpoints = new ServiceEndpoints(this.networks);
    this.lastRetry = runtime.now;
    store.listen(this);
    this.queued = true;
    store.batch(new OwnedBatch('addresses allocated', this, 'init', undefined));
  }

  stop(): void {
    this.context.store.unlisten(this);
  }

  onStoreEvents(events: readonly StoreEvent[]): void {
    for (const event of events) {
      if (event.table === 'task') this.onTask(event.object, event.op === 'remove');
      else if (event.table === 'network') this.onNetwork(event);
      else if (event.table === 'service') {
        if (event.op === 'remove') this.freeService(event.object);
        else this.todo.service.add(event.object.ID);
      } else if (event.table === 'node') {
        if (event.op === 'remove') this.freeNode(event.object);
        else this.todo.node.add(event.object.ID);
      }
    }
    if (!this.queued) this.queueWork();
  }

  // --- batched writes to the store (`BatchWriter`)
  planBatch(tag: string, tx: WriteView): readonly unknown[] {
    this.queued = false;
    if (tag === 'init') this.restore(tx);
    const items: Item[] = [];
    for (const kind of ['network', 'service', 'node', 'task'] as const) {
      const ids = this.todo[kind];
      for (const id of ids) items.push({ kind, id });
      ids.clear();
    }
    return items;
  }

  writeItem(_tag: string, tx: WriteView, item: unknown): void {
    const { kind, id } = item as Item;
    const done =
      kind === 'network'
        ? this.allocateNetwork(tx, id)
        : kind === 'service'
          ? this.allocateService(tx, id)
          : kind === 'node'
            ? this.allocateNode(tx, id)
            : this.allocateTask(tx, id);
    if (done) this.unallocated[kind].delete(id);
    else this.unallocated[kind].add(id);
  }

  batchWritten(): void {
    if (!this.queued) this.queueWork();
  }

  // --- handling of store events
  private queueWork(): void {
    const { runtime, store } = this.context;
    if (this.somethingFreed || runtime.now - this.lastRetry > RETRY_INTERVAL_US) {
      this.somethingFreed = false;
      this.lastRetry = runtime.now;
      for (const kind of ['network', 'service', 'task'] as const)
        for (const id of this.unallocated[kind]) this.todo[kind].add(id);
    }
    if (Object.values(this.todo).every((ids) => ids.size === 0)) return;
    this.queued = true;
    store.batch(new OwnedBatch('addresses allocated', this, 'allocate', undefined));
  }

  private onNetwork(event: Extract<StoreEvent, { table: 'network' }>): void {
    const network = event.object;
    if (event.op === 'create') this.todo.network.add(network.ID);
    if (event.op !== 'remove') return;
    if (this.ingressId === network.ID) this.ingressId = undefined;
    for (const [nodeId, held] of this.nodes) if (held.has(network.ID)) this.todo.node.add(nodeId);
    this.networks.free(network.ID);
    this.somethingFreed = true;
    this.unallocated.network.delete(network.ID);
  }

  private onTask(task: StoredTask, removed: boolean): void {
    const rank = stateRank(task.Status.State);
    const nodeId = task.NodeID ?? '';
    if (removed || rank > RUNNING) {
      if (this.tasks.delete(task.ID)) {
        for (const { Network, Addresses } of task.NetworksAttachments ?? [])
          for (const address of Addresses ?? []) this.networks.releaseAddress(Network.ID, address);
        this.somethingFreed = true;
      }
      // Recheck the task's node, because this may have been the last task there that needed one of its
      // overlay networks.
      if (nodeId !== '' && overlays(task).some((id) => id !== this.ingressId))
        this.todo.node.add(nodeId);
      this.todo.task.delete(task.ID);
      this.unallocated.task.delete(task.ID);
      return;
    }
    const held = this.nodes.get(nodeId);
    if (nodeId !== '' && overlays(task).some((id) => !held?.has(id))) this.todo.node.add(nodeId);
    if (rank < PENDING) this.todo.task.add(task.ID);
  }

  private freeService(service: StoredService): void {
    this.endpoints.free(service);
    this.somethingFreed = true;
    this.todo.service.delete(service.ID);
    this.unallocated.service.delete(service.ID);
  }

  private freeNode(node: StoredNode): void {
    for (const { NetworkID, Addresses } of node.Attachments ?? [])
      for (const address of Addresses) this.networks.releaseAddress(NetworkID, address);
    this.nodes.delete(node.ID);
    this.todo.node.delete(node.ID);
    this.somethingFreed = true;
  }

  // --- restoring allocations at startup
  /** Reserves everything that the store records as allocated, and queues the remaining objects for allocation. */
  private restore(tx: WriteView): void {
    const ingress = tx.all('network').find(isIngressNetwork);
    this.ingressId = ingress?.ID;
    if (ingress) this.todo.network.add(ingress.ID);
    for (const network of tx.all('network'))
      if (hasAllocation(network)) this.networks.allocate(network);
      else this.todo.network.add(network.ID);
    for (const node of tx.all('node')) {
      for (const { NetworkID, Addresses } of node.Attachments ?? [])
        if (Addresses[0] && this.networks.takeAddress(NetworkID, Addresses[0]) !== undefined)
          this.heldBy(node.ID).add(NetworkID);
      this.todo.node.add(node.ID);
    }
    for (const service of tx.all('service')) {
      this.endpoints.takeAgain(service);
      if (!this.endpoints.isAllocated(service, true)) this.todo.service.add(service.ID);
    }
    for (const task of tx.all('task')) {
      if (stateRank(task.Status.State) > RUNNING) continue;
      if (stateRank(task.Status.State) < PENDING) {
        this.todo.task.add(task.ID);
        continue;
      }
      for (const { Network, Addresses } of task.NetworksAttachments ?? [])
        if (Addresses?.[0]) {
          this.networks.takeAddress(Network.ID, Addresses[0]);
          this.tasks.add(task.ID);
        }
    }
  }

  // --- allocation; each method returns false if the allocation has to be retried, and true otherwise
  private allocateNetwork(tx: WriteView, id: string): boolean {
    const network = tx.get('network', id);
    if (!network || this.networks.isAllocated(id)) return true;
    if (isIngressNetwork(network)) {
      if (this.ingressId !== undefined && this.ingressId !== id) return true;
      this.ingressId = id;
    }
    const made = this.networks.allocate(network);
    if ('error' in made) return this.failed(`Failed allocation for network ${id}`, made.error);
    tx.update('network', made.network);
    if (id === this.ingressId) for (const node of tx.all('node')) this.todo.node.add(node.ID);
    return true;
  }

  private allocateService(tx: WriteView, id: string): boolean {
    const service = tx.get('service', id);
    if (!service) return true;
    if (this.endpoints.isAllocated(service)) {
      const wanted = service.Spec.EndpointSpec?.Ports ?? [];
      const current = service.Endpoint?.Ports ?? [];
      if (!hostPortsNeedUpdate(wanted, current)) return true;
      const ports = [...current.filter(isIngress), ...wanted.filter((port) => !isIngress(port))];
      const Endpoint = { ...service.Endpoint, Spec: service.Spec.EndpointSpec!, Ports: ports };
      tx.update('service', { ...service, Endpoint });
      return true;
    }
    const made = this.endpoints.allocate(service, this.ingressId);
    if ('error' in made) return this.failed(`Failed allocation for service ${id}`, made.error);
    tx.update('service', { ...service, Endpoint: made.endpoint });
    return true;
  }

  /** Allocates one address for a node on each overlay network that its tasks use, and always one on ingress. */
  private allocateNode(tx: WriteView, id: string): boolean {
    const node = tx.get('node', id);
    if (!node) return true;
    const wanted = new Set<string>();
    for (const task of tx.tasksOfNode(id))
      if (stateRank(task.Status.State) <= RUNNING)
        for (const network of overlays(task)) wanted.add(network);
    if (this.ingressId !== undefined) wanted.add(this.ingressId);
    const held = this.heldBy(id);
    const attachments = (node.Attachments ?? []).filter((attachment) => {
      if (wanted.has(attachment.NetworkID) && held.has(attachment.NetworkID)) return true;
      for (const address of attachment.Addresses)
        this.networks.releaseAddress(attachment.NetworkID, address);
      held.delete(attachment.NetworkID);
      this.somethingFreed = true;
      return false;
    });
    const before = attachments.length;
    for (const network of wanted) {
      if (held.has(network)) continue;
      const address = this.networks.takeAddress(network, '');
      if (address === undefined) {
        this.failed(
          `Failed to allocate network resources for node ${id}`,
          'could not find an available IP',
        );
        continue;
      }
      held.add(network);
      attachments.push({ NetworkID: network, Addresses: [address] });
    }
    if (attachments.length !== before || before !== (node.Attachments?.length ?? 0))
      tx.update('node', { ...node, Attachments: attachments });
    return true;
  }

  private allocateTask(tx: WriteView, id: string): boolean {
    const task = tx.get('task', id);
    if (!task || stateRank(task.Status.State) >= PENDING) return true;
    const service = task.ServiceID ? tx.get('service', task.ServiceID) : undefined;
    if (task.ServiceID && !service) return true;
    if (service && !this.endpoints.isAllocated(service))
      return this.failed(
        TASK_FAILURE,
        `service ${service.ID} to which task ${id} belongs has pending allocations`,
      );
    const networks = taskNetworks(tx, task, service, this.ingressId);
    const pending = networks.find(({ Network }) => !this.networks.isAllocated(Network.ID));
    if (pending)
      return this.failed(
        TASK_FAILURE,
        `network ${pending.Network.ID} attached to task ${id} not allocated yet`,
      );
    const attachments = this.takeTaskAddresses(id, networks);
    if (!attachments) return false;
    this.tasks.add(id);
    tx.update('task', {
      ...task,
      ...(service && hasEndpoint(service) ? { Endpoint: service.Endpoint } : {}),
      ...(attachments.length > 0 ? { NetworksAttachments: attachments } : {}),
      Status: {
        ...task.Status,
        State: 'pending',
        Message: ALLOCATED_MESSAGE,
        Timestamp: this.context.clock.timestamp(),
      },
    });
    if (task.NodeID && attachments.length > 0) this.todo.node.add(task.NodeID);
    return true;
  }

  private failed(message: string, error: string): false {
    this.context.runtime.log('error', message, { error, module: 'node' });
    return false;
  }

  private takeTaskAddresses(
    taskId: string,
    networks: readonly NetworkAttachment[],
  ): NetworkAttachment[] | undefined {
    const taken: NetworkAttachment[] = [];
    for (const attachment of networks) {
      const { Network, Addresses } = attachment;
      if (this.networks.isNodeLocal(Network.ID)) {
        taken.push(attachment);
        continue;
      }
      const address = this.networks.takeAddress(Network.ID, Addresses?.[0] ?? '');
      if (address === undefined) {
        for (const { Network: other, Addresses: held } of taken)
          for (const release of held ?? []) this.networks.releaseAddress(other.ID, release);
        recordEvidence(this.context.runtime, { kind: 'subnet-full', networkId: Network.ID });
        this.failed(
          TASK_FAILURE,
          `failed to allocate network IP for task ${taskId} network ${Network.ID}: could not find an available IP`,
        );
        return undefined;
      }
      taken.push({ ...attachment, Addresses: [address] });
    }
    return taken;
  }

  private heldBy(nodeId: string): Set<string> {
    let held = this.nodes.get(nodeId);
    if (!held) this.nodes.set(nodeId, (held = new Set()));
    return held;
  }
}

function newSets(): Record<Item['kind'], Set<string>> {
  return { network: new Set(), service: new Set(), node: new Set(), task: new Set() };
}

/** Overlay networks that the task is attached to. */
function overlays(task: StoredTask): string[] {
  return (task.NetworksAttachments ?? [])
    .filter(({ Network }) => isOverlay(Network as StoredNetwork))
    .map(({ Network }) => Network.ID);
}
