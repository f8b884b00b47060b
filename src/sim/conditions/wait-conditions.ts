/**
 * Lab checks written as wait conditions, such as `service web 3/3` or `node node2 Down`. `swarm.wait` and
 * transcript tests evaluate these conditions by running docker commands (bin/serve/conditions.ts). A lab
 * check only reads the nodes' state, so it leaves no trace in the run. A condition about containers applies
 * to node1, unless it starts with the name of another node.
 */
import type { Task } from '../../api/index.ts';
import type { Reason } from './reason.ts';
import {
  aboutNode,
  aboutService,
  count,
  nodeNamed,
  noContainer,
  noHost,
  tasksOf,
  unless,
  whoLeads,
  yes,
  type Evaluate,
} from './sentences.ts';
import { clusterOf, leaderOf } from './view.ts';

const FIRST_NODE = 'node1';
const ENDED = ['complete', 'failed', 'rejected', 'shutdown'];
const ACTIVE = ['running', 'starting', 'preparing', 'ready', 'assigned'];

const isRunning = ({ DesiredState, Status }: Task) =>
  DesiredState === 'running' && Status.State === 'running';

/** Whether the task has yet to reach its desired state. */
function isChanging(task: Task): boolean {
  const { DesiredState, Status } = task;
  if (DesiredState !== 'running' && DesiredState !== 'ready') return ACTIVE.includes(Status.State);
  return !isRunning(task) && !ENDED.includes(Status.State);
}

/**
 * The supported conditions, each with an example, the regular expression that matches it, and the function
 * that evaluates it. State names are case-insensitive.
 */
export const CONDITIONS: readonly (readonly [string, RegExp, Evaluate])[] = [
  [
    'service web 3/3',
    /^service (\S+) (\d+)(?:\/(\d+))?$/,
    aboutService(({ Spec, UpdateStatus }, [name, wanted, desired], view) => {
      const down = clusterOf(view)?.nodes.filter(({ Status }) => Status.State === 'down') ?? [];
      const lost = new Set(down.map(({ ID }) => ID));
      const tasks = tasksOf(view, name!).filter(({ NodeID = '' }) => !lost.has(NodeID));
      const result = count(tasks.filter(isRunning).length, Number(wanted));
      const isUpdating = ['updating', 'rollback_started'].includes(UpdateStatus?.State ?? '');
      const replicas =
        Spec.Mode?.Replicated?.Replicas ??
        tasks.filter(({ DesiredState }) => DesiredState === 'running').length;
      if (!result.done) return result;
      if (Number(desired ?? replicas) !== replicas)
        return { ...result, done: false, reason: { kind: 'replicas', count: replicas } };
      const isSettled = !isUpdating && !tasks.some(isChanging);
      return isSettled ? result : { ...result, done: false, reason: { kind: 'changing' } };
    }),
  ],
  [
    'tasks web Failed 1',
    /^tasks (\S+) (new|pending|assigned|accepted|preparing|ready|starting|running|complete|shutdown|failed|rejected|remove|orphaned) (\d+)$/i,
    ([name, state, least], view) => {
      const tasks = tasksOf(view, name!).filter((t) => t.Status.State === state!.toLowerCase());
      return tasks.length >= Number(least) ? yes(true) : count(tasks.length, Number(least));
    },
  ],
  [
    'update web paused',
    /^update (\S+) (updating|paused|completed|rollback_(?:started|paused|completed))$/i,
    aboutService(({ UpdateStatus }, [, state]) => {
      const value = UpdateStatus?.State;
      return unless(
        value === state!.toLowerCase(),
        value ? { kind: 'update-state', value } : { kind: 'no-update' },
      );
    }),
  ],
  [
    'node node2 Down',
    /^node (\w+) (ready|down|unknown|disconnected)$/i,
    aboutNode(({ Status }, [, state]) =>
      unless(Status.State === state!.toLowerCase(), { kind: 'state', value: Status.State }),
    ),
  ],
  [
    'manager node1 Leader',
    /^manager (\w+) (leader|reachable|unreachable)$/i,
    ([name, state], view) => {
      const isLeader = leaderOf(view.screens)?.name === name;
      const status = isLeader ? 'leader' : nodeNamed(view, name!)?.ManagerStatus?.Reachability;
      const reason: Reason = status
        ? { kind: 'state', value: status }
        : { kind: 'not-manager', name: name! };
      return unless(status === state!.toLowerCase(), isLeader ? whoLeads(view) : reason);
    },
  ],
  ['leader', /^leader$/, (_, view) => unless(leaderOf(view.screens) !== undefined, whoLeads(view))],
  [
    'lost',
    /^lost$/,
    (_, view) => unless(!leaderOf(view.screens) && clusterOf(view) !== undefined, whoLeads(view)),
  ],
  [
    'container c1 healthy',
    /^(?:(node\d+) )?container (\S+) (created|running|paused|restarting|removing|exited|dead|starting|healthy|unhealthy|gone)$/i,
    ([node = FIRST_NODE, name, written], view) => {
      const state = written!.toLowerCase();
      const all = view.screens[node]?.containers;
      if (!all) return noHost(node);
      const own = all.find(({ Names }) => Names.includes(`/${name}`));
      if (!own) return unless(state === 'gone', noContainer(name!, view));
      const health = /\((?:health: )?(\w+)\)$/.exec(own.Status)?.[1];
      const value = (state.endsWith('healthy') && health) || own.State;
      return unless(own.State === state || health === state, { kind: 'state', value });
    },
  ],
  [
    'containers 2',
    /^(?:(node\d+) )?containers (\d+)$/,
    ([node = FIRST_NODE, wanted], view) => {
      const all = view.screens[node]?.containers;
      if (!all) return noHost(node);
      const listed = all.filter(({ State }) => ['running', 'paused', 'restarting'].includes(State));
      return count(listed.length, Number(wanted));
    },
  ],
];
