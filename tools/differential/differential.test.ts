/** The parts of the differential fuzzer that need no real engine. */
import { describe, expect, test } from 'vitest';
import { sample } from '../../src/testing/sample.ts';
import { playTranscript } from '../../src/testing/transcripts/play.ts';
import { readTranscript } from '../../src/testing/transcripts/transcript.ts';
import { compare, firstDifference, type Players } from './compare.ts';
import { simulate, type Run } from './play.ts';
import { commandsOf, generate, type Scenario } from './scenario.ts';
import { SETTINGS, namesOf } from './settings.ts';
import { shrink } from './shrink.ts';
import { transcriptOf } from './transcript.ts';

const VERSION = '20.10.24';
const runOf = (...updates: string[]): Run =>
  updates.map((update) => ({ command: '', update, replicas: '1/1', tasks: '', seconds: 5 }));

describe('the generator', () => {
  test('depends only on the seed', () => {
    expect(generate(7)).toEqual(generate(7));
    expect(generate(7)).not.toEqual(generate(8));
  });

  test('uses every setting and kind of step', () => {
    const text = JSON.stringify(
      Array.from({ length: 300 }, (_, seed) => commandsOf(generate(seed))),
    );
    const flags = namesOf(SETTINGS).map((name) => `--${name}=`);
    const steps = ['stack deploy', 'service rollback', 'kill', 'drain', 'start node', '"heal"'];
    expect([...flags, ...steps].filter((word) => !text.includes(word))).toEqual([]);
  });
});

describe('the comparison', () => {
  test('needs one simulated run to match all steps', () => {
    const simulated = [runOf('a', 'b'), runOf('c', 'd')];
    expect(firstDifference(runOf('c', 'd'), simulated)).toBeUndefined();
    expect(firstDifference(runOf('c', 'b'), simulated)).toEqual({
      step: 1,
      aspect: 'update',
      real: 'b',
      simulated: 'd',
    });
  });

  test.for([
    [['common'], undefined],
    [['rare'], undefined],
    [['x', 'x', 'x'], 'different'],
    [['x', 'x', 'rare'], 'race'],
    [['x', 'y', 'x'], 'unstable'],
  ] as const)('real outcomes %j give the verdict %s', async ([outcomes, verdict]) => {
    const left: string[] = [...outcomes];
    const players: Players = {
      real: async () => runOf(left.shift()!),
      simulated: async (_, seed) => runOf(seed === 5 ? 'rare' : 'common'),
    };
    expect((await compare(players, generate(1)))?.verdict).toBe(verdict);
    expect(left).toEqual([]);
  });
});

test('shrinking keeps only what the difference needs', async () => {
  const players: Players = {
    // Either of two settings causes the difference, so they can't both be removed.
    real: async ({ steps }) => {
      const history = steps.map((_, at) => JSON.stringify(steps.slice(0, at + 1)));
      return runOf(...history.map((text) => (/(user|init).*crash/.test(text) ? 'x' : '')));
    },
    simulated: async ({ steps }) => {
      if (!JSON.stringify(steps).includes('attempts')) throw new Error('did not settle');
      return runOf(...steps.map(() => ''));
    },
  };
  const steps = [
    { settings: { replicas: 3, user: 'nobody', init: true, 'restart-max-attempts': 1 } },
    { settings: { env: 'A=1' } },
    { chaos: 'crash node2' },
    { chaos: 'start node2' },
  ];
  const finding = await compare(players, { nodes: 3, stack: true, steps });
  expect((await shrink(players, finding!)).scenario).toEqual({
    nodes: 2,
    stack: false,
    steps: [{ settings: { init: true, 'restart-max-attempts': 1 } }, { chaos: 'crash node2' }],
  });
});

describe('the player', () => {
  const failsLate = (stack: boolean): Scenario => ({
    nodes: 1,
    stack,
    steps: [
      { settings: { 'restart-max-attempts': 1 } },
      { settings: { entrypoint: 'sh -c "sleep 12; exit 4"' } },
    ],
  });

  test.for(sample([false, true], 2))('waits for late failures (stack: %s)', async (stack) => {
    const [created, updated] = await simulate(failsLate(stack), 1, VERSION);
    expect(created).toMatchObject({ command: '', update: 'no update', replicas: '1/1' });
    expect(updated).toMatchObject({ update: 'completed: update completed', replicas: '0/1' });
    expect(updated!.tasks).toContain('2 Shutdown Failed "task: non-zero exit (4)"');
  });

  test('rejects a scenario that never settles', { tags: ['slow'] }, async () => {
    const scenario = { nodes: 1, stack: false, steps: [{ settings: { entrypoint: '/missing' } }] };
    await expect(simulate(scenario, 1, VERSION)).rejects.toThrow('step 1 did not settle');
  });

  test("a finding's transcript fails only at the real value that differs", async () => {
    const run = await simulate(failsLate(true), 1, VERSION);
    const real = async () => run.with(1, { ...run[1]!, replicas: '7/1' });
    const finding = await compare({ real, simulated: async () => run }, failsLate(true));
    const transcript = readTranscript(transcriptOf(finding!, VERSION));
    const options = { settings: {}, folder: '.', show: () => undefined };
    const { failures } = await playTranscript(transcript, options);
    expect(failures).toEqual([expect.stringMatching(/docker service ls[^]*7\/1/)]);
  });
});
