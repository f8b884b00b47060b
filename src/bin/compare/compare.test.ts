/** `drydock compare`, with a second simulated cluster in place of the real one. */
import { expect, test } from 'vitest';
import { NEWEST_VERSION } from '../../api/versions/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import type { SavedRun } from '../../sim/loop/index.ts';
import { inlineMachines } from '../labs/inline-machines.ts';
import { compare, nodesOf } from './comparison.ts';
import { labelOf } from './judge.ts';
import { play } from './play.ts';
import { htmlReport, textReport } from './report.ts';
import { sourceAt } from './source.ts';
import type { Step } from './steps.ts';

const SECOND = 1_000_000;

/** A line is typed on node1, or computed from what the terminal shows so far. */
function typed(nodes: number, lines: readonly (string | ((shown: string) => string))[]): SavedRun {
  const cluster = new InlineCluster({ nodes, seed: 1, hub: 'real', engineVersion: NEWEST_VERSION });
  const terminal = cluster.openTerminal('node1', 200);
  for (const line of lines) {
    cluster.runFor(20 * SECOND);
    for (const key of `${typeof line === 'string' ? line : line(terminal.text)}\r`)
      cluster.type(terminal, key);
  }
  cluster.runFor(20 * SECOND);
  return cluster.save();
}

function against(run: SavedRun, plant = '') {
  const other = new InlineCluster({ ...run.scenario, nodes: nodesOf(run), seed: 77 });
  if (plant !== '') other.exec('node1', plant);
  return compare(run, run.scenario.engineVersion, (steps, options) =>
    play(steps, inlineMachines(other), options),
  );
}

const last = (pattern: RegExp) => (shown: string) => shown.match(pattern)!.at(-1)!;

test(
  'typed IDs, generated names and tokens are translated, and interactive commands play',
  { tags: ['slow'] },
  async () => {
    const run = typed(2, [
      'docker run -d nginx',
      (shown) => `docker stop ${last(/\b[\da-f]{64}\b/g)(shown).slice(0, 5)}`,
      'docker ps -a --format {{.Names}}',
      (shown) => `docker rm ${last(/[a-z]+_[a-z]+/g)(shown)}`,
      'docker swarm init --advertise-addr eth0',
      (shown) => `ssh node2 ${last(/docker swarm join --token \S+ \S+/g)(shown)}`,
      'docker run -it alpine sh',
      'echo $((6 * 7)); exit 3',
    ]);
    const { rows, unplayed } = await against(run);
    expect(rows.map(({ real }) => real.status)).toEqual([0, 0, 0, 0, 0, 0, 3]);
    expect(rows[5]!.real.output).toBe('This node joined a swarm as a worker.');
    expect(rows[6]!.real.output).toMatch(/^42$/m);
    expect(rows.map(({ label }) => label).join(' ')).toBe('same same chance same same same same');
    expect(unplayed).toEqual([]);
  },
);

test('a planted difference is unexplained, and stays text in both reports', async () => {
  const run = typed(1, ['docker volume ls -q', 'docker network create back', "echo '<b>'"]);
  const comparison = await against(run, 'docker volume create old; docker network create back');
  expect(comparison.rows.map(({ label }) => label)).toEqual(['unexplained', 'unexplained', 'same']);
  const text = textReport('Planted', comparison, 160);
  expect(text).toMatch(/\| Error response from daemon: network with name back already exists/);
  expect(text).toMatch(
    /1 same, 0 same status only, 0 due to the image, 0 due to chance, 2 unexplained, 0 not played$/,
  );
  expect(htmlReport('Planted', comparison)).toContain('&lt;b&gt;');
});

test('what follows a missing program is listed as not played', { tags: ['slow'] }, async () => {
  const run = typed(1, ['true', 'tree -d /srv', 'docker ps']);
  const { rows, unplayed } = await against(run, 'rm $(command -v tree)');
  expect(rows).toHaveLength(1);
  expect(unplayed.map(({ command }) => command)).toEqual([
    'node1$ tree -d /srv',
    'node1$ docker ps',
  ]);
});

test(
  'with other elections, the quorum lab crashes nodes by their role',
  { tags: ['slow'] },
  async () => {
    const run = await (await sourceAt('quorum')).run(NEWEST_VERSION);
    const comparison = await against(run);
    const statuses = comparison.rows.map(({ simulated, real }) => simulated.status === real.status);
    const labels = comparison.rows.map(({ label }) => label);
    const report = textReport('Quorum', comparison, 160);
    expect(statuses, report).not.toContain(false);
    expect(labels, report).not.toContain('unexplained');
    expect(labels.length).toBeGreaterThan(10);
  },
);

test.each([
  ['web 3/3', 'web 2/3', ['web 3/3'], false, 'unexplained'],
  ['web 3/3', 'web 2/3', ['web 1/3'], false, 'chance'],
  ['web.1 node1\nweb.2 node2', 'web.1 node3\nweb.2 node1', [], false, 'chance'],
  ['a Ready\nb Down', 'a Down\nb Ready', [], false, 'unexplained'],
  ['', '', [], false, 'status'],
  ['', 'web', [], false, 'unexplained'],
  ['2026/08/22 10:00:01 [notice] start', '2027/01/01 08:15:42 [notice] start', [], true, 'same'],
  [
    'web.1 node1 | 10.0.0.2 - - [22/Aug/2026:10:00:01 +0000] "GET /" 200',
    'web.2 node3 | 10.0.0.4 - - [01/Jan/2027:08:15:42 +0000] "GET /" 200',
    [],
    true,
    'chance',
  ],
  ['nginx 187MB', 'nginx 9.1MB', [], false, 'image'],
  ['Welcome to nginx', 'Hello', [], true, 'image'],
  ['Welcome to nginx', 'Error response from daemon: no', [], true, 'unexplained'],
])('%j against %j', (simulated, real, others, showsImage, label) => {
  const step = { kind: 'line', showsImage } as Step;
  const result = (output: string) => ({ status: 0, output });
  expect(labelOf(step, result(simulated), result(real), others.map(result))).toBe(label);
});

test.each(['script', 'fault'])('only the status of a %s is compared', (kind) => {
  const result = { status: 0, output: 'done' };
  expect(labelOf({ kind } as Step, result, result, [])).toBe('status');
  expect(labelOf({ kind } as Step, result, { ...result, status: 1 }, [])).toBe('unexplained');
});

test('a source that is neither a lab nor a run is refused by name', async () => {
  await expect(sourceAt('no-such-lab')).rejects.toThrow('no such file, folder or built-in lab');
  await expect(sourceAt('package.json')).rejects.toThrow('No run found');
  await expect(sourceAt('thousand-nodes')).rejects.toThrow('large, formed swarm');
});
