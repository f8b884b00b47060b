/** Changes of managers, services and tasks. */
import type { RaftScreen } from '../../api';
import type { ClusterModel, ServiceFacts, SwarmRecords, TaskFacts } from '../cluster/facts';
import { groupBy } from '../cluster/groups';
import { isRunningManager } from '../cluster/managers';
import { isEqual } from '../cluster/share';
import type { Change, Happening } from './facts';
import { resourceChanges } from './node-changes';
import { changedPairs } from './pairs';

/** An election takes milliseconds, so one update can hold all of it. */
const ELECTION: readonly Happening['kind'][] = [
  'campaigns',
  'steps-down',
  'votes',
  'wins',
  'commits',
];

export function managerChanges(before: ClusterModel, after: ClusterModel): Change[] {
  const changes: Change[] = [];
  const nameOf = (id: string) => after.managers.find(({ raft }) => raft.raftId === id)?.name ?? id;
  for (const [was, is] of changedPairs(before.managers, after.managers, ({ name }) => name)) {
    // A manager's first state, after a reload or a reboot, holds the results of earlier elections.
    if (!was || !is || was.state === 'off' || was.state === 'stopped' || !isRunningManager(is))
      continue;
    for (const fact of raftFacts(was.raft, is.raft, nameOf))
      changes.push({ fact, names: [is.name], topic: 'cluster' });
  }
  return changes.sort((a, b) => ELECTION.indexOf(a.fact.kind) - ELECTION.indexOf(b.fact.kind));
}

function* raftFacts(
  was: RaftScreen,
  is: RaftScreen,
  nameOf: (id: string) => string,
): Generator<Happening> {
  const { term, role, votedFor } = is;
  const isNewRole = was.role !== role || was.term !== term;
  if (isNewRole && (role === 'candidate' || role === 'pre-candidate'))
    yield { kind: 'campaigns', term, timeout: was.electionTimeout };
  if (votedFor !== '' && votedFor !== is.raftId && (was.votedFor !== votedFor || was.term !== term))
    yield {
      kind: 'votes',
      term,
      candidate: is.members.find(({ raftId }) => raftId === votedFor)?.name ?? nameOf(votedFor),
    };
  if ((was.role === 'leader') !== (role === 'leader'))
    yield { kind: role === 'leader' ? 'wins' : 'steps-down', term };
  if (role === 'leader' && (is.commit ?? 0) > (was.commit ?? Infinity)) yield { kind: 'commits' };
}

export function* swarmChanges(before: ClusterModel, after: ClusterModel): Generator<Change> {
  // Records that come and go with their managers were neither created nor removed.
  const known = ({ swarms }: ClusterModel) => swarms.filter(({ records }) => records).length;
  if (known(before) !== known(after)) return;
  if (before.records && after.records && known(after) === 1)
    yield* recordChanges(before.records, after.records);
  for (const [was, is] of changedPairs(before.services, after.services, ({ id }) => id)) {
    const { id, name } = (is ?? was)!;
    const topic = `service:${id}`;
    for (const fact of serviceFacts(was, is)) yield { fact, names: [name], topic, aliases: [id] };
    if (!is) continue;
    const found = changedPairs(was?.history ?? [], is.history, (task) => task.id).flatMap(
      ([old, task]) => [...taskFacts(old, task)].map((fact) => ({ fact, task: (task ?? old)! })),
    );
    for (const group of groupBy(found, ({ fact }) => JSON.stringify(fact)).values()) {
      const tasks = group.map(({ task }) => task);
      yield {
        fact: group[0]!.fact,
        names: tasks.map((task) => task.name),
        nodes: tasks.flatMap(({ node }) => node ?? []),
        topic,
        aliases: [id, name, ...tasks.flatMap(({ container }) => container?.id ?? [])],
      };
    }
  }
}

function* recordChanges(before: SwarmRecords, after: SwarmRecords): Generator<Change> {
  for (const type of ['network', 'secret', 'config'] as const) {
    const names = (records: SwarmRecords) => records[`${type}s`].map(({ Spec }) => Spec.Name ?? '');
    if (before[`${type}s`] !== after[`${type}s`])
      yield* resourceChanges(type, names(before), names(after));
  }
  for (const [was, is] of changedPairs(before.nodes, after.nodes, ({ ID }) => ID))
    if (!is)
      yield { fact: { kind: 'unlisted' }, names: [was!.Description.Hostname], topic: 'cluster' };
}

function* serviceFacts(
  was: ServiceFacts | undefined,
  is: ServiceFacts | undefined,
): Generator<Happening> {
  if (!was || !is) return yield { kind: is ? 'service-created' : 'service-removed' };
  const [old, spec] = [was.record.Spec, is.record.Spec];
  const isScaled = is.mode === 'replicated' && was.desired !== is.desired;
  const isChanged = !isEqual(old, spec);
  if (isScaled) yield { kind: 'scaled', from: was.desired, to: is.desired };
  const isBack = ({ update }: ServiceFacts) => update?.state?.startsWith('rollback');
  if (isBack(is) && (isChanged || !isBack(was))) yield { kind: 'rolling-back' };
  else if (was.image !== is.image) yield { kind: 'updating', image: is.image };
  else if (is.update?.state === 'updating' && was.update?.state !== 'updating')
    yield { kind: 'updating', image: undefined };
  else if (isChanged && !isScaled) yield { kind: 'service-changed' };
}

function* taskFacts(was: TaskFacts | undefined, is: TaskFacts | undefined): Generator<Happening> {
  const [from, to] = [was?.phase, is?.phase ?? 'stopped'];
  if (is?.node && !was?.record.NodeID) yield { kind: 'task-assigned' };
  if (from === to) return;
  const hasRun = from === 'running' || from === 'stopping' || from === 'stale';
  if (to === 'running' && was?.believed !== 'running') yield { kind: 'task-running' };
  if (to === 'stopped' && hasRun) yield { kind: 'task-stopped' };
  if (to === 'stale') yield { kind: 'task-stale' };
  if (to === 'lost' && hasRun && is!.actual === 'off') yield { kind: 'task-lost' };
  if (to !== 'failed' && to !== 'complete') return;
  const code = to === 'complete' ? 0 : is!.record.Status.ContainerStatus?.ExitCode || undefined;
  yield is!.believed === 'rejected' ? { kind: 'task-rejected' } : { kind: 'task-exited', code };
}
