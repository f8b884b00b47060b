/** Tests of notices across nodes, power loss and snapshots. */
import { expect, test } from 'vitest';
import { NOTICES } from '../../api/index.ts';
import { Runtime } from '../../lib/base/index.ts';
import { InlineCluster } from './inline-cluster.ts';

test('every node lists each notice of the run once, and a snapshot has its own list', () => {
  const cluster = new InlineCluster({ nodes: 2 });
  const before = cluster.clone();
  for (const node of ['node2', 'node1'])
    expect(cluster.exec(node, 'docker network create -o typo=1 net').stderr).toBe('');
  cluster.chaos('crash node2');
  const line = `--opt typo: ${NOTICES.option} (node2)\n`;
  expect(cluster.clone().exec('node1', 'chaos limits --used').stdout).toBe(line);
  expect(cluster.exec('node1', 'chaos limits').stdout).toContain(line);
  expect(cluster.exec('node1', 'chaos limits typo').stdout).toContain(line);
  expect(before.exec('node1', 'chaos limits --used').stdout).toBe('');
});

test.each([
  ['systemctl stop docker', ['socket activation']],
  ['systemctl stop docker.socket docker', []],
  ['systemctl stop docker.service docker.socket', []],
  ['systemctl disable --now docker docker.socket', ['docker.socket']],
])('`%s` raises only the notices that apply', (line, subjects) => {
  const cluster = new InlineCluster({ nodes: 2 });
  expect(cluster.exec('node1', `ssh node2 ${line}`).exitCode).toBe(0);
  expect(cluster.chaos('limits --used').text.match(/^[^:\n]+(?=: )/gm) ?? []).toEqual(subjects);
  expect(cluster.exec('node2', 'systemctl is-active docker').stdout).toBe('inactive\n');
});

test('a run keeps only its latest notices', () => {
  const cluster = new InlineCluster({ nodes: 1 });
  cluster.exec('node1', 'docker network create $(seq -f "-o k%g=1" 100 399) net');
  const lines = cluster.chaos('limits --used').text.trim().split('\n');
  expect(lines).toHaveLength(200);
  expect(lines.at(-1)).toContain('k399');
});

test('a notice is new only once, and is one line of limited length', () => {
  const runtime = new Runtime(1, 'node1');
  const raise = () => runtime.notice('a\n\u001bb', 'x'.repeat(9999));
  expect([raise(), raise()]).toEqual([true, false]);
  expect(runtime.takeReports().map(({ record }) => record)).toMatchObject([
    { subject: 'a  b', text: 'x'.repeat(400) },
  ]);
});
