/** Tests that the trials on which grades depend keep their lines and their meaning. */
import { expect, test } from 'vitest';
import type { Trial } from '../../api';
import { parseLab } from '../../labs/format/read-lab';
import { checkStore, trialText, violationText } from '../../labs/search';
import { trialsOfSearch } from '../../labs/search/varied';
import { PORT, deployStore, durable, searchOn } from '../stores/deploy';
import { readGolden } from './golden';

const SLOW = { tags: ['slow'] };
const nodes = (length: number) => Array.from({ length }, (_, i) => `node${i + 1}`);

const lab = parseLab('trials', readGolden('samples', 'trial-lab.md'));
const [SKEW, AWAY, POWER_CUTS] = lab.steps[0]!.checks[0]!.store!.trials as [Trial, Trial, Trial];

test('a goal without stored trials plays the same ten', () => {
  const trials = [3, 5].flatMap((count) => trialsOfSearch(0, 10, nodes(count), true));
  expect(`${trials.map(({ events }) => trialText(events)).join('\n\n')}\n`).toBe(
    readGolden('samples', 'seeded-trials.txt'),
  );
});

async function verdictOn(file: string, trial: Trial): Promise<string> {
  const result = await checkStore(durable(trial), searchOn(deployStore(file)));
  return result.kind === 'failed' ? violationText(result.violation) : JSON.stringify(result);
}

test('a skew moves the wall clock', SLOW, async () => {
  expect(await verdictOn('wall_clock.py', SKEW)).toBe(
    'node2 said that “pear” was saved. Later, every replica returned “apple”.',
  );
});

test('a crash can lose unsynced writes, and the sentence names the file', SLOW, async () => {
  expect(await verdictOn('no-sync.go', POWER_CUTS)).toBe(
    'node1 said that “apple” was saved. Later, no replica had a value. When the power failed on node1, ' +
      "node2 and node3, writes to /data/store.json were lost, because they hadn't been synced.",
  );
  expect(await verdictOn('quorum.go', POWER_CUTS)).toContain('"count":1');
});

test('faults overlap beyond a minority only in a trial that says so', SLOW, async () => {
  const sandbox = deployStore('last-writer.js').sandbox();
  const startsOf = async (events: Trial['events']) => {
    const order = { port: PORT, replicas: nodes(3), events, settleUs: 1 };
    const { trial } = await sandbox.step({ trial: order });
    if (trial?.kind !== 'played') return expect.unreachable(trial?.kind);
    const { faults, startedAt } = trial.recording;
    return faults.map(({ from }) => Math.round((from - startedAt) / 1e6));
  };
  expect(await startsOf(AWAY.events)).toEqual([0, 0, 0]);
  expect(await startsOf(AWAY.events.slice(1))).toEqual([0, 2, 4]);
  await sandbox.close();
});
