/**
 * Scheduler filters that a node must pass to get a task. Each has an explanation, which the user sees in the
 * ERROR column (swarmkit `manager/scheduler/filter.go`).
 */
import { english } from '../../../lib/base/index.ts';
import type { FilterName, Objection, PlacementXray, PluginName } from '../../../api/index.ts';
import type { StoredTask } from '../store/index.ts';
import { nodeMatches, storedConstraints } from './constraint.ts';
import { genericAmounts, hostPorts, type NodeInfo } from './node-info.ts';

export interface Filter {
  readonly name: FilterName;
  /** Whether this filter applies to the given task. */
  enabled(task: StoredTask): boolean;
  check(task: StoredTask, node: NodeInfo): boolean;
  explain(nodes: number): string;
  /** Describes what the filter found on a node it rejected, for the UI. */
  found(task: StoredTask, node: NodeInfo): string | Objection;
}

function onNodes(text: string): (nodes: number) => string {
  return (nodes) => (nodes === 1 ? `${text} on 1 node` : `${text} on ${nodes} nodes`);
}

const readyFilter: Filter = {
  name: 'ready',
  found: (_task, { node }) => ({
    text: `${node.Status.State}, ${node.Spec.Availability}`,
    isUp: node.Status.State === 'ready',
  }),
  enabled: () => true,
  check: (_task, { node }) => node.Status.State === 'ready' && node.Spec.Availability === 'active',
  explain: (nodes) =>
    nodes === 1
      ? '1 node not available for new tasks'
      : `${nodes} nodes not available for new tasks`,
};

/** Formats bytes in mebibytes, the usual unit for reservations. */
function mebibytes(bytes: number): string {
  return `${Math.floor(bytes / 2 ** 20)} MiB`;
}

const resourceFilter: Filter = {
  name: 'resources',
  found: (task, node) => {
    const { NanoCPUs = 0, MemoryBytes = 0 } = task.Spec.Resources!.Reservations!;
    if (MemoryBytes > node.memoryBytes)
      return english`${mebibytes(MemoryBytes)} needed, ${mebibytes(node.memoryBytes)} free`;
    if (NanoCPUs > node.nanoCpus)
      return english`${NanoCPUs / 1e9} CPUs needed, ${node.nanoCpus / 1e9} free`;
    return 'too few generic resources';
  },
  enabled: (task) => {
    const reserved = task.Spec.Resources?.Reservations;
    return (
      !!reserved &&
      (!!reserved.NanoCPUs || !!reserved.MemoryBytes || !!reserved.GenericResources?.length)
    );
  },
  check: (task, node) => {
    const reserved = task.Spec.Resources!.Reservations!;
    if ((reserved.NanoCPUs ?? 0) > node.nanoCpus) return false;
    if ((reserved.MemoryBytes ?? 0) > node.memoryBytes) return false;
    for (const [kind, amount] of genericAmounts(reserved))
      if (amount > (node.generic.get(kind) ?? 0)) return false;
    return true;
  },
  explain: onNodes('insufficient resources'),
};

function volumeDrivers(task: StoredTask): string[] {
  const drivers: string[] = [];
  for (const mount of task.Spec.ContainerSpec?.Mounts ?? []) {
    const name = mount.Type === 'volume' ? mount.VolumeOptions?.DriverConfig?.Name : undefined;
    if (name && name !== 'local') drivers.push(name);
  }
  return drivers;
}

function hasPlugin(plugins: readonly PluginName[], type: string, name: string): boolean {
  return plugins.some(
    (plugin) => plugin.Type === type && (plugin.Name === name || plugin.Name === `${name}:latest`),
  );
}

const pluginFilter: Filter = {
  name: 'plugins',
  found: () => 'a plugin is missing',
  enabled: (task) =>
    volumeDrivers(task).length > 0 ||
    (task.NetworksAttachments?.length ?? 0) > 0 ||
    task.Spec.LogDriver !== undefined,
  check: (task, { node }) => {
    const plugins = node.Description?.Engine?.Plugins;
    if (!plugins) return true;
    if (!volumeDrivers(task).every((name) => hasPlugin(plugins, 'Volume', name))) return false;
    for (const attachment of task.NetworksAttachments ?? []) {
      const driver = attachment.Network.DriverState?.Name;
      if (driver && !hasPlugin(plugins, 'Network', driver)) return false;
    }
    const log = task.Spec.LogDriver?.Name;
    if (!log || log === 'none') return true;
    // An engine that lists no log drivers at all is assumed to be too old to report them.
    return hasPlugin(plugins, 'Log', log) || !plugins.some((plugin) => plugin.Type === 'Log');
  },
  explain: onNodes('missing plugin'),
};

const constraintFilter: Filter = {
  name: 'constraints',
  found: (task, { node }) => {
    const all = storedConstraints(task.Spec.Placement?.Constraints);
    const constraint = all.find((one) => !nodeMatches([one], node))!;
    const { key, operator, value } = constraint;
    return { text: `not ${key}${operator}${value}`, constraint: { key, operator, value } };
  },
  enabled: (task) => storedConstraints(task.Spec.Placement?.Constraints).length > 0,
  check: (task, { node }) => nodeMatches(storedConstraints(task.Spec.Placement?.Constraints), node),
  explain: onNodes('scheduling constraints not satisfied'),
};

const ARCHITECTURES: ReadonlyMap<string, string> = new Map([
  ['x86_64', 'amd64'],
  ['aarch64', 'arm64'],
]);

function architecture(name: string | undefined): string {
  return name === undefined ? '' : (ARCHITECTURES.get(name) ?? name);
}

const platformFilter: Filter = {
  name: 'platform',
  found: (_task, { node }) => architecture(node.Description?.Platform.Architecture),
  enabled: (task) => (task.Spec.Placement?.Platforms?.length ?? 0) > 0,
  check: (task, { node }) => {
    const own = node.Description?.Platform;
    if (!own) return false;
    return task.Spec.Placement!.Platforms!.some((platform) => {
      const wanted = architecture(platform.Architecture);
      return (
        (wanted === '' || wanted === architecture(own.Architecture)) &&
        (!platform.OS || platform.OS === own.OS)
      );
    });
  },
  explain: onNodes('unsupported platform'),
};

const hostPortFilter: Filter = {
  name: 'host ports',
  found: (task, node) =>
    english`${hostPorts(task).find((port) => node.usedHostPorts.has(port))!} is taken`,
  enabled: (task) => hostPorts(task).length > 0,
  check: (task, node) => !hostPorts(task).some((port) => node.usedHostPorts.has(port)),
  explain: onNodes('host-mode port already in use'),
};

const maxReplicasFilter: Filter = {
  name: 'max replicas',
  found: (task, node) => english`runs ${node.tasksOfService(task.ServiceID ?? '')} already`,
  enabled: (task) => (task.Spec.Placement?.MaxReplicas ?? 0) > 0,
  check: (task, node) =>
    node.tasksOfService(task.ServiceID ?? '') < task.Spec.Placement!.MaxReplicas!,
  // The misspelling in this message is copied from swarmkit.
  explain: () => 'max replicas per node limit exceed',
};

const FILTERS: readonly Filter[] = [
  readyFilter,
  resourceFilter,
  pluginFilter,
  constraintFilter,
  platformFilter,
  hostPortFilter,
  maxReplicasFilter,
];

/** Checks every node against every enabled filter, without stopping at the first rejection. */
export function placementOf(task: StoredTask, nodes: readonly NodeInfo[]): PlacementXray {
  const active = FILTERS.filter((filter) => filter.enabled(task));
  return {
    filters: active.map(({ name }) => name),
    nodes: nodes.map((node) => ({
      name: node.node.Description?.Hostname ?? node.node.ID,
      objections: active.map((filter) => {
        if (filter.check(task, node)) return null;
        const found = filter.found(task, node);
        return typeof found === 'string' ? { text: found } : found;
      }),
    })),
  };
}

/** Runs the filters over nodes for one task, or a group of identical tasks, and counts the rejections. */
export class Pipeline {
  private readonly task: StoredTask;
  private readonly active: readonly Filter[];
  private readonly failures: number[];

  constructor(task: StoredTask) {
    this.task = task;
    this.active = FILTERS.filter((filter) => filter.enabled(task));
    this.failures = this.active.map(() => 0);
  }

  /** Returns true if the node passes all filters, in which case the rejection counters are reset. */
  process(node: NodeInfo): boolean {
    const failed = this.active.findIndex((filter) => !filter.check(this.task, node));
    if (failed < 0) this.failures.fill(0);
    else this.failures[failed] = this.failures[failed]! + 1;
    return failed < 0;
  }

  /** Explains why nodes were rejected, most frequent reason first. */
  explain(): string {
    return this.active
      .map((filter, index) => ({ filter, count: this.failures[index]! }))
      .filter(({ count }) => count > 0)
      .sort((a, b) => b.count - a.count)
      .map(({ filter, count }) => filter.explain(count))
      .join('; ');
  }
}
