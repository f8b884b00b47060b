/**
 * `node tools/real/swarm.ts`: tests clusters whose nodes are containers spread across a dedicated outer Swarm of
 * two Docker hosts. The nodes form a swarm of their own, with an overlay network nested in the outer one. The
 * clusters must keep running after their backend exits, and everything must be cleaned up at the end.
 */
import { text } from 'node:stream/consumers';
import { prepareDockerHost } from '../../src/backend/containers/prepare.ts';
import type { Driver } from '../../src/backend/cluster/driver.ts';
import type { Prepared } from '../../src/backend/cluster/prepare.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import { Checks, happens } from './checks.ts';
import { breakThings, formSwarm, leaveTerminal } from './cluster-checks.ts';
import { FAR_PLAN, STRAY, checkEmpty, namesOn, type OwnDockerHost } from './docker-host.ts';
import { SWARM_PLAN, bringImage, startOuterSwarm } from './outer-swarm.ts';
import { outliveBackend } from './outlive.ts';
import { startBackendAt } from './own-backend.ts';
import { openCluster, shell, withGround } from './test-cluster.ts';
import { exitOnHelp } from '../usage.ts';

exitOnHelp(`Usage:  node tools/real/swarm.ts

Test --driver swarm (requires root)`);

const checks = new Checks();
const { check } = checks;

const { hosts, stop } = await startOuterSwarm();
try {
  const problem = await startBackendAt(hosts[0]!.environment, '--driver', 'swarm').then(
    () => 'it started',
    String,
  );
  check(
    'the error names the node that lacks the image',
    problem.includes('far2') && problem.includes('docker load'),
    problem,
  );
  await bringImage(hosts);
  await outliveBackend(checks, 'swarm', hosts);
  await withGround(useNodes);
} finally {
  await stop();
}
checks.end();

async function useNodes({ seed }: Prepared): Promise<void> {
  const [{ environment }, far] = hosts as [OwnDockerHost, OwnDockerHost];
  const image = await far.host.run(['images', '--quiet']);
  const old = [...STRAY, image, 'sleep', 'infinity'];
  await far.host.run(['run', '--detach', '--network', 'none', ...old]);
  const plan = { ...FAR_PLAN, seed, swarm: SWARM_PLAN };
  const { driver, release } = await prepareDockerHost(environment, plan, console.log);
  const left = await namesOn(far);
  check("an earlier backend's leftovers on another node are removed", !/^old$/m.test(left), left);
  await useCluster(driver, seed);
  await release();
  await checkEmpty(checks, hosts, 'nothing is left after the backend exits');
  const kept = { ...plan, swarm: { ...SWARM_PLAN, together: true } };
  const ground = await prepareDockerHost(environment, kept, console.log);
  const cluster = await openCluster(ground.driver, seed, 'third', 3);
  const names = await Promise.all(hosts.map(namesOn));
  const counts = names.map((text) => text.match(/-third-node\d$/gm)?.length ?? 0);
  check(
    '--together keeps a cluster on one host',
    Math.max(...counts) === 3 && Math.min(...counts) === 0,
    `${counts}`,
  );
  await cluster.end();
  await ground.release();
}

async function useCluster(driver: Driver, seed: string): Promise<void> {
  const [cluster, other] = await Promise.all([
    openCluster(driver, seed, 'first', 3),
    openCluster(driver, seed, 'second', 1),
  ]);
  const names = await Promise.all(hosts.map(namesOn));
  const isSpread = names.every((text) => /-first-node\d$/m.test(text));
  check("the swarm spreads a cluster's nodes across hosts", isSpread, names.join('\n---\n'));
  const addresses = await Promise.all(
    cluster.nodes.map(async ({ name, address }) => {
      return (await shell(cluster, name, 'ip -4 addr show eth0')).includes(`inet ${address}/24 `);
    }),
  );
  check('they have the addresses that the page shows', !addresses.includes(false));
  await formSwarm(cluster, ['node2', 'node3'], 'manager');
  // The first call to `packets` starts the packet counters, so its result isn't needed.
  await cluster.packets();
  await answerAcross(cluster);
  await useLan(cluster);
  await breakThings(checks, cluster);
  for (const { name } of cluster.nodes) await leaveTerminal(checks, cluster, name);
  await cluster.end();
  const [near] = hosts as [OwnDockerHost];
  const services = await near.host.run(['service', 'ls', '--format', '{{.Name}}']);
  const networks = await near.host.run(['network', 'ls', '--format', '{{.Name}}']);
  check(
    "the cluster's reservations and network are released",
    !/first/.test(services + networks),
    services + networks,
  );
  await other.end();
}

/**
 * Tests a student's three-replica service on an overlay network that is tunneled through the outer Swarm's
 * overlay network.
 */
async function answerAcross(cluster: ManagedCluster): Promise<void> {
  await shell(cluster, 'node1', 'docker network create --driver overlay back');
  const publish = '--publish mode=host,target=80,published=8080';
  const create = `docker service create -d --name web --replicas 3 --network back ${publish} nginx:1.12`;
  await shell(cluster, 'node1', create);
  const list = () => shell(cluster, 'node1', 'docker service ls');
  const runs = await happens(async () => (await list()).includes('3/3'));
  check("a student's service runs on three nodes", runs, await list());
  const names = cluster.nodes.map(({ name }) => name);
  // Serve a file that is too large for one packet at any MTU, so that full-size packets cross the nested overlays.
  const page = '/usr/share/nginx/html/large';
  const fill = `docker exec $(docker ps -q) sh -c "seq 300000 >${page}"`;
  const find = `docker inspect -f '{{.NetworkSettings.Networks.back.IPAddress}}' $(docker ps -q)`;
  const addresses = await Promise.all(
    names.map(async (name) => (await shell(cluster, name, `${fill}; ${find}`)).trim()),
  );
  const get = `(printf 'GET /large HTTP/1.0\\r\\n\\r\\n'; sleep 5) | timeout 9 nc $to 80 | grep -c '^[0-9]*$'`;
  const ask = `docker exec $(docker ps -q) sh -c "for to in ${addresses.join(' ')}; do ${get}; done"`;
  const answers = await Promise.all(
    names.map((name) => shell(cluster, name, ask.replaceAll('$to', '\\$to'))),
  );
  const good = answers.every((text) => text === '300000\n'.repeat(3));
  check(
    'each task gets complete pages from all three over the overlay network',
    good,
    answers.join(),
  );
}

async function useLan(cluster: ManagedCluster): Promise<void> {
  const names = cluster.nodes.map(({ name }) => name);
  const pages = names.map(async (name) => {
    const line = cluster.dial(name, 8080);
    line.write('GET / HTTP/1.0\r\n\r\n');
    return text(line);
  });
  const seen = (await Promise.all(pages)).every((page) => page.includes('Welcome to nginx'));
  check('the pages that they publish can be opened', seen);
  const talks = await cluster.packets();
  const pairs = talks.filter(({ port }) => port === 4789).map(({ from, to }) => `${from} ${to}`);
  check(
    'packets are seen in both directions between any two nodes',
    pairs.length === 6,
    `${pairs}`,
  );
  const pull = () =>
    Promise.all(names.map((name) => shell(cluster, name, 'docker pull -q redis', 300)));
  await cluster.break('registry down');
  const refusals = await pull();
  check(
    'registry down: no node can pull',
    refusals.every((each) => /refused/.test(each)),
    `${refusals}`,
  );
  await cluster.break('registry up');
  const pulled = await pull();
  check(
    'registry up: every node can pull',
    pulled.every((each) => /^docker.io/.test(each)),
    `${pulled}`,
  );
  const format = '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}';
  for (const { host } of hosts) {
    const launcher = await host.run(['ps', '--quiet', '--filter', 'name=-launcher']);
    const address = await host.run(['inspect', '--format', format, launcher]);
    const call = `busybox nc -w2 ${address} 2375 </dev/null && echo open`;
    const heard = await Promise.all(names.map((name) => shell(cluster, name, call)));
    check('no node can reach a launcher', !heard.join().includes('open'), address + heard.join());
  }
}
