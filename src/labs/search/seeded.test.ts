/** Tests that seeded trials find flaws. No other test depends on them, because the labs have stored trials. */
import { expect, it } from 'vitest';
import type { Trial, TrialOrder } from '../../api/index.ts';
import { sample } from '../../testing/sample.ts';
import { PORT, deployStore, durable, searchOn, trialOf } from '../../testing/stores/deploy.ts';
import { DURABLE, FLAWS, FRESH } from '../../testing/stores/flaws.ts';
import { lostWrite } from '../../testing/stores/failure.ts';
import { storeCheck } from '../checks/store-sentence.ts';
import { SEARCH_TRIALS, breakStore, checkStore, type StoreGoal } from './index.ts';
import { losesWrites } from './trial-text.ts';

it.each(sample(['stale-read.py', 'send-once.js', 'split-brain.go'], 3))(
  'the first seeded trial breaks %s',
  async (file) => {
    const goal = { port: PORT, promise: FLAWS[file]!.breaks, trials: [] };
    const result = await checkStore(goal, { ...searchOn(deployStore(file)), trialCount: 1 });
    expect(result.kind).toBe('failed');
  },
);

it.each([
  ['restart-empty.go', DURABLE, 'lost'],
  ['retry-twice.js', FRESH, 'outdated'],
  ['wall_clock.py', DURABLE, 'lost'],
])('the first search breaks %s', { tags: ['slow'] }, async (file, promise, kind) => {
  const options = { ...searchOn(deployStore(file)), trialCount: SEARCH_TRIALS };
  const result = await checkStore({ port: PORT, promise, trials: [] }, options);
  expect(result).toMatchObject({ kind: 'failed', violation: { kind } });
});

it(
  'loses unsynced writes last, and in a lab only if a stored trial does',
  { tags: ['slow'] },
  async () => {
    const { screens } = searchOn(deployStore('last-writer.js'));
    const { recording } = lostWrite({ requests: [], finalReads: [] });
    /** A character for each trial: x if it loses unsynced writes. */
    const played = async (goal: StoreGoal) => {
      let marks = '';
      const step = async ({ trial }: { trial: TrialOrder }) => {
        marks += trial.events.some(losesWrites) ? 'x' : '.';
        return { trial: { kind: 'played', recording } as const };
      };
      await breakStore(goal, { screens, open: () => ({ step, close: async () => {} }) });
      expect(marks).toHaveLength(SEARCH_TRIALS);
      return marks;
    };
    const inLab = (...trials: Trial[]) => storeCheck(durable(), trials).store;
    const crash = '0s crash node1 for 1s';
    expect(await played(durable())).toMatch(/^\.+x+$/);
    expect(await played(inLab())).toMatch(/^\.+$/);
    expect(await played(inLab(trialOf(crash)))).toMatch(/^\.+$/);
    expect(await played(inLab(trialOf(`${crash} losing unsynced writes`)))).toMatch(/^x\.+x+$/);
  },
);
