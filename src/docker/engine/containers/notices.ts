/**
 * Notices for container settings whose effect isn't simulated. For key-value settings such as sysctls, any key not
 * listed here raises one.
 */
import { NOTICES, type NoticeName } from '../../../api/index.ts';
import type { Runtime } from '../../../lib/base/index.ts';
import { isEnforced } from '../../../linux/kernel/index.ts';
import type { HostConfig } from './host-config.ts';

type Found = Iterable<readonly [subject: string, notice: NoticeName]>;

const FIELDS: readonly (readonly [keyof HostConfig, string, NoticeName])[] = [
  ['BlkioDeviceReadBps', '--device-read-bps', 'diskRate'],
  ['BlkioDeviceReadIOps', '--device-read-iops', 'diskRate'],
  ['BlkioDeviceWriteBps', '--device-write-bps', 'diskRate'],
  ['BlkioDeviceWriteIOps', '--device-write-iops', 'diskRate'],
  ['BlkioWeight', '--blkio-weight', 'diskRate'],
  ['BlkioWeightDevice', '--blkio-weight-device', 'diskRate'],
  ['CpuRealtimePeriod', '--cpu-rt-period', 'realtime'],
  ['CpuRealtimeRuntime', '--cpu-rt-runtime', 'realtime'],
  ['DeviceCgroupRules', '--device-cgroup-rule', 'deviceAccess'],
  ['KernelMemory', '--kernel-memory', 'kernelMemory'],
  ['KernelMemoryTCP', 'KernelMemoryTCP', 'kernelMemory'],
  ['OomKillDisable', '--oom-kill-disable', 'oomKiller'],
];
const SYSCTLS = /^net\.(core\.somaxconn$|ipv4\.tcp_keepalive_|ipv6\.conf\.(all|lo)\.disable_ipv6$)/;
const CAPABILITIES =
  /^(CAP_)?(ALL|CHOWN|DAC_OVERRIDE|FOWNER|KILL|MKNOD|NET_(ADMIN|RAW)|SET[GU]ID|SYS_(ADMIN|CHROOT|PTRACE|RESOURCE|TIME))$/i;
const TMPFS_OPTIONS = /^(|r[ow]|(no)?(exec|suid)|dev|(size|mode|uid|gid)=.*)$/;

/** `host` has the settings as the client sent them, without defaults. */
export function noticeHostConfig(runtime: Runtime, host: Partial<HostConfig>): void {
  for (const find of [resources, security, mounts, logging])
    for (const [subject, name] of find(host)) runtime.notice(subject, NOTICES[name]);
}

function* resources(host: Partial<HostConfig>): Found {
  for (const [field, flag, name] of FIELDS) {
    const value = host[field];
    if (Array.isArray(value) ? value.length > 0 : value) yield [flag, name];
  }
  if (host.MemorySwap && host.MemorySwap !== host.Memory) yield ['--memory-swap', 'swap'];
  if ((host.MemorySwappiness ?? 0) > 0) yield ['--memory-swappiness', 'swap'];
  for (const { Name } of host.Ulimits ?? [])
    if (!isEnforced(Name)) yield [`--ulimit ${Name}`, 'ulimit'];
  for (const name of Object.keys(host.Sysctls ?? {}))
    if (!SYSCTLS.test(name)) yield [`--sysctl ${name}`, 'sysctl'];
}

function* security(host: Partial<HostConfig>): Found {
  for (const name of [...(host.CapAdd ?? []), ...(host.CapDrop ?? [])])
    if (!CAPABILITIES.test(name))
      yield [name.toUpperCase().replace(/^(CAP_)?/, 'CAP_'), 'capability'];
  for (const option of host.SecurityOpt ?? []) {
    const kind = /^(apparmor|label|seccomp)[=:](?!(unconfined|disable|builtin)$)/.exec(option)?.[1];
    if (kind) yield [`--security-opt ${kind}`, kind === 'seccomp' ? kind : 'securityModule'];
  }
  for (const device of (host.Devices ?? []) as (Record<string, string> | null)[]) {
    const { PathInContainer: path, CgroupPermissions: access } = device ?? {};
    if (!/^\/+dev\//.test(path || '/dev/') || !/rw|wr/.test(access || 'rw'))
      yield ['--device', 'deviceAccess'];
  }
}

function* mounts(host: Partial<HostConfig>): Found {
  const binds = (host.Mounts ?? []).flatMap(({ BindOptions }) => BindOptions ?? []);
  const modes = [
    ...(host.Binds ?? []).map((bind) => bind.split(':')[2]),
    ...binds.map(({ Propagation }) => Propagation),
  ];
  if (/shared|slave/.test(modes.join())) yield ['bind-propagation', 'propagation'];
  if (
    binds.some(
      (bind) => bind.NonRecursive || bind.ReadOnlyNonRecursive || bind.ReadOnlyForceRecursive,
    )
  )
    yield ['bind-recursive', 'propagation'];
  for (const option of Object.values(host.Tmpfs ?? {})
    .join()
    .split(','))
    if (!TMPFS_OPTIONS.test(option)) yield [`--tmpfs ${option}`, 'option'];
}

function* logging({ LogConfig: log }: Partial<HostConfig>): Found {
  const driver = log?.Type || 'json-file';
  if (driver === 'none') return;
  if (driver !== 'json-file' && driver !== 'local')
    return yield [`--log-driver ${driver}`, 'logDriver'];
  for (const name of Object.keys(log?.Config ?? {}))
    if (driver === 'local' || !/^(max-size|max-file|labels|env|tag)$/.test(name))
      yield [`--log-opt ${name}`, 'option'];
}
