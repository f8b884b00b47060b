/**
 * The files of a cgroup in cgroup v2, as in e2e/recordings/cgroup2. There is no swap, and the page cache,
 * disk I/O and pressure aren't counted. The memory statistics list only their main counters.
 */
import { checkMemory } from '../oom.ts';
import { logarithm, power, wordTable } from '../../../lib/base/index.ts';
import { CPU_PERIOD_US, type Cgroup, type CgroupLimits } from '../cgroup.ts';
import type { Kernel } from '../kernel.ts';
import { SysError } from '../syscalls.ts';

interface File {
  readonly read: (group: Cgroup, kernel: Kernel) => string | number;
  readonly write?: (group: Cgroup, text: string, kernel: Kernel) => void;
}

const PAGE_BYTES = 4096;
const CONTROLLERS = 'cpuset cpu io memory hugetlb pids rdma misc';
const NO_PRESSURE = ['some', 'full']
  .map((kind) => `${kind} avg10=0.00 avg60=0.00 avg300=0.00 total=0`)
  .join('\n');

/** The counters of `memory.stat` that Docker reports. */
export function memoryCounters({
  memoryBytes,
  sharedBytes: shmem,
}: Cgroup): Record<string, number> {
  const names =
    'anon file kernel_stack sock shmem file_mapped file_dirty file_writeback anon_thp inactive_anon ' +
    'active_anon inactive_file active_file unevictable slab_reclaimable slab_unreclaimable slab ' +
    'workingset_nodereclaim pgscan pgsteal pgfault pgmajfault pgrefill pgactivate pgdeactivate ' +
    'pglazyfree pglazyfreed thp_fault_alloc thp_collapse_alloc';
  const zeros = Object.fromEntries(names.split(' ').map((name) => [name, 0]));
  return { ...zeros, anon: memoryBytes - shmem, file: shmem, shmem, active_anon: memoryBytes };
}

/** systemd gives a scope 15% of the kernel's `threads-max`, which depends on the memory. */
export const pidsMax = ({ limits, name }: Cgroup, kernel: Kernel): number | undefined =>
  limits.pids ?? (name.endsWith('.scope') ? Math.floor(kernel.memoryBytes / 893_900) : undefined);

const keyed = (values: Readonly<Record<string, number>>) =>
  Object.entries(values)
    .map((entry) => entry.join(' '))
    .join('\n');

function parse(pattern: RegExp, text: string): RegExpExecArray {
  const match = pattern.exec(text);
  if (!match) throw new SysError('EINVAL');
  return match;
}

function setLimits(group: Cgroup, change: CgroupLimits): void {
  group.limits = { ...group.limits, ...change };
}

const subtree = (group: Cgroup): Cgroup[] => [
  group,
  ...[...group.children.values()].flatMap(subtree),
];
const processesIn = (group: Cgroup) => subtree(group).flatMap(({ members }) => [...members]);
const viewerOf = (kernel: Kernel) =>
  kernel.scheduler.current?.pid.namespace ?? kernel.namespaces.pid;

const memoryLimit = (field: keyof CgroupLimits & `${string}Bytes`, unset: string): File => ({
  read: ({ limits: { [field]: bytes } }) =>
    bytes === undefined ? unset : bytes - (bytes % PAGE_BYTES),
  write(group, text, kernel) {
    const [, count, unit = ' '] = parse(/^max$|^(\d{1,15})([kmgt])?$/, text.toLowerCase());
    const scale = Math.round(power(1024, ' kmgt'.indexOf(unit)));
    // To the OOM killer, a limit of 0 means none.
    setLimits(group, { [field]: count && Math.max(1, Number(count) * scale) });
    const [member] = processesIn(group);
    if (member) checkMemory(kernel, member);
  },
});

const members: File = {
  read: (group, kernel) =>
    Array.from(group.members, ({ pid }) => pid.in(viewerOf(kernel))).join('\n'),
  write(group, text, kernel) {
    const pid = Number(parse(/^\d+$/, text)[0]);
    const process = pid === 0 ? kernel.scheduler.current : viewerOf(kernel).processes.get(pid);
    if (!process?.isAlive) throw new SysError('ESRCH');
    const wasFrozen = process.cgroup.isFrozen;
    process.cgroup.members.delete(process);
    group.members.add(process);
    process.cgroup = group;
    if (wasFrozen && !group.isFrozen) kernel.scheduler.release(process);
  },
};

const memoryEvents: File = {
  read: ({ oomKills: kills }) =>
    keyed({ low: 0, high: 0, max: kills, oom: kills, oom_kill: kills, oom_group_kill: 0 }),
};
const pidsEvents: File = { read: (group) => `max ${group.refusedForks}` };

const COMPUTED: Record<string, File> = {
  'cgroup.events': {
    read: (group) =>
      keyed({ populated: Math.sign(processesIn(group).length), frozen: Number(group.isFrozen) }),
  },
  'cgroup.freeze': {
    read: (group) => Number(group.frozen),
    write(group, text, kernel) {
      if (parse(/^[01]$/, text)[0] === '1') kernel.freeze(group);
      else if (group.frozen) kernel.thaw(group);
    },
  },
  'cgroup.kill': {
    read: () => '',
    write(group, text, kernel) {
      parse(/^1$/, text);
      for (const process of processesIn(group)) kernel.signalling.send(process, 'KILL');
    },
  },
  'cgroup.procs': members,
  'cgroup.stat': {
    read: (group) => keyed({ nr_descendants: subtree(group).length - 1, nr_dying_descendants: 0 }),
  },
  'cgroup.subtree_control': { read: (group) => (group.children.size > 0 ? CONTROLLERS : '') },
  'cgroup.threads': { read: members.read },
  'cpu.max': {
    read: ({ limits }) => `${limits.cpuQuotaUs ?? 'max'} ${limits.cpuPeriodUs ?? CPU_PERIOD_US}`,
    write(group, text) {
      const [, quota, period] = parse(
        /^(?:max|([1-9]\d{3,12}))(?: +([1-9]\d{3,5}|1000000))?$/,
        text,
      );
      setLimits(group, { cpuQuotaUs: quota ? Number(quota) : undefined });
      if (period) setLimits(group, { cpuPeriodUs: Number(period) });
    },
  },
  'cpu.stat': {
    read: ({ cpuUs, throttling }) =>
      keyed({
        usage_usec: cpuUs,
        user_usec: cpuUs,
        system_usec: 0,
        nice_usec: 0,
        nr_periods: throttling.periods,
        nr_throttled: throttling.throttled,
        throttled_usec: throttling.waitedUs,
        nr_bursts: 0,
        burst_usec: 0,
      }),
  },
  'cpu.stat.local': { read: (group) => `throttled_usec ${group.throttling.waitedUs}` },
  'cpu.weight': { read: (group) => group.cpuWeight },
  'cpu.weight.nice': {
    read: (group) => Math.round(logarithm(100 / group.cpuWeight) / logarithm(1.25)),
  },
  'cpuset.cpus': { read: (group) => group.limits.cpuSet ?? '' },
  'cpuset.cpus.effective': { read: (group, kernel) => group.cpuList(kernel.cpus) },
  'io.weight': {
    read: ({ limits: { blockWeight } }) =>
      `default ${blockWeight ? 1 + Math.floor(((blockWeight - 10) * 9999) / 990) : 100}`,
  },
  'memory.current': { read: (group) => group.memoryBytes },
  'memory.events': memoryEvents,
  'memory.events.local': memoryEvents,
  'memory.low': memoryLimit('memoryReservationBytes', '0'),
  'memory.max': memoryLimit('memoryBytes', 'max'),
  'memory.numa_stat': {
    read: ({ memoryBytes, sharedBytes }) =>
      `anon N0=${memoryBytes - sharedBytes}\nfile N0=${sharedBytes}`,
  },
  'memory.peak': { read: (group) => Math.max(group.peaks.memoryBytes, group.memoryBytes) },
  'memory.stat': { read: (group) => keyed(memoryCounters(group)) },
  'memory.swap.max': memoryLimit('swapBytes', 'max'),
  'pids.current': { read: (group) => group.processCount },
  'pids.events': pidsEvents,
  'pids.events.local': pidsEvents,
  'pids.max': {
    read: (group, kernel) => pidsMax(group, kernel) ?? 'max',
    write(group, text) {
      const [, count] = parse(/^max$|^(\d{1,7})$/, text);
      setLimits(group, { pids: count ? Number(count) : undefined });
    },
  },
  'pids.peak': { read: (group) => Math.max(group.peaks.pids, group.processCount) },
};

/** The files that never change, by their content. */
const FIXED: Readonly<Record<string, string>> = {
  '':
    'cpuset.cpus.exclusive cpuset.cpus.exclusive.effective cpuset.cpus.isolated cpuset.mems ' +
    'io.cost.model io.cost.qos io.max io.stat memory.reclaim misc.capacity misc.current ' +
    'misc.events misc.events.local misc.max misc.peak rdma.current rdma.max',
  '0':
    'cpu.idle cpu.max.burst cpuset.mems.effective hugetlb.2MB.current hugetlb.2MB.rsvd.current ' +
    'memory.min memory.oom.group memory.swap.current memory.swap.peak memory.zswap.current',
  '1': 'cgroup.pressure memory.zswap.writeback',
  max:
    'cgroup.max.depth cgroup.max.descendants hugetlb.2MB.max hugetlb.2MB.rsvd.max memory.high ' +
    'memory.swap.high memory.zswap.max',
  domain: 'cgroup.type',
  member: 'cpuset.cpus.partition',
  'max 0': 'hugetlb.2MB.events hugetlb.2MB.events.local',
  'total=0 N0=0': 'hugetlb.2MB.numa_stat',
  'high 0\nmax 0\nfail 0': 'memory.swap.events',
  [CONTROLLERS]: 'cgroup.controllers',
  [NO_PRESSURE]: 'cpu.pressure io.pressure memory.pressure',
};

export const FILES: Readonly<Record<string, File>> = wordTable({
  ...COMPUTED,
  ...Object.fromEntries(
    Object.entries(FIXED).flatMap(([text, names]) =>
      names.split(' ').map((name) => [name, { read: () => text }]),
    ),
  ),
});

const ROOT_ONLY = /^io\.cost|isolated$|capacity$/;
/** The root cgroup has no limits. */
const ALSO_IN_ROOT =
  /^cgroup\.(?!events|freeze|kill|type)|^(?!hugetlb).*(stat|pressure|s\.effective|reclaim|writeback)|^misc\.(current|peak)/;

export const fileNames = ({ parent }: Cgroup): string[] =>
  Object.keys(FILES)
    .filter((name) => (ROOT_ONLY.test(name) ? !parent : parent || ALSO_IN_ROOT.test(name)))
    .sort();

export function modeOf(name: string): number {
  if (/(kill|reclaim)$/.test(name)) return 0o200;
  const readOnly = /controllers|events|stat|effective|current|isolated|capacity|(misc|pids)\.peak/;
  return readOnly.test(name) ? 0o444 : 0o644;
}
