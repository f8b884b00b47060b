/**
 * The startup test, which runs one container on a temporary node. An engine can start, and even build images,
 * on a host where no container does: for example, if runc is too old for it.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ManagedCluster } from './cluster/cluster.ts';
import type { Driver } from './cluster/driver.ts';
import type { Options } from './options.ts';

const ID = 'self-test';
const RUN = `docker run --rm busybox true >/dev/null &&
docker info -f '{{.ServerVersion}} ({{.Driver}})'`;
/** A backend that restarts shares the host with the clusters that it takes over. */
const RUN_MS = 300_000;

/** Returns the engine's version and storage driver. On failure, throws an Error with a message for the user. */
export async function selfTest(
  driver: Driver,
  seed: string,
  { state, memory: memoryBytes, pids }: Pick<Options, 'state' | 'memory' | 'pids'>,
): Promise<string> {
  const folder = join(state, 'sessions', ID);
  const limits = { memoryBytes, pids, cpus: 0, diskBytesPerSecond: 0 };
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  let cluster: ManagedCluster | undefined;
  try {
    cluster = await ManagedCluster.create({ id: ID, folder, seed, limits, nodesMax: 1 }, driver, 1);
    const node = cluster.machine('node1')!;
    const { code, stdout, stderr } = await node.execute(['sh', '-c', RUN], { timeoutMs: RUN_MS });
    if (code === 0) return stdout.toString().trim();
    throw new Error(/^docker: [^]*/m.exec(stderr)?.[0] ?? stderr);
  } catch (error) {
    const why = error instanceof Error ? error.message.trim() : String(error);
    const advice = 'Check that the versions of Docker, containerd and runc belong together.';
    throw new Error(`A test container did not start on this host. ${advice}\n${why}`, {
      cause: error,
    });
  } finally {
    cluster?.leave();
    await driver.clear(ID);
    rmSync(folder, { recursive: true, force: true });
  }
}
