/** Tests that seeded trials find flaws. No other test depends on them, because the labs have stored trials. */
import { expect, it } from 'vitest';
import { PORT, deployStore, searchOn } from '../../testing/stores/deploy';
import { FLAWS } from '../../testing/stores/flaws';
import { checkStore } from '.';

it.each(['stale-read.py', 'send-once.js', 'split-brain.go'])(
  'the first seeded trial breaks %s',
  async (file) => {
    const goal = { port: PORT, promise: FLAWS[file]!.breaks, trials: [] };
    const result = await checkStore(goal, { ...searchOn(deployStore(file)), trialCount: 1 });
    expect(result.kind).toBe('failed');
  },
);
