/** Selection of the events that belong to a command, as opposed to those that only happened at the same time. */
import type { XrayEvent } from '../../host';
import type { ClusterModel } from '../cluster/facts';
import { flagValues, type ApiWrite, type CommandFacts } from '../commands/facts';
import type { ClusterEvent, Happening } from './facts';

export interface StorySource {
  /** `facts` is undefined on an earlier simulator build, and for a node that was added or deleted. */
  readonly command: {
    readonly id: number;
    readonly at: number;
    readonly facts?: CommandFacts | undefined;
  };
  readonly model: ClusterModel;
  readonly events: readonly ClusterEvent[];
  /** Builds and copy-ups. */
  readonly records: readonly XrayEvent[];
  /** The time at which something else, such as a lab's setup, next changed the cluster. */
  readonly until?: number | undefined;
}

const SECOND_US = 1_000_000;
/** An effect shows this soon after its command has ended. */
const LAG_US = 2 * SECOND_US;
/** Docker waits at most a minute before it restarts a container. */
const RETRY_US = 70 * SECOND_US;
const BUSY_US = 15 * SECOND_US;
/** After this long without an event, a story is over. */
const SILENCE_US = 120 * SECOND_US;

const FAILURES: readonly Happening['kind'][] = ['task-exited', 'task-rejected', 'container-exited'];
/** These faults do nothing to the swarm's nodes or links. */
const LOCAL_FAULTS = ['traffic', 'kill', 'oom', 'hang', 'app', 'start-time'];

/** Real mode doesn't report API writes, so the parsed `docker` commands stand in for them. */
export const untracedCalls = (facts: CommandFacts | undefined) =>
  facts?.mayWrite && facts.writes.length === 0 ? facts.docker.filter(({ status }) => !status) : [];

/** Whether a command can have effects anywhere: it broke or repaired something, or changed the swarm's nodes. */
export function isClusterWide(facts: CommandFacts | undefined): boolean {
  if (!facts) return true;
  const { faults, writes, changesHost, docker, mayWrite } = facts;
  return (
    faults.some(({ verb }) => !LOCAL_FAULTS.includes(verb)) ||
    writes.some(({ object }) => object === 'node' || object === 'swarm') ||
    untracedCalls(facts).some(({ command }) => /^(node|swarm) /.test(command)) ||
    changesHost ||
    (mayWrite && faults.length + writes.length + docker.length === 0)
  );
}

/** Whether a name or the start of an ID, as a client gave it, means an object of the event. */
export const refersTo = (
  given: string,
  { names, aliases = [] }: Pick<ClusterEvent, 'names' | 'aliases'>,
): boolean =>
  given !== '' &&
  (names.some((name) => given === name || given.startsWith(`${name}.`)) ||
    aliases.some((id) => id === given || (id.length > 24 && id.startsWith(given))));

const LOCAL_OBJECTS = ['container', 'exec', 'image', 'network', 'volume'];
const repositoryOf = (image: string) => image.split('/').at(-1)!.split(/[:@]/)[0];

/** A test for the writes that can cause an event. Undefined if the event needs none. */
function writeFor(
  { fact, names }: ClusterEvent,
  { docker }: CommandFacts,
): ((write: ApiWrite) => boolean) | undefined {
  if (fact.kind === 'container-created')
    return ({ object, action }) => object === 'container' && action === 'create';
  if (fact.kind === 'container-started') return ({ action }) => action.endsWith('start');
  if (fact.kind !== 'created' && fact.kind !== 'removed') return undefined;
  return ({ object, action, name, at }) => {
    if ((action === 'commit' ? 'image' : object) !== fact.type) return false;
    if (action === 'remove' || action === 'prune') return fact.kind === 'removed';
    if (fact.kind === 'removed' || action === 'push') return false;
    const isMeant = (image: string) => repositoryOf(image) === repositoryOf(names[0]!);
    if (action === 'pull') return isMeant(name);
    const call = docker.findLast((each) => each.at <= at);
    if (!call || !/ (tag|commit)$|^(image|buildx) build$/.test(call.command)) return true;
    return [...call.args.slice(1), ...flagValues(call, 'tag')].some(isMeant);
  };
}

/** Whether the trace shows that something else caused an event. At high speed, one update spans several commands. */
function isForeign(event: ClusterEvent, facts: CommandFacts | undefined): boolean {
  const isCause = facts && writeFor(event, facts);
  if (!facts || !isCause || facts.writes.some(isCause)) return false;
  const { at, writes, apiErrors, faults, mayWrite } = facts;
  // Real mode reports neither writes nor their refusal.
  if (mayWrite && writes.length + apiErrors.length === 0) return false;
  const mayBeOlder = event.since < at;
  if (!event.topic.startsWith('image:')) return mayBeOlder && !isClusterWide(facts);
  // A task pulls its image without a write.
  const startsTasks =
    isClusterWide(facts) ||
    faults.length > 0 ||
    writes.some(({ object }) => !LOCAL_OBJECTS.includes(object));
  return mayBeOlder || !startsTasks;
}

export function eventsAfter({
  command: { at, facts },
  events,
  until = Infinity,
}: StorySource): ClusterEvent[] {
  if (facts?.changeCount === 0 && !facts.mayWrite && !facts.changesHost) return [];
  const isAfter = (event: ClusterEvent) =>
    event.at > at || (event.at === at && event.topic === 'cluster');
  const isWide = isClusterWide(facts);
  const end = (facts?.lines.length ? (facts.endedAt ?? Infinity) : at) + LAG_US;
  const given = [
    ...untracedCalls(facts).flatMap(({ args }) => args.map((arg) => arg.split('=')[0]!)),
    ...(facts?.writes.map(({ name }) => name) ?? []),
    ...(facts?.faults.flatMap(({ args }) => args) ?? []),
  ];
  const [failed, busy, topics] = [new Set<string>(), new Set<string>(), new Set(['traffic'])];
  for (const { at: seen, topic, fact } of events.filter((event) => !isAfter(event))) {
    const isFailure = FAILURES.includes(fact.kind) && at - seen < RETRY_US;
    if ((isFailure && failed.has(topic)) || (!isWide && at - seen < BUSY_US)) busy.add(topic);
    if (isFailure) failed.add(topic);
  }
  const namesItsTargets =
    facts?.writes.length && facts.writes.every(({ action }) => action !== 'prune');
  const later = events.filter(
    (event) => isAfter(event) && event.since < until && !isForeign(event, facts),
  );
  for (const event of later) {
    const { topic, fact, since } = event;
    // A repair may help anything that was failing.
    if (fact.kind === 'fault-cleared') busy.clear();
    const isFree =
      !busy.has(topic) ||
      fact.kind === 'removed' ||
      fact.kind === 'created' ||
      fact.kind === 'container-removed';
    // The first update after a command may also hold the end of the previous one.
    const isLeftover = since < at && fact.kind === 'container-removed' && namesItsTargets;
    const isOwn = isFree && (isWide || (topic !== 'cluster' && since <= end && !isLeftover));
    if (isOwn || (topic !== 'cluster' && given.some((name) => refersTo(name, event))))
      topics.add(topic);
  }
  const own = later.filter(
    ({ topic, fact }) => topics.has(topic) && fact.kind !== 'commits' && fact.kind !== 'votes',
  );
  const silence = own.findIndex(
    ({ since }, i) => since - Math.max(end, own[i - 1]?.at ?? 0) > SILENCE_US,
  );
  return silence < 0 ? own : own.slice(0, silence);
}
