import { expect, test } from 'vitest';
import { InlineCluster } from './index.ts';

test.each([
  ['docker login', true],
  ['docker login -u alice docker.io', true],
  ['docker login localhost:5000', false],
  ['docker login --help', false],
])('`%s` says to make up a password: %s', (line, isSaid) => {
  const cluster = new InlineCluster({ nodes: 1 });
  cluster.type(cluster.openTerminal('node1'), `${line}\r`);
  cluster.runFor(3_000_000);
  expect(cluster.chaos('limits --used').text.includes('Make up')).toBe(isSaid);
});
