/**
 * Cgroups for nodes. Each node has two nested cgroups: the outer one holds its limits and stays under the
 * host's control, and the inner one (`box`) is all that the node sees and is delegated to it. In cgroup v1
 * every controller has its own hierarchy; in v2 there is just one. Everything that runs in a session can be
 * found by its cgroup, even by a backend that knows nothing else about it.
 */
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  rmdirSync,
  writeFileSync,
} from 'node:fs';
import { chown } from 'node:fs/promises';
import { availableParallelism, getPriority } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

export interface Hierarchy {
  /** The mount point of the cgroup hierarchy. */
  readonly path: string;
  readonly version: 1 | 2;
  readonly controllers: readonly string[];
}

export interface Limits {
  readonly memoryBytes: number;
  readonly pids: number;
  /** Number of CPUs; 0 means no limit. */
  readonly cpus: number;
}

/** A node's disk I/O limits; 0 means no limit. */
export interface DiskPace {
  readonly bytesPerSecond: number;
  readonly writesPerSecond: number;
}

const CPU_PERIOD_US = 100_000;
/** The cgroup files that a delegated owner may write, in addition to the directory itself. */
const DELEGATED = ['cgroup.procs', 'tasks', 'cgroup.subtree_control', 'cgroup.threads'];
const LIMITING = ['cpu', 'memory', 'pids'];
const WEIGHT_MAX_PROCESSES = 8;
const MOVE_TRIES = 100;
const KILL_TRIES = 1500;
const KILL_PAUSE_MS = 20;
/**
 * After this many attempts to empty a cgroup, all its remaining processes are killed at once. Until then,
 * those in nested PID namespaces are killed first.
 */
const PATIENT_TRIES = 250;

/** Parses the cgroup hierarchies from `/proc/mounts`. v2 is used only if v1 has no limiting controllers. */
export function hierarchiesOf(mounts: string): readonly Hierarchy[] {
  const found: Hierarchy[] = [];
  for (const line of mounts.split('\n')) {
    const [, path = '', type = '', options = ''] = line.split(' ');
    if (found.some((each) => each.path === path)) continue;
    if (type === 'cgroup2') found.push({ path, version: 2, controllers: [] });
    else if (type === 'cgroup') found.push({ path, version: 1, controllers: namesOf(options) });
  }
  const first = found.filter(({ version }) => version === 1);
  // Use cgroup v1 only if it has controllers that limit resources: some VPN clients mount just net_cls as v1
  // on a v2 host.
  const limits = first.some(({ controllers }) =>
    controllers.some((name) => LIMITING.includes(name)),
  );
  const second = found.filter(({ version }) => version === 2).slice(0, 1);
  return limits || second.length === 0 ? first : second;
}

function namesOf(options: string): string[] {
  const flags = ['rw', 'ro', 'relatime', 'nosuid', 'nodev', 'noexec', 'xattr', 'clone_children'];
  return options
    .split(',')
    .filter((word) => !flags.includes(word) && !word.startsWith('release_agent'))
    .map((word) => word.replace(/^name=/, ''));
}

/** The settings that apply limits to a cgroup, as file and value pairs. */
export function limitSettings(
  { version, controllers }: Hierarchy,
  { memoryBytes, pids, cpus }: Limits,
): readonly (readonly [string, string])[] {
  const quota = Math.round(cpus * CPU_PERIOD_US);
  if (version === 2) {
    return [
      ['memory.max', String(memoryBytes)],
      ['memory.swap.max', '0'],
      ['pids.max', String(pids)],
      ['cpu.max', `${quota > 0 ? quota : 'max'} ${CPU_PERIOD_US}`],
    ];
  }
  const settings: [string, string][] = [];
  if (controllers.includes('memory')) {
    settings.push(['memory.limit_in_bytes', String(memoryBytes)]);
    settings.push(['memory.memsw.limit_in_bytes', String(memoryBytes)]);
  }
  if (controllers.includes('pids')) settings.push(['pids.max', String(pids)]);
  if (controllers.includes('cpu') && quota > 0) {
    settings.push(['cpu.cfs_period_us', String(CPU_PERIOD_US)]);
    settings.push(['cpu.cfs_quota_us', String(quota)]);
  }
  return settings;
}

/**
 * The I/O throttling settings for a disk, by device number. In cgroup v1, child cgroups don't inherit them:
 * they apply to the engine and the shells in the node's own cgroup (`box`), but not to its containers.
 */
export function paceSettings(
  { version, controllers }: Hierarchy,
  device: string,
  { bytesPerSecond, writesPerSecond }: DiskPace,
): readonly (readonly [string, string])[] {
  if (version === 2) {
    const bytes = bytesPerSecond || 'max';
    const writes = writesPerSecond || 'max';
    return [['io.max', `${device} rbps=${bytes} wbps=${bytes} wiops=${writes}`]];
  }
  if (!controllers.includes('blkio')) return [];
  return [
    ['box/blkio.throttle.read_bps_device', `${device} ${bytesPerSecond}`],
    ['box/blkio.throttle.write_bps_device', `${device} ${bytesPerSecond}`],
    ['box/blkio.throttle.write_iops_device', `${device} ${writesPerSecond}`],
  ];
}

/**
 * All clusters together weigh as much as one busy process per core. With less, a busy host process starves them.
 * With more, they starve the backend, and pulls from its Docker Hub time out.
 */
export function weightSetting(version: 1 | 2, cores: number): readonly [string, string] {
  const processes = Math.min(cores, WEIGHT_MAX_PROCESSES);
  return version === 2
    ? ['cpu.weight', `${processes * 100}`]
    : ['cpu.shares', `${processes * 1024}`];
}

export class ControlGroups {
  readonly name: string;
  readonly hierarchies = hierarchiesOf(readFileSync('/proc/mounts', 'utf8'));

  /** `name` is the name of the top-level cgroup that belongs to this backend. */
  constructor(name: string) {
    this.name = name;
  }

  /** Sets the CPU weight of the cgroup that holds all clusters, unless the backend was started with `nice`. */
  weigh(): void {
    this.make('.');
    if (getPriority() > 0) return;
    for (const { path, version } of this.hierarchies) {
      const [file, value] = weightSetting(version, availableParallelism());
      tryWrite(join(path, this.name, file), value);
    }
  }

  /** Creates a cgroup and its parents. Its controllers aren't enabled for children, so it can hold processes. */
  make(path: string): void {
    for (const hierarchy of this.hierarchies) {
      let folder = hierarchy.path;
      // Enable controllers only on the parents. In cgroup v2, a cgroup that has enabled controllers for its
      // children can't contain processes.
      for (const part of join(this.name, path).split('/')) {
        spread(folder, hierarchy);
        folder = join(folder, part);
        mkdirSync(folder, { recursive: true });
        inheritProcessors(folder, hierarchy);
      }
    }
  }

  /**
   * Creates a node's two nested cgroups. The outer one enforces the limits, and the inner one is delegated to
   * the user `owner`.
   */
  async makeNode(path: string, limits: Limits, owner: number): Promise<void> {
    this.make(`${path}/box`);
    for (const hierarchy of this.hierarchies) {
      const folder = join(hierarchy.path, this.name, path);
      for (const [file, value] of limitSettings(hierarchy, limits))
        tryWrite(join(folder, file), value);
      const box = join(folder, 'box');
      await chown(box, owner, owner);
      for (const file of DELEGATED) {
        if (existsSync(join(box, file))) await chown(join(box, file), owner, owner);
      }
    }
  }

  /**
   * Limits the disk I/O rate of a node's cgroup. `device` is the device number of the node's disk, as
   * MAJOR:MINOR.
   */
  paceDisk(path: string, device: string, pace: DiskPace): void {
    for (const hierarchy of this.hierarchies) {
      for (const [file, value] of paceSettings(hierarchy, device, pace))
        tryWrite(join(hierarchy.path, this.name, path, file), value);
    }
  }

  /** The arguments for `root.sh` that name a node's cgroups. */
  mountsOf(path: string): string[] {
    return this.hierarchies.map(({ path: mount, version }) => {
      const group = join(mount, this.name, path, 'box');
      return `${version === 2 ? '' : mount.split('/').at(-1)!}=${group}`;
    });
  }

  /** Wraps a command so that it runs in the cgroup at `path`. */
  within(path: string, command: readonly string[]): string[] {
    const groups = this.hierarchies.map((each) => join(each.path, this.name, path));
    const move =
      'IFS=:; for g in $1; do echo 0 >"$g/cgroup.procs"; done; unset IFS; shift; exec "$@"';
    return ['sh', '-c', move, 'sh', groups.join(':'), ...command];
  }

  /**
   * Moves the processes that started in the node's cgroup (`box`) to `box/init`, because in cgroup v2 a
   * cgroup with children can't contain processes. Returns the cgroup to use when entering the node.
   */
  settle(path: string): string {
    const [hierarchy] = this.hierarchies;
    if (hierarchy?.version !== 2) return `${path}/box`;
    const box = join(hierarchy.path, this.name, path, 'box');
    mkdirSync(join(box, 'init'), { recursive: true });
    // Repeat, because some processes may be forking right now.
    for (let tries = 0, pids = pidsIn(box); pids.length > 0 && tries < MOVE_TRIES; tries++) {
      for (const pid of pids) tryWrite(join(box, 'init/cgroup.procs'), String(pid));
      pids = pidsIn(box);
    }
    spread(box, hierarchy);
    return `${path}/box/init`;
  }

  /** Freezes or thaws all processes in a cgroup. */
  freeze(path: string, frozen: boolean): void {
    for (const { path: mount, version, controllers } of this.hierarchies) {
      const folder = join(mount, this.name, path);
      if (version === 2) tryWrite(join(folder, 'cgroup.freeze'), frozen ? '1' : '0');
      else if (controllers.includes('freezer')) {
        tryWrite(join(folder, 'freezer.state'), frozen ? 'FROZEN' : 'THAWED');
      }
    }
  }

  /** The direct children of the backend's cgroup. */
  children(): string[] {
    const folders = this.hierarchies.map(({ path }) => join(path, this.name));
    const entries = folders
      .filter((folder) => existsSync(folder))
      .flatMap((folder) => readdirSync(folder, { withFileTypes: true }));
    return [...new Set(entries.flatMap((entry) => (entry.isDirectory() ? [entry.name] : [])))];
  }

  /** The host PIDs of all processes in a cgroup and its descendants. */
  processes(path: string): number[] {
    const hierarchy = this.hierarchies.find((h) => h.controllers.includes('pids'));
    const { path: mount } = hierarchy ?? this.hierarchies[0]!;
    return [...below(join(mount, this.name, path))].flatMap(pidsIn);
  }

  memoryBytes(path: string): number {
    for (const { path: mount, version } of this.hierarchies) {
      const file = version === 2 ? 'memory.current' : 'memory.usage_in_bytes';
      const text = tryRead(join(mount, this.name, path, file));
      if (text !== undefined) return Number(text);
    }
    return 0;
  }

  /**
   * Kills all processes in a cgroup and removes it. A program that entered a node's namespaces has a parent
   * process outside them. Those parents are killed last, because they must reap their children before the
   * kernel can destroy the node's PID namespace.
   */
  async remove(path: string): Promise<void> {
    const folders = this.hierarchies.map((each) => join(each.path, this.name, path));
    for (let tries = 0; tries < KILL_TRIES; tries++) {
      // Freeze the processes first, so that they can't fork while they are being killed.
      this.freeze(path, true);
      const pids = this.processes(path);
      const inside = pids.filter(isInNamespace);
      for (const pid of inside.length > 0 && tries < PATIENT_TRIES ? inside : pids) kill(pid);
      for (const folder of folders) {
        for (const group of below(folder)) letDie(group);
        for (const group of [...below(folder)].reverse()) tryRemove(group);
      }
      if (!folders.some((folder) => existsSync(folder))) return;
      await setTimeout(KILL_PAUSE_MS);
    }
    throw new Error(`could not remove the cgroup ${path}`);
  }
}

/** Thaws a cgroup and lifts its CPU limits: frozen processes don't die, and throttled ones die slowly. */
function letDie(group: string): void {
  const settings = [
    ['freezer.state', 'THAWED'],
    ['cgroup.freeze', '0'],
    ['cpu.cfs_quota_us', '-1'],
    ['cpu.max', 'max'],
    ['cpu.shares', '262144'],
    ['cpu.weight', '10000'],
  ] as const;
  for (const [file, value] of settings) {
    if (existsSync(join(group, file))) tryWrite(join(group, file), value);
  }
}

/** Yields a cgroup and all its descendants, parents first. */
function* below(folder: string): Generator<string> {
  if (!existsSync(folder)) return;
  yield folder;
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.isDirectory()) yield* below(join(folder, entry.name));
  }
}

function pidsIn(group: string): number[] {
  const text = tryRead(join(group, 'cgroup.procs')) ?? '';
  return text
    .split('\n')
    .map(Number)
    .filter((pid) => pid > 0);
}

/**
 * Copies the parent's CPUs and memory nodes to a new cgroup v1 cpuset, which accepts no processes without them.
 */
function inheritProcessors(folder: string, { controllers }: Hierarchy): void {
  if (!controllers.includes('cpuset')) return;
  for (const file of ['cpuset.cpus', 'cpuset.mems']) {
    const above = tryRead(join(folder, '..', file));
    if (above !== undefined && tryRead(join(folder, file))?.trim() === '') {
      tryWrite(join(folder, file), above.trim());
    }
  }
}

/** For cgroup v2: enables this cgroup's controllers for its children. */
function spread(folder: string, { version }: Hierarchy): void {
  if (version !== 2) return;
  const names = (tryRead(join(folder, 'cgroup.controllers')) ?? '').split(/\s+/).filter(Boolean);
  for (const name of names) tryWrite(join(folder, 'cgroup.subtree_control'), `+${name}`);
}

function tryRead(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}

/**
 * Ignores write errors: some kernels lack a setting (swap accounting, for example), and the others should
 * still apply.
 */
function tryWrite(path: string, value: string): void {
  try {
    writeFileSync(path, value);
  } catch {
    // The cgroup is gone, or the kernel has no such setting.
  }
}

/** Whether a process is in a nested PID namespace. */
function isInNamespace(pid: number): boolean {
  return /^NSpid:\t\d+\t/m.test(tryRead(`/proc/${pid}/status`) ?? '');
}

function tryRemove(path: string): void {
  try {
    rmdirSync(path);
  } catch {
    // The cgroup's last process is still exiting.
  }
}

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process is already gone.
  }
}
