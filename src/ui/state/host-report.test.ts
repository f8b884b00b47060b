import { expect, test } from 'vitest';
import type { ClusterUpdate } from '../../host/index.ts';
import { mergeReport, requestsToShow } from './host-report.ts';

/** The answered and failed requests that the page shows after an update. */
function shownAfter(ms: number, answered: number, failed = 0, paused = false) {
  const update = {
    clock: { now: ms * 1000, speed: 1, paused },
    nodes: [],
    links: [],
    requests: { rate: 10, port: 80, answered: { nginx: answered }, failed: { timeout: failed } },
  } as unknown as ClusterUpdate;
  const { requests } = mergeReport({ ...update, requests: requestsToShow(update) });
  return [requests!.answered['nginx'], requests!.failed['timeout']];
}

test('answers are counted a few times a second, but a failure, a pause and a rewind at once', () => {
  expect([
    shownAfter(1000, 1),
    shownAfter(1100, 2),
    shownAfter(1300, 4),
    shownAfter(1400, 4, 1),
    shownAfter(1500, 5, 1, true),
    shownAfter(1450, 4, 1),
  ]).toEqual([
    [1, 0],
    [1, 0],
    [4, 0],
    [4, 1],
    [5, 1],
    [4, 1],
  ]);
  mergeReport({ clock: { now: 0 }, nodes: [], links: [] } as unknown as ClusterUpdate);
});
