/**
 * Clusters for the integration tests, with their own state folder. Their resources are cleaned up at the end,
 * even if a test fails.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { checkHost } from '../../src/backend/host-check.ts';
import type { Driver } from '../../src/backend/cluster/driver.ts';
import { HostDriver } from '../../src/backend/cluster/host-driver.ts';
import type { MachineLimits } from '../../src/backend/cluster/machine.ts';
import { prepareGround, type Prepared } from '../../src/backend/cluster/prepare.ts';
import { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import type { Uplink } from '../../src/backend/online/uplink.ts';
import type { SourceSnapshot } from '../../src/host/node/snapshots.ts';

/** The tests' state folder. Between tests it holds only the template for new nodes' disks, and the images. */
export const TEST_STATE = process.env['DRYDOCK_PROOF_STATE'] ?? '/var/lib/drydock-proof';
export const LIMITS: MachineLimits = {
  memoryBytes: 2 ** 30,
  pids: 1500,
  cpus: 0,
  diskBytesPerSecond: 0,
};

/**
 * The backend's default disk size, so that the tests and any backend that they start can share one template
 * disk.
 */
const DISK_BYTES = 2 ** 32;

export async function withGround(
  work: (ground: Prepared) => Promise<void>,
  snapshots: readonly SourceSnapshot[] = [],
): Promise<void> {
  const { missing } = await checkHost();
  if (missing.length > 0) throw new Error(missing.join('\n'));
  const plan = {
    state: TEST_STATE,
    diskBytes: DISK_BYTES,
    archives: '',
    snapshots,
    resumeSeconds: 0,
  };
  const ground = await prepareGround(plan, console.log);
  try {
    await work(ground);
  } finally {
    await ground.release();
    rmSync(join(TEST_STATE, 'sessions'), { recursive: true, force: true });
  }
}

/**
 * All test clusters share one driver, as they do in a backend. The driver gives each cluster its own host
 * user.
 */
const drivers = new WeakMap<Prepared, HostDriver>();

export function makeCluster(
  ground: Prepared,
  id: string,
  nodes: number,
  limits = LIMITS,
  uplink?: Uplink,
): Promise<ManagedCluster> {
  const driver = drivers.get(ground) ?? new HostDriver(ground, ground.seed);
  drivers.set(ground, driver);
  return openCluster(driver, ground.seed, id, nodes, limits, uplink);
}

/** Creates a test cluster whose nodes are run by the given driver. */
export function openCluster(
  driver: Driver,
  seed: string,
  id: string,
  nodes: number,
  limits = LIMITS,
  uplink?: Uplink,
): Promise<ManagedCluster> {
  const folder = join(TEST_STATE, 'sessions', id);
  mkdirSync(folder, { recursive: true });
  return ManagedCluster.create({ id, folder, seed, limits, nodesMax: 7 }, driver, nodes, uplink);
}

/** Runs a shell command on a node and returns its combined stdout and stderr. */
export async function shell(
  cluster: ManagedCluster,
  node: string,
  line: string,
  seconds = 60,
): Promise<string> {
  const options = { timeoutMs: seconds * 1000 };
  const { stdout, stderr } = await cluster.machine(node)!.execute(['bash', '-c', line], options);
  return stdout.toString() + stderr;
}
