/**
 * Tests real mode on a kernel with every feature it can use: cgroup v2, netem, IPVS. kernel.sh starts it in
 * an emulated host; on a host with such a kernel it can run directly.
 */
import { readFileSync } from 'node:fs';
import { release } from 'node:os';
import { fileURLToPath } from 'node:url';
import { RequestFinder } from '../../src/backend/engine/requests.ts';
import { ControlGroups } from '../../src/backend/cluster/control-groups.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import { Checks, happens } from './checks.ts';
import { makeCluster, shell, withGround } from './test-cluster.ts';

/** A test: its description, node, command and expected output. */
type Trial = readonly [what: string, node: string, line: string, seen: RegExp];

const MILLISECONDS = '| grep -o "time=[0-9.]*" | tail -n 1';
const TRIALS: readonly Trial[] = [
  ['the engine sees only cgroup v2', 'node1', 'docker info', /Cgroup Version: 2/],
  [
    "a container's limits match its cgroup",
    'node1',
    'docker run --rm -m 64m --cpus .5 busybox cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max',
    /^67108864\n50000 100000$/m,
  ],
  ['a link can be delayed', 'node1', 'chaos delay node1 to node2 100ms', /delay of 100ms/],
  [
    'the delay applies in one direction only',
    'node1',
    `ping -c2 node2 ${MILLISECONDS}`,
    /time=1[0-4]\d\./,
  ],
  ['a disk can be slowed down', 'node1', 'chaos slow-disk node1 500ms', /take 500ms/],
  [
    'writes to the slow disk take longer',
    'node1',
    'dd if=/dev/zero of=/var/slow bs=4k count=1 conv=fsync 2>&1',
    / [1-9][\d.]* s, /,
  ],
  ['both faults are cleared', 'node1', 'chaos mend', /healed/],
  ['the link is fast again', 'node1', `ping -c2 node2 ${MILLISECONDS}`, /time=\d\./],
  ['a swarm forms', 'node1', 'docker swarm init --advertise-addr eth0', /now a manager/],
  [
    'a second node joins',
    'node2',
    'docker swarm join --token "$TOKEN" 192.168.0.11:2377',
    /joined a swarm as a worker/,
  ],
  [
    'a service publishes a port',
    'node1',
    'docker service create -q --name web --replicas 2 --publish 80:80 nginx:1.12 && docker service ls',
    /2\/2/,
  ],
];

const INGRESS = 'nsenter --net=/run/docker/netns/ingress_sbox';
/** A command that makes a task serve its own hostname. */
const NAME_TASK = `docker exec $(docker ps -q) sh -c 'echo "task $(hostname)" >/usr/share/nginx/html/index.html'`;
const CALL = 'for i in 1 2 3 4; do curl -sSm2 localhost:80 || break; done; sleep 1';
const INNER = `docker network create -d overlay back
docker service create -q --name inner --network back --constraint node.hostname==node1 nginx:1.12`;
const CALL_INNER = 'sleep 1; docker exec $(docker ps -qf name=inner) timeout 3 wget -qO- inner';
/** The script that configures IPVS. Without arguments, it deletes all IPVS services. */
const IPVS = fileURLToPath(new URL('../../src/backend/cluster/ipvs.pl', import.meta.url));

const checks = new Checks();
await withGround(async (ground) => {
  const versions = new ControlGroups('kernel').hierarchies.map(({ version }) => version);
  console.log(`Linux ${release()}, cgroup v${versions[0]}, netem: ${ground.netem ? 'yes' : 'no'}`);
  const cluster = await makeCluster(ground, 'kernel', 1);
  await cluster.add();
  const watchers = new ControlGroups(`${ground.groups.name}-watcher`).processes('.');
  checks.check(
    "the watcher has its own cgroup, so stopping a service can't kill it",
    watchers.length > 0,
  );
  let token = '';
  for (const [what, node, line, seen] of TRIALS) {
    const isChaos = line.startsWith('chaos ');
    const command = `TOKEN=${token}; ${line}`;
    const output = isChaos
      ? (await cluster.break(line.slice(6))).text
      : await shell(cluster, node, command, 600);
    checks.check(what, seen.test(output.trim()), output.trim());
    if (what === 'a swarm forms')
      token = (await shell(cluster, 'node1', 'docker swarm join-token -q worker')).trim();
  }
  await tryMesh(cluster);
  await cluster.end();
});
checks.end();

async function tryMesh(cluster: ManagedCluster): Promise<void> {
  let heard = '';
  const reaches = async (tasks: number, node: string, line = CALL) => {
    heard = await shell(cluster, node, line);
    const names = heard.match(/^task \w+$/gm) ?? [];
    return names.length === 4 && new Set(names).size === tasks;
  };
  const tables = () =>
    shell(cluster, 'node1', `${INGRESS} sh -c 'cat /proc/net/ip_vs; nft list table ip drydock'`);
  const expect = async (what: string, holds: () => Promise<boolean>) =>
    checks.check(what, await happens(holds, 0.5), heard + (await tables()));
  for (const node of ['node1', 'node2']) await shell(cluster, node, NAME_TASK);
  const finder = new RequestFinder();
  finder.find(await cluster.connections(), cluster.screens());
  for (const node of ['node1', 'node2'])
    await expect(`the routing mesh reaches both tasks from ${node}`, () => reaches(2, node));
  const hops = JSON.stringify(finder.find(await cluster.connections(), cluster.screens()));
  checks.check("the request's path is traced", /"step":"ipvs"/.test(hops), hops.slice(0, 2000));
  // Nodes can use IPVS only since Linux 6.10, which lets a user namespace change the settings that IPVS needs.
  // Debian 12 has Linux 6.1, and Debian 13 has 6.12.
  const [major = 0, minor = 0] = release().split('.').map(Number);
  const hasIpvs = major * 100 + minor >= 610;
  const found = await tables();
  const ways = [/^FWM /m.test(found), found.includes('dnat to')];
  checks.check(
    `routing uses only ${hasIpvs ? 'IPVS' : 'the packet filter'}`,
    `${ways}` === `${[hasIpvs, !hasIpvs]}`,
    found,
  );
  await shell(cluster, 'node1', 'docker service scale web=1', 600);
  await expect('the routing mesh reaches the remaining task', () => reaches(1, 'node1'));
  await shell(cluster, 'node1', INNER, 600);
  await expect("a service's virtual IP reaches its task", async () =>
    /Welcome to nginx/.test((heard = await shell(cluster, 'node1', CALL_INNER))),
  );
  const clear = hasIpvs
    ? `perl -e '${readFileSync(IPVS, 'utf8').replaceAll("'", `'"'"'`)}'`
    : 'nft delete table ip drydock';
  const cleared = await shell(cluster, 'node1', `${INGRESS} ${clear}`);
  checks.broken(
    'with the routing mesh tables emptied',
    cleared !== '' || (await reaches(1, 'node1')),
    cleared,
  );
}
