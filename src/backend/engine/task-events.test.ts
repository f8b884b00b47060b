import { expect, it } from 'vitest';
import type { NodeScreen } from '../../api/index.ts';
import { TaskEvents } from './task-events.ts';

const STATES = ['assigned', 'starting', 'running'];

/**
 * Returns the state reported by one manager per argument. Each argument is the task's state on that manager,
 * as an index into `STATES`.
 */
const managers = (...versions: number[]) =>
  versions.map((Index, i) => {
    const Status = { State: STATES[Index], Message: 'ok' };
    const tasks = [{ ID: 't', NodeID: 'n0', ServiceID: 's', Version: { Index }, Status }];
    const cluster = { tasks, services: [{ ID: 's', Spec: { Name: 'web' } }] };
    return { name: `node${i + 1}`, info: { Swarm: { NodeID: `n${i}` } }, cluster };
  }) as unknown as NodeScreen[];

it('reports each change of state once, even if managers lag or are down', () => {
  const events = new TaskEvents();
  expect(events.since(managers(0, 0), 1)).toEqual([]);
  expect(events.since(managers(1, 2), 2)).toMatchObject([
    { at: 2, node: 'node1', record: { kind: 'task', service: 'web', state: 'running' } },
  ]);
  for (const screens of [managers(1), managers(), managers(2, 2)])
    expect(events.since(screens, 3)).toEqual([]);
});
