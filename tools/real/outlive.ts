/**
 * Tests that clusters on a Docker host or a Swarm keep running when the backend stops, and that a restarted
 * backend reattaches to them.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterHost } from '../../src/host/index.ts';
import { ROOT_RISK } from '../../src/backend/containers/driver.ts';
import { happens, type Checks } from './checks.ts';
import { checkEmpty, namesOn, type OwnDockerHost } from './docker-host.ts';
import { comeTo, enter, typeAt } from './member.ts';
import { endBackend, startBackendAt, type OwnBackend } from './own-backend.ts';
import { TEST_STATE } from './test-cluster.ts';

const WORK = 'echo of a pupil >work; docker run -d --name web --restart always -p 80:80 nginx';
/** A command that prints the start time of the engine's process, in kernel ticks. */
const ENGINE = `echo "since $(cut -d ' ' -f 22 /proc/$(cat /run/docker.pid)/stat)."`;
const FLAGS = ['--memory', '400m'];
const CALL = 'curl -s --retry 30 --retry-all-errors node2';

const engineOf = async (cluster: ClusterHost) =>
  /since \d+/.exec(await typeAt(cluster, 'node2', ENGINE))?.[0];

const findWork = async (cluster: ClusterHost) =>
  (await typeAt(cluster, 'node2', 'cat work')) + (await typeAt(cluster, 'node1', CALL));
const isWhole = (work: string) => /of a pupil[^]*Welcome to nginx/.test(work);

export async function outliveBackend(
  checks: Checks,
  driver: 'docker' | 'swarm',
  hosts: readonly OwnDockerHost[],
): Promise<void> {
  const { check } = checks;
  const start = (resume: string) =>
    startBackendAt(hosts[0]!.environment, ...FLAGS, '--driver', driver, '--resume', resume);
  let backend = await start('10m');
  const cookie = await enter(backend.link);
  const told: string[] = [];
  let cluster = await comeTo(backend.link, 2, cookie, told);
  const first = told.find(Boolean) ?? '';
  check("the page's first notice warns of the risk", first.startsWith(ROOT_RISK), first);
  await typeAt(cluster, 'node2', WORK);
  const made = await engineOf(cluster);
  const stop = async (signal: NodeJS.Signals, { process: own, ended }: OwnBackend = backend) => {
    await cluster.stop();
    own.kill(signal);
    await ended;
  };

  await stop('SIGKILL');
  backend = await start('1s');
  cluster = await comeTo(backend.link, 2, cookie);
  const found = await engineOf(cluster);
  check(
    'engines keep running after kill -9 of the backend',
    !!made && found === made,
    `${made} ${found}`,
  );
  const work = await findWork(cluster);
  check('their files, containers and links are intact', isWhole(work), work);
  await cluster.chaos('restart node2');
  const pull = await typeAt(cluster, 'node2', 'docker pull -q busybox');
  check('a node restarts and reaches the Hub', pull.includes('library/busybox'), pull);

  await stop('SIGTERM');
  const running = async () =>
    (await Promise.all(hosts.map(({ host }) => host.run(['ps', '-q'])))).join('');
  check(
    "clusters don't run forever without a backend",
    await happens(async () => (await running()) === '', 120),
  );
  backend = await start('10m');
  cluster = await comeTo(backend.link, 2, cookie);
  const later = await findWork(cluster);
  check('a returning user gets everything back', isWhole(later), later);

  await stop('SIGKILL');
  rmSync(join(TEST_STATE, 'sessions', cookie.split('.')[1]!, 'cluster.json'));
  backend = await start('10m');
  const names = async () => (await Promise.all(hosts.map(namesOn))).join('\n');
  // A Swarm cleans up the tasks of a removed service asynchronously.
  const isGone = await happens(async () => !/-node\d/.test(await names()));
  check('resources without a record are removed', isGone, await names());
  cluster = await comeTo(backend.link, 2, cookie);
  checks.broken(
    'without its record',
    /of a pupil/.test(await typeAt(cluster, 'node2', 'cat work')),
  );
  await cluster.stop();
  await endBackend(backend);
  await checkEmpty(checks, hosts, 'nothing is left after the clusters are deleted');
}
