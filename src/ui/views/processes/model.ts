/** The facts that the Processes view draws: the process tree, namespace boundaries and cgroup gauges. */
import { form, formatList, formatNumber, inContext, plural, t } from '../../../i18n/index.ts';
import type {
  ContainerSummary,
  ContainerXray,
  NamespaceName,
  XrayProcess,
} from '../../../api/index.ts';
import { bytesSize } from '../../../lib/go-compat/index.ts';
import { containerName } from '../../../model/index.ts';
import type { ContainerRecord } from './use-container.ts';

interface TreeEntry {
  readonly process: XrayProcess;
  readonly depth: number;
}

/** Parents come before their children. A process whose parent is outside the container has depth 0. */
export function inTreeOrder(processes: readonly XrayProcess[]): TreeEntry[] {
  const pids = new Set(processes.map((process) => process.pid));
  const entries: TreeEntry[] = [];
  const visit = (process: XrayProcess, depth: number) => {
    entries.push({ process, depth });
    for (const child of processes) if (child.ppid === process.pid) visit(child, depth + 1);
  };
  for (const process of processes) if (!pids.has(process.ppid)) visit(process, 0);
  return entries;
}

export interface Boundary {
  readonly name: NamespaceName;
  readonly isolates: string;
  /** `host` means that there is no boundary. `container` is a boundary around several containers. */
  readonly sharing: 'own' | 'host' | 'container';
  /** The host or containers that share the namespace. */
  readonly sharedWith: string;
  readonly outside: string;
  readonly inside: string;
}

export interface Surroundings {
  readonly node: string;
  readonly address: string;
  readonly containers: readonly Pick<ContainerSummary, 'Id' | 'Names' | 'HostConfig'>[];
}

type Settings = Pick<ContainerRecord, 'Id' | 'Name' | 'Config' | 'HostConfig'>;

const MODES = { pid: 'PidMode', net: 'NetworkMode', ipc: 'IpcMode' } as const;

/** Leaves out the namespaces that an attached engine doesn't report. */
export function boundariesOf(
  xray: ContainerXray,
  record: Settings,
  around: Surroundings,
): Boundary[] {
  const first = xray.processes[0];
  if (!first) return [];
  const addresses = xray.interfaces.flatMap((each) =>
    each.kind === 'loopback' ? [] : each.addresses,
  );
  const views: readonly (readonly [NamespaceName, string, string, string])[] = [
    ['pid', t`Process IDs`, t`all processes`, t`its own processes`],
    [
      'net',
      t`Interfaces, addresses and ports`,
      around.address,
      addresses[0]?.split('/')[0] ?? t`loopback only`,
    ],
    ['mnt', t`Mount points`, t`the host's files`, t`the image's files`],
    ['uts', t`Hostname`, around.node, record.Config.Hostname],
    ['ipc', t`Shared memory and message queues`, t`the host's IPC`, t`its own IPC`],
    ['cgroup', t`The cgroup hierarchy`, t`all cgroups`, t`its own cgroup`],
    ['user', t`User and group IDs`, t`the host's users`, t`remapped users`],
  ];
  const together: Partial<Record<NamespaceName, string>> = {
    pid: t`their processes`,
    ipc: t`their IPC`,
  };
  return views.flatMap(([name, isolates, outside, inside]): Boundary[] => {
    const id = first.namespaces[name];
    if (id === 0) return [];
    const base = { name, isolates, outside };
    if (id === xray.host[name])
      return [{ ...base, inside: outside, sharing: 'host', sharedWith: around.node }];
    const peers = peersOf(name, record, around);
    const sharing = peers.length > 0 ? 'container' : 'own';
    const shared = peers.length > 0 ? (together[name] ?? inside) : inside;
    return [{ ...base, inside: shared, sharing, sharedWith: formatList(peers) }];
  });
}

/** Docker's container list has only the network mode, so only that sharing is found in both directions. */
function peersOf(name: NamespaceName, record: Settings, { containers }: Surroundings): string[] {
  if (name !== 'pid' && name !== 'net' && name !== 'ipc') return [];
  const ownerOf = (mode: string | undefined) => {
    const wanted = /^container:(.+)/.exec(mode ?? '')?.[1];
    if (wanted === undefined) return undefined;
    return (
      containers.find(({ Names }) => Names.includes(`/${wanted}`))?.Id ??
      containers.find(({ Id }) => Id.startsWith(wanted))?.Id
    );
  };
  const owner = ownerOf(record.HostConfig[MODES[name]]) ?? record.Id;
  return containers
    .filter(({ Id }) => Id !== record.Id)
    .filter(
      (c) => c.Id === owner || (name === 'net' && ownerOf(c.HostConfig.NetworkMode) === owner),
    )
    .map(({ Names }) => containerName(Names[0]));
}

export interface Sample {
  /** Virtual time. */
  readonly at: number;
  /** The total CPU time used so far. */
  readonly cpuUs: number;
  readonly memoryBytes: number;
}

const SAMPLES = 80;

/** Adds a reading to the history. A rewind or a restart of the container clears the history. */
export function withSample(
  samples: readonly Sample[],
  { at, cgroup }: ContainerXray,
): readonly Sample[] {
  if (!cgroup) return [];
  const last = samples.at(-1);
  if (last?.at === at) return samples;
  const sample = { at, cpuUs: cgroup.cpuUs, memoryBytes: cgroup.memoryBytes };
  if (!last || at < last.at || sample.cpuUs < last.cpuUs) return [sample];
  return [...samples, sample].slice(-SAMPLES);
}

export interface Gauge {
  readonly id: 'memory' | 'cpu' | 'pids';
  readonly name: string;
  /** Undefined while unknown. */
  readonly value: string | undefined;
  readonly limit: string;
  readonly isLimited: boolean;
  /** From 0 to 1: the part of the limit in use, or the part of the host if there is no limit. */
  readonly part: number;
  /** Where the limit is drawn, if not at the end of the scale. */
  readonly limitPart?: number;
  readonly alert: { readonly text: string; readonly isBroken: boolean } | undefined;
  readonly history: readonly number[];
}

const partOf = (value: number, whole: number) => (whole > 0 ? Math.min(1, value / whole) : 0);
const cpusBetween = (a: Sample, b: Sample) => (b.cpuUs - a.cpuUs) / (b.at - a.at);
const percent = (cpus: number) => `${formatNumber(Math.round(cpus * 1000) / 10)}%`;

/** A throttled cgroup runs in bursts, so CPU usage is averaged over this many samples. */
const CPU_WINDOW = 5;
/** The simulated kernel doesn't count throttled periods, so this much of the quota counts as throttled. */
const THROTTLED = 0.95;

/** `isToScale` measures CPU time against the host's, so that containers can be compared. */
export function gaugesOf(
  xray: ContainerXray,
  samples: readonly Sample[],
  isToScale = false,
): Gauge[] {
  if (!xray.cgroup) return [];
  const { memoryBytes, memoryLimit, oomKills, cpuQuotaUs, cpuPeriodUs, pids, pidsLimit, frozen } =
    xray.cgroup;
  const recent = samples.slice(-CPU_WINDOW);
  const cpus = recent.length > 1 ? cpusBetween(recent[0]!, recent.at(-1)!) : undefined;
  const quota = cpuQuotaUs > 0 ? cpuQuotaUs / cpuPeriodUs : 0;
  const isThrottled = quota > 0 && (cpus ?? 0) >= quota * THROTTLED;
  const warn = (when: boolean, text: string) => (when ? { text, isBroken: false } : undefined);
  const limit = (value: number, text: string) => ({
    isLimited: value > 0,
    limit: value > 0 ? inContext('usage of a limit')`of ${text}` : t`(no limit)`,
  });
  return [
    {
      id: 'memory',
      name: t`Memory`,
      value: bytesSize(memoryBytes),
      ...limit(memoryLimit, bytesSize(memoryLimit)),
      part: partOf(memoryBytes, memoryLimit || xray.hostMemoryBytes),
      alert:
        oomKills > 0
          ? {
              text: plural(
                oomKills,
                form`${oomKills} out-of-memory kill`,
                form`${oomKills} out-of-memory kills`,
              ),
              isBroken: true,
            }
          : undefined,
      history: samples.map((sample) => sample.memoryBytes),
    },
    {
      id: 'cpu',
      name: t`CPU`,
      value: cpus === undefined ? undefined : percent(cpus),
      ...limit(quota, percent(quota)),
      part: partOf(cpus ?? 0, isToScale ? xray.hostCpus : quota || xray.hostCpus),
      ...(isToScale && { limitPart: partOf(quota, xray.hostCpus) }),
      alert:
        warn(frozen, t`Paused: gets no CPU time`) ?? warn(isThrottled, t`Throttled at its limit`),
      history: samples.slice(1).map((sample, i) => cpusBetween(samples[i]!, sample)),
    },
    {
      id: 'pids',
      name: t`PIDs`,
      value: String(pids),
      ...limit(pidsLimit, String(pidsLimit)),
      part: partOf(pids, pidsLimit),
      alert: warn(pidsLimit > 0 && pids >= pidsLimit, t`At its limit: fork fails`),
      history: [],
    },
  ];
}
