/**
 * `docker update`: changes the limits and restart policy of an existing container (moby
 * `container/container_unix.go: UpdateContainer`, `daemon/update.go`).
 */
import type { ApiError } from '../../../api/index.ts';
import type { Container } from './container.ts';
import type { HostConfig } from './host-config.ts';
import { validateRestart } from './validate.ts';
import type { Hardware } from './validate-resources.ts';
import { validateResources } from './validate-resources.ts';

function refuse(container: Container, reason: string): ApiError {
  return { status: 409, message: `Cannot update container ${container.id}: ${reason}` };
}

/** Returns the container's new settings, or an error. */
export function updateHostConfig(
  container: Container,
  change: Partial<HostConfig>,
  hardware: Hardware,
): HostConfig | ApiError {
  // If the update sets no memory limit, leave the swap limit out of the validation. Otherwise it would be
  // rejected for lacking a memory limit, although the container may already have one.
  const limits = change.Memory ? change : { ...change, MemorySwap: 0 };
  const flaw = validateRestart(change.RestartPolicy, false) ?? validateResources(limits, hardware);
  if (flaw) return flaw;
  const { hostConfig: old } = container;
  const { NanoCpus: nano = 0, CpuPeriod: period = 0, CpuQuota: quota = 0 } = change;
  const conflict = (what: string, set: string) =>
    refuse(
      container,
      `Conflicting options: ${what} cannot be updated as ${set} has already been set`,
    );
  if (nano > 0 && old.CpuPeriod > 0) return conflict('Nano CPUs', 'CPU Period');
  if (nano > 0 && old.CpuQuota > 0) return conflict('Nano CPUs', 'CPU Quota');
  if (period > 0 && old.NanoCpus > 0) return conflict('CPU Period', 'NanoCPUs');
  if (quota > 0 && old.NanoCpus > 0) return conflict('CPU Quota', 'NanoCPUs');
  const { Memory: memory = 0, MemorySwap: swap = 0 } = change;
  if (memory !== 0 && swap === 0 && memory > old.MemorySwap)
    return refuse(
      container,
      'Memory limit should be smaller than already set memoryswap limit, ' +
        'update the memoryswap at the same time',
    );
  // The kernel does not accept a CPU shares value of 1, so runc fails and reports that.
  if (change.CpuShares === 1 && container.isRunning) {
    const reason = 'the minimum allowed cpu-shares is 2\n: unknown';
    const refused = refuse(
      container,
      `runc did not terminate successfully: exit status 1: ${reason}`,
    );
    return { ...refused, status: 500 };
  }
  const policy = change.RestartPolicy?.Name ?? '';
  if (!['', 'no'].includes(policy) && old.AutoRemove)
    return refuse(
      container,
      'Restart policy cannot be updated because AutoRemove is enabled for the container',
    );
  const host = { ...old };
  // Unlike in the other fields, a `PidsLimit` of 0 counts as a change. It means no limit, as does any
  // negative number.
  if (typeof change.PidsLimit === 'number') host.PidsLimit = Math.max(0, change.PidsLimit);
  for (const [key, value] of Object.entries(change)) {
    if (key === 'RestartPolicy' || key === 'PidsLimit') continue;
    if (value !== 0 && value !== '' && value !== null)
      Object.assign(host, { [key]: value as unknown });
  }
  if (policy !== '')
    host.RestartPolicy = {
      Name: policy,
      MaximumRetryCount: change.RestartPolicy?.MaximumRetryCount ?? 0,
    };
  return host;
}
