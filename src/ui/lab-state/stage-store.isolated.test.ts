import { expect, test, vi } from 'vitest';
import type { Show } from './show.ts';
import { isAtTitle, lowerCurtain, putOn, raiseCurtain, turn, useStage } from './stage-store.ts';

vi.mock('../state/page-store.ts', () => ({ showError: () => undefined }));
vi.mock('../state/cluster.ts', () => ({ host: () => ({ can: { rewind: true } }) }));

async function prepare(...presses: (1 | -1)[]) {
  await putOn(undefined);
  lowerCurtain({ title: 'Demo', about: '' });
  for (const by of presses) turn(by);
}

test.each<[(1 | -1)[], number[]]>([
  [[], []],
  [[1], [0]],
  [
    [-1, 1, 1, 1, -1],
    [0, 1],
  ],
  [
    [1, 1, 1, 1, 1],
    [0, 1, 2],
  ],
])('the presses %j behind the curtain play the moments %j', async (presses, moments) => {
  const played: number[] = [];
  const show: Show = {
    title: 'Demo',
    about: '',
    moments: [{ lines: [] }, { lines: [] }, { lines: [] }],
    play: (moment) => Promise.resolve(void played.push(moment)),
    undo: () => Promise.resolve(),
    spanOf: () => undefined,
  };
  // The presses for a show that the presenter gave up don't count.
  await prepare(1, 1);
  await prepare(...presses);
  expect(isAtTitle()).toBe(moments.length === 0);
  await raiseCurtain(show);
  await new Promise((done) => setTimeout(done));
  expect([played, useStage.getState().moment]).toEqual([moments, moments.length - 1]);
});
