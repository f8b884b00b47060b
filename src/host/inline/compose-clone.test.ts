/** Tests that a cluster cloned while Compose is starting services or following logs matches the original. */
import { expect, it } from 'vitest';
import { sample } from '../../testing/sample.ts';
import { InlineCluster } from './index.ts';

const SECOND = 1_000_000;
const FILE = `services:
  clock:
    image: alpine:3.18
    init: true
    command: sh -c 'while true; do echo tick; sleep 1; done'
    depends_on:
      ready: { condition: service_healthy }
  ready:
    image: alpine:3.18
    init: true
    command: sleep 1000
    healthcheck: { test: 'true', interval: 1s }
`;

function prepared(): InlineCluster {
  const options = { seed: 5, nodes: 1, hub: 'stand-in', engineVersion: '28.5.2' } as const;
  const cluster = new InlineCluster(options);
  cluster.runFor(SECOND);
  cluster.writeFile('node1', '/root/compose.yaml', FILE, 0o644);
  cluster.exec('node1', 'docker compose create --quiet-pull');
  return cluster;
}

it.each(sample([200_000, 1_200_000, 2_500_000], 3))(
  'up continues identically when cloned after %i us',
  (afterUs) => {
    const cluster = prepared();
    const run = cluster.startExec('node1', 'docker compose up -d', { tty: { cols: 80, rows: 24 } });
    cluster.runFor(afterUs);
    const copy = cluster.clone();
    for (const one of [cluster, copy]) one.runFor(6 * SECOND);
    expect(run.exitCode).toBe(0);
    expect(run.stdout).toContain('Healthy');
    expect(copy.execRun(run.exec)).toEqual(run);
    expect(copy.traceHash()).toBe(cluster.traceHash());
  },
);

it.each([700_000, 4_000_000, 60_000_000])(
  'logs continues identically when cloned after %i us',
  { tags: ['slow'] },
  (afterUs) => {
    const cluster = prepared();
    const terminal = cluster.openTerminal('node1');
    cluster.runFor(100_000);
    cluster.type(terminal, 'COMPOSE_MENU=0 docker compose up\r');
    cluster.runFor(afterUs);
    const copy = cluster.clone();
    const twin = copy.terminal(terminal.terminal)!;
    for (const one of [cluster, copy]) one.runFor(5 * SECOND);
    for (const [one, its] of [
      [cluster, terminal],
      [copy, twin],
    ] as const) {
      one.type(its, '\u0003');
      one.runFor(3 * SECOND);
    }
    expect(terminal.text).toContain('tick');
    expect(terminal.text).toContain('Stopped');
    expect(twin.text).toBe(terminal.text);
    expect(copy.traceHash()).toBe(cluster.traceHash());
  },
);
