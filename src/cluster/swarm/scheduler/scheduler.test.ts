/** The scheduler's reaction to changes in the store, as in swarmkit's `scheduler.go`. */
import { describe, expect, test } from 'vitest';
import type { TaskState } from '../../../api/index.ts';
import { ERR_LOST_LEADERSHIP, type StoredService } from '../store/index.ts';
import { Leader } from './testdata/leader.ts';
import { nodeOf, reserving, taskOf, type TaskFields } from './testdata/records.ts';

/** A task that needs a whole node. */
const BIG = reserving({ NanoCPUs: 2e9 });
const NO_ROOM = 'no suitable node (insufficient resources on 1 node)';
const twoNodes = (seed?: number) => new Leader([nodeOf('n1'), nodeOf('n2')], seed);
const onN1 = (State: TaskState, fields: TaskFields = BIG) => ({ ...fields, NodeID: 'n1', State });

/** The distinct results of the same situation under several seeds. */
const outcomes = (play: (seed: number) => string | undefined) =>
  new Set([1, 2, 3, 4, 5, 6, 7, 8].map(play));

/** A leader whose only node is full, and whose task "waiting" has been refused. */
function full(waiting: TaskFields = BIG): Leader {
  const leader = new Leader().start();
  leader.add('running', onN1('running'));
  leader.add('waiting', waiting);
  return leader.wait(200);
}

describe('a round of scheduling', () => {
  test('assigns a task 50 ms after the last commit, and reports that', () => {
    const leader = new Leader().start();
    leader.add('t');
    leader.wait(40).add('other', { State: 'new' });
    expect(leader.wait(49).outcome('t')).toBe('pending');
    expect(leader.wait(1).task('t').Status).toEqual({
      State: 'assigned',
      Message: 'scheduler assigned task to node',
      Timestamp: '1970-01-01T00:00:00.09Z',
      PortStatus: {},
    });
    expect(leader.runtime.takeReports()[0]?.record).toEqual({
      kind: 'task',
      task: 't',
      service: 'web',
      state: 'assigned',
      text: 'scheduler assigned task to node',
    });
  });

  test('starts with the first commit after a second, however busy the store is', () => {
    const leader = new Leader().start().wait(5000);
    leader.add('t');
    for (let ms = 40; ms <= 1000; ms += 40) leader.wait(40).add(`other${ms}`);
    expect(leader.outcome('t')).toBe('pending');
    leader.wait(1).add('last');
    expect(leader.outcome('t')).toBe('n1');
  });

  test('waits for the previous round to be committed', () => {
    const leader = new Leader().start();
    leader.add('first');
    leader.isHeld = true;
    leader.add('second');
    leader.wait().finishOne();
    leader.wait(3000).finish();
    expect(['first', 'second'].map((id) => leader.wait().outcome(id))).toEqual(['n1', 'n1']);
    expect(leader.task('second').Status.Timestamp).toMatch(/T00:00:03/);
  });

  test('never comes after the scheduler has stopped', () => {
    const leader = new Leader().start();
    leader.add('before');
    leader.scheduler.stop();
    leader.add('after');
    expect(leader.wait(2000).outcome('before')).toBe('pending');
  });
});

describe.each(['before', 'after'])('a task that is created %s the scheduler starts', (when) => {
  function leaderWith(fields: TaskFields): Leader {
    const leader = new Leader();
    if (when === 'after') leader.start();
    leader.add('t', fields);
    return when === 'after' ? leader.wait() : leader.start();
  }

  test.each<[TaskFields, string]>([
    [{ State: 'new' }, 'new'],
    [{ State: 'pending' }, 'n1'],
    [{ DesiredState: 'complete' }, 'n1'],
    [{ State: 'failed' }, 'failed'],
    // Only a new leader skips the tasks that are no longer wanted.
    [{ DesiredState: 'shutdown' }, when === 'before' ? 'pending' : 'n1'],
  ])('with %j ends as %s', (fields, outcome) => {
    expect(leaderWith(fields).outcome('t')).toBe(outcome);
  });

  test.each<[TaskState, TaskState, string]>([
    ['new', 'running', 'n1'],
    ['assigned', 'running', NO_ROOM],
    ['running', 'running', NO_ROOM],
    ['running', 'shutdown', NO_ROOM],
    ['complete', 'running', 'n1'],
  ])('holds resources from Assigned to Running: %s, desired %s', (state, DesiredState, outcome) => {
    const leader = leaderWith({ ...onN1(state), DesiredState });
    leader.add('next', BIG);
    expect(leader.wait().outcome('next')).toBe(outcome);
  });
});

describe('a task without a suitable node', () => {
  test('stays pending with the reason, which is written only once', () => {
    const leader = full();
    expect(leader.task('waiting').Status).toMatchObject({ State: 'pending', Err: NO_ROOM });
    expect(leader.runtime.takeReports()).toMatchObject([{ record: { text: NO_ROOM } }]);
    expect(leader.runtime.nextAt()).toBe(Infinity);
  });

  test('has no reason in a swarm without nodes', () => {
    const leader = new Leader().start();
    leader.write((tx) => tx.remove('node', 'n1'));
    leader.add('t');
    expect(leader.wait().outcome('t')).toBe('no suitable node');
  });

  const changeN1 = (leader: Leader, fields: Parameters<typeof nodeOf>[1]) =>
    leader.write((tx) => {
      const { Version } = tx.get('node', 'n1') ?? nodeOf('n1');
      return tx.update('node', { ...nodeOf('n1', fields), Version });
    });

  test.each<[string, (leader: Leader) => void, string]>([
    ['another task ends', (l) => l.change('running', { State: 'complete' }), 'n1'],
    ['another task is deleted', (l) => l.write((tx) => tx.remove('task', 'running')), 'n1'],
    ['a node joins', (l) => l.write((tx) => tx.create('node', nodeOf('n2'))), 'n2'],
    ['a node grows', (l) => changeN1(l, { Resources: { NanoCPUs: 4e9 } }), 'n1'],
    ['a node gets a label', (l) => changeN1(l, { Labels: { a: 'b' } }), NO_ROOM],
    [
      'a node goes down',
      (l) => changeN1(l, { State: 'down' }),
      'no suitable node (1 node not available for new tasks)',
    ],
  ])('is tried again when %s', (_, happen, outcome) => {
    const leader = full();
    happen(leader);
    expect(leader.wait().outcome('waiting')).toBe(outcome);
  });

  test('is left alone if its service is gone', () => {
    expect(full({ ...BIG, ServiceID: 'gone' }).outcome('waiting')).toBe('pending');
  });

  test.each([
    ['running', NO_ROOM],
    ['shutdown', 'shutdown'],
  ] as const)('of an older spec, desired %s, is never placed', (DesiredState, outcome) => {
    const leader = full();
    leader.write((tx) => {
      const web = tx.get('service', 'web') as StoredService;
      return tx.update('service', { ...web, SpecVersion: { Index: 2 } });
    });
    leader.change('waiting', { DesiredState });
    leader.wait(200).change('running', { State: 'complete' });
    expect(leader.wait(200).outcome('waiting')).toBe(outcome);
    expect(leader.scheduler.explainTask('waiting')?.isDropped).toBe(
      DesiredState === 'running' || undefined,
    );
  });

  test('of an older spec is shut down even if it was never refused', () => {
    const leader = full({ ...BIG, SpecVersion: { Index: 0 }, DesiredState: 'shutdown' });
    expect(leader.outcome('waiting')).toBe('shutdown');
  });

  test('is explained node by node, unlike a task that has a node', () => {
    const { scheduler } = full();
    expect(scheduler.explainTask('waiting')).toEqual({
      filters: ['ready', 'resources'],
      nodes: [{ name: 'n1', objections: [null, { text: '2 CPUs needed, 0 free' }] }],
    });
    expect(['running', 'unknown'].map((id) => scheduler.explainTask(id))).toEqual([
      undefined,
      undefined,
    ]);
  });
});

describe("a global service's task, which is created for one node,", () => {
  test('is confirmed there, and then holds its resources', () => {
    const leader = new Leader().start();
    leader.add('next', BIG);
    leader.add('global', onN1('pending'));
    expect(leader.wait().task('global').Status).toMatchObject({
      State: 'assigned',
      Message: 'scheduler confirmed task can run on preassigned node',
    });
    expect(leader.wait(200).outcome('next')).toBe(NO_ROOM);
    expect(leader.scheduler.explainTask('global')).toBeUndefined();
  });

  test('waits for room on that node, and takes none meanwhile', () => {
    const leader = full(onN1('pending'));
    leader.write((tx) => tx.create('node', nodeOf('n2')));
    expect(leader.wait().outcome('waiting')).toBe('insufficient resources on 1 node');
    leader.change('running', { State: 'shutdown' });
    expect(leader.wait().outcome('waiting')).toBe('n1');
  });

  test('waits for a node that is unknown', () => {
    const leader = new Leader([]).start();
    leader.add('global', onN1('pending'));
    leader.add('orphan', onN1('running'));
    leader.change('orphan', { State: 'failed' });
    expect(leader.wait().outcome('global')).toBe('pending');
  });
});

test.each<[TaskState, TaskState, string]>([
  ['running', 'failed', 'n2'],
  ['assigned', 'rejected', 'n2'],
  ['running', 'shutdown', 'n1'],
  // A global service's tasks can't move, so their failures don't count.
  ['pending', 'failed', 'n1'],
])('after five tasks on n1 went from %s to %s, the next goes to %s', (first, State, node) => {
  const leader = twoNodes().start();
  leader.add('healthy', { NodeID: 'n2', State: 'running' });
  for (const id of 'abcde') {
    leader.add(id, onN1(first, {}));
    leader.wait().change(id, { State });
    leader.change(id, { DesiredState: 'shutdown' });
  }
  leader.add('next');
  expect(leader.wait().outcome('next')).toBe(node);
});

describe.each<[string, TaskFields]>([
  ['replicated', BIG],
  ['global', onN1('pending')],
])('the decision for a %s task', (_, fields) => {
  /** The scheduler decides on "t" while a change that it hasn't seen waits to be committed. */
  function racing(change: (leader: Leader) => void): Leader {
    const leader = new Leader().start();
    leader.add('t', fields);
    leader.isHeld = true;
    change(leader);
    leader.wait().finish();
    return leader.wait(200);
  }

  test('is made again if the task changed meanwhile', () => {
    const leader = racing((l) => l.change('t', { Labels: { new: 'label' } }));
    expect(leader.task('t')).toMatchObject({ Labels: { new: 'label' }, NodeID: 'n1' });
    expect(leader.outcome('t')).toBe('n1');
  });

  test.each<[string, (leader: Leader) => void]>([
    ['was deleted', (l) => l.write((tx) => tx.remove('task', 't'))],
    ['ended', (l) => l.change('t', { State: 'shutdown' })],
  ])('frees the node if the task %s meanwhile', (_, change) => {
    const leader = racing(change);
    expect(leader.store.get('task', 't')?.Status.State).not.toBe('assigned');
    leader.add('next', BIG);
    expect(leader.wait().outcome('next')).toBe('n1');
  });

  test('is dropped if the task changed and the node left meanwhile', () => {
    const leader = racing((l) => {
      l.change('t', { Labels: { new: 'label' } });
      l.write((tx) => tx.remove('node', 'n1'));
    });
    expect(leader.task('t').Status.State).toBe('pending');
  });

  test('is made again in the next round if the log rejected it', () => {
    const leader = new Leader().start();
    leader.add('t', fields);
    leader.isHeld = true;
    leader.wait().finish(ERR_LOST_LEADERSHIP);
    leader.add('unrelated', { State: 'new' });
    expect(leader.wait().outcome('t')).toBe('n1');
  });
});

describe('tasks that wait together', () => {
  test.each<[string, TaskFields]>([
    ['of two services', { ServiceID: 'db' }],
    ['of two spec versions', { SpecVersion: { Index: 2 } }],
  ])('%s are each checked against their own spec', (_, other) => {
    const leader = new Leader();
    leader.add('huge', reserving({ NanoCPUs: 9e9 }));
    leader.add('small', other);
    leader.start();
    expect(['huge', 'small'].map((id) => leader.outcome(id))).toEqual([NO_ROOM, 'n1']);
  });

  test('without a spec version are each checked alone', () => {
    const leader = new Leader();
    for (const task of [taskOf('huge', reserving({ NanoCPUs: 9e9 })), taskOf('small')]) {
      const { SpecVersion: _, ...unversioned } = task;
      leader.write((tx) => tx.create('task', unversioned));
    }
    leader.start();
    expect(['huge', 'small'].map((id) => leader.outcome(id))).toEqual([NO_ROOM, 'n1']);
  });

  test.each([
    { apartMs: 0, winners: ['slot1'] },
    { apartMs: 1, winners: ['slot1', 'slot2'] },
  ])('and were created $apartMs ms apart give the last place to $winners', (row) => {
    const winners = outcomes((seed) => {
      const leader = new Leader(undefined, seed);
      leader.add('slot2', { ...BIG, Slot: 2 });
      leader.wait(row.apartMs).add('slot1', { ...BIG, Slot: 1 });
      return leader.start().store.tasksOfNode('n1')[0]?.ID;
    });
    expect(winners).toEqual(new Set(row.winners));
  });
});

test('a tie between nodes is broken at random', () => {
  const nodes = outcomes((seed) => {
    const leader = twoNodes(seed);
    leader.add('t');
    return leader.start().outcome('t');
  });
  expect(nodes).toEqual(new Set(['n1', 'n2']));
});
