/**
 * What real mode does with a kernel that has all it can use: control groups of version 2, netem, IPVS. Started by
 * kernel.sh in an emulated machine; on a host with such a kernel it can be run by itself.
 */
import { release } from 'node:os';
import { ControlGroups } from '../room/control-groups';
import type { Room } from '../room/room';
import { Checks, happens } from './checks';
import { makeRoom, shell, withGround } from './proof-room';

/** What is tried, where, and what has to be seen. */
type Trial = readonly [what: string, node: string, line: string, seen: RegExp];

const MILLISECONDS = '| grep -o "time=[0-9.]*" | tail -n 1';
const TRIALS: readonly Trial[] = [
  ['the engine sees version 2 alone', 'node1', 'docker info', /Cgroup Version: 2/],
  [
    "a container's limits are those of its control group",
    'node1',
    'docker run --rm -m 64m --cpus .5 busybox cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/cpu.max',
    /^67108864\n50000 100000$/m,
  ],
  ['a link delays', 'node1', 'chaos delay node1 to node2 100ms', /delay of 100ms/],
  ['and only in that direction', 'node1', `ping -c2 node2 ${MILLISECONDS}`, /time=1[0-4]\d\./],
  ['a disk is slow', 'node1', 'chaos slow-disk node1 500ms', /take 500ms/],
  [
    'and lets its writer wait',
    'node1',
    'dd if=/dev/zero of=/var/slow bs=4k count=1 conv=fsync 2>&1',
    / [1-9][\d.]* s, /,
  ],
  ['both are mended', 'node1', 'chaos mend', /healed/],
  ['and the link is quick again', 'node1', `ping -c2 node2 ${MILLISECONDS}`, /time=\d\./],
  ['a swarm forms', 'node1', 'docker swarm init --advertise-addr eth0', /now a manager/],
  [
    'its second machine joins',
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
/** Each task tells its own name. */
const NAME_TASK = `docker exec $(docker ps -q) sh -c 'echo "task $(hostname)" >/usr/share/nginx/html/index.html'`;
const CALL = 'for i in 1 2 3 4; do curl -sm3 localhost:80; done';

const checks = new Checks();
await withGround(async (ground) => {
  const versions = new ControlGroups('kernel').hierarchies.map(({ version }) => version);
  console.log(
    `Linux ${release()}, control groups of version ${versions[0]}, netem: ${ground.netem ? 'yes' : 'no'}`,
  );
  const room = await makeRoom(ground, 'kernel', 1);
  await room.add();
  let token = '';
  for (const [what, node, line, seen] of TRIALS) {
    const isChaos = line.startsWith('chaos ');
    const command = `TOKEN=${token}; ${line}`;
    const output = isChaos
      ? (await room.break(line.slice(6))).text
      : await shell(room, node, command, 600);
    checks.check(what, seen.test(output.trim()), output.trim());
    if (what === 'a swarm forms')
      token = (await shell(room, 'node1', 'docker swarm join-token -q worker')).trim();
  }
  await tryMesh(room);
  await room.end();
});
checks.end();

async function tryMesh(room: Room): Promise<void> {
  const spreads = async (node: string) => {
    const names = (await shell(room, node, CALL)).match(/^task \w+$/gm) ?? [];
    return names.length === 4 && new Set(names).size === 2;
  };
  for (const node of ['node1', 'node2']) await shell(room, node, NAME_TASK);
  for (const node of ['node1', 'node2']) {
    checks.check(
      `the routing mesh leads to both tasks from ${node}`,
      await happens(() => spreads(node), 1),
    );
  }
  // Linux gives IPVS to user namespaces since about 6.10; Debian 12 has 6.1, and 13 has 6.12.
  const [major = 0, minor = 0] = release().split('.').map(Number);
  const hasIpvs = major * 100 + minor >= 612;
  const tables = await shell(
    room,
    'node1',
    `${INGRESS} sh -c 'cat /proc/net/ip_vs; nft list tables'`,
  );
  const ways = [/^FWM /m.test(tables), tables.includes('drydock')];
  const way = hasIpvs ? 'IPVS' : 'the packet filter';
  checks.check(`by ${way} alone`, `${ways}` === `${[hasIpvs, !hasIpvs]}`, tables);
  const clear = hasIpvs ? 'ipvsadm --clear' : 'nft delete table ip drydock';
  const cleared = await shell(room, 'node1', `${INGRESS} ${clear}`);
  checks.broken(`after "${clear}"`, cleared !== '' || (await spreads('node1')), cleared);
}
