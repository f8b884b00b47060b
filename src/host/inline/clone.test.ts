/**
 * Cloning a swarm while commands run on it: both copies continue identically, then diverge on different
 * input.
 */
import { describe, expect, it } from 'vitest';
import { InlineCluster } from './index.ts';

const SECOND = 1_000_000;
const PROMPT = /\$ $|# $/;

function form(): InlineCluster {
  const cluster = new InlineCluster({ seed: 3, nodes: 3, hub: 'stand-in' });
  cluster.runFor(SECOND);
  cluster.exec('node1', 'docker swarm init --advertise-addr eth0');
  const token = cluster.exec('node1', 'docker swarm join-token -q worker').stdout.trim();
  for (const node of ['node2', 'node3']) {
    cluster.exec(node, `docker swarm join --token ${token} 192.168.0.11:2377`);
  }
  cluster.exec('node1', 'docker service create -d --name web --replicas 2 -p 80:80 nginx:1.12');
  cluster.runFor(10 * SECOND);
  return cluster;
}

/** Clones the cluster after the delay and checks that both copies continue identically. */
function fork(cluster: InlineCluster, afterUs: number, untilUs: number): InlineCluster {
  cluster.runFor(afterUs);
  const copy = cluster.clone();
  for (const one of [cluster, copy]) one.runFor(untilUs);
  expect(copy.traceHash()).toBe(cluster.traceHash());
  return copy;
}

it('has a registry that also responds in the clone', () => {
  const cluster = new InlineCluster({ seed: 3, nodes: 1, hub: 'real' });
  cluster.runFor(SECOND);
  cluster.exec('node1', 'docker run -d --name registry -p 5000:5000 registry:2; sleep 1');
  const { stdout } = cluster.clone().exec('node1', 'curl -s localhost:5000/v2/_catalog');
  expect(stdout).toBe('{"repositories":[]}\n');
});

describe('a swarm cloned mid-command', () => {
  it('creates a service in the foreground in both copies', { tags: ['slow'] }, () => {
    const cluster = form();
    const run = cluster.startExec('node1', 'docker service create --name two nginx:1.13');
    const copy = fork(cluster, 300_000, 15 * SECOND);
    expect(run).toMatchObject({ exitCode: 0, stderr: '' });
    expect(run.stdout).toMatch(/verify: Service \w+ converged/);
    expect(copy.execRun(run.exec)).toEqual(run);
  });

  it('responds to curl in both copies', { tags: ['slow'] }, () => {
    const cluster = form();
    const run = cluster.startExec('node3', 'for i in 1 2 3 4; do curl -s localhost:80; done');
    const copy = fork(cluster, 4_000, SECOND);
    expect(run.exitCode).toBe(0);
    expect(run.stdout).toContain('<');
    expect(copy.execRun(run.exec)).toEqual(run);
  });

  it(
    'runs watch in a terminal identically in both copies, then diverges',
    { tags: ['slow'] },
    () => {
      const cluster = form();
      const terminal = cluster.openTerminal('node1');
      cluster.runFor(100_000);
      cluster.type(terminal, 'watch -n 1 docker service ps web\r');
      const copy = fork(cluster, 1_500_000, 3 * SECOND);
      const twin = copy.terminal(terminal.terminal)!;
      expect(terminal.text).toContain('web.1');
      expect(twin.text).toBe(terminal.text);

      copy.exec('node1', 'docker service scale -d web=3');
      for (const one of [cluster, copy]) one.runFor(5 * SECOND);
      expect(twin.text).toContain('web.3');
      expect(terminal.text).not.toContain('web.3');
      for (const [one, its] of [
        [cluster, terminal],
        [copy, twin],
      ] as const) {
        one.type(its, '\u0003');
        one.runFor(SECOND);
        expect(its.text).toMatch(PROMPT);
      }
      expect(copy.traceHash()).not.toBe(cluster.traceHash());
    },
  );
});

describe('a terminal cloned while in use', () => {
  it.each([
    ['sleep 100', 'echo $((40+2))', '42'],
    ['f() { echo "<$1>"; }; x=5; sleep 50 & cd /tmp', 'f $x$PWD', '<5/tmp>'],
    ['cat', 'echo $((40+2))', '42'],
    ['docker run -it alpine sh', 'hostname; echo $((40+2))', '42'],
    ['for i in 1 2 3 4 5 6 7 8 9; do echo $i; sleep 0.3; done', 'echo $i', '\n'],
    ['( sleep 1.8 & ) ; ( sleep 2.2 & )', 'echo $((40+2))', '42'],
    ['echo "unfinished', 'echo $((40+2))', '42'],
  ])('%s', (first, second, expected) => {
    const cluster = new InlineCluster({ seed: 4, nodes: 1, hub: 'stand-in' });
    cluster.runFor(SECOND);
    const terminal = cluster.openTerminal('node1');
    cluster.runFor(SECOND / 10);
    cluster.type(terminal, `${first}\r`);
    const copy = fork(cluster, 1_500_000, SECOND / 2);
    const twin = copy.terminal(terminal.terminal)!;
    for (const [one, its] of [
      [copy, twin],
      [cluster, terminal],
    ] as const) {
      one.type(its, '\u0003');
      one.runFor(SECOND);
      one.type(its, `${second}\r`);
      one.runFor(SECOND);
      expect(its.text).toContain(expected);
    }
    expect(twin.text).toBe(terminal.text);
    expect(copy.traceHash()).toBe(cluster.traceHash());
  });
});
