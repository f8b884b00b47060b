/** The HostConfig part of a new container, and restart policies. */
import type { Mount } from '../../../../api/index.ts';
import {
  BAD_RESTART_POLICY,
  UNSET_LIST,
  SENDS_KERNEL_MEMORY,
  PARSES_ADDRESSES,
} from '../../../../api/versions/index.ts';
import { CliError } from '../../errors.ts';
import type { FlagSet } from '../../flags.ts';
import { inRelease } from '../../release.ts';
import {
  parseDeviceBytes,
  parseDeviceOperations,
  parseDeviceWeight,
} from '../../values/device-rate.ts';
import { API_SOCKET } from '../../values/mount.ts';
import type { NetworkFlag } from '../../values/network.ts';
import type { UlimitFlag } from '../../values/ulimit.ts';
import { parseDevice, type SecurityOptions } from './checks.ts';
import type { Ports, Volumes } from './config.ts';

export interface RestartPolicyConfig {
  readonly Name: string;
  readonly MaximumRetryCount: number;
}

/** Parses a restart policy such as `on-failure:3` (opts.ParseRestartPolicy). */
export function restartPolicy(text: string): RestartPolicyConfig {
  if (text === '') return { Name: '', MaximumRetryCount: 0 };
  const flaw = inRelease(BAD_RESTART_POLICY)(text);
  if (flaw !== undefined) throw new CliError(flaw);
  const [Name = '', count = ''] = text.split(':');
  return { Name, MaximumRetryCount: Number(count) };
}

const listOrNull = (list: readonly unknown[]) => (list.length > 0 ? list : null);

function tmpfs(flags: FlagSet): Record<string, string> {
  const map: Record<string, string> = {};
  for (const text of flags.list('tmpfs')) {
    const mark = text.indexOf(':');
    map[mark < 0 ? text : text.slice(0, mark)] = mark < 0 ? '' : text.slice(mark + 1);
  }
  return map;
}

const some = (map: Record<string, string>) => Object.keys(map).length > 0;

export function hostConfig(
  flags: FlagSet,
  volumes: Volumes,
  ports: Ports,
  restart: RestartPolicyConfig,
  security: SecurityOptions,
) {
  const networks = [...flags.list<NetworkFlag>('network'), ...flags.list<NetworkFlag>('net')];
  const storage = flags.map('storage-opt');
  const sysctls = flags.map('sysctl');
  const mounts = [
    ...flags.list<Mount>('mount'),
    ...(flags.bool('use-api-socket') ? [API_SOCKET] : []),
  ];
  const temporary = tmpfs(flags);
  return {
    Binds: listOrNull(volumes.binds),
    ContainerIDFile: flags.text('cidfile'),
    LogConfig: { Type: flags.text('log-driver'), Config: flags.map('log-opt') },
    NetworkMode: networks[0]?.target || 'default',
    PortBindings: ports.bindings,
    RestartPolicy: restart,
    AutoRemove: flags.bool('rm'),
    VolumeDriver: flags.text('volume-driver'),
    VolumesFrom: listOrNull(flags.list('volumes-from')),
    CapAdd: listOrNull(flags.list('cap-add')),
    CapDrop: listOrNull(flags.list('cap-drop')),
    CgroupnsMode: flags.text('cgroupns'),
    Dns: flags.changed('dns') || !inRelease(PARSES_ADDRESSES) ? flags.list('dns') : null,
    DnsOptions: [...flags.list('dns-option'), ...flags.list('dns-opt')],
    DnsSearch: flags.list('dns-search'),
    ExtraHosts: listOrNull(flags.list('add-host')),
    GroupAdd: listOrNull(flags.list('group-add')),
    IpcMode: flags.text('ipc'),
    Cgroup: '',
    Links: listOrNull(flags.list('link')),
    OomScoreAdj: flags.number('oom-score-adj'),
    PidMode: flags.text('pid'),
    Privileged: flags.bool('privileged'),
    PublishAllPorts: flags.bool('publish-all'),
    ReadonlyRootfs: flags.bool('read-only'),
    SecurityOpt: listOrNull(security.options),
    ...(some(storage) ? { StorageOpt: storage } : {}),
    ...(some(temporary) ? { Tmpfs: temporary } : {}),
    UTSMode: flags.text('uts'),
    UsernsMode: flags.text('userns'),
    ShmSize: flags.number('shm-size'),
    ...(some(sysctls) ? { Sysctls: sysctls } : {}),
    ...(flags.text('runtime') ? { Runtime: flags.text('runtime') } : {}),
    ConsoleSize: [0, 0],
    ...(flags.changed('annotation') ? { Annotations: flags.map('annotation') } : {}),
    Isolation: flags.text('isolation'),
    ...limits(flags),
    ...(mounts.length > 0 ? { Mounts: mounts } : {}),
    MaskedPaths: security.unmasked ? [] : null,
    ReadonlyPaths: security.unmasked ? [] : null,
    ...(flags.changed('init') ? { Init: flags.bool('init') } : {}),
  };
}

function limits(flags: FlagSet) {
  const n = (name: string) => flags.number(name);
  return {
    CpuShares: n('cpu-shares'),
    Memory: n('memory'),
    NanoCpus: n('cpus'),
    CgroupParent: flags.text('cgroup-parent'),
    BlkioWeight: n('blkio-weight'),
    BlkioWeightDevice: flags.list('blkio-weight-device').map(parseDeviceWeight),
    BlkioDeviceReadBps: listOrUnset(flags.list('device-read-bps').map(parseDeviceBytes)),
    BlkioDeviceWriteBps: listOrUnset(flags.list('device-write-bps').map(parseDeviceBytes)),
    BlkioDeviceReadIOps: listOrUnset(flags.list('device-read-iops').map(parseDeviceOperations)),
    BlkioDeviceWriteIOps: listOrUnset(flags.list('device-write-iops').map(parseDeviceOperations)),
    CpuPeriod: n('cpu-period'),
    CpuQuota: n('cpu-quota'),
    CpuRealtimePeriod: n('cpu-rt-period'),
    CpuRealtimeRuntime: n('cpu-rt-runtime'),
    CpusetCpus: flags.text('cpuset-cpus'),
    CpusetMems: flags.text('cpuset-mems'),
    Devices: flags.list('device').map(parseDevice),
    DeviceCgroupRules: listOrNull(flags.list('device-cgroup-rule')),
    DeviceRequests: listOrNull(flags.list<object>('gpus')),
    ...(inRelease(SENDS_KERNEL_MEMORY) && { KernelMemory: n('kernel-memory') }),
    KernelMemoryTCP: 0,
    MemoryReservation: n('memory-reservation'),
    MemorySwap: n('memory-swap'),
    MemorySwappiness: n('memory-swappiness'),
    OomKillDisable: flags.bool('oom-kill-disable'),
    PidsLimit: n('pids-limit'),
    Ulimits: listOrUnset(flags.list<UlimitFlag>('ulimit')),
    CpuCount: 0,
    CpuPercent: 0,
    IOMaximumIOps: 0,
    IOMaximumBandwidth: 0,
  };
}

const listOrUnset = <T>(list: readonly T[]) => listOrNull(list) ?? inRelease(UNSET_LIST);
