/** Checks for a three-node cluster, wherever its nodes run: a swarm, its faults, a terminal. */
import { BRIDGE_ADDRESS } from '../../src/backend/cluster/lan.ts';
import type { ManagedCluster } from '../../src/backend/cluster/cluster.ts';
import { happens, type Checks } from './checks.ts';
import { shell } from './test-cluster.ts';

export async function formSwarm(cluster: ManagedCluster, others: readonly string[], role: string) {
  await shell(cluster, 'node1', 'docker swarm init --advertise-addr eth0');
  const token = (await shell(cluster, 'node1', `docker swarm join-token -q ${role}`)).trim();
  for (const node of others) {
    await shell(cluster, node, `docker swarm join --token ${token} 192.168.0.11:2377`);
  }
}

export async function breakThings({ check }: Checks, cluster: ManagedCluster): Promise<void> {
  const nodes = () => shell(cluster, 'node1', 'docker node ls');
  const state = (node: string, word: string) =>
    happens(async () => new RegExp(`${node} +${word}`).test(await nodes()));
  const before = await hardwareAddresses(cluster);
  for (const [line, node, word] of [
    ['crash node3', 'node3', 'Down'],
    ['start node3', 'node3', 'Ready'],
    ['freeze node2', 'node2', 'Down'],
    ['thaw node2', 'node2', 'Ready'],
    ['stop node3', 'node3', 'Down'],
    ['start node3', 'node3', 'Ready'],
  ] as const) {
    const { text, exitCode } = await cluster.break(line);
    check(
      `${line}: the swarm reports ${word}`,
      exitCode === 0 && (await state(node, word)),
      text + (await nodes()),
    );
  }
  const after = await hardwareAddresses(cluster);
  check(
    'Hub and node3 have the hardware addresses that node1 remembers',
    before.length === 2 && `${before}` === `${after}`,
    `${before} ${after}`,
  );
  await breakLinks({ check }, cluster);
  await fillDisk({ check }, cluster);
  await nameThings({ check }, cluster);
  await mendThings({ check }, cluster);
}

const STACK = '{version: "3", services: {api: {image: "nginx:1.12", deploy: {replicas: 2}}}}';

/** Checks that `chaos` finds tasks, services and containers by the names that the simulator accepts. */
export async function nameThings({ check }: Pick<Checks, 'check'>, cluster: ManagedCluster) {
  const says = async (line: string, code: number, answer: RegExp) => {
    const { text, exitCode } = await cluster.break(line);
    check(`${line}: ${text.trim()}`, exitCode === code && answer.test(text), `exit ${exitCode}`);
  };
  const tasks = () => shell(cluster, 'node1', 'docker service ps shop_api');
  const reaches = async (word: RegExp, count: number) =>
    check(
      `${count} tasks match ${word.source}`,
      await happens(async () => (await tasks()).match(word)?.length === count),
      await tasks(),
    );
  await shell(cluster, 'node1', `echo '${STACK}' | docker stack deploy -c - shop`);
  await reaches(/Running +Running/g, 2);
  await says('kill api.1', 0, /^killed shop_api\.1 on node\d;/);
  await reaches(/exit \(137\)/g, 1);
  await says('undo', 1, /cannot be undone/);
  await reaches(/Running +Running/g, 2);
  await says('kill api', 0, /^killed shop_api\.1 on node\d and shop_api\.2 on node\d;/);
  await reaches(/exit \(137\)/g, 3);
  await says('kill apj', 2, /did you mean "api"/);
  await shell(cluster, 'node2', 'docker run -d --name solo nginx:1.12');
  await says('delay solo 300ms', 1, /not available in real mode/);
  await says('kill solo on node3', 1, /it runs on node2/);
  await says('kill solo', 0, /^killed solo on node2;/);
  await says('undo', 0, /^undone/);
  const running = await shell(cluster, 'node2', 'docker ps --format {{.Names}}; docker rm -f solo');
  check('undo starts the container again', running.match(/^solo$/gm)?.length === 2, running);
  await shell(cluster, 'node1', 'docker stack rm shop');
}

/** Checks that one `mend` ends faults of several kinds. */
export async function mendThings({ check }: Pick<Checks, 'check'>, cluster: ManagedCluster) {
  const lines = ['disk-full node2', 'cut leader', 'freeze node2', 'crash node3', 'registry down'];
  for (const line of lines) await cluster.break(line);
  const kinds = cluster.faults.map(({ detail }) => detail.kind).sort();
  const isListed = `${kinds}` === 'cut,disk-full,frozen,off,registry-down';
  check('the cluster reports each fault', isListed, `${kinds}`);
  const { text } = await cluster.break('mend');
  const listed = (await cluster.break('list')).text;
  check('mend leaves no fault listed', listed === 'nothing is broken\n', text + listed);
  const nodes = () => shell(cluster, 'node1', 'timeout 5 docker node ls');
  const isWhole = async () =>
    (await nodes()).match(/Ready +Active +(Leader|Reachable)/g)?.length === 3;
  check('after mend, all managers are back', await happens(isWhole), await nodes());
  const written = await shell(cluster, 'node2', 'dd if=/dev/zero of=/var/tmp/more bs=1M count=9');
  check('after mend, the disk has space', !/No space left/.test(written), written);
}

async function hardwareAddresses(cluster: ManagedCluster): Promise<string[]> {
  const ask = 'ip neigh flush to $to; ping -c1 $to; ip neigh show to $to';
  const line = `for to in ${BRIDGE_ADDRESS} 192.168.0.13; do ${ask}; done`;
  return (await shell(cluster, 'node1', line)).match(/(?<=lladdr )\S+/g) ?? [];
}

/**
 * Checks that the disk-full fault fills only the node's own disk, while the underlying host keeps its free
 * space.
 */
async function fillDisk({ check }: Pick<Checks, 'check'>, cluster: ManagedCluster): Promise<void> {
  const write = (node: string) =>
    shell(
      cluster,
      node,
      'dd if=/dev/zero of=/var/lib/docker/more bs=1M count=9 2>&1; rm /var/lib/docker/more',
    );
  await cluster.break('disk-full node3');
  const full = [await write('node3'), await write('node2')].map((text) =>
    /No space left/.test(text),
  );
  await cluster.break('disk-full node3 off');
  const freed = await write('node3');
  const isRight = `${full}` === 'true,false' && !/No space left/.test(freed);
  check(
    "disk-full node3: the node's disk is full until the fault is cleared",
    isRight,
    `${full} ${freed}`,
  );
}

async function breakLinks(
  { check }: Pick<Checks, 'check'>,
  cluster: ManagedCluster,
): Promise<void> {
  const ping = (node: string) => shell(cluster, 'node1', `ping -c3 -i0.2 -W1 ${node}`);
  for (const [line, dead] of [
    ['cut node1 node3', ['node3']],
    ['cut node1 node2', ['node2', 'node3']],
    ['heal node1 node3', ['node2']],
    ['heal', []],
    ['partition node1 / node2,node3', ['node2', 'node3']],
    ['heal', []],
  ] as const) {
    await cluster.break(line);
    const heard = [await ping('node2'), await ping('node3')];
    const found = ['node2', 'node3'].filter((_, i) => / 100% packet loss/.test(heard[i]!));
    check(
      `${line}: unreachable from node1: ${dead.join(', ') || 'none'}`,
      `${found}` === `${dead}` && heard.every((text) => text.includes('packet loss')),
      heard.join(),
    );
  }
  const pinged = (node: string) =>
    shell(cluster, node, `awk '/^Icmp:/ {n = $10} END {print n}' /proc/net/snmp`);
  const before = [await pinged('node1'), await pinged('node3')];
  await cluster.break('cut node1 to node3');
  await ping('node3');
  await shell(cluster, 'node3', 'ip neigh flush dev eth0; ping -c3 -i0.2 -W1 node1');
  const after = [await pinged('node1'), await pinged('node3')];
  const came = after.map((count, i) => Number(count) - Number(before[i]));
  check(
    'cut node1 to node3: only packets in that direction are lost',
    `${came}` === '3,0',
    `${came}`,
  );
  await cluster.break('heal');
}

/**
 * Checks that closing a terminal ends its shell. Docker leaves a program running in a container when the
 * client disconnects, so Drydock has to stop it.
 */
export async function leaveTerminal(
  { check }: Checks,
  cluster: ManagedCluster,
  node: string,
): Promise<void> {
  const machine = cluster.machine(node)!;
  let text = '';
  const shells = () => shell(cluster, node, 'pgrep -fc "^bash --login"');
  const terminal = machine.openTerminal(90, 30);
  terminal.onData((data) => (text += data));
  const hasSize = (size: string) =>
    happens(() => {
      terminal.write('stty size\r');
      return text.includes(`${size}\r\n`);
    }, 20);
  check('a terminal has the requested size', await hasSize('30 90'), text);
  terminal.resize(70, 20);
  check('a terminal can be resized', await hasSize('20 70'), text);
  process.kill(terminal.pid, 'SIGHUP');
  check(
    'closing a terminal ends its shell',
    await happens(async () => (await shells()).trim() === '0', 10),
  );
}
