/** A real cluster for one comparison. Its nodes are real mode's, and are removed afterward, also after Ctrl-C. */
import { mkdirSync, rmSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { ManagedCluster } from '../../backend/cluster/cluster.ts';
import { HostDriver } from '../../backend/cluster/host-driver.ts';
import { prepareGround } from '../../backend/cluster/prepare.ts';
import type { LabCluster } from '../../labs/writing.ts';
import { printError } from '../labs/print.ts';
import { realMachines } from './real-machines.ts';

const DISK_BYTES = 2 ** 32;
const LIMITS = { memoryBytes: 2 ** 30, pids: 1500, cpus: 0, diskBytesPerSecond: 0 };
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** `work` gets a function that starts the nodes. The state folder keeps only the template of their disks. */
export async function withRealNodes<T>(
  state: string,
  work: (start: (nodes: number) => Promise<LabCluster>) => Promise<T>,
): Promise<T> {
  const plan = { state, diskBytes: DISK_BYTES, archives: '', resumeSeconds: 0 };
  const ground = await prepareGround(plan, printError);
  const driver = new HostDriver(ground, ground.seed);
  const clusters: ManagedCluster[] = [];
  const folderOf = (id: string) => join(state, 'sessions', id);
  const ids: string[] = [];
  let removal: Promise<void> | undefined;
  const remove = () =>
    (removal ??= (async () => {
      for (const cluster of clusters) cluster.leave();
      await ground.release();
      for (const id of ids) rmSync(folderOf(id), { recursive: true, force: true });
    })());
  const interrupt = (signal: NodeJS.Signals) => {
    if (!removal) printError('Removing the nodes ...');
    void remove().then(() => process.exit(128 + constants.signals[signal]));
  };
  for (const signal of SIGNALS) process.on(signal, interrupt);
  try {
    return await work(async (nodes) => {
      const id = `compare-${ids.length + 1}`;
      ids.push(id);
      const folder = folderOf(id);
      mkdirSync(folder, { recursive: true });
      const settings = { id, folder, seed: ground.seed, limits: LIMITS, nodesMax: nodes };
      const cluster = await ManagedCluster.create(settings, driver, nodes);
      clusters.push(cluster);
      return realMachines(cluster, 1);
    });
  } finally {
    await remove();
    for (const signal of SIGNALS) process.off(signal, interrupt);
  }
}
