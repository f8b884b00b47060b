/** Links that are shared during and after a rewind. */
import { render, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { parseRun } from '../../host/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { expectText, fill, valueOf } from '../../testing/dom.ts';
import { CALLS } from './calls.ts';
import { simulated, startSession } from '../state/cluster.ts';
import { readRun } from '../state/run/read-run.ts';
import type { SharedRun } from '../state/run/run-link.ts';
import { seekTo } from '../state/seek.ts';
import { Share } from '../sharing/Share.tsx';

beforeAll(async () => {
  await startSession({ nodes: 1, seed: 1, kind: 'inline' });
  simulated().pause();
  await simulated().exec({ node: 'node1', command: 'touch early' });
  await simulated().runTo(20 * SECOND_US);
  await simulated().exec({ node: 'node1', command: 'touch late' });
});
beforeEach(() => seekTo(21 * SECOND_US));
afterAll(() => simulated().stop());

async function sharedRun(): Promise<SharedRun> {
  await waitFor(async () => expect(await valueOf('Link to this run')).toContain('#run='));
  return readRun(await valueOf('Link to this run')) as SharedRun;
}

test.each<[string, () => unknown]>([
  ['after a rewind', () => seekTo(8 * SECOND_US)],
  ['during a rewind', () => void seekTo(8 * SECOND_US)],
  ['while a drag waits', () => [15, 12, 8].forEach((seconds) => void seekTo(seconds * SECOND_US))],
])('a link that is shared %s opens at the time that the dialog names', async (_when, rewind) => {
  await rewind();
  render(<Share />);
  const { run } = await sharedRun();
  await expectText('up to 00:00:08.');
  expect(parseRun(run)?.until).toBe(8 * SECOND_US);
  expect(run).toContain('touch early');
  expect(run).not.toContain('touch late');
  await fill('Caption', 'Watch');
  expect((await sharedRun()).moment?.to).toBe(8 * SECOND_US);
});

test('without a rewind, the link has every input', async () => {
  render(<Share />);
  expect((await sharedRun()).run).toContain('touch late');
  await expectText('up to 00:00:21.');
});

test('the link of an embedded cluster also opens where the rewind ends', async () => {
  void seekTo(8 * SECOND_US);
  const { run } = readRun(await CALLS.link()) as SharedRun;
  expect(parseRun(run)?.until).toBe(8 * SECOND_US);
});
