import { expect, it } from 'vitest';
import { PORT, deployStore, runStore, searchOn } from '../../testing/stores/deploy.ts';
import { lostWrite, message } from '../../testing/stores/failure.ts';
import { FLAWS } from '../../testing/stores/flaws.ts';
import { checkStore } from './index.ts';
import { leaderIn, RESTART_ROUNDS, restartTrial } from './restarts.ts';

const REPLICAS = ['node1', 'node2', 'node3'];

it('takes the replica that sends the most before any fault for the leader', () => {
  const sent = (from: string, ms: number) => message([from, 'node1'], '', ms);
  const { recording } = lostWrite({
    messages: [
      sent('node3', 1),
      sent('node2', 2),
      sent('node3', 3),
      ...[7, 8].map((ms) => sent('node2', ms)),
    ],
    faults: [{ kind: 'isolate', node: 'node1', from: 5000, until: 9000 }],
  });
  expect(leaderIn([recording], REPLICAS)).toBe('node3');
});

it.each([
  ['clock-in-memory.js', 'node2', 'disagree'],
  ['promise-in-memory.py', 'node2', 'lost'],
  ['term-in-memory.go', 'node3', 'lost'],
  ['vote-in-memory.go', 'node1', 'not-recovered'],
])('a restart breaks %s', { tags: ['slow'], timeout: 120_000 }, async (file, leader, kind) => {
  const { breaks: promise, needsContainers } = FLAWS[file]!;
  const traits = { leader, isService: !needsContainers, managers: ['node1'] };
  const trials = RESTART_ROUNDS.map((_, i) => restartTrial(i, REPLICAS, traits));
  const cluster = (needsContainers ? runStore : deployStore)(file);
  const result = await checkStore({ port: PORT, promise, trials }, searchOn(cluster));
  expect(result).toMatchObject({ kind: 'failed', violation: { kind } });
});
