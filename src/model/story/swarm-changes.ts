/** Changes of managers, services and tasks. */
import type {
  ClusterModel,
  ManagerFacts,
  ServiceFacts,
  SwarmRecords,
  TaskFacts,
} from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import { groupBy } from '../cluster/groups.ts';
import { isRunningManager } from '../cluster/managers.ts';
import { isEqual } from '../cluster/share.ts';
import { endedUnhealthy } from '../cluster/tasks.ts';
import { entryChange, isClientWrite } from '../commands/entries.ts';
import type { Change, Happening, Pace } from './facts.ts';
import { resourceChanges } from './node-changes.ts';
import { changedPairs } from './pairs.ts';
import { electionTriggers, taskTriggers } from './triggers.ts';

/** An election takes milliseconds, so one update can hold all of it. */
const ELECTION: readonly Happening['kind'][] = [
  'campaigns',
  'steps-down',
  'votes',
  'wins',
  'commits',
  'write-discarded',
];

export function managerChanges(before: ClusterModel, after: ClusterModel): Change[] {
  const changes: Change[] = [];
  for (const [was, is] of changedPairs(before.managers, after.managers, ({ name }) => name)) {
    if (!was || !is || !isRunningManager(is)) continue;
    // A manager's first state, after a reload or a reboot, holds the results of earlier elections.
    const isFirst = was.state === 'off' || was.state === 'stopped';
    const elections = isFirst ? [] : raftFacts(was, is, after.managers);
    for (const fact of [...elections, ...discardedWrites(was, is)])
      changes.push({ fact, names: [is.name], topic: 'cluster', dueTo: [electionTriggers(before)] });
  }
  return changes.sort((a, b) => ELECTION.indexOf(a.fact.kind) - ELECTION.indexOf(b.fact.kind));
}

/** Terms never fall along a log, so a later term at or before an entry's index has replaced the entry. */
function* discardedWrites(
  { raft: was }: ManagerFacts,
  { raft: is }: ManagerFacts,
): Generator<Happening> {
  if (was.raftId !== is.raftId) return;
  for (const entry of was.log) {
    if (entry.index <= (was.commit ?? Infinity) || !isClientWrite(entry)) continue;
    if (is.log.some(({ index, term }) => index <= entry.index && term > entry.term))
      yield { kind: 'write-discarded', change: entryChange(entry), cause: entry.cause };
  }
}

function* raftFacts(
  { raft: was, standing }: ManagerFacts,
  { raft: is }: ManagerFacts,
  managers: readonly ManagerFacts[],
): Generator<Happening> {
  const nameOf = (id: string) => managers.find(({ raft }) => raft.raftId === id)?.name ?? id;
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
  if (was.role === 'leader' && role !== 'leader') {
    // The manager that started a term has voted for itself. A leader that hands over votes for it too.
    const rival = managers.find(
      ({ raft }) => raft.term === term && raft.votedFor === raft.raftId && raft.raftId !== votedFor,
    );
    yield term > was.term
      ? { kind: 'steps-down', term, rival: rival?.name }
      : { kind: 'steps-down', term, hasNoQuorum: standing === 'no-quorum' };
  }
  if (was.role !== 'leader' && role === 'leader') yield { kind: 'wins', term };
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
    for (const fact of serviceFacts(was, is)) {
      const dueTo = was && is && isBySwarm(was, is) ? [[`spec:${name}` as const]] : undefined;
      yield { fact, names: [name], topic, aliases: [id], dueTo, pace: is && paceOf(fact, is) };
    }
    if (!is) continue;
    const triggersOf = taskTriggers(is, after);
    const found = changedPairs(was?.history ?? [], is.history, (task) => task.id).flatMap(
      ([old, task]) =>
        [...taskFacts(old, task, after)].map((fact) => ({ fact, old, task: (task ?? old)! })),
    );
    for (const group of groupBy(found, ({ fact }) => JSON.stringify(fact)).values()) {
      const tasks = group.map(({ task }) => task);
      yield {
        fact: group[0]!.fact,
        names: tasks.map((task) => task.name),
        nodes: tasks.flatMap(({ node }) => node ?? []),
        topic,
        aliases: [
          id,
          name,
          ...group.flatMap(({ old, task }) => (task.container ?? old?.container)?.id ?? []),
        ],
        dueTo: group.map(({ fact, old, task }) => triggersOf(fact, old, task)),
      };
    }
  }
}

/** Whether Swarm itself began an update that was requested earlier, or rolled back one that failed. */
const isBySwarm = (was: ServiceFacts, { record, update }: ServiceFacts) =>
  isEqual(was.record.Spec, record.Spec) ||
  (was.update?.state === 'updating' &&
    update?.state === 'rollback_started' &&
    update.failed.length > 0);

function paceOf(
  { kind }: Happening,
  { desired, record: { Spec } }: ServiceFacts,
): Pace | undefined {
  if (desired < 2 || (kind !== 'updating' && kind !== 'rolling-back')) return undefined;
  const config = kind === 'updating' ? Spec.UpdateConfig : Spec.RollbackConfig;
  const parallelism = config ? (config.Parallelism ?? 0) : 1;
  return {
    parallelism: parallelism < desired ? parallelism : 0,
    order: config?.Order || 'stop-first',
  };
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
  const old = was.record.Spec;
  const spec = is.record.Spec;
  const isScaled = is.mode === 'replicated' && was.desired !== is.desired;
  const isChanged = !isEqual(old, spec);
  if (isScaled) yield { kind: 'scaled', from: was.desired, to: is.desired };
  const isBack = ({ update }: ServiceFacts) => update?.state?.startsWith('rollback');
  if (isBack(is) && (isChanged || !isBack(was))) yield { kind: 'rolling-back' };
  else if (was.image !== is.image) yield { kind: 'updating', image: is.image };
  else if (is.update?.state === 'updating' && was.update?.state !== 'updating')
    yield { kind: 'updating', image: undefined };
  else if (isChanged && !isScaled) yield { kind: 'service-changed' };
  const endOf = ({ record }: ServiceFacts) => record.UpdateStatus?.CompletedAt;
  if (is.update?.state?.endsWith('completed') && endOf(is) !== endOf(was))
    yield { kind: 'update-ended' };
}

function* taskFacts(
  was: TaskFacts | undefined,
  is: TaskFacts | undefined,
  model: ClusterModel,
): Generator<Happening> {
  const from = was?.phase;
  const to = is?.phase ?? 'stopped';
  if (is?.node && !was?.record.NodeID) yield { kind: 'task-assigned' };
  if (was && was.believed !== 'orphaned' && is?.believed === 'orphaned')
    return yield { kind: 'task-orphaned' };
  if (from === to) return;
  const hasRun = from === 'running' || from === 'stopping' || from === 'stale';
  if (to === 'running' && was?.believed !== 'running') yield { kind: 'task-running' };
  // Without a leader, the record of a task that has stopped isn't updated.
  const isGone = to === 'lost' && from !== 'running' && is!.actual !== 'off';
  if ((to === 'stopped' || isGone) && hasRun) yield { kind: 'task-stopped' };
  // A frozen task doesn't keep running. The outcome tells of it.
  if (to === 'stale' && nodeNamed(model, is!.node)?.power !== 'frozen')
    yield { kind: 'task-stale' };
  if (to === 'lost' && hasRun && is!.actual === 'off') yield { kind: 'task-lost' };
  if (to === 'failed' || to === 'complete') yield endingOf(is!);
}

/** The Engine API reports a task's error only as text. */
const REJECTIONS = [
  [/no such image|pull access|manifest|failed to resolve reference/i, 'image'],
  [/\bmount\b/, 'mount'],
  [/no longer meets constraints/, 'constraints'],
] as const;

function endingOf(task: TaskFacts): Happening {
  const { Err = '', ContainerStatus } = task.record.Status;
  const kind = 'task-exited';
  if (task.believed === 'rejected')
    return { kind: 'task-rejected', reason: REJECTIONS.find(([error]) => error.test(Err))?.[1] };
  // In these two cases, the exit code says nothing about the program.
  if (endedUnhealthy(task)) return { kind, code: undefined, reason: 'unhealthy' };
  if (Err.startsWith('starting container failed'))
    return { kind, code: undefined, reason: 'unstarted' };
  const code = task.phase === 'complete' ? 0 : ContainerStatus?.ExitCode || undefined;
  return { kind, code, ...(task.container?.endedAs === 'oom' && { isOom: true }) };
}
