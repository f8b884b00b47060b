import { expect, test } from 'vitest';
import { verifyAll } from '../../bin/labs/inline-machines.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { varyFiles } from '../variants/variation.ts';
import { clickAnswers, type ClickTarget } from './click-answers.ts';
import { parseLab, readLab } from '../format/read-lab.ts';
import { evaluateStep, noteAnswer, predictionState, startLab } from '../progress/progress.ts';

const textOf = (lines: string, format = 2) =>
  `---\nformat: ${format}\nnodes: 1\n---\n## One\n~~~predict\nWhere?\n${lines}\n~~~\n`;

const cluster = new InlineCluster({ seed: 1, nodes: 2, managers: 1, hub: 'real' });
cluster.runFor(10_000_000);
cluster.exec(
  'node1',
  `docker run -d --name site -p 8080:80 -p 8081:81 nginx:alpine
   docker service create --name web -p 80:80 --constraint node.hostname==node2 nginx:alpine`,
);
const screens = () => Object.fromEntries(cluster.nodes.map((node) => [node, cluster.screen(node)]));
const answers = (target: ClickTarget, since = 0) =>
  clickAnswers(target, { screens: screens(), printed: {}, commands: cluster.commands() }, since);

test.each([
  ['curl localhost:8080', ['container:site']],
  ['curl 192.168.0.11:8080', ['container:site']],
  ['curl localhost:8081', ['container:site']],
  ['curl localhost:9', ['node:node1']],
  ['curl node2:9', ['node:node2']],
  ['docker exec site wget -qO- 127.0.0.1:9', ['container:site']],
  ['curl 127.0.0.1', ['task:web.1', 'node:node2']],
  ['curl -m 1 192.168.0.99', []],
])('%s stops at %j', (command, objects) => {
  cluster.exec('node1', command);
  expect(answers({ kind: 'request' })).toEqual(objects);
  expect(answers({ kind: 'request' }, cluster.now + 1)).toEqual([]);
});

test.each([
  ['the node that gets web.1', 'node:node2', 'right'],
  ['the node that gets web.1', 'node:node1', 'wrong'],
  ['the node that gets web.2', 'node:node1', 'unjudged'],
  ['the leader', 'node:node1', 'right'],
  // Real nodes report no connections.
  ['where the request stops', 'node:node1', 'unjudged'],
])('%s: %s is %s, and stays so', (click, answer, state) => {
  const lab = parseLab(
    'x',
    textOf(`click: ${click}\nexpect: service web exists`).replaceAll('\n', '\r\n'),
  );
  const step = lab.steps[0]!;
  const predicted = noteAnswer(step, startLab(lab), 0, { answer, isRight: false });
  const later = evaluateStep(lab, evaluateStep(lab, predicted, screens()), {});
  expect(predictionState(step, later, 0, 0)).toBe(state);
});

test('verification fails if the run has no answer', async () => {
  const lab = parseLab('x', textOf('click: the node that gets db.1\nexpect: leader'));
  const [step] = await verifyAll(lab, cluster.clone());
  expect(step!.failures).toMatchObject([
    { line: 5, text: expect.stringContaining('no answer') as string },
  ]);
});

test.each([
  ['click: somewhere\nexpect: leader', 2, 'click takes'],
  ['click: the leader', 2, 'expect line'],
  ['click: the leader\nexpect: leader\n- [x] node1', 2, 'no other answers'],
  ['click: the leader\nexpect: leader', 1, 'no correct answer'],
])('%j is refused in format %i', (lines, format, message) => {
  expect(readLab('x', textOf(lines, format)).problems[0]!.text).toContain(message);
});

test("an assignment's variant renames the task", () => {
  const files = [['lab.md', textOf('click: the node that gets web.1\nexpect: leader')]] as const;
  const [file] = varyFiles(files, { names: ['web'], ports: [], nodes: [] }, '00000002');
  expect(parseLab('x', file![1]).steps[0]!.parts).toMatchObject([
    { question: { click: { service: 'web-001' } } },
  ]);
});
