/** Shows that the runs of random-faults.test.ts would catch a mistake in the model. */
import { afterEach, beforeAll, expect, test, vi } from 'vitest';
import { IS_GATE } from '../../testing/sample.ts';
import * as managers from './managers.ts';
import * as network from './network.ts';
import * as nodes from './nodes.ts';
import * as quorum from './quorum.ts';
import * as tasks from './tasks.ts';
import { closeCalls, disagreements, play, type Observation } from './testdata/random-faults.ts';

let runs: Observation[][];

const SEEDS = IS_GATE ? [] : [1, 2, 3];

beforeAll(() => void (runs = [...closeCalls(), ...SEEDS.map(play)]));
afterEach(() => void vi.restoreAllMocks());

const { reaches } = network;
const { judgeManagers } = quorum;
const { shownTasks, taskOf } = tasks;

const MISTAKES: Readonly<Record<string, () => unknown>> = {
  'one direction of a link is enough': () =>
    vi
      .spyOn(network, 'areLinked')
      .mockImplementation((n, a, b) => reaches(n, a, b) || reaches(n, b, a)),
  'a frozen manager votes': () =>
    vi.spyOn(managers, 'isRunningManager').mockImplementation(({ state }) => state !== 'off'),
  'reaching a majority is enough': () =>
    vi
      .spyOn(quorum, 'judgeManagers')
      .mockImplementation((source) =>
        judgeManagers(source).map((m) =>
          m.standing === 'no-leader' ? { ...m, standing: 'commits' } : m,
        ),
      ),
  'every container is up': () => vi.spyOn(nodes, 'isUp').mockReturnValue(true),
  'the leader is right about every task': () =>
    vi.spyOn(tasks, 'taskOf').mockImplementation((...args) => {
      const task = taskOf(...args);
      return task.believed === 'running' ? { ...task, phase: 'running' } : task;
    }),
  'a replaced task has stopped': () =>
    vi
      .spyOn(tasks, 'shownTasks')
      .mockImplementation((history) =>
        shownTasks(history).map((task) => (task.isWanted ? task : { ...task, phase: 'stopped' })),
      ),
};

/** The close calls are enough for the first two mistakes. */
const PLANTED = Object.keys(MISTAKES).slice(0, IS_GATE ? 2 : undefined);

test.each(PLANTED)('a planted mistake is caught: %s', (mistake) => {
  MISTAKES[mistake]!();
  expect(runs.flatMap(disagreements)).not.toEqual([]);
});
