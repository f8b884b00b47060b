import { afterEach, expect, test } from 'vitest';
import { useCluster } from '../state/cluster-store.ts';
import { promptWatcher } from './prompt-watcher.ts';

const { clock } = useCluster.getState();
afterEach(() => useCluster.setState({ clock }));

test('a program’s question counts as a prompt only after a quiet second', () => {
  const session = { received: 1, tail: 'Pulling:', atPrompt: () => false };
  const isReady = promptWatcher(session);
  const isReadyAt = (seconds: number) => {
    useCluster.setState({ clock: { ...clock, now: seconds * 1_000_000 } });
    return isReady();
  };
  expect([10, 10.9].map(isReadyAt)).toEqual([false, false]);
  Object.assign(session, { received: 2, tail: 'Password: ' });
  expect([11.5, 12.4, 12.6].map(isReadyAt)).toEqual([false, false, true]);
});
