/** Tests that the request counts of `chaos traffic` reach wait conditions, lab checks and the page. */
import { expect, onTestFinished, test } from 'vitest';
import { stateAt } from '../../host/index.ts';
import { createHost } from '../../host/create.ts';
import '../../host/connections/inline-connection.ts';
import { waitOn } from './wait.ts';

test('check sentences read the counts, and a seek restores them', async () => {
  const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
  onTestFinished(() => host.stop());
  const wait = (condition: string, seconds = 0) =>
    waitOn(host, { condition, node: 'node1', seconds, printed: {} });
  const requests = async () => (await stateAt(host, 0)).requests;
  await host.start();
  await host.exec({ node: 'node1', command: 'docker run -d -p 80:80 nginx:1.25; sleep 1' });
  const before = (await host.clock()).now;
  expect(await wait('traffic is flowing to port 80')).toBe(false);
  await host.chaos('traffic 80 10');
  expect(await wait('traffic is flowing to port 80')).toBe(true);
  const flawless = 'at least 10 requests were answered by nginx:1.25 and none failed';
  expect(await wait(flawless, 2)).toBe(true);
  expect(await wait('at least 1 request was answered by nginx:1.24')).toBe(false);
  expect(await wait('at least 1 request failed')).toBe(false);
  const { now } = await host.clock();
  const counted = await requests();
  await host.chaos('crash node1');
  expect(await wait('at least 5 requests failed', 4)).toBe(true);
  expect(await wait('at least 10 requests were answered')).toBe(true);
  expect(await wait(flawless)).toBe(false);
  await host.seek(now);
  expect(await requests()).toEqual(counted);
  await host.seek(before - 1);
  expect(await requests()).toBeUndefined();
});
