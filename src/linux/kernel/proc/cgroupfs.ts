/**
 * The cgroup v1 filesystem (`kernel/cgroup/cgroup-v1.c`): one hierarchy per controller and one directory per
 * cgroup, with files for members, limits and counters. All hierarchies show the same cgroup tree, as Docker
 * arranges it. Writing limits by hand is not modeled; the engine sets them.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { CPU_PERIOD_US, type Cgroup } from '../cgroup.ts';
import type { Kernel } from '../kernel.ts';
import { SysError } from '../syscalls.ts';
import type { DirEntry } from '../syscalls.ts';
import { Cgroup2Source } from './cgroup2fs.ts';
import { GeneratedTree, type TreeNode, type TreeSource } from './generated-tree.ts';

/**
 * The cgroup that a file or directory belongs to; undefined for the top directory, which only lists the
 * controllers.
 */
type Group = Cgroup | undefined;
type Node = TreeNode<Group>;

/** The memory controller's "no limit" value: the largest multiple of the page size. */
const NO_MEMORY_LIMIT = '9223372036854771712';

/** Controllers, ordered by hierarchy ID in /proc/PID/cgroup. */
export const CONTROLLERS: readonly string[] = Object.freeze([
  'cpu',
  'cpuacct',
  'cpuset',
  'memory',
  'devices',
  'freezer',
  'blkio',
  'pids',
  'systemd',
]);

const COMMON_FILES = ['cgroup.clone_children', 'cgroup.procs', 'notify_on_release', 'tasks'];

const FILES: Readonly<Record<string, readonly string[]>> = wordTable({
  cpu: ['cpu.cfs_period_us', 'cpu.cfs_quota_us', 'cpu.shares', 'cpu.stat'],
  cpuacct: ['cpuacct.stat', 'cpuacct.usage'],
  cpuset: ['cpuset.cpus', 'cpuset.effective_cpus', 'cpuset.effective_mems', 'cpuset.mems'],
  devices: ['devices.list'],
  freezer: ['freezer.parent_freezing', 'freezer.self_freezing', 'freezer.state'],
  memory: [
    'memory.failcnt',
    'memory.limit_in_bytes',
    'memory.max_usage_in_bytes',
    'memory.memsw.limit_in_bytes',
    'memory.memsw.usage_in_bytes',
    'memory.oom_control',
    'memory.soft_limit_in_bytes',
    'memory.stat',
    'memory.swappiness',
    'memory.usage_in_bytes',
  ],
  pids: ['pids.current', 'pids.max'],
});

function filesOf(controller: string): readonly string[] {
  return [...COMMON_FILES, ...(FILES[controller] ?? [])];
}

export class CgroupSource implements TreeSource<Group> {
  private readonly kernel: Kernel;
  readonly type = 'cgroup';
  /** Directory and file nodes by path. */
  private readonly nodes = new Map<string, Node>();
  private sizeAfterSweep = 0;

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  child(dir: Node, name: string): Node | undefined {
    const key = `${dir.path}/${name}`;
    const isHierarchy = !dir.data && CONTROLLERS.includes(name);
    const group = isHierarchy ? this.kernel.rootCgroup : dir.data?.children.get(name);
    if (!group && !(dir.data && filesOf(controllerOf(dir)).includes(name))) {
      this.nodes.delete(key);
      return undefined;
    }
    let node = this.nodes.get(key);
    if (!node || (group && node.data !== group)) {
      node = dir.fs.node(dir, group ? 'dir' : 'file', name, group ?? dir.data);
      this.nodes.set(key, node);
      if (this.nodes.size > 2 * this.sizeAfterSweep) this.sweep();
    }
    return node;
  }

  /** Drops the directories and files of deleted cgroups. */
  private sweep(): void {
    for (const [key, { data: group }] of this.nodes)
      if (group?.parent && group.parent.children.get(group.name) !== group) this.nodes.delete(key);
    this.sizeAfterSweep = this.nodes.size;
  }

  children(dir: Node): readonly DirEntry[] {
    const { data } = dir;
    if (!data) return CONTROLLERS.map((name) => ({ name, type: 'dir' }));
    const list: DirEntry[] = [...data.children.keys()].map((name) => ({ name, type: 'dir' }));
    for (const name of filesOf(controllerOf(dir))) list.push({ name, type: 'file' });
    return list;
  }

  text(node: Node): string {
    const group = node.data;
    if (!group) return '';
    if (node.name === 'cgroup.procs' || node.name === 'tasks') return this.members(group);
    const kind = node.name.slice(0, node.name.indexOf('.'));
    switch (kind) {
      case 'cpu':
      case 'cpuacct':
        return processorText(group, node.name);
      case 'memory':
        return memoryText(group, node.name);
      case 'cpuset':
        return node.name.endsWith('mems') ? '0\n' : `${group.cpuList(this.kernel.cpus)}\n`;
      case 'freezer':
        return freezerText(group, node.name);
      case 'devices':
        return group.parent ? '' : 'a *:* rwm\n';
      case 'pids':
        return node.name === 'pids.max'
          ? `${group.limits.pids ?? 'max'}\n`
          : `${group.processCount}\n`;
      default:
        return '0\n';
    }
  }

  private members(group: Cgroup): string {
    const viewer = this.kernel.scheduler.current;
    const namespace = viewer?.pid.namespace ?? this.kernel.namespaces.pid;
    return [...group.members].map((member) => `${member.pid.in(namespace)}\n`).join('');
  }

  target(): string {
    return '';
  }

  magic(): undefined {
    return undefined;
  }

  owner(node: Node): { mode: number; uid: number; gid: number } {
    return { mode: node.type === 'dir' ? 0o755 : 0o644, uid: 0, gid: 0 };
  }

  write(): void {
    throw new SysError('EACCES');
  }
}

function controllerOf(dir: Node): string {
  return dir.path.split('/', 1)[0]!;
}

function processorText(group: Cgroup, name: string): string {
  const { cpuQuotaUs = -1, cpuPeriodUs = CPU_PERIOD_US } = group.limits;
  const { periods, throttled, waitedUs } = group.throttling;
  switch (name) {
    case 'cpu.cfs_quota_us':
      return `${cpuQuotaUs}\n`;
    case 'cpu.cfs_period_us':
      return `${cpuPeriodUs}\n`;
    case 'cpu.shares':
      return `${group.cpuShares}\n`;
    case 'cpuacct.usage':
      return `${group.cpuUs * 1000}\n`;
    case 'cpuacct.stat':
      return `user ${Math.floor(group.cpuUs / 10_000)}\nsystem 0\n`;
    default:
      return `nr_periods ${periods}\nnr_throttled ${throttled}\nthrottled_time ${waitedUs * 1000}\n`;
  }
}

function memoryText(group: Cgroup, name: string): string {
  const { memoryBytes, swapBytes, memoryReservationBytes } = group.limits;
  const limit = (bytes: number | undefined) => `${bytes ?? NO_MEMORY_LIMIT}\n`;
  const { memoryBytes: used, sharedBytes: cache } = group;
  const rss = used - cache;
  switch (name) {
    case 'memory.limit_in_bytes':
      return limit(memoryBytes);
    case 'memory.memsw.limit_in_bytes':
      return limit(swapBytes === undefined ? undefined : memoryBytes! + swapBytes);
    case 'memory.soft_limit_in_bytes':
      return limit(memoryReservationBytes);
    case 'memory.oom_control':
      return `oom_kill_disable 0\nunder_oom 0\noom_kill ${group.oomKills}\n`;
    case 'memory.failcnt':
      return `${group.oomKills}\n`;
    case 'memory.swappiness':
      return '60\n';
    case 'memory.stat':
      return `cache ${cache}\nrss ${rss}\nmapped_file 0\nswap 0\ntotal_cache ${cache}\ntotal_rss ${rss}\n`;
    default:
      return `${used}\n`;
  }
}

function freezerText(group: Cgroup, name: string): string {
  if (name === 'freezer.state') return group.isFrozen ? 'FROZEN\n' : 'THAWED\n';
  const frozen = name === 'freezer.self_freezing' ? group.frozen : group.parent?.isFrozen;
  return frozen ? '1\n' : '0\n';
}

export type CgroupFileSystem = GeneratedTree<Group> | GeneratedTree<Cgroup>;

export function newCgroupFileSystem(kernel: Kernel, dev: number): CgroupFileSystem {
  if (kernel.cgroupVersion === 2)
    return new GeneratedTree(new Cgroup2Source(kernel), dev, kernel.wallClock, kernel.rootCgroup);
  return new GeneratedTree<Group>(new CgroupSource(kernel), dev, kernel.wallClock, undefined);
}
