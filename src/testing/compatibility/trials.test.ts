/** Tests that the trials on which grades depend keep their lines and their meaning. */
import { expect, test } from 'vitest';
import type { Trial } from '../../api/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { parseLab, readLab } from '../../labs/format/read-lab.ts';
import { checkStore, trialText, violationText } from '../../labs/search/index.ts';
import { trialsOfSearch } from '../../labs/search/varied.ts';
import { PORT, deployStore, durable, searchOn } from '../stores/deploy.ts';
import { readGolden } from './golden.ts';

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

test("a skew leaves Go's deadlines alone", SLOW, () => {
  const cluster = new InlineCluster({ nodes: 1 });
  const main = `deadline := time.Now().Add(29 * time.Second); time.Sleep(30 * time.Second)
    println(time.Now().After(deadline), time.Now().Unix() > deadline.Unix())`;
  cluster.writeFile('node1', '/root/a.go', `package main; import "time"; func main() { ${main} }`);
  cluster.exec(
    'node1',
    'docker run -d --name go -v /root:/app golang:1.23-alpine go run /app/a.go',
  );
  cluster.exec('node1', 'sleep 20');
  cluster.chaos('skew node1 -10s');
  expect(cluster.exec('node1', 'docker wait go; docker logs go').stderr).toBe('true false\n');
});

test('a crash can lose unsynced writes, and the sentence names the file', SLOW, async () => {
  expect(await verdictOn('no-sync.go', POWER_CUTS)).toBe(
    'node1 said that “apple” was saved. Later, no replica had a value. When the power failed on node1, ' +
      "node2 and node3, writes to /data/store.json were lost, because they hadn't been synced.",
  );
  // This store has a file for each key, and the test of its API has left some unsynced too.
  expect(await verdictOn('no-sync.py', POWER_CUTS)).toMatch(
    / writes to \/data\/fruit\d+ were lost/,
  );
  expect(await verdictOn('quorum.go', POWER_CUTS)).toContain('"count":1');
});

const CUED = readGolden('format-3', 'trial-lab.md');

test('only format 3 has faults that wait for an answer or a restart', () => {
  expect(readLab('x', CUED).problems).toEqual([]);
  expect(readLab('x', CUED.replace('format: 3', 'format: 2')).problems).toMatchObject(
    [17, 23].map((line) => ({ line, isError: true, text: expect.stringContaining('format: 3') })),
  );
});

test('those faults start at their cues', SLOW, async () => {
  const [alone, answered] = parseLab('x', CUED).steps[0]!.checks[0]!.store!.trials;
  const sandbox = deployStore('lamport.js').sandbox();
  const play = async ({ events }: Trial) => {
    const order = { port: PORT, replicas: nodes(3), events, settleUs: 1 };
    const { trial } = await sandbox.step({ trial: order });
    return trial?.kind === 'played' ? trial.recording : expect.unreachable(trial?.kind);
  };
  const { faults, messages, requests } = await play(alone!);
  const [crash, isolation] = faults;
  const heard = messages.filter(
    ({ to, arrivedAt = 0 }) => to === 'node2' && arrivedAt > crash!.from,
  );
  const write = requests.find(({ value }) => value === 'pear')!;
  expect(write.isAnswered && write.endedAt < isolation!.until).toBe(true);
  expect(Math.min(...heard.map(({ arrivedAt }) => arrivedAt!))).toBeGreaterThan(write.endedAt);

  const later = await play(answered!);
  const answer = later.messages.find(({ from, to }) => from === 'node2' && to === 'node1')!;
  expect(later.faults[0]!.from - answer.sentAt).toBeGreaterThanOrEqual(0);
  expect(later.faults[0]!.from - answer.sentAt).toBeLessThan(1000);
  await sandbox.close();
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
