import { expect, it, vi } from 'vitest';
import type { Connect, Connection } from '../protocol/connection.ts';
import type { FromCluster } from '../protocol/messages.ts';
import { LOST } from './socket-connection.ts';
import { keepConnected } from './steady-connection.ts';

it('marks notices as offline until the cluster is back, and keeps the last one', async () => {
  let lose = (_message: string) => {};
  const connect: Connect = (receive, broke) => {
    lose = broke;
    const start = () => {
      for (const text of ['You are next.', 'Ten minutes left.'])
        receive([{ kind: 'notice', text }]);
      return Promise.resolve();
    };
    return Promise.resolve({ control: { start } } as unknown as Connection);
  };
  const seen: FromCluster[] = [];
  const { control } = await keepConnected(connect)(
    (batch) => seen.push(...batch),
    () => undefined,
  );
  await (control.start as () => Promise<unknown>)();
  seen.length = 0;
  lose(LOST);
  await vi.waitFor(() => expect(seen).toHaveLength(4));
  expect(seen).toEqual([
    { kind: 'notice', text: `${LOST}. Reconnecting…`, offline: true },
    { kind: 'notice', text: 'You are next.', offline: true },
    { kind: 'notice', text: 'Ten minutes left.', offline: true },
    { kind: 'notice', text: 'Ten minutes left.' },
  ]);
});
