/**
 * Invariants of tasks and their resources. At all times: no task runs on two nodes, and the leader never sees
 * two running tasks in one slot. After all faults are repaired: services are in their desired state, the
 * allocated addresses and ports are exactly those in use, and once all services are removed nothing of them
 * remains on any node.
 */
import type { InlineCluster } from '../../../src/host/inline/index.ts';
import {
  leaderOf,
  systemOf,
  taskContainersOf,
  workerOf,
  type AllocatorInside,
  type ManagerInside,
  type WorkerInside,
} from '../../../src/testing/fuzz/cluster/inside.ts';
import { Violation } from './violation.ts';

const STATES = ['new', 'pending', 'assigned', 'accepted', 'preparing', 'ready', 'starting'];
const isLive = (state: string) => STATES.includes(state) || state === 'running';

/** Counts of one node's processes, namespaces and containers, for detecting leftovers. */
interface Footprint {
  readonly processes: number;
  readonly namespaces: number;
  readonly containers: number;
}

export class SwarmProperties {
  private readonly cluster: InlineCluster;
  private readonly workers = new Map<string, WorkerInside | undefined>();
  private readonly forgotten = new Set<string>();

  constructor(cluster: InlineCluster) {
    this.cluster = cluster;
  }

  /**
   * Notes the tasks whose removal was cut short by their daemon's end. Real Docker forgets those too, and keeps
   * their stopped containers (swarmkit `agent/worker.go`, Init).
   */
  noteForgotten(): void {
    for (const node of this.cluster.nodes) {
      const was = this.workers.get(node);
      const is = workerOf(this.cluster, node);
      if (was && was !== is) for (const task of was.closing.keys()) this.forgotten.add(task);
      this.workers.set(node, is);
    }
  }

  // --- properties that must hold at all times

  noTaskTwice(): void {
    const where = new Map<string, string>();
    for (const node of this.cluster.nodes) {
      for (const { task, isRunning } of taskContainersOf(this.cluster, node)) {
        if (!isRunning) continue;
        const other = where.get(task);
        if (other !== undefined && other !== node)
          throw new Violation('no task twice', `task ${task} runs on ${other} and on ${node}`);
        where.set(task, node);
      }
    }
    const leader = leaderOf(this.cluster);
    if (leader) noSlotTwice(leader);
  }

  // --- properties that must hold once all faults are repaired

  /** Describes what is missing, or returns undefined if every service is in its desired state. */
  missing(): string | undefined {
    const leader = leaderOf(this.cluster);
    if (!leader) return 'no leader';
    const { store } = leader;
    for (const node of store.all('node'))
      if (node.Status.State !== 'ready') return `node ${node.Description.Hostname} is not ready`;
    for (const service of store.all('service')) {
      // Skip a service whose network was removed while the service was being created (between the name lookup
      // and the store write). Its tasks stay in state New forever.
      const { Networks = [] } = service.Spec.TaskTemplate;
      if (!Networks.every(({ Target }) => store.get('network', Target ?? ''))) continue;
      const tasks = store.tasksOfService(service.ID).filter((t) => t.DesiredState === 'running');
      const running = tasks.filter(({ Status }) => Status.State === 'running');
      const nodes = store.all('node').filter(({ Spec }) => Spec.Availability !== 'drain');
      const onNodes = new Set(running.map(({ NodeID }) => NodeID));
      const { Replicated } = service.Spec.Mode;
      // A paused node keeps its global task but gets no new one.
      const wanted = Replicated
        ? Replicated.Replicas
        : nodes.filter((n) => n.Spec.Availability === 'active' || onNodes.has(n.ID)).length;
      const name = service.Spec.Name;
      if (running.length !== wanted || tasks.length !== wanted)
        return `${name} has ${running.length} of ${wanted} (${tasks.length} wanted by tasks)`;
      for (const { Spec } of running)
        if (Spec.ContainerSpec?.Image !== service.Spec.TaskTemplate.ContainerSpec?.Image)
          return `${name} runs an old image`;
    }
    return this.enginesDisagree(leader);
  }

  /** Nodes must run containers for exactly the tasks that the store lists as running. */
  private enginesDisagree(leader: ManagerInside): string | undefined {
    const wanted = new Map<string, string>();
    for (const task of leader.store.all('task'))
      if (task.Status.State === 'running' && task.DesiredState === 'running')
        wanted.set(task.ID, task.NodeID ?? '');
    for (const node of this.cluster.nodes)
      for (const { task, isRunning } of taskContainersOf(this.cluster, node)) {
        if (!isRunning) continue;
        if (!wanted.delete(task)) return `${node} runs ${task}, which is not a desired task`;
      }
    const [lost] = wanted;
    return lost ? `task ${lost[0]} is not running on any node` : undefined;
  }

  /** Checks that no address or port is used twice, and that allocations match actual use. */
  checkBooks(): void {
    const leader = leaderOf(this.cluster);
    if (!leader) return;
    const used = addressesInUse(leader);
    for (const [network, owners] of used)
      for (const [address, list] of owners)
        if (list.length > 1)
          throw new Violation('addresses', `${address} of ${network} is ${list.join(' and ')}'s`);
    const allocator = leader.parts.find(({ name }) => name === 'allocator') as AllocatorInside;
    for (const [id, { endpoints, nodeLocal }] of allocator.networks.networks) {
      if (nodeLocal) continue;
      const owners = used.get(id) ?? new Map<string, string[]>();
      for (const address of endpoints.keys())
        if (!owners.has(address))
          throw new Violation('addresses', `${address} of ${id} is allocated but unused`);
      for (const [address, [owner]] of owners)
        if (!endpoints.has(address))
          throw new Violation(
            'addresses',
            `${address} of ${id} is used by ${owner} but not allocated`,
          );
    }
    checkPorts(leader, allocator);
  }

  footprint(node: string): Footprint {
    const system = systemOf(this.cluster, node)!;
    return {
      processes: system.kernel.namespaces.pid.processes.size,
      namespaces: system.stack.namespaces.size,
      containers: taskContainersOf(this.cluster, node).filter(
        ({ task, isRunning }) => isRunning || !this.forgotten.has(task),
      ).length,
    };
  }

  /**
   * Describes anything that removed services left behind, or returns undefined if the nodes are as they were
   * before the first service was created.
   */
  remains(before: ReadonlyMap<string, Footprint>): string | undefined {
    const leader = leaderOf(this.cluster);
    if (!leader) return 'no leader';
    const tasks = leader.store.count('task');
    if (tasks > 0) return `${tasks} tasks are left`;
    for (const [node, was] of before) {
      const is = this.footprint(node);
      for (const what of ['containers', 'processes', 'namespaces'] as const)
        if (is[what] > was[what]) return `${node} has ${is[what]} ${what}, ${was[what]} before`;
    }
    return undefined;
  }
}

function noSlotTwice({ store }: ManagerInside): void {
  for (const service of store.all('service')) {
    if (service.Spec.UpdateConfig?.Order === 'start-first') continue;
    const slots = new Map<string, string>();
    for (const task of store.tasksOfService(service.ID)) {
      if (task.DesiredState !== 'running' || task.Status.State !== 'running') continue;
      const slot = service.Spec.Mode.Global ? (task.NodeID ?? '') : `${task.Slot}`;
      const other = slots.get(slot);
      if (other !== undefined)
        throw new Violation(
          'no task twice',
          `${service.Spec.Name}.${slot} is ${other} and ${task.ID} for the leader`,
        );
      slots.set(slot, task.ID);
    }
  }
}

/** Maps each network to its IP addresses in use, and each address to the objects that hold it. */
function addressesInUse({ store }: ManagerInside): Map<string, Map<string, string[]>> {
  const used = new Map<string, Map<string, string[]>>();
  const note = (network: string, address: string, owner: string) => {
    let owners = used.get(network);
    if (!owners) used.set(network, (owners = new Map<string, string[]>()));
    owners.set(address, [...(owners.get(address) ?? []), owner]);
  };
  for (const task of store.all('task')) {
    if (!isLive(task.Status.State)) continue;
    for (const { Network, Addresses } of task.NetworksAttachments ?? [])
      for (const address of Addresses ?? []) note(Network.ID, address, `task ${task.ID}`);
  }
  for (const node of store.all('node'))
    for (const { NetworkID, Addresses } of node.Attachments ?? [])
      for (const address of Addresses) note(NetworkID, address, `node ${node.ID}`);
  for (const service of store.all('service'))
    for (const { NetworkID, Addr } of service.Endpoint.VirtualIPs ?? [])
      if (Addr && NetworkID) note(NetworkID, Addr, `service ${service.Spec.Name}`);
  return used;
}

function checkPorts({ store }: ManagerInside, allocator: AllocatorInside): void {
  const owners = new Map<string, string>();
  for (const service of store.all('service'))
    for (const { Protocol, PublishedPort, PublishMode } of service.Endpoint.Ports ?? []) {
      if (!PublishedPort || (PublishMode ?? 'ingress') !== 'ingress') continue;
      const port = `${Protocol ?? 'tcp'}/${PublishedPort}`;
      const name = service.Spec.Name ?? '';
      if (owners.has(port))
        throw new Violation('ports', `${port} is ${owners.get(port)}'s and ${name}'s`);
      owners.set(port, name);
    }
  for (const [protocol, { master }] of Object.entries(allocator.endpoints.ports.spaces))
    for (const port of master.used)
      if (!owners.has(`${protocol}/${port}`))
        throw new Violation('ports', `${protocol}/${port} is allocated but unused`);
}
