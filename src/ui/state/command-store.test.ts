import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { commandFacts, modelOf } from '../../model/index.ts';
import { knowLines, lastChange, noteInputs, noteLine, toldCommand } from './command-store.ts';

const LINE = 'docker volume create data';

test.each([
  ['watch docker ps', '\x03', LINE],
  ['sleep 6', '', LINE],
  ['read answer', '', undefined],
  ['docker run -it alpine', '', undefined],
])('a line that is typed while `%s` hides the prompt', (program, keys, told) => {
  const cluster = new InlineCluster({ nodes: 1 });
  const terminal = cluster.openTerminal('node1');
  cluster.type(terminal, `${program}\r`);
  cluster.runFor(5_000_000);
  knowLines([]);
  const model = modelOf(cluster.report());
  const earlier = cluster.commands();
  cluster.type(terminal, keys);
  cluster.type(terminal, `${LINE}\r`);
  noteLine('node1', undefined);
  const id = earlier.at(-1)!.id + 2;
  noteInputs([{ id, at: cluster.now, node: 'node1', kind: 'return', label: '' }], model, earlier);
  cluster.runFor(3_000_000);
  noteInputs([], model, cluster.commands());
  expect(lastChange()?.text).toBe(told);
});

test.each([
  [[LINE, 'docker start nope'], 1],
  [[LINE, 'docker start nope', 'ls'], 0],
  [[LINE, 'docker run --env-file nope alpine', 'docker ps'], 0],
  [[LINE, 'docker run alpine false', 'docker ps'], 1],
])('after %j, the story is that of command %i', (lines, told) => {
  const cluster = new InlineCluster({ nodes: 1 });
  const commands = lines.map((text) => {
    cluster.exec('node1', text);
    const facts = commandFacts(cluster.commands().at(-1)!);
    const { id, at, node, isAction: changes } = facts;
    return { id, at, wallAt: 0, node, text, did: 'type', changes, facts, by: undefined } as const;
  });
  expect(toldCommand(commands)?.text).toBe(lines[told]);
});
