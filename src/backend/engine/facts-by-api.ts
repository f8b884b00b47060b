/**
 * Data for the page's container view, collected through the Engine API for nodes in which the backend can't
 * run programs. `docker top`, `docker stats` and `docker inspect` report most of what the kernel would.
 * Anything they omit is 0 or empty.
 */
import type {
  ContainerXray,
  MountPoint,
  NamespaceIds,
  XrayInterface,
  XrayMount,
  XrayProcess,
} from '../../api/index.ts';
import { getJson } from './exchange.ts';

/** The fields used from `GET /containers/X/json`. */
export interface Inspected {
  readonly Id: string;
  readonly State: { readonly Pid: number; readonly Paused: boolean; readonly OOMKilled: boolean };
  readonly HostConfig: Readonly<Record<string, unknown>>;
  readonly Driver: string;
  readonly Mounts: readonly MountPoint[];
  readonly NetworkSettings: {
    readonly Networks: Readonly<
      Record<string, { IPAddress: string; IPPrefixLen: number; MacAddress: string }>
    >;
  };
}

interface Stats {
  readonly memory_stats: {
    readonly usage?: number;
    readonly limit?: number;
    readonly stats?: Readonly<Record<string, number>>;
  };
  readonly cpu_stats: {
    readonly cpu_usage: { readonly total_usage: number };
    online_cpus?: number;
  };
  readonly pids_stats: { readonly current?: number; readonly limit?: number };
}

interface Top {
  readonly Processes: readonly (readonly string[])[];
}

/** Columns for `ps`; the last one may contain spaces. */
const COLUMNS = 'pid,ppid,uid,stat,rss,time,pidns,mntns,netns,utsns,ipcns,userns,args';
/** The columns that BusyBox's ps also supports, as on Alpine. */
const FEW_COLUMNS = 'pid,ppid,user,stat,rss,time,args';
/** The `HostConfig` fields that can make a container share one of its node's namespaces, by namespace type. */
const SHARING = { pid: 'PidMode', net: 'NetworkMode', uts: 'UTSMode', ipc: 'IpcMode' } as const;
const NOBODY = 65_534;
const PERIOD_US = 100_000;
const NOTHING: NamespaceIds = { mnt: 0, pid: 0, net: 0, uts: 0, ipc: 0, user: 0, cgroup: 0 };

export async function factsByApi(socket: string, container: Inspected): Promise<ContainerXray> {
  const at = Math.round(performance.now() * 1000);
  const { Id, State } = container;
  if (State.Pid === 0) return factsOf(container, undefined, undefined, at);
  const topWith = (flags: string) =>
    getJson<Top>(socket, `/containers/${Id}/top?ps_args=${encodeURIComponent(flags)}`);
  const [top, stats, info] = await Promise.all([
    topWith(`-o ${COLUMNS}`).then((all) => all ?? topWith(`-o ${FEW_COLUMNS}`)),
    getJson<Stats>(socket, `/containers/${Id}/stats?stream=0&one-shot=1`),
    getJson<{ CgroupDriver?: string }>(socket, '/info'),
  ]);
  return factsOf(container, top, stats, at, info?.CgroupDriver);
}

export function factsOf(
  { Id, State, HostConfig, Driver, Mounts, NetworkSettings }: Inspected,
  top: Top | undefined,
  stats: Stats | undefined,
  at: number,
  cgroupDriver = 'cgroupfs',
): ContainerXray {
  const processes = (top?.Processes ?? []).map(processOf).map((process) => {
    // The first process in a PID namespace has PID 1 there.
    const isFirst = process.pid === State.Pid && HostConfig['PidMode'] !== 'host';
    return isFirst ? { ...process, innerPid: 1 } : process;
  });
  const own = processes[0]?.namespaces ?? NOTHING;
  const host = { ...NOTHING, user: own.user };
  for (const [space, setting] of Object.entries(SHARING) as [keyof typeof SHARING, string][]) {
    if (HostConfig[setting] === 'host') host[space] = own[space];
  }
  const number = (name: string) => Number(HostConfig[name] ?? 0);
  const period = number('CpuPeriod') || PERIOD_US;
  const quota = number('CpuQuota') || (number('NanoCpus') / 1e9) * period;
  const root: XrayMount = {
    source: Driver,
    path: '/',
    type: ['overlay2', 'overlayfs'].includes(Driver) ? 'overlay' : Driver,
    options: '',
    readOnly: HostConfig['ReadonlyRootfs'] === true,
  };
  return {
    host,
    processes,
    at,
    cgroup: stats && {
      path: cgroupDriver === 'systemd' ? `/system.slice/docker-${Id}.scope` : `/docker/${Id}`,
      memoryBytes: memoryIn(stats),
      memoryLimit: number('Memory'),
      cpuUs: stats.cpu_stats.cpu_usage.total_usage / 1000,
      cpuQuotaUs: quota,
      cpuPeriodUs: period,
      pids: stats.pids_stats.current ?? 0,
      pidsLimit: Math.max(0, number('PidsLimit')),
      frozen: State.Paused,
      oomKills: State.OOMKilled ? 1 : 0,
    },
    hostMemoryBytes: stats?.memory_stats.limit ?? 0,
    hostCpus: stats?.cpu_stats.online_cpus ?? 0,
    mounts: processes.length > 0 ? [root, ...Mounts.map(mountOf)] : [],
    interfaces: processes.length > 0 ? interfacesOf(NetworkSettings.Networks) : [],
  };
}

/** Memory usage as `docker stats` counts it, excluding reclaimable page cache. */
function memoryIn({ memory_stats: { usage = 0, stats = {} } }: Stats): number {
  const cache = stats['total_inactive_file'] ?? stats['inactive_file'] ?? 0;
  return cache < usage ? usage - cache : usage;
}

/** Parses a size from ps into kilobytes. BusyBox abbreviates them: it prints 12m for 12288. */
function kilobytesIn(size: string): number {
  return parseFloat(size) * (size.endsWith('g') ? 2 ** 20 : size.endsWith('m') ? 2 ** 10 : 1);
}

function processOf(given: readonly string[]): XrayProcess {
  const isFew = given.length === FEW_COLUMNS.split(',').length;
  const row = isFew ? given.toSpliced(6, 0, ...Array<string>(6).fill('0')) : given;
  const [pid = 0, ppid = 0] = row.slice(0, 2).map(Number);
  // If the process list gives a user name instead of a number, the UID is known only for root.
  const uid = row[2] === 'root' ? 0 : /^\d+$/.test(row[2] ?? '') ? Number(row[2]) : NOBODY;
  const [state = '?', memory = '0', time = '0'] = row.slice(3, 6);
  const [pidns = 0, mnt = 0, net = 0, uts = 0, ipc = 0, user = 0] = row
    .slice(6, 12)
    .map((id) => Number(id) || 0);
  return {
    pid,
    ppid,
    uid,
    innerPid: 0,
    state: state[0] ?? '?',
    command: row.slice(12).join(' '),
    memoryBytes: kilobytesIn(memory) * 1024,
    cpuUs: secondsIn(time) * 1_000_000,
    namespaces: { pid: pidns, mnt, net, uts, ipc, user, cgroup: 0 },
  };
}

/** Parses `[DD-]HH:MM:SS`, the format in which ps prints CPU time. */
function secondsIn(time: string): number {
  const [days = 0, ...rest] = time.includes('-')
    ? time.split(/[-:]/).map(Number)
    : [0, ...time.split(':').map(Number)];
  return days * 86_400 + rest.reduce((sum, part) => sum * 60 + part, 0);
}

function mountOf({ Type, Source, Destination, Mode, RW, Name }: MountPoint): XrayMount {
  const source = Name ?? Source ?? '';
  return { source, path: Destination, type: Type, options: Mode ?? '', readOnly: RW === false };
}

function interfacesOf(networks: Inspected['NetworkSettings']['Networks']): XrayInterface[] {
  return Object.entries(networks).flatMap(([name, { IPAddress, IPPrefixLen, MacAddress }]) =>
    IPAddress === ''
      ? []
      : [
          {
            name,
            kind: 'veth',
            mac: MacAddress,
            up: true,
            hostEnd: '',
            bridge: '',
            addresses: [`${IPAddress}/${IPPrefixLen}`],
            bridgeAddress: '',
          },
        ],
  );
}
