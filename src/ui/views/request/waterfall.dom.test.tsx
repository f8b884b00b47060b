/** The waterfall on a simulated swarm, where two proxies stand before a server. */
import { render, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { click, expectText } from '../../../testing/dom.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { simulated, startSession } from '../../state/cluster.ts';
import { currentModel, useCluster } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { followMark, followRequest } from '../../state/request-store.ts';
import { offerAll } from '../../state/screen-store.ts';
import { followSeeks, seekTo } from '../../state/seek.ts';
import { useChosenRequest } from './chosen.ts';
import { RequestPanel } from './RequestPanel.tsx';

const SLOW = { tags: ['slow'] };
const now = () => useCluster.getState().clock.now;

async function pass(seconds: number): Promise<void> {
  simulated().pause();
  await syncState();
  await simulated().runTo(now() + seconds * SECOND_US);
  await syncState();
}

async function run(command: string, seconds = 0.1): Promise<void> {
  await simulated().exec({ node: 'node1', command });
  await pass(seconds);
}

const rowsOf = (name: string) =>
  [...screen.getByRole('list', { name }).children].map(
    (row) => `${row.getAttribute('aria-level')} ${row.querySelector('b')!.textContent}`,
  );
const expectRows = (rows: string[], name = 'Calls') =>
  waitFor(() => expect(rowsOf(name)).toEqual(rows));
const CHAIN = ['2 web.1 → api.1', '3 api.1 → db.1'];

const proxy = (name: string, to: string, flags = '') => `
  echo 'server { resolver 127.0.0.11; location / { set $to http://${to}; proxy_pass $to; } }' | docker config create ${name} -
  docker service create -q --name ${name} --network net ${flags} --config src=${name},target=/etc/nginx/conf.d/default.conf nginx:alpine`;

beforeAll(async () => {
  await startSession({ nodes: 2, managers: 1, seed: 1, kind: 'inline', paused: true });
  followSeeks();
  offerAll(true);
  await run(`docker network create -d overlay --attachable net
    docker service create -q --name db --network net traefik/whoami
    ${proxy('api', 'db')} ${proxy('web', 'api', '-p 80:80')}`);
}, 60_000);
afterAll(() => simulated().stop());

test('nests the calls of a request, says where its time went, and opens hops', async () => {
  render(<RequestPanel />);
  await expectText(/No requests to show/);
  await run("curl 'node2/?wait=300ms'");
  await expectRows(['1 node1 → web.1', ...CHAIN]);
  await expectText(
    /Answered by web\.1 on node\d in 30\d.* For 30\d ms, it waited for db\.1 itself/,
  );
  await click(/^web\.1 → api\.1/);
  await expectText(/DNS api: 10\..*Connect.*Load balancer.*Accept.*Response/);
  expect(useChosenRequest.getState().request).toMatchObject({ to: { name: 'api.1' } });

  await click('Send one request');
  await pass(0.1);
  await expectRows(['1 Client → web.1', ...CHAIN]);
  await click(/^Client → web\.1/);
  await expectText(/Published port.*Load balancer/);
  await click('Requests, newest first');
  await click(/node1 → node2:80/, 'menuitemradio');
  await expectRows(['1 node1 → web.1', ...CHAIN]);
});

test('a request without a connection or a record shows its lookup', SLOW, async () => {
  render(<RequestPanel />);
  followRequest();
  await run('curl nosuch');
  await expectText(/Name not found The DNS server at \S+ doesn't know nosuch/);
  await run('docker run --rm --network net alpine nslookup db');
  await expectText(/DNS lookup.* looked up db\./);
  await run('curl localhost:81');
  await expectText(/Connection refused Nothing is listening/);
});

test('calls whose parent is unknown are listed without nesting', SLOW, async () => {
  render(<RequestPanel />);
  const answer = String.raw`read line; touch /job; sleep 2; printf "HTTP/1.0 200 OK\r\n\r\n"`;
  const worker = 'until [ -e /job ]; do sleep 0.1; done; wget -qO- db/?wait=2s';
  const both = `(${worker}) & nc -lk -p 80 -e sh -c "$0"`;
  await run(`docker run -d --name nc --network net -p 82:80 alpine sh -c '${both}' '${answer}'`, 1);
  await run('curl 127.0.0.1:82');
  await expectRows(['1 node1 → nc']);
  await expectRows(['1 nc → db.1'], 'During this request');
  await expectText(/waited for db\.1 itself.* nc may have made that call for another request/);
});

test(
  'a clicked failure outlasts the records, and is found again after a rewind',
  SLOW,
  async () => {
    await run('chaos hang db; chaos traffic 80 40', 3);
    expect(followMark(currentModel().inFlight.failures[0]!.why)).toBe(true);
    const panel = render(<RequestPanel />);
    const TIMED_OUT = /Gave up after 2\.0 s For 2\.0 s, it waited for db\.1, which was hung/;
    await expectText(TIMED_OUT);
    const failedAt = now();
    await run('chaos hang db off', 14);
    await expectText(TIMED_OUT);
    await click('Go to this moment');
    await waitFor(() => expect(now()).toBeLessThanOrEqual(failedAt));
    await seekTo(now() - SECOND_US);
    await expectText(/Waiting for 1\.0 s For .*, it waited for db\.1, which was hung/);
    expect(rowsOf('Calls').slice(0, 2)).toEqual(['1 Client → web.1', CHAIN[0]]);
    panel.unmount();
    expect(useChosenRequest.getState().request).toBeUndefined();
  },
);
