/** Tests that the latest status of each task reaches a manager, even across sessions. */
import { expect, test } from 'vitest';
import type { TaskStatus } from '../../../api/index.ts';
import { StatusReporter } from './status-reporter.ts';

const status = (State: TaskStatus['State']) => ({ State }) as TaskStatus;
const statesOf = (call: ReturnType<StatusReporter['next']>) =>
  call?.updates.map((update) => `${update.taskId} ${update.status.State}`).sort();

test('only the most advanced status of a task is sent', () => {
  const reporter = new StatusReporter();
  expect(reporter.next()).toBeUndefined();
  for (const state of ['preparing', 'running', 'starting'] as const)
    reporter.add('a', status(state));
  expect(statesOf(reporter.next())).toEqual(['a running']);
});

test('a call waits until the manager has accepted the previous one', () => {
  const reporter = new StatusReporter();
  reporter.add('a', status('running'));
  const { call } = reporter.next()!;
  reporter.add('b', status('running'));
  reporter.taken(call - 1);
  expect(reporter.next()).toBeUndefined();
  reporter.taken(call);
  expect(statesOf(reporter.next())).toEqual(['b running']);
});

test('a new session resends the statuses in flight, unless a task has a newer one', () => {
  const reporter = new StatusReporter();
  reporter.add('a', status('running'));
  reporter.add('b', status('running'));
  reporter.next();
  reporter.add('b', status('failed'));
  reporter.sessionEnded();
  expect(statesOf(reporter.next())).toEqual(['a running', 'b failed']);
});
