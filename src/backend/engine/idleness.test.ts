import { expect, it } from 'vitest';
import type { Service, Task } from '../../api/index.ts';
import { IDLE_AFTER_MS, isIdle } from './idleness.ts';

const isIdleWith = (tasks: Task[], services: Service[] = []) =>
  isIdle([{ newsAt: 0, cluster: { tasks, services } }], 0, IDLE_AFTER_MS);

it("ends with a user's input, or with news from any engine", () => {
  const quiet = { newsAt: 0, cluster: undefined };
  expect(isIdle([quiet, quiet], 0, IDLE_AFTER_MS)).toBe(true);
  expect(isIdle([quiet, quiet], 1, IDLE_AFTER_MS)).toBe(false);
  expect(isIdle([quiet, { ...quiet, newsAt: 1 }], 0, IDLE_AFTER_MS)).toBe(false);
});

it.each([
  ['running', 'running', true],
  ['shutdown', 'failed', true],
  ['running', 'preparing', false],
  ['ready', 'ready', false],
  ['shutdown', 'running', false],
])('a task that should be %s and is %s is settled: %s', (DesiredState, State, expected) => {
  expect(isIdleWith([{ DesiredState, Status: { State } } as Task])).toBe(expected);
});

it('keeps polling between the batches of an update', () => {
  expect(isIdleWith([], [{ UpdateStatus: { State: 'updating' } } as Service])).toBe(false);
});
