/**
 * Task placement: spreads a group of identical tasks over nodes (swarmkit
 * `manager/scheduler/{scheduler,nodeset,decision_tree}.go`). Tasks are spread first over the branches created
 * by placement preferences, then within each branch over the nodes with the fewest tasks of the service. Ties
 * between nodes are broken randomly, as in swarmkit, whose maps are unordered.
 */
import type { StoredTask } from '../store/index.ts';
import { ENGINE_LABEL_PREFIX, label, NODE_LABEL_PREFIX } from './constraint.ts';
import type { Pipeline } from './filters.ts';
import { MAX_FAILURES, type NodeInfo } from './node-info.ts';

/** Assigns one task to a node. From then on, the task counts toward that node's load. */
export interface Placer {
  place(task: StoredTask, node: NodeInfo): void;
}

interface Branch {
  /** Number of the service's active tasks on the nodes in this branch of the placement preference tree. */
  tasks: number;
  readonly next: Map<string, Branch>;
  readonly nodes: NodeInfo[];
}

/** True if node `a` is strictly better for the task than node `b`. */
export type NodeLess = (a: NodeInfo, b: NodeInfo) => boolean;

export function nodeLessFor(task: StoredTask, now: number): NodeLess {
  const serviceId = task.ServiceID ?? '';
  return (a, b) => {
    const failuresA = a.recentFailures(task, now);
    const failuresB = b.recentFailures(task, now);
    if ((failuresA >= MAX_FAILURES || failuresB >= MAX_FAILURES) && failuresA !== failuresB)
      return failuresA < failuresB;
    const ofServiceA = a.tasksOfService(serviceId);
    const ofServiceB = b.tasksOfService(serviceId);
    if (ofServiceA !== ofServiceB) return ofServiceA < ofServiceB;
    return a.activeTasks < b.activeTasks;
  };
}

export class Placement {
  /** Tasks not yet placed. Placed tasks are removed from the front. */
  private readonly group: StoredTask[];
  private readonly pipeline: Pipeline;
  private readonly placer: Placer;
  private readonly less: NodeLess;

  constructor(group: StoredTask[], pipeline: Pipeline, placer: Placer, now: number) {
    this.group = group;
    this.pipeline = pipeline;
    this.placer = placer;
    this.less = nodeLessFor(group[0]!, now);
  }

  /**
   * Places as many tasks as possible; those left in the group have no suitable node. `nodes` are in random
   * order.
   */
  run(nodes: readonly NodeInfo[]): void {
    const root = this.buildTree(nodes);
    this.scheduleOnBranch(this.group.length, root);
  }

  private buildTree(nodes: readonly NodeInfo[]): Branch {
    const root = newBranch();
    const serviceId = this.group[0]!.ServiceID ?? '';
    const preferences = this.group[0]!.Spec.Placement?.Preferences ?? [];
    for (const node of nodes) {
      let branch = root;
      for (const { Spread } of preferences) {
        const value = spreadValue(Spread.SpreadDescriptor, node);
        if (value === undefined) continue;
        branch.tasks += node.tasksOfService(serviceId);
        let next = branch.next.get(value);
        if (!next) branch.next.set(value, (next = newBranch()));
        branch = next;
      }
      branch.tasks += node.tasksOfService(serviceId);
      branch.nodes.push(node);
    }
    return root;
  }

  /** Places up to `count` tasks and returns how many were placed. */
  private scheduleOnBranch(count: number, branch: Branch): number {
    if (branch.next.size === 0) return this.scheduleOnNodes(count, branch.nodes);
    let scheduled = 0;
    let usableTasks = branch.tasks;
    const full = new Set<Branch>();
    // Without this flag, the loop never ends if every branch with room already has more than its share. Older
    // Docker releases hang there; that isn't simulated.
    let converging = true;
    while (converging && scheduled !== count && full.size !== branch.next.size) {
      converging = false;
      const usable = branch.next.size - full.size;
      const perBranch = Math.trunc((usableTasks + count - scheduled) / usable);
      let remainder = (usableTasks + count - scheduled) % usable;
      for (const next of branch.next.values()) {
        if (full.has(next)) continue;
        const held = next.tasks;
        if (held > perBranch || (held === perBranch && remainder <= 0)) continue;
        converging = true;
        const wanted = perBranch - held + (remainder > 0 ? 1 : 0);
        const placed = this.scheduleOnBranch(wanted, next);
        if (placed < wanted) {
          full.add(next);
          usableTasks -= held;
        } else if (remainder > 0) remainder--;
        scheduled += placed;
      }
    }
    return scheduled;
  }

  private scheduleOnNodes(count: number, candidates: readonly NodeInfo[]): number {
    const nodes = candidates.filter((node) => this.pipeline.process(node));
    if (nodes.length === 0) return 0;
    nodes.sort((a, b) => (this.less(a, b) ? -1 : this.less(b, a) ? 1 : 0));
    const size = nodes.length;
    const full = new Set<number>();
    let scheduled = 0;
    let at = 0;
    while (this.group.length > 0) {
      const node = nodes[at % size]!;
      this.placer.place(this.group.shift()!, node);
      scheduled++;
      if (scheduled === count) break;
      // First even out the nodes' task counts, then assign the remaining tasks round-robin.
      if (at + 1 < size) {
        if (this.less(nodes[at + 1]!, node)) at++;
      } else at++;
      const start = at;
      while (full.has(at % size) || !this.pipeline.process(nodes[at % size]!)) {
        full.add(at % size);
        at++;
        if (at - start === size) return scheduled;
      }
    }
    return scheduled;
  }
}

function newBranch(): Branch {
  return { tasks: 0, next: new Map(), nodes: [] };
}

/** The node's value for a spread preference; undefined for an unsupported descriptor. */
function spreadValue(descriptor: string, { node }: NodeInfo): string | undefined {
  const lower = descriptor.toLowerCase();
  if (lower.startsWith(NODE_LABEL_PREFIX) && descriptor.length > NODE_LABEL_PREFIX.length)
    return label(node.Spec.Labels, descriptor.slice(NODE_LABEL_PREFIX.length));
  if (lower.startsWith(ENGINE_LABEL_PREFIX) && descriptor.length > ENGINE_LABEL_PREFIX.length)
    return label(node.Description?.Engine?.Labels, descriptor.slice(ENGINE_LABEL_PREFIX.length));
  return undefined;
}
