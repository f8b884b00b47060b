/** A swarm that the simulation loop forms, whose nodes share their gossip tables. */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test, vi } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import { NodeRunner, parseRun } from '../../sim/loop/index.ts';
import { InlineCluster } from './inline-cluster.ts';

const NODES = 51;
const CURL = "for i in 1 2 3; do curl -sm2 -o /dev/null -w '%{http_code} ' 127.0.0.1; done";
let formed: InlineCluster;

function run(cluster: InlineCluster, node: string, command: string): string {
  const { stdout, stderr } = cluster.exec(node, command);
  return (stdout + stderr).trim();
}

/** The distinct numbers of live members that the running nodes know. */
function memberCounts(cluster: InlineCluster): number[] {
  const lists = cluster.nodes.flatMap(
    (node) => cluster.machine(node).observe(['gossip']).gossip ?? [],
  );
  return [
    ...new Set(lists.map(({ members }) => members.filter(({ state }) => state === 'alive').length)),
  ];
}

function expectServing(cluster: InlineCluster, nodes: readonly string[], members = NODES): void {
  expect(memberCounts(cluster)).toEqual([members]);
  for (const node of nodes) {
    expect(run(cluster, node, CURL), node).toBe('200 200 200');
    expect(run(cluster, node, "docker network inspect ingress -f '{{len .Peers}}'")).toBe(
      `${members}`,
    );
  }
}

beforeAll(() => {
  formed = new InlineCluster({ nodes: NODES, managers: 3 });
  const place = '--constraint node.role==manager';
  run(
    formed,
    'node1',
    `docker service create -q --name web --replicas 3 ${place} -p 80:80 nginx:alpine`,
  );
}, 60_000);

test(
  'a change to a shared file affects neither other nodes nor snapshots',
  { tags: ['slow'] },
  () => {
    const cluster = formed.clone();
    const look = "stat -c '%a %s %i %Y' /usr/bin/tac /usr/sbin/brctl; cat /etc/timezone";
    const before = run(formed.clone(), 'node30', look);
    expect(before).toMatch(/^755 .*\n755 .*\nEtc\/UTC$/);
    run(cluster, 'node30', 'chmod 600 /bin/tac; rm /sbin/brctl; echo more >> /etc/timezone');
    expect(run(cluster, 'node30', look)).toMatch(/^600 .*\nEtc\/UTC\nmore\n.*No such file/);
    expect(run(cluster, 'node31', look)).toBe(before);
    expect(run(formed.clone(), 'node30', look)).toBe(before);
    expect(run(cluster, 'node32', 'stat -c %i /usr/*bin/* /etc/* | sort | uniq -d')).toBe('');
  },
);

test(
  'starts with labeled nodes, a subnet that fits and a working routing mesh',
  { tags: ['slow'] },
  () => {
    const cluster = formed.clone();
    const ask = (command: string) => run(cluster, 'node2', command);
    expect(ask('docker node ls | grep -c Ready')).toBe(`${NODES}`);
    expect(ask('docker node ls -q -f role=manager | wc -l')).toBe('3');
    expect(ask("docker node inspect node26 -f '{{.Spec.Labels}}'")).toBe('map[rack:2 zone:b]');
    expect(ask('docker network inspect ingress')).toContain('"Subnet": "10.0.0.0/16"');
    expectServing(cluster, ['node1', 'node40']);
  },
);

test(
  'an idle minute stays within its budget of messages and node activations',
  { tags: ['slow'] },
  () => {
    const cluster = formed.clone();
    const activations = vi.spyOn(NodeRunner.prototype, 'run');
    const before = cluster.messagesSent();
    cluster.runFor(60 * SECOND_US);
    const { length } = activations.mock.calls;
    activations.mockRestore();
    expect((cluster.messagesSent() - before) / NODES).toBeLessThan(190);
    expect(length / NODES).toBeLessThan(300);
  },
);

test.each([2, 40])(
  'nodes that are off for %i s rejoin and serve requests',
  { tags: ['slow'] },
  (seconds) => {
    const cluster = formed.clone();
    const lost = cluster.nodes.slice(-4);
    // Send requests before the reboot, so that peers still track the old connections afterward.
    expectServing(cluster, lost);
    for (const node of lost) cluster.power(node, 'off');
    cluster.runFor(seconds * SECOND_US);
    if (seconds > 30) expectServing(cluster, ['node5'], NODES - lost.length);
    for (const node of lost) cluster.power(node, 'on');
    cluster.runFor(40 * SECOND_US);
    expectServing(cluster, ['node5', ...lost]);
  },
);

test('an isolated node gets the shared tables back', { tags: ['slow'] }, () => {
  const cluster = formed.clone();
  expect(
    cluster.chaos(`partition node9 / ${cluster.nodes.filter((node) => node !== 'node9').join()}`)
      .exitCode,
  ).toBe(0);
  cluster.runFor(90 * SECOND_US);
  expect(memberCounts(cluster)[0]).toBe(NODES - 1);
  cluster.chaos('heal');
  cluster.runFor(120 * SECOND_US);
  expectServing(cluster, ['node5', 'node9']);
});

test(
  'a node can join or leave, and a separate swarm learns nothing of this one',
  { tags: ['slow'] },
  () => {
    const cluster = formed.clone();
    const token = run(cluster, 'node1', 'docker swarm join-token -q worker');
    const added = cluster.addNode();
    run(cluster, added, `docker swarm join --token ${token} node1:2377`);
    run(cluster, 'node9', 'docker swarm leave');
    cluster.runFor(10 * SECOND_US);
    expectServing(cluster, ['node5', added]);
    run(cluster, 'node9', 'docker swarm init');
    cluster.runFor(10 * SECOND_US);
    expect(memberCounts(cluster)).toEqual([NODES, 1]);
  },
);

test('tasks find each other on an overlay network of their own', { tags: ['slow'] }, () => {
  const cluster = formed.clone();
  run(cluster, 'node1', 'docker network create -d overlay back');
  run(
    cluster,
    'node1',
    'docker service create -q --name all --mode global --network back alpine sleep 1d',
  );
  cluster.runFor(60 * SECOND_US);
  const lookup = "docker exec $(docker ps -qf name=all) nslookup tasks.all | grep -c ' 10\\.'";
  for (const node of ['node4', 'node40']) expect(run(cluster, node, lookup)).toBe(`${NODES}`);
});

test('writing to a preinstalled file changes it on one node only', () => {
  const cluster = formed.clone();
  expect(
    run(cluster, 'node4', 'echo extra >> /etc/hosts; grep -c "extra\\|node40" /etc/hosts'),
  ).toBe('2');
  expect(run(cluster, 'node5', 'grep -c extra /etc/hosts')).toBe('0');
});

test('a clone and a replay reach the same trace hash', { tags: ['slow'] }, () => {
  const cluster = formed.clone();
  cluster.chaos('crash node7');
  cluster.runFor(15 * SECOND_US);
  expect(InlineCluster.replay(cluster.save(), {}).traceHash()).toBe(cluster.traceHash());
});

test(
  "node90 accepts connections, although it has the DNS server's address",
  { tags: ['slow'] },
  () => {
    const cluster = new InlineCluster({ nodes: 90 });
    expect(run(cluster, 'node1', 'ssh node90 hostname')).toMatch(/node90$/);
  },
);

test.each([51, 251])(
  'a demo for a few nodes also plays in a cluster of %i',
  { tags: ['slow'] },
  (nodes) => {
    const cluster = new InlineCluster({ nodes });
    cluster.chaos('demo leader-crash');
    cluster.runFor(240 * SECOND_US);
    const { text, exitCode } = cluster.chaos('demo more');
    expect(text).toContain('chaos crash node1');
    expect(text).not.toContain('not as scripted');
    expect(exitCode).toBe(0);
  },
);

test('a saved run with a formed swarm opens', () => {
  const file = new URL('../../../e2e/golden/formed-swarm.json', import.meta.url);
  const cluster = InlineCluster.replay(parseRun(readFileSync(file, 'utf8'))!, {});
  const nodes = run(cluster, 'node1', "docker node ls --format '{{.Hostname}} {{.Status}}'");
  expect(nodes).toBe('node1 Ready\nnode2 Ready\nnode3 Ready\nnode4 Down');
});

test('a small formed swarm takes none of the shortcuts', () => {
  const cluster = new InlineCluster({ nodes: 3, managers: 1 });
  expect(memberCounts(cluster)).toEqual([3]);
  expect(run(cluster, 'node1', 'docker network inspect ingress')).toContain('"10.0.0.0/24"');
  cluster.chaos('crash node3');
  cluster.runFor(20 * SECOND_US);
  expect(run(cluster, 'node1', 'journalctl -u docker')).toContain('.13, left gossip cluster');
});
