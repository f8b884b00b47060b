/**
 * `node tools/real/docker.ts`: tests clusters whose nodes are containers on a dedicated Docker host. Checks that a
 * swarm forms, that faults affect it as they do other kinds of cluster, that the clusters keep running after
 * their backend exits, and that nothing is left behind.
 */
import { join } from 'node:path';
import { prepareDockerHost } from '../../src/backend/containers/prepare.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import { Checks, happens } from './checks.ts';
import { breakThings, formSwarm, leaveTerminal } from './cluster-checks.ts';
import { FAR_PLAN, STRAY, checkEmpty, namesOn, startDockerHost } from './docker-host.ts';
import { outliveBackend } from './outlive.ts';
import { LIMITS, TEST_STATE, openCluster, shell, withGround } from './test-cluster.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  node tools/real/docker.ts

Test --driver docker (requires root)`);

const checks = new Checks();
const { check } = checks;

const far = await startDockerHost(join(TEST_STATE, 'docker-host'), 'far');
try {
  // This test must run first, before this process takes over the state folder.
  await outliveBackend(checks, 'docker', [far]);
  await withGround(({ seed }) => useHost(seed));
} finally {
  await far.stop();
}
checks.end();

async function useHost(seed: string): Promise<void> {
  const image = await far.host.run(['images', '--quiet']);
  const old = [...STRAY, image, 'sleep', 'infinity'];
  await far.host.run(['run', '--detach', '--network', 'none', ...old]);
  const plan = { ...FAR_PLAN, seed };
  const { driver, release } = await prepareDockerHost(far.environment, plan, console.log);
  const names = await namesOn(far);
  check('leftovers from an earlier backend are removed at the next start', names === '', names);
  const [cluster, other] = await Promise.all([
    openCluster(driver, seed, 'first', 3),
    openCluster(driver, seed, 'second', 1),
  ]);
  await useSwarm(cluster, other);
  await breakThings(checks, cluster);
  await leaveTerminal(checks, cluster, 'node1');
  await cluster.end();
  check(
    "deleting one cluster doesn't affect the other",
    (await namesOn(far)).includes('second-node1'),
  );
  await release();
  await checkEmpty(checks, [far], 'nothing is left after the backend exits');
}

async function useSwarm(cluster: ManagedCluster, other: ManagedCluster): Promise<void> {
  await formSwarm(cluster, ['node2', 'node3'], 'manager');
  await shell(cluster, 'node1', 'docker service create -d --name web --mode global nginx:1.12');
  const all = () => shell(cluster, 'node1', 'docker service ls');
  check(
    'a service pulls its image and runs on all three nodes',
    await happens(async () => {
      return (await all()).includes('3/3');
    }),
    await all(),
  );
  const stranger = await shell(other, 'node1', 'ping -c1 -W1 192.168.0.12; docker node ls');
  check(
    'a second cluster has the same addresses and is isolated from the first',
    /100% packet loss/.test(stranger) && /not a swarm manager/.test(stranger),
    stranger,
  );
  const limit = await shell(
    cluster,
    'node1',
    'cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes',
  );
  check('a node has its memory limit', limit.includes(String(LIMITS.memoryBytes)), limit);
}
