import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readSnapshots } from '../../backend/snapshots/read.ts';
import { InlineCluster } from './inline-cluster.ts';

const FOLDER = join(import.meta.dirname, '../../../e2e/repositories/images/site');
const RUN = 'docker run --rm school/site cat /www/index.html';

function whileBuilding(): InlineCluster {
  const snapshots = readSnapshots({ image: [`school/site=${FOLDER}`] });
  const cluster = new InlineCluster({ nodes: 1, snapshots });
  const pull = cluster.startExec('node1', 'docker pull school/site');
  expect(cluster.runUntil(() => pull.stdout.includes('is building'))).toBe(true);
  cluster.runFor(100_000);
  expect(pull.stdout).not.toContain('Pulling from');
  return cluster;
}

test(
  "a pull's build can be cloned, and replays without the teacher's folder",
  { tags: ['slow'] },
  () => {
    const cluster = whileBuilding();
    const copy = cluster.clone();
    for (const each of [cluster, copy]) {
      expect(each.exec('node1', RUN).stdout).toBe('built\n');
      each.runFor(1_000_000);
    }
    expect(copy.traceHash()).toBe(cluster.traceHash());
    expect(InlineCluster.replay(cluster.save(), {}).traceHash()).toBe(cluster.traceHash());
  },
);

test("a pull's build starts again after the daemon restarts", () => {
  const { stdout } = whileBuilding().exec('node1', `systemctl restart docker; ${RUN}`);
  expect(stdout).toBe('built\n');
});
