/** Checks for a three-node cluster, wherever its nodes run: a swarm, its faults, a terminal. */
import { BRIDGE_ADDRESS } from '../../backend/cluster/lan';
import type { ManagedCluster } from '../../backend/cluster/cluster';
import { happens, type Checks } from './checks';
import { shell } from './test-cluster';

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
