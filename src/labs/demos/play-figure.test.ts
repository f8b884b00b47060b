import { expect, test } from 'vitest';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { leaderOf } from '../../sim/conditions/index.ts';
import { sample } from '../../testing/sample.ts';
import { playControl, type FigureCluster } from './play-figure.ts';

const SEEDS = [1, 2, 3, 4, 5, 6];

test.each(sample(SEEDS, 6))('a change fails only without a quorum, with seed %i', async (seed) => {
  const cluster = new InlineCluster({ seed, nodes: 5, managers: 5 });
  const figure: FigureCluster = {
    now: () => cluster.now,
    nodes: () => cluster.nodes,
    view: () => cluster.report(),
    exec: (node, command, timeoutUs) => cluster.exec(node, command, { timeoutUs }),
    chaos: (line) => cluster.chaos(line),
    pass: (us) => cluster.runFor(us),
  };
  cluster.runFor(10 * SECOND_US);
  const changeAfterCrash = (label: string) => {
    cluster.chaos(`crash ${leaderOf(cluster.report().screens)!.name}`);
    return playControl(`docker node update --label-add ${label} node5`, figure);
  };
  expect(await changeAfterCrash('a')).toBeUndefined();
  expect(await changeAfterCrash('b')).toBeUndefined();
  expect(await changeAfterCrash('c')).toMatch(/leader|deadline/i);
});
