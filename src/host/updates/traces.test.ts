import { expect, onTestFinished, test, vi } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import type { ClusterUpdate } from '../protocol/cluster-host.ts';
import { createHost } from '../create.ts';

test('command traces follow a seek in both directions', async () => {
  const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
  onTestFinished(() => host.stop());
  let last: ClusterUpdate | undefined;
  host.subscribe((update) => (last = update));
  await host.start();
  await host.runTo(SECOND_US);
  const countsBecome = (counts: number[]) =>
    vi.waitFor(
      () => expect(last?.commands?.map(({ changeCount }) => changeCount)).toEqual(counts),
      20_000,
    );
  await host.exec({
    node: 'node1',
    command: 'docker volume create data; sleep 9; docker volume rm data',
  });
  await countsBecome([2]);
  const { endedAt } = await host.exec({ node: 'node1', command: 'docker ps' });
  await countsBecome([2, 0]);
  await host.seek(5 * SECOND_US);
  await countsBecome([1]);
  await host.seek(endedAt);
  await countsBecome([2, 0]);
});
