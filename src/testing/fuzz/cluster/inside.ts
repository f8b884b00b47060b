/**
 * The checkers' read-only access to node internals. This state has no public interface, because nothing in a
 * cluster may see it (the whole Raft log, the raw store, the allocator's records).
 */
import type { InlineCluster } from '../../../host/inline/index.ts';
import type { Entry, RaftNode } from '../../../cluster/raft/index.ts';
import type { Store } from '../../../cluster/swarm/index.ts';

const TASK_LABEL = 'com.docker.swarm.task.id';

export interface ConsensusInside {
  readonly raftId: string;
  readonly removedIds: ReadonlySet<string>;
  readonly node: RaftNode;
  /** The Raft log's disk write that is in progress, if any. */
  readonly saving: unknown;
}
export interface PoolInside {
  readonly ids: { readonly used: ReadonlySet<number> };
}
export interface AllocatorInside {
  readonly name: string;
  readonly networks: {
    readonly networks: ReadonlyMap<
      string,
      { readonly endpoints: ReadonlyMap<string, string>; readonly nodeLocal: boolean }
    >;
    readonly pools: { readonly pools: ReadonlyMap<string, PoolInside> };
  };
  readonly endpoints: {
    readonly ports: {
      readonly spaces: Readonly<
        Record<string, { readonly master: { readonly used: ReadonlySet<number> } }>
      >;
    };
  };
}
export interface ManagerInside {
  readonly nodeId: string;
  readonly consensus: ConsensusInside;
  readonly store: Store;
  readonly leading: boolean;
  readonly parts: readonly { readonly name: string }[];
}
export interface WorkerInside {
  /** The tasks that are no longer assigned, whose containers are being removed. */
  readonly closing: ReadonlyMap<string, unknown>;
}
interface LifeInside {
  readonly manager?: ManagerInside;
  readonly agent?: { readonly worker: WorkerInside };
}
interface ContainerInside {
  readonly id: string;
  readonly stateText: string;
  readonly config: { readonly Labels?: Readonly<Record<string, string>> | null };
}
export interface SystemInside {
  readonly kernel: {
    readonly namespaces: { readonly pid: { readonly processes: ReadonlyMap<number, unknown> } };
  };
  readonly stack: { readonly namespaces: ReadonlyMap<number, unknown> };
  readonly daemon:
    | {
        readonly swarm: { readonly life: LifeInside | undefined };
        readonly engine: {
          readonly core: {
            readonly disk: { readonly containers: ReadonlyMap<string, ContainerInside> };
          };
        };
      }
    | undefined;
}
interface MachineInside {
  readonly system: SystemInside | undefined;
}

export function systemOf(cluster: InlineCluster, node: string): SystemInside | undefined {
  return (cluster.machine(node) as unknown as MachineInside).system;
}

export function managerOf(cluster: InlineCluster, node: string): ManagerInside | undefined {
  return systemOf(cluster, node)?.daemon?.swarm.life?.manager;
}

export function workerOf(cluster: InlineCluster, node: string): WorkerInside | undefined {
  return systemOf(cluster, node)?.daemon?.swarm.life?.agent?.worker;
}

/** A swarm task's container, as recorded by the Docker engine on its node. */
export interface TaskContainer {
  readonly id: string;
  readonly task: string;
  readonly isRunning: boolean;
}

/**
 * Lists a node's task containers from the engine's records directly. Building the page's full view of every
 * node each second would cost more than simulating the cluster.
 */
export function taskContainersOf(cluster: InlineCluster, node: string): TaskContainer[] {
  const found: TaskContainer[] = [];
  const containers = systemOf(cluster, node)?.daemon?.engine.core.disk.containers;
  for (const { id, stateText, config } of containers?.values() ?? []) {
    const task = config.Labels?.[TASK_LABEL];
    if (task !== undefined) found.push({ id, task, isRunning: stateText === 'running' });
  }
  return found;
}

/** The leader with the highest term; undefined if there is none. */
export function leaderOf(cluster: InlineCluster): (ManagerInside & { name: string }) | undefined {
  let best: (ManagerInside & { name: string }) | undefined;
  let term = -1;
  for (const name of cluster.nodes) {
    const manager = managerOf(cluster, name);
    if (!manager?.leading || manager.consensus.node.core.term <= term) continue;
    term = manager.consensus.node.core.term;
    best = Object.assign(Object.create(manager) as ManagerInside, { name });
  }
  return best;
}

/** Formats an entry as text for comparison: two entries with the same text are the same command. */
export function entryText(entry: Entry): string {
  const data = entry.data as
    | {
        readonly origin?: string;
        readonly op?: string;
        readonly id?: string;
        readonly context?: { readonly origin?: string };
      }
    | undefined;
  if (!data) return 'empty';
  if (entry.kind === 'membership') return `${data.op} ${data.id} ${data.context?.origin ?? ''}`;
  return data.origin ?? '?';
}
