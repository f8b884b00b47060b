/** The outcome of a command: the present state of what it touched, with the worst news first. */
import type {
  ClusterModel,
  ManagerFacts,
  NodeFacts,
  ServiceFacts,
  TaskFacts,
} from '../cluster/facts';
import { managerNamed } from '../cluster/find';
import { failureOf } from '../commands/facts';
import type { Subject } from '../why/chain';
import { FAULTS, HALTS, REPAIRS } from './causes';
import type { ClusterEvent, Statement, StoryFact } from './facts';
import { toneOf } from './kinds';
import { isClusterWide, type StorySource } from './scope';

export interface Ending extends Statement {
  readonly why?: Subject | undefined;
}

const SEVERITY = ['broken', 'pending', 'good', 'plain'];

/** Undefined if the last event is the outcome. */
export function outcomeOf(
  source: StorySource,
  events: readonly ClusterEvent[],
): Ending | undefined {
  const { model, command } = source;
  const { facts } = command;
  const topics = new Set(events.map(({ topic }) => topic));
  const isWritten = ({ id }: ServiceFacts) => facts?.writes.some(({ name }) => name === id);
  // A node that is back has yet to stop the tasks that were replaced in the meantime.
  const back = new Set(events.flatMap(({ fact, names }) => (fact.kind === 'back' ? names : [])));
  const isLeftOver = ({ phase, node = '' }: TaskFacts) => phase === 'stopping' && back.has(node);
  const services = model.services.filter(
    (one) => topics.has(`service:${one.id}`) || isWritten(one) || one.tasks.some(isLeftOver),
  );
  const objects = worstOf([
    ...services.map((service) => serviceEnding(service, events, isWritten(service))),
    ...containerEndings(model, topics, events),
  ]);
  const swarm =
    isClusterWide(facts) && topics.has('cluster') ? swarmEnding(model, events) : undefined;
  const trouble = swarm && swarm.fact.kind !== 'led' ? swarm : undefined;
  const failure = commandFailure(source, events);
  const broken = objects && toneOf(objects) === 'broken' ? objects : undefined;
  const bad = uncommitted(source) ?? trouble ?? broken ?? failure;
  if (bad) return bad;
  const plain = (fact: StoryFact) => ({ fact, names: [] });
  // A shell that lost power never reports the end of its line.
  const isCut = events.some(
    ({ fact, names }) =>
      ['powered-off', 'frozen'].includes(fact.kind) && names.includes(facts?.node ?? ''),
  );
  const isRunning = facts && facts.lines.length > 0 && facts.endedAt === undefined && !isCut;
  const last = events.at(-1);
  // In `docker run ... && curl ...`, the last part is the point.
  if (last?.topic === 'command' && !isRunning && toneOf(last) !== 'plain') return undefined;
  // The leader's count of replicas leaves out those that are still stopping, or run on beyond a partition.
  const stale = services.flatMap(({ tasks }) =>
    tasks.filter(
      ({ phase, actual }) => phase === 'stale' || (phase === 'stopping' && actual === 'running'),
    ),
  );
  if (objects?.fact.kind === 'converged' && stale.length > 0)
    return { ...objects, fact: { ...objects.fact, kind: 'surplus', count: stale.length } };
  if (objects ?? swarm) return objects ?? swarm;
  const { rate = 0, port = 0, targets } = model.requests?.report ?? {};
  if (!last && facts?.faults.some(({ verb }) => verb === 'traffic'))
    return plain(
      targets && rate > 0 ? { kind: 'stack-traffic', rate } : { kind: 'traffic', rate, port },
    );
  if (isRunning) return plain({ kind: 'command-running' });
  if (facts?.status) return plain({ kind: 'command-interrupted' });
  const isOpen = !last || ['pulling', 'executed', 'container-started'].includes(last.fact.kind);
  const isBrief =
    facts?.docker.at(-1)?.command === 'container run' && last?.fact.kind === 'container-removed';
  const isDone = facts && (facts.status === 0 || facts.faults.length > 0);
  return isDone && (isOpen || isBrief) ? plain({ kind: 'command-done' }) : undefined;
}

/** The worst ending, together with the others that are like it. */
function worstOf(endings: readonly Ending[]): Ending | undefined {
  const severity = (one: Ending) => SEVERITY.indexOf(toneOf(one));
  const [worst] = endings.toSorted((a, b) => severity(a) - severity(b));
  if (!worst || worst.why) return worst;
  const alike = endings.filter(({ fact, why }) => fact.kind === worst.fact.kind && !why);
  const sum = (field: 'running' | 'desired') =>
    alike.reduce((all, { fact }) => all + ('running' in fact ? fact[field] : 0), 0);
  const fact =
    'running' in worst.fact
      ? { ...worst.fact, running: sum('running'), desired: sum('desired') }
      : worst.fact;
  return { fact, names: alike.flatMap(({ names }) => names) };
}

function commandFailure(
  { command: { id, facts } }: StorySource,
  events: readonly ClusterEvent[],
): Ending | undefined {
  if (!facts || !failureOf(facts)) return undefined;
  const build = events.find(({ fact }) => fact.kind === 'build-failed');
  if (build && (facts.status || facts.docker.at(-1)?.status))
    return { ...build, why: { type: 'build', node: build.nodes?.[0] } };
  const why = { type: 'command', name: String(id) } as const;
  if (!facts.status) {
    // In `docker rm web; docker run ...`, a later call makes up for the one that failed.
    const call = facts.docker.at(-1);
    if (facts.status === undefined || !call?.status || call.error === '') return undefined;
    return { fact: { kind: 'call-failed', command: call.command }, names: [], why };
  }
  return { fact: { kind: 'command-failed', status: facts.status }, names: [], why };
}

/** Every entry is briefly on too few managers. That matters only if it will stay that way. */
function uncommitted({ model, command }: StorySource): Ending | undefined {
  if (command.facts?.faults.length) return undefined;
  const holders = model.managers.filter(({ raft }) =>
    raft.log.some(({ cause, index }) => cause === command.id && index > (raft.commit ?? Infinity)),
  );
  const [first] = holders;
  if (!first || holders.some(({ standing }) => standing !== 'no-quorum')) return undefined;
  return {
    fact: { kind: 'uncommitted', held: holders.length, total: first.total },
    names: holders.map(({ name }) => name),
    why: { type: 'node', name: first.name },
  };
}

function swarmEnding(model: ClusterModel, events: readonly ClusterEvent[]): Ending | undefined {
  const named = new Set(events.flatMap(({ topic, names }) => (topic === 'cluster' ? names : [])));
  const locked = model.detailed.find(
    ({ name, membership }) => membership === 'locked' && named.has(name),
  );
  if (locked)
    return {
      fact: { kind: 'locked' },
      names: [locked.name],
      why: { type: 'node', name: locked.name },
    };
  const index = model.nodes.find(
    ({ name, swarm }) => named.has(name) && swarm !== undefined,
  )?.swarm;
  const sides = model.swarms[index ?? -1]?.sides ?? [];
  const side =
    sides.find(({ hasQuorum }) => hasQuorum) ??
    sides.toSorted((a, b) => b.reachable - a.reachable)[0];
  // A node that has left belongs to no swarm, but stays listed.
  if (!side) return model.leader ? nodeEnding(model, events, model.leader) : undefined;
  const { reachable, total, leader, managers, hasQuorum } = side;
  const standingOf = (name: string) => managerNamed(model, name)?.standing;
  if (!leader && managers.some((name) => standingOf(name) === 'unknown')) return undefined;
  const up = managers.filter((name) => standingOf(name) !== 'down');
  if (!hasQuorum)
    return {
      fact: { kind: 'no-quorum', reachable, total },
      names: managers,
      why: { type: 'node', name: up[0] ?? managers[0] },
    };
  if (!leader) return electionEnding(model.managers.filter(({ name }) => up.includes(name)));
  const waiting = nodeEnding(model, events, leader);
  if (waiting) return waiting;
  const isAboutManagers = events.some(
    ({ fact, names }) =>
      !/^(labeled|fault-.*|drain|pause|active|campaigns)$/.test(fact.kind) &&
      names.some(standingOf),
  );
  return isAboutManagers ? { fact: { kind: 'led', reachable, total }, names: [leader] } : undefined;
}

/** A candidate that lacks committed entries gets no majority, but its terms keep interrupting the others. */
function electionEnding(managers: readonly ManagerFacts[]): Ending {
  const commit = Math.max(...managers.map(({ raft }) => raft.commit ?? 0));
  const loser = managers.find(
    ({ state, raft }) => state === 'candidate' && (raft.lastIndex ?? commit) < commit,
  );
  return loser
    ? { fact: { kind: 'cannot-win' }, names: [loser.name] }
    : { fact: { kind: 'no-leader' }, names: managers.map(({ name }) => name) };
}

/** The nodes that the story broke or repaired, while the leader has yet to notice. */
function nodeEnding(
  model: ClusterModel,
  events: readonly ClusterEvent[],
  leader: string,
): Ending | undefined {
  const touchedBy = (...kinds: StoryFact['kind'][]) => {
    const touched = new Set(
      events.flatMap(({ fact, names, affects = names }) =>
        kinds.includes(fact.kind) ? affects : [],
      ),
    );
    return model.nodes.filter(({ name, record }) => record && touched.has(name));
  };
  const isSilent = ({ power, isCutOff, unknown, membership }: NodeFacts) =>
    power !== 'on' || isCutOff || unknown === 'daemon-stopped' || membership === 'left';
  const silent = touchedBy(...HALTS, ...FAULTS).filter((node) => isSilent(node) && !node.isDown);
  if (silent.length > 0)
    return { fact: { kind: 'no-heartbeats' }, names: silent.map(({ name }) => name) };
  const late = touchedBy(...REPAIRS).filter(
    (node) =>
      !isSilent(node) &&
      node.name !== leader &&
      (node.record!.Status.State !== 'ready' || node.standing === 'no-leader'),
  );
  return late.length > 0
    ? { fact: { kind: 'reconnecting' }, names: late.map(({ name }) => name) }
    : undefined;
}

function serviceEnding(
  service: ServiceFacts,
  events: readonly ClusterEvent[],
  isWritten = false,
): Ending {
  const fact = serviceOutcome(
    service,
    events.filter(({ topic }) => topic === `service:${service.id}`),
    isWritten,
  );
  const ending = { fact, names: [service.name] };
  return toneOf(ending) === 'broken'
    ? { ...ending, why: { type: 'service', name: service.name } }
    : ending;
}

function serviceOutcome(
  { running, desired, current, tasks, update, mode }: ServiceFacts,
  events: readonly ClusterEvent[],
  isWritten: boolean,
): StoryFact {
  const namesIn = (...kinds: StoryFact['kind'][]) =>
    events.flatMap(({ fact, names }) => (kinds.includes(fact.kind) ? names : []));
  // The status of an update stays on the service long after the command that started it.
  const state =
    namesIn('updating', 'rolling-back').length > 0 || (isWritten && events.length === 0)
      ? update?.state
      : undefined;
  const failures = namesIn('task-exited', 'task-rejected');
  const isRequested = events[0]?.fact.kind === 'rolling-back' && failures.length === 0;
  const failed = isRequested ? 0 : update?.failed.length || failures.length;
  if (state === 'rollback_completed') return { kind: 'rolled-back', failed };
  if (state === 'paused' || state === 'rollback_paused') return { kind: 'update-paused' };
  const isStuck = tasks.some(({ phase, record }) => phase === 'pending' && record.Status.Err);
  if (isStuck) return { kind: 'tasks-pending', running, desired };
  if (state === 'updating' || state === 'rollback_started')
    return { kind: 'update-running', running: current, desired };
  if (mode === 'job' && running >= desired) return { kind: 'job-done', running, desired };
  const repeats = new Set(failures).size < failures.length;
  if (
    running < desired &&
    ((repeats && mode !== 'job') ||
      tasks.some(({ phase, isWanted }) => phase === 'failed' && !isWanted))
  )
    return { kind: 'tasks-failing', running, desired };
  if (running !== desired) return { kind: 'converging', running, desired };
  // A task in a crash loop runs for a moment, too.
  if (repeats) return { kind: 'restarted', running, desired };
  return { kind: state === 'completed' ? 'updated' : 'converged', running, desired };
}

function* containerEndings(
  model: ClusterModel,
  topics: ReadonlySet<string>,
  events: readonly ClusterEvent[],
): Generator<Ending> {
  for (const node of model.detailed) {
    for (const { id, name, state, health, exitCode: code } of node.otherContainers) {
      if (!topics.has(`container:${id}`)) continue;
      const kinds = events.flatMap(({ topic, fact }) =>
        topic === `container:${id}` ? fact.kind : [],
      );
      const [names, why] = [[name], { type: 'container', name, node: node.name } as const];
      const hasStarted =
        kinds.includes('container-started') || kinds.includes('container-restarted');
      if (state === 'restarting') yield { fact: { kind: 'crash-loop' }, names, why };
      else if (
        state === 'exited' &&
        kinds.at(-1) !== 'container-stopped' &&
        (hasStarted || kinds.includes('container-exited'))
      )
        yield {
          fact: { kind: 'container-exited', code },
          names,
          why: code === 0 ? undefined : why,
        };
      else if (state !== 'running') continue;
      else if (health === 'unhealthy') yield { fact: { kind: 'unhealthy' }, names, why };
      else if (hasStarted)
        yield {
          fact: { kind: health === 'starting' ? 'containers-checking' : 'containers-running' },
          names,
        };
    }
  }
}
