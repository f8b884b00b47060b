/**
 * A container's cgroup: where the cgroup driver puts it, and its limits. Docker uses the cgroupfs driver on cgroup
 * v1, and the systemd driver on cgroup v2 (moby `daemon/oci_linux.go`: WithCgroups; runc's `ExpandSlice`).
 */
import { OOM_KILLED_AT_ONCE, ROUNDS_CPU_QUOTA } from '../../../api/versions/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { cleanPath } from '../../../lib/go-compat/index.ts';
import { CPU_PERIOD_US, LoadMeter, type Cgroup, type Kernel } from '../../../linux/kernel/index.ts';
import type { EngineCore } from '../core.ts';
import type { Container } from './container.ts';
import type { HostConfig } from './host-config.ts';
import { OverloadRecorder } from './load.ts'; // deferred

const PERCENT_US = SECOND_US / 100;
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

/** Reports each OOM kill in a container, even if it survives (moby `daemon/monitor.go`: ProcessEvent). */
class OomReporter {
  private readonly core: EngineCore;
  private readonly id: string;

  constructor(core: EngineCore, id: string) {
    this.core = core;
    this.id = id;
  }

  noteOomKill(): void {
    const { core } = this;
    const container = core.disk.containers.get(this.id);
    if (!container?.running) return;
    if (core.inRelease(OOM_KILLED_AT_ONCE)) container.oomKilled = true;
    core.containerEvent(container, 'oom');
  }
}

export function makeCgroup(core: EngineCore, container: Container): Cgroup {
  const { kernel } = core;
  const cgroup = kernel.rootCgroup.descendant(cgroupNames(kernel, container));
  cgroup.container = container.id;
  cgroup.meter = new LoadMeter(new OverloadRecorder(core, container.id));
  cgroup.oomListener = new OomReporter(core, container.id);
  return cgroup;
}

/** The CPU time per period. systemd takes whole percents of a CPU, so runc rounds up (`addCPUQuota`). */
function quotaOf(core: EngineCore, { NanoCpus, CpuQuota, CpuPeriod }: HostConfig): number {
  const quota = NanoCpus > 0 ? Math.floor(NanoCpus / 10_000) : CpuQuota;
  if (quota <= 0 || core.kernel.cgroupVersion === 1 || !core.inRelease(ROUNDS_CPU_QUOTA))
    return quota;
  const period = CpuPeriod || CPU_PERIOD_US;
  const usPerSecond = Math.floor((quota * SECOND_US) / period);
  if (usPerSecond % PERCENT_US === 0) return quota;
  return Math.floor((Math.ceil(usPerSecond / PERCENT_US) * period) / 100);
}

/** Sets the memory, CPU and process limits. */
export function setLimits(core: EngineCore, { hostConfig: host }: Container, cgroup: Cgroup): void {
  const quota = quotaOf(core, host);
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

/** runc's error for values that are rejected only when the cgroup is created and its limits are written. */
export function cgroupFlaw(core: EngineCore, container: Container): string | undefined {
  const { kernel } = core;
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
  const quota = quotaOf(core, container.hostConfig);
  const [value, file] = isUnified ? [`${quota} 100000`, 'cpu.max'] : [quota, 'cpu.cfs_quota_us'];
  if (NanoCpus > 0 && quota < 1000)
    return `${setting}: failed to write "${value}": write ${folder}/${file}: invalid argument`;
  if (CpuShares === 1 && !isUnified) return `${setting}: the minimum allowed cpu-shares is 2`;
  return undefined;
}
