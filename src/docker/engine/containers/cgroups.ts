/**
 * A container's cgroup: where the cgroup driver puts it, and its limits. Docker uses the cgroupfs driver on cgroup
 * v1, and the systemd driver on cgroup v2 (moby `daemon/oci_linux.go`: WithCgroups; runc's `ExpandSlice`).
 */
import type { ApiError } from '../../../api';
import { cleanPath } from '../../../lib/go-compat';
import { LoadMeter, type Cgroup, type Kernel } from '../../../linux/kernel';
import type { EngineCore } from '../core';
import type { Container } from './container';
import type { HostConfig } from './host-config';
import { OverloadRecorder } from './load'; // deferred

const NAME_MAX = 255;
const PATH_MAX = 4096;
const SLICE = /^(-|[^/-]+(-[^/-]+)*)\.slice$/;

/** The names of the cgroups from the root down to the container's own. `a-b.slice` is inside `a.slice`. */
function cgroupNames(kernel: Kernel, { id, hostConfig: { CgroupParent } }: Container): string[] {
  if (kernel.cgroupVersion === 1)
    return [...cleanPath(`/${CgroupParent || 'docker'}`).split('/'), id].filter(Boolean);
  const parts = (CgroupParent || 'system.slice')
    .replace(/\.slice$/, '')
    .split('-')
    .filter(Boolean);
  return [...parts.map((_, i) => `${parts.slice(0, i + 1).join('-')}.slice`), `docker-${id}.scope`];
}

export function makeCgroup(core: EngineCore, container: Container): Cgroup {
  const { kernel } = core;
  const cgroup = kernel.rootCgroup.descendant(cgroupNames(kernel, container));
  cgroup.container = container.id;
  cgroup.meter = new LoadMeter(new OverloadRecorder(core, container.id));
  return cgroup;
}

/** Sets the memory, CPU and process limits. */
export function setLimits({ hostConfig: host }: Container, cgroup: Cgroup): void {
  const quota = host.NanoCpus > 0 ? Math.round(host.NanoCpus / 10_000) : host.CpuQuota;
  const swap = host.MemorySwap || 2 * host.Memory;
  cgroup.limits = {
    ...(host.Memory > 0 && { memoryBytes: host.Memory }),
    ...(host.Memory > 0 && swap > 0 && { swapBytes: swap - host.Memory }),
    ...(host.MemoryReservation > 0 && { memoryReservationBytes: host.MemoryReservation }),
    ...(quota > 0 && { cpuQuotaUs: quota }),
    ...(host.CpuPeriod > 0 && { cpuPeriodUs: host.CpuPeriod }),
    ...(host.CpuShares > 0 && { cpuShares: host.CpuShares }),
    ...(host.BlkioWeight > 0 && { blockWeight: host.BlkioWeight }),
    ...(host.CpusetCpus !== '' && { cpuSet: host.CpusetCpus }),
    ...(host.PidsLimit !== null && host.PidsLimit > 0 && { pids: host.PidsLimit }),
  };
}

/** Settings that dockerd refuses only on cgroup v2. */
export function validateUnified(host: Partial<HostConfig>): ApiError | undefined {
  const refuse = (message: string) => ({ status: 400, message });
  if (host.CpuRealtimePeriod || host.CpuRealtimeRuntime)
    return refuse('Your kernel does not support CPU real-time scheduler');
  if (host.BlkioWeight && (host.BlkioWeight < 10 || host.BlkioWeight > 1000))
    return refuse('Range of blkio weight is from 10 to 1000');
  if (host.CgroupParent && !/.\.slice$/.test(host.CgroupParent))
    return refuse('cgroup-parent for systemd cgroup should be a valid slice named as "xxx.slice"');
  return undefined;
}

/** runc's error for values that are rejected only when the cgroup is created and its limits are written. */
export function cgroupFlaw(kernel: Kernel, container: Container): string | undefined {
  const { CgroupParent, NanoCpus, CpuShares } = container.hostConfig;
  const isUnified = kernel.cgroupVersion === 2;
  const applying = 'unable to apply cgroup configuration';
  if (isUnified && CgroupParent && (CgroupParent.length > NAME_MAX || !SLICE.test(CgroupParent)))
    return `${applying}: invalid slice name: ${CgroupParent}`;
  const names = cgroupNames(kernel, container);
  const folder = `/sys/fs/cgroup/${isUnified ? '' : 'cpu/'}${names.join('/')}`;
  if (folder.length >= PATH_MAX || names.some((name) => name.length > NAME_MAX))
    return `${applying}: mkdir ${folder}: file name too long`;
  const setting = 'error during container init: error setting cgroup config for procHooks process';
  const quota = Math.floor(NanoCpus / 10_000);
  const [value, file] = isUnified ? [`${quota} 100000`, 'cpu.max'] : [quota, 'cpu.cfs_quota_us'];
  if (NanoCpus > 0 && quota < 1000)
    return `${setting}: failed to write "${value}": write ${folder}/${file}: invalid argument`;
  if (CpuShares === 1 && !isUnified) return `${setting}: the minimum allowed cpu-shares is 2`;
  return undefined;
}
