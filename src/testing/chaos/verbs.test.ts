/** Plays the table of `chaos` verbs on a swarm. */
import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { modelOf } from '../../model/index.ts';
import { sample } from '../sample.ts';
import { ROWS, type Row, type Why } from './rows.ts';
import { output, play, secondsOf, swarm } from './swarm.ts';

const applies = <T>(column: T | Why): column is T =>
  typeof column !== 'object' || !('why' in column!);
const listOf = (cluster: InlineCluster) => cluster.chaos('list').text;
const marksOf = (cluster: InlineCluster) => modelOf(cluster.report()).faults;

/** Whether the row's effect is there on a copy, after these steps. */
const isHit = (row: Row, cluster: InlineCluster, ...steps: string[]) =>
  row.isHit(play(cluster.clone(), ...steps, row.seconds ?? 3), '');

function checkLasting(row: Row, broken: InlineCluster): void {
  if (!applies(row.fault)) return;
  const [listed, kind, place] = row.fault;
  expect(listOf(broken)).toMatch(listed);
  const marks = marksOf(broken);
  expect(new Set(marks.map((mark) => `${mark.detail.kind} ${mark.place.kind}`))).toEqual(
    new Set([`${kind} ${place}`]),
  );
  for (const repair of [['undo'], ['mend'], marks.map(({ mend }) => mend)]) {
    const repaired = play(broken.clone(), ...repair);
    expect([repair, listOf(repaired), marksOf(repaired)]).toEqual([
      repair,
      'nothing is broken\n',
      [],
    ]);
    expect(isHit(row, repaired), `after ${repair.join('; ')}`).toBe(false);
  }
  expect(isHit(row, play(broken.clone(), 'mend', 3), 'undo'), 'after an undone mend').toBe(true);
  const repeated = broken.clone();
  expect(repeated.chaos(row.line).text).toContain('already');
  expect(listOf(play(repeated, 'undo')), 'after a repeat and one undo').toBe('nothing is broken\n');
}

const failureOf = (line: string) => (/^(kill|oom|hang) \S+$/.test(line) ? 2 : 1);

function checkMissing({ missing }: Row, before: InlineCluster): void {
  if (!applies(missing)) return;
  const cluster = before.clone();
  if (typeof missing !== 'string') {
    const { text, exitCode } = cluster.chaos(missing.waits);
    return expect([text, exitCode]).toEqual([expect.stringContaining('"nosuch" yet'), 0]);
  }
  const { text, exitCode } = cluster.chaos(missing);
  expect(text).toMatch(/^chaos: no such .*(node9|nosuch)/);
  expect(exitCode).toBe(failureOf(missing));
  expect(listOf(cluster)).toBe(listOf(before));
}

function checkHalted(row: Row, before: InlineCluster): void {
  if (!applies(row.halted)) return;
  const { node, off, frozen } = row.halted;
  for (const [halt, resume, word, expected] of [
    ['crash', 'start', 'down', off],
    ['freeze', 'thaw', 'frozen', frozen],
  ] as const) {
    const cluster = play(before.clone(), `${halt} ${node}`);
    const listed = listOf(cluster);
    const { text, exitCode } = cluster.chaos(row.line);
    expect(exitCode, `${halt}: ${text}`).toBe(expected === 'refused' ? failureOf(row.line) : 0);
    if (expected === 'refused') {
      expect(text).toMatch(new RegExp(`${node} is (already )?${word}`));
      expect(listOf(cluster)).toBe(listed);
      continue;
    }
    if (expected === 'later') play(cluster, `${resume} ${node}`);
    expect(isHit(row, cluster), `on a node that was ${word}`).toBe(true);
    if (applies(row.fault))
      expect(isHit(row, play(cluster, 'mend', 15)), `${word}, mended`).toBe(false);
  }
}

function check(row: Row): void {
  const before = swarm(...(row.given ?? []));
  expect(isHit(row, before), 'before').toBe(false);
  const broken = before.clone();
  // `limits` is a node's own command.
  const answer =
    row.line === 'limits' ? output(broken, 'node1', 'chaos limits') : broken.chaos(row.line).text;
  expect(answer.trim()).not.toBe(row.line);
  const settled = play(broken.clone(), row.seconds ?? 3);
  expect(row.isHit(row.seconds === 0 ? broken : settled.clone(), answer), answer).toBe(true);
  checkLasting(row, settled);
  if (row.undo === 'refused')
    expect(settled.chaos('undo')).toMatchObject({
      text: expect.stringContaining('cannot be undone'),
      exitCode: 1,
    });
  else if (row.undo === 'ends' && !applies(row.fault))
    expect(isHit(row, settled, 'undo'), 'after undo').toBe(false);
  checkMissing(row, before);
  checkHalted(row, before);
}

test('every verb of chaos help has a row', () => {
  const verbs = output(swarm(), 'node1', 'chaos help').match(/(?<=^ {2})[a-z-]+/gm)!;
  expect(new Set(ROWS.map(({ line }) => line.split(' ')[0]))).toEqual(new Set(verbs));
});

const inGate = new Set(sample(ROWS, 25));
for (const row of ROWS)
  test(row.line, { tags: inGate.has(row) ? [] : ['slow'], timeout: 60_000 }, () => check(row));

test(
  'a delay follows a service to a new node, and ends with a removed one',
  { tags: ['slow'] },
  () => {
    const cluster = swarm('delay web 300ms', 'delay solo 1s');
    cluster.removeNode('node4');
    const added = cluster.addNode();
    const token = output(cluster, 'node1', 'docker swarm join-token -q worker').trim();
    play(
      cluster,
      `${added}$ docker swarm join --token ${token} node1`,
      `node1$ docker service update -q --replicas 1 --constraint-add node.hostname==${added} web`,
      10,
    );
    expect(secondsOf(cluster, added, 'curl -s 127.0.0.1')).toBeCloseTo(0.6, 1);
    expect(listOf(cluster)).toBe('service web: delay 300ms\n');
    expect(listOf(play(cluster, 'mend'))).toBe('nothing is broken\n');
  },
);

test('a replay resolves names to the same run', { tags: ['slow'] }, () => {
  const cluster = swarm(
    'node2$ chaos hang web.1; chaos delay web 1s',
    'crash leader',
    20,
    'mend',
    5,
  );
  expect(InlineCluster.replay(cluster.save(), {}).traceHash()).toBe(cluster.traceHash());
});
