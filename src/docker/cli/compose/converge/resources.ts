/**
 * Container resource limits, from a service's own keys and from `deploy.resources`. Compose applies
 * `deploy.resources` even without a swarm.
 */
import type { DeviceRequest, ServiceConfig, ThrottleDevice } from '../index.ts';

const NANOS = 1e9;

/** Converts an empty list to null, like a nil slice in Go. */
export const orNull = <T>(list: readonly T[]) => (list.length > 0 ? list : null);

function request({ driver, count, device_ids, capabilities = [], options }: DeviceRequest) {
  return {
    Driver: driver ?? '',
    Count: count ?? 0,
    DeviceIDs: device_ids,
    Capabilities: [capabilities],
    Options: options ?? {},
  };
}

const throttled = (devices: readonly ThrottleDevice[] = []) =>
  orNull(devices.map(({ path, rate }) => ({ Path: path, Rate: rate })));

const isQualified = (name: string) => /^[\w.-]+\/[\w.-]+=[\w.:-]+$/.test(name);

export function resourcesOf(service: ServiceConfig) {
  const { limits, reservations } = service.deploy?.resources ?? {};
  const { blkio_config: blkio, devices = [] } = service;
  const cdi = devices.filter(({ source = '', target }) => source === target && isQualified(source));
  const requests = [
    ...(reservations?.devices ?? []).map(request),
    ...(cdi.length > 0 ? [{ Driver: 'cdi', DeviceIDs: cdi.map(({ source }) => source) }] : []),
    ...(service.gpus ?? []).map((gpu) =>
      request({ ...gpu, capabilities: [...(gpu.capabilities ?? []), 'gpu'] }),
    ),
  ];
  const pids = limits?.pids || service.pids_limit;
  return {
    CgroupParent: service.cgroup_parent ?? '',
    Memory: limits?.memory || (service.mem_limit ?? 0),
    MemorySwap: service.memswap_limit ?? 0,
    MemorySwappiness: service.mem_swappiness || undefined,
    MemoryReservation: reservations?.memory || (service.mem_reservation ?? 0),
    OomKillDisable: service.oom_kill_disable ?? false,
    CpuCount: service.cpu_count ?? 0,
    CpuPeriod: service.cpu_period ?? 0,
    CpuQuota: service.cpu_quota ?? 0,
    CpuRealtimePeriod: service.cpu_rt_period ?? 0,
    CpuRealtimeRuntime: service.cpu_rt_runtime ?? 0,
    CpuShares: service.cpu_shares ?? 0,
    NanoCpus: Math.trunc((limits?.cpus || (service.cpus ?? 0)) * NANOS),
    CpuPercent: Math.trunc((service.cpu_percent ?? 0) * 100),
    CpusetCpus: service.cpuset ?? '',
    DeviceCgroupRules: service.device_cgroup_rules ?? null,
    PidsLimit: pids || undefined,
    BlkioWeight: blkio?.weight ?? 0,
    BlkioWeightDevice: orNull(
      (blkio?.weight_device ?? []).map(({ path, weight }) => ({ Path: path, Weight: weight })),
    ),
    BlkioDeviceReadBps: throttled(blkio?.device_read_bps),
    BlkioDeviceReadIOps: throttled(blkio?.device_read_iops),
    BlkioDeviceWriteBps: throttled(blkio?.device_write_bps),
    BlkioDeviceWriteIOps: throttled(blkio?.device_write_iops),
    Devices: orNull(
      devices
        .filter((device) => !cdi.includes(device))
        .map(({ source, target, permissions }) => ({
          PathOnHost: source,
          PathInContainer: target,
          CgroupPermissions: permissions,
        })),
    ),
    DeviceRequests: orNull(requests),
    Ulimits: orNull(
      Object.entries(service.ulimits ?? {}).map(([Name, { single = 0, soft, hard }]) => ({
        Name,
        Hard: hard || single,
        Soft: soft || single,
      })),
    ),
  };
}
