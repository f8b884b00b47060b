/** The App view as a screen reader gets it, and its tab. */
import { render, screen, within } from '@testing-library/react';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { SECOND_US } from '../../../lib/base/index.ts';
import { expectText } from '../../../testing/dom.ts';
import { host, simulated, startSession } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { offerAll } from '../../state/screen-store.ts';
import { ViewBar } from '../../workspace/ViewBar.tsx';
import { AppView } from './AppView.tsx';

async function run(command: string): Promise<void> {
  await simulated().exec({ node: 'node1', command });
  simulated().pause();
  await syncState();
  await simulated().runTo(useCluster.getState().clock.now + 2 * SECOND_US);
  await syncState();
}

beforeAll(() => startSession({ nodes: 1, seed: 1, kind: 'inline', paused: true }));
afterAll(() => simulated().stop());

test('the tab comes with the first call, and a list and a sentence say who waits', async () => {
  offerAll(true);
  render(
    <>
      <ViewBar isOnePane={false} />
      <AppView />
    </>,
  );
  await run(
    'docker network create net; docker run -d --network net --name db -p 80:80 nginx:alpine',
  );
  await expectText(/No calls yet\.Send one request/);
  expect(screen.queryByRole('tab', { name: 'App' })).toBeNull();
  await run('chaos hang db; docker run -d --network net --name api alpine wget -qO- db');
  await expectText(/db doesn't answer\. api waits for db\./);
  expect(screen.getByRole('tab', { name: 'App' })).toBeTruthy();
  const lines = within(screen.getByRole('list', { name: 'Calls' })).getAllByRole('listitem');
  expect(lines.map(({ firstChild }) => firstChild!.textContent)).toEqual([
    'Clients',
    'api',
    'api on node1: running',
    expect.stringMatching(/^Calls from api to db: .*no answer, 1 call waits$/),
    'db',
    'db on node1: hung',
  ]);
});

test('real mode says that the view needs the simulator', async () => {
  const real = { ...host().can, pacing: false };
  const can = vi.spyOn(host(), 'can', 'get').mockReturnValue(real);
  render(<AppView />);
  await expectText(/The App view needs the simulator/);
  expect(screen.queryByRole('list', { name: 'Calls' })).toBeNull();
  can.mockRestore();
});
