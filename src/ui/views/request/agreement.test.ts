import { expect, test } from 'vitest';
import { InlineCluster } from '../../../host/inline/index.ts';
import { commandFacts, modelOf } from '../../../model/index.ts';
import { requestOf } from '../../../model/host/index.ts';
import { beatsOf, statementText } from '../../../model/story/index.ts';
import { flowsOf, outcomeText } from './flows.ts';
import { pathOf } from './path.ts';
import { resultOf } from './words.ts';

test.each([
  ['node1', 'localhost', 'reset', 56],
  ['node1', 'localhost:81', 'refused', 7],
  ['node2', 'node1', 'refused', 7],
])('every part says that a request from %s to %s is %s', (node, target, word, status) => {
  const cluster = new InlineCluster({ nodes: 2 });
  cluster.exec('node1', 'docker run -d -p 80:8080 nginx:1.25; sleep 1');
  expect(cluster.exec(node, `curl ${target}`).exitCode).toBe(status);
  const model = modelOf(cluster.report());
  const flow = flowsOf(cluster.takeXray())[0]!;
  const facts = commandFacts(cluster.commands().at(-1)!);
  const [beat] = beatsOf({ command: { ...facts, facts }, model, events: [], records: [] });
  expect(statementText(beat!)).toContain(word);
  expect(requestOf(flow, model.nodes[0]!, [])!.outcome).toBe(word);
  expect(resultOf(pathOf(flow, model.nodes))).toContain(word);
  expect(outcomeText(flow)).toContain(word);
});
