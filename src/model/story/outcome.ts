/**
 * The outcome of a command: the present state of the objects that it involves. One rule decides it. Everything
 * that is still wrong with them is told, whichever input caused it, and good news is told only if nothing is.
 */
import type { ClusterModel, ServiceFacts, TaskFacts } from '../cluster/facts.ts';
import { groupBy } from '../cluster/groups.ts';
import { isEqual } from '../cluster/share.ts';
import { isClientWrite } from '../commands/entries.ts';
import { failureOf, type CommandFacts } from '../commands/facts.ts';
import type { ClusterEvent, Ending, StoryFact } from './facts.ts';
import { toneOf } from './kinds.ts';
import { loadStates } from './load-changes.ts';
import { isClusterWide, type StorySource } from './scope.ts';
import { isWritten, serviceStates } from './service-states.ts';
import { swarmStates } from './swarm-states.ts';

const SEVERITY = ['broken', 'pending', 'plain'];

/** A container that exits with code 0 has done its work. */
const isTrouble = (one: Ending) =>
  toneOf(one) !== 'good' && !(one.fact.kind === 'container-exited' && one.fact.code === 0);

/** Whether any of the clients' requests of about the last second has failed. */
function isFailing({ requests }: ClusterModel): boolean {
  const { rate = 0, latest = [] } = requests?.report ?? {};
  return rate > 0 && latest.slice(-Math.ceil(rate)).some(({ timeUs }) => timeUs === undefined);
}

/** At most `room` endings, with the worst news last. Empty if the last event is the outcome. */
export function outcomeOf(
  source: StorySource,
  events: readonly ClusterEvent[],
  room: number,
): Ending[] {
  const states = merged([...statesOf(source, events)]);
  const troubles = states.filter(isTrouble);
  // A failed command adds nothing to a state that shows what broke.
  const failure = commandFailure(source, events);
  if (failure && !troubles.some((one) => toneOf(one) === 'broken')) troubles.push(failure);
  // Every task can be running while a fault in the network fails their requests.
  if (troubles.length === 0 && source.command.facts?.faults.length && isFailing(source.model))
    troubles.push({ fact: { kind: 'traffic-failing' }, names: [], why: { type: 'request' } });
  if (troubles.length === 0) {
    const ending = goodEnding(source, events, states);
    return ending ? [ending] : [];
  }
  troubles.sort((a, b) => SEVERITY.indexOf(toneOf(a)) - SEVERITY.indexOf(toneOf(b)));
  // One question about an object is enough.
  const endings = troubles.map((one, i) =>
    troubles.slice(0, i).some(({ why }) => isEqual(why, one.why))
      ? { ...one, why: undefined }
      : one,
  );
  if (endings.length <= room) return endings.reverse();
  const rest = endings.splice(room - 1);
  const more: Ending = {
    fact: { kind: 'more-problems', count: rest.length, tone: toneOf(rest[0]!) },
    names: [...new Set(rest.flatMap(({ names }) => names))],
  };
  return [more, ...endings.reverse()];
}

/** The states of the objects that a command involves, causes first. */
function* statesOf(source: StorySource, events: readonly ClusterEvent[]): Generator<Ending> {
  const { model, command } = source;
  const { facts } = command;
  const topics = new Set(events.map(({ topic }) => topic));
  yield* writeStates(source);
  const isWide = isClusterWide(facts);
  if (isWide && topics.has('cluster')) yield* swarmStates(model, events);
  const namesIn = (...kinds: StoryFact['kind'][]) =>
    new Set(events.flatMap(({ fact, names }) => (kinds.includes(fact.kind) ? names : [])));
  const back = namesIn('back');
  const reached = namesIn('request-accepted');
  // A node that is back has yet to stop the tasks that were replaced in the meantime.
  const isLeftOver = ({ phase, node = '' }: TaskFacts) => phase === 'stopping' && back.has(node);
  const isSubject = (one: ServiceFacts) =>
    topics.has(`service:${one.id}`) || isWritten(one, source) || one.tasks.some(isLeftOver);
  // Every service depends on the nodes and their links, even if nothing happened to it.
  const involvesAll =
    isWide &&
    (topics.has('cluster') ||
      facts?.faults.length ||
      facts?.writes.some(({ object }) => object === 'node'));
  for (const service of model.services) {
    if (isSubject(service)) yield* serviceStates(service, source);
    else if (involvesAll || service.tasks.some(({ name }) => reached.has(name)))
      yield* serviceStates(service, source).filter(
        (one) => isTrouble(one) && one.fact.kind !== 'tasks-finished',
      );
  }
  yield* containerStates(model, topics, events);
  // A queue is part of the outcome of whatever changes the requests or the capacity.
  const isAboutLoad = involvesAll || topics.has('traffic') || facts?.faults.length;
  const subjects = new Set([
    ...model.services.filter(isSubject).map(({ name }) => name),
    ...events.flatMap(({ names }) => names),
  ]);
  yield* loadStates(model).filter(({ names }) => isAboutLoad || subjects.has(names[0]!));
}

const COUNTED = /^(surplus|surplus-frozen|tasks-frozen)$/;

/** States that differ only in their objects and counts become one. */
function merged(states: readonly Ending[]): Ending[] {
  const keyOf = ({ fact, names }: Ending) =>
    // The leader's counts are those of `docker service ls`, which has a line for each service.
    JSON.stringify([
      { ...fact, running: 0, desired: 0, count: 0, lost: undefined },
      COUNTED.test(fact.kind) && names,
    ]);
  return [...groupBy(states, keyOf).values()].map((alike) => {
    const perObject = [...new Map(alike.map(({ names, fact }) => [names[0], fact])).values()];
    const sum = (field: 'running' | 'desired') =>
      perObject.reduce((all, fact) => all + ('running' in fact ? fact[field] : 0), 0);
    let { fact } = alike[0]!;
    if ('running' in fact) fact = { ...fact, running: sum('running'), desired: sum('desired') };
    const lost = perObject.reduce((all, each) => all + ('lost' in each ? (each.lost ?? 0) : 0), 0);
    if (fact.kind === 'converged' && lost > 0) fact = { ...fact, lost };
    if ('count' in fact) fact = { ...fact, count: alike.length };
    return {
      fact,
      names: [...new Set(alike.flatMap(({ names }) => names))],
      nodes: [...new Set(alike.flatMap(({ nodes = [] }) => nodes))],
      why: alike[0]!.why,
    };
  });
}

function goodEnding(
  { model, command }: StorySource,
  events: readonly ClusterEvent[],
  states: readonly Ending[],
): Ending | undefined {
  const { facts } = command;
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
  const objects = states.filter(({ fact }) => fact.kind !== 'led');
  const good = objects.filter((one) => toneOf(one) === 'good');
  // A stack's deployment writes all its services, but the news is the one that it changed.
  const changed = good.find(({ fact }) => fact.kind === 'updated' || fact.kind === 'rolled-back');
  const state = changed ?? good[0] ?? objects[0] ?? states[0];
  if (state) return state;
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
  if (!isDone || !(isOpen || isBrief)) return undefined;
  // Nothing came of this line that could make up for a failed call, unless a retry worked.
  const lastTries = [...groupBy(facts.docker, (call) => call.command).values()];
  const failures = lastTries.flatMap((calls) => callFailure(command.id, calls.at(-1)) ?? []);
  return failures.at(-1) ?? plain({ kind: 'command-done' });
}

function callFailure(id: number, call: CommandFacts['docker'][number] | undefined) {
  if (!call?.status || call.error === '') return undefined;
  const why = { type: 'command', name: String(id) } as const;
  return { fact: { kind: 'call-failed', command: call.command }, names: [], why } satisfies Ending;
}

function commandFailure(
  { command: { id, facts } }: StorySource,
  events: readonly ClusterEvent[],
): Ending | undefined {
  if (!facts || !failureOf(facts)) return undefined;
  const build = events.find(({ fact }) => fact.kind === 'build-failed');
  if (build && (facts.status || facts.docker.at(-1)?.status))
    return { ...build, why: { type: 'build', node: build.nodes?.[0] } };
  if (facts.status === undefined) return undefined;
  // In `docker rm web; docker run ...`, a later call makes up for the one that failed.
  if (facts.status === 0) return callFailure(id, facts.docker.at(-1));
  const why = { type: 'command', name: String(id) } as const;
  return { fact: { kind: 'command-failed', status: facts.status }, names: [], why };
}

/** The fate of the command's own write, if it wasn't committed. */
function* writeStates({ model, command, events }: StorySource): Generator<Ending> {
  for (const { fact, names } of events)
    if (fact.kind === 'write-discarded' && fact.cause === command.id) yield { fact, names };
  const holders = model.managers.filter(({ raft }) =>
    raft.log.some(
      (entry) =>
        entry.cause === command.id &&
        entry.index > (raft.commit ?? Infinity) &&
        isClientWrite(entry),
    ),
  );
  const [first] = holders;
  // Every entry is briefly on too few managers. That matters only if it will stay that way.
  if (!first || holders.some(({ standing }) => standing !== 'no-quorum')) return;
  yield {
    fact: { kind: 'uncommitted', held: holders.length, total: first.total },
    names: holders.map(({ name }) => name),
    why: { type: 'node', name: first.name },
  };
}

function* containerStates(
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
      const isOom = events.some(
        ({ topic, fact }) => topic === `container:${id}` && 'isOom' in fact,
      );
      const names = [name];
      const why = { type: 'container', name, node: node.name } as const;
      const hasStarted =
        kinds.includes('container-started') || kinds.includes('container-restarted');
      if (state === 'restarting') yield { fact: { kind: 'crash-loop' }, names, why };
      else if (
        state === 'exited' &&
        kinds.at(-1) !== 'container-stopped' &&
        (hasStarted || kinds.includes('container-exited'))
      )
        yield {
          fact: { kind: 'container-exited', code, ...(isOom && { isOom }) },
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
