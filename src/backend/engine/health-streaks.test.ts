/** Streaks read through the Engine API, compared with those that a simulated node reports itself. */
import { expect, test } from 'vitest';
import type { ContainerSummary } from '../../api/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { ailingAmong } from './health-streaks.ts';

test('only containers whose last health check failed are listed', async () => {
  const cluster = new InlineCluster({ seed: 1, nodes: 1 });
  for (const flags of ['false', 'false --health-retries 9', 'true', 'false --health-interval 1h'])
    cluster.exec(
      'node1',
      `docker run -d --health-interval 1s --health-cmd ${flags} alpine sleep 1d`,
    );
  cluster.runFor(4 * SECOND_US);
  const listed = cluster.getJson('node1', '/containers/json') as ContainerSummary[];
  const found = await ailingAmong(listed.toReversed(), (path) =>
    Promise.resolve(cluster.getJson('node1', path) as never),
  );
  expect(found.map(({ misses }) => misses!.of)).toEqual([3, 9]);
  expect(found).toEqual(cluster.screen('node1').timers!.ailing);
});
