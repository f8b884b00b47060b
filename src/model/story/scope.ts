/** Selection of the events that belong to a command, as opposed to those that only happened at the same time. */
import type { XrayEvent } from '../../host/index.ts';
import type { ClusterModel } from '../cluster/facts.ts';
import { nodeNamed } from '../cluster/find.ts';
import { flagValues, isFromRealShell } from '../commands/facts.ts';
import type { ApiWrite, CommandFacts, CommandFault } from '../commands/facts.ts';
import { causesOf, FAULTS, HALTS, isBoot, perObject, REPAIRS } from './causes.ts';
import type { ClusterEvent, Happening } from './facts.ts';

export interface StorySource {
  /** `facts` is undefined on an earlier simulator build, and for a node that was added or deleted. */
  readonly command: {
    readonly id: number;
    readonly at: number;
    readonly facts?: CommandFacts | undefined;
  };
  /** The commands that may overlap with it. */
  readonly commands?: readonly CommandFacts[];
  readonly model: ClusterModel;
  readonly events: readonly ClusterEvent[];
  /** Builds, copy-ups, and the steps of Raft and gossip. */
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
export const SILENCE_US = 120 * SECOND_US;

const FAILURES: readonly Happening['kind'][] = ['task-exited', 'task-rejected', 'container-exited'];
/** No story has a beat for these. */
const UNTOLD: readonly Happening['kind'][] = ['commits', 'votes', 'update-ended'];
/** These faults do nothing to the swarm's nodes or links. */
const LOCAL_FAULTS = ['traffic', 'kill', 'oom', 'hang', 'app', 'start-time'];
const isLocal = ({ verb, containers }: CommandFault) =>
  LOCAL_FAULTS.includes(verb) || containers !== undefined;
/** An earlier simulator build reports only the words that were typed. */
const namesIn = ({ args, containers }: CommandFault) => containers?.map(({ name }) => name) ?? args;

/** Real mode doesn't report API writes, so the parsed `docker` commands stand in for them. */
export const untracedCalls = (facts: CommandFacts | undefined) =>
  facts?.mayWrite && facts.writes.length === 0 ? facts.docker.filter(({ status }) => !status) : [];

/** Whether a command can have effects anywhere: it broke or repaired something, or changed the swarm's nodes. */
export function isClusterWide(facts: CommandFacts | undefined): boolean {
  if (!facts) return true;
  const { faults, writes, changesHost, docker, mayWrite } = facts;
  return (
    !faults.every(isLocal) ||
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

/**
 * Whether the trace shows that something else caused an event. At high speed, one update spans several commands.
 */
function isForeign(event: ClusterEvent, facts: CommandFacts | undefined): boolean {
  const isCause = facts && writeFor(event, facts);
  if (!facts || !isCause || facts.writes.some(isCause)) return false;
  const { at, writes, apiErrors, mayWrite } = facts;
  // Real mode doesn't report writes.
  if (mayWrite && (isFromRealShell(facts) || writes.length + apiErrors.length === 0)) return false;
  const mayBeOlder = event.since < at;
  if (!event.topic.startsWith('image:')) return mayBeOlder && !isClusterWide(facts);
  // A task pulls its image without a write.
  return mayBeOlder || !writes.some(({ object }) => object === 'service');
}

const LINK_VERBS = /^(cut|heal|partition|delay|loss)$/;
const HALT_VERBS = /^(crash|freeze|stop)$/;
const REPAIR_VERBS = /^(start|thaw|heal|mend)$/;
const NODE_SETTINGS = /^(drain|pause|active|labeled|unlisted|became-.*)$/;
const SERVICE_SETTINGS = /^(service-.*|scaled|updating|rolling-back)$/;
const EXITS = /^(task-exited|container-(exited|removed|paused))$/;

/** The time of a command's last write or fault that has the event as its direct effect; -1 if there is none. */
function actedAt(facts: CommandFacts, event: ClusterEvent, model: ClusterModel): number {
  const { kind } = event.fact;
  const isNear = ({ at }: { at: number }) => at <= event.at && event.since - at < LAG_US;
  const faults = facts.faults.filter(isNear).filter((fault) => {
    const { verb, nodes } = fault;
    if (isLocal(fault))
      return (
        verb !== 'delay' && EXITS.test(kind) && namesIn(fault).some((name) => refersTo(name, event))
      );
    if (![HALTS, FAULTS, REPAIRS].some((kinds) => kinds.includes(kind))) return false;
    // A repair right after a fault is as close to the fault's event as the fault is, and the other way around.
    if ((REPAIRS.includes(kind) ? HALT_VERBS : REPAIR_VERBS).test(verb)) return false;
    if (verb === 'mend' || verb === 'undo') return true;
    const isNamed = nodes.length === 0 || nodes.some((node) => event.names.includes(node));
    return isNamed && LINK_VERBS.test(verb) === (event.affects !== undefined);
  });
  const writes = facts.writes.filter(isNear).filter((write) => {
    const { object, action, name, node } = write;
    if (object === 'node')
      return (
        NODE_SETTINGS.test(kind) &&
        [event.names[0], nodeNamed(model, event.names[0])?.record?.ID].includes(name)
      );
    if (object === 'service')
      return kind === 'service-created'
        ? action === 'create'
        : SERVICE_SETTINGS.test(kind) && refersTo(name, event);
    if (object === 'swarm') return /^(left|became-.*)$/.test(kind) && event.names.includes(node);
    if (event.nodes?.includes(node) === false) return false;
    return EXITS.test(kind)
      ? object === 'container' && refersTo(name, event)
      : writeFor(event, facts)?.(write);
  });
  return Math.max(-1, ...[...faults, ...writes].map(({ at }) => at));
}

/** The events that a command caused, directly or through other events. */
export function eventsAfter(source: StorySource): ClusterEvent[] {
  const {
    command: { id, at, facts },
    commands = [],
    events,
    model,
  } = source;
  const causes = causesOf(events);
  const guessed = new Set(guessedEvents(source).flatMap(perObject));
  const isRepair = [...guessed].some(({ fact }) => REPAIRS.includes(fact.kind));
  const others = commands.filter(
    (other) =>
      other.id !== id &&
      [...other.writes, ...other.faults].some((act) => at - act.at < LAG_US) &&
      // A write that was waiting for a quorum is also the doing of the repair that lets it commit.
      !(
        isRepair &&
        other.docker.some((call) => call.at < at) &&
        other.writes.every((write) => write.at > at)
      ),
  );
  // The model doesn't show what `iptables` or `kill` did, so no event leads back to them.
  let isUnseen =
    !facts || facts.changesHost || facts.faults.length + untracedCalls(facts).length > 0;
  const own = new Set<ClusterEvent>();
  const isOwn = (event: ClusterEvent) => {
    const mine = facts ? actedAt(facts, event, model) : -1;
    const theirs = Math.max(-1, ...others.map((other) => actedAt(other, event, model)));
    if (Math.max(mine, theirs) >= 0) return mine >= theirs;
    const cause = causes.get(event);
    if (cause && own.has(cause)) return true;
    if (!mayBeEffect(event, facts)) return false;
    const isOpen = !cause || (isUnseen && mayHaveOtherCause(event, cause));
    return isOpen && guessed.has(event);
  };
  for (const event of events.filter((one) => one.at >= at).flatMap(perObject)) {
    if (UNTOLD.includes(event.fact.kind) || !isOwn(event)) continue;
    own.add(event);
    if (event.topic === 'cluster' && !causes.has(event) && !event.dueTo) isUnseen = false;
  }
  // A task from before its node's boot ended during the outage, and the leader only hears of that now.
  return [...own].map((event) =>
    event.fact.kind === 'task-exited' && isBoot(causes.get(event))
      ? { ...event, fact: { kind: 'task-reported' } }
      : event,
  );
}

/**
 * Without traced writes, timing alone mustn't blame a `docker` command for an outage, or a
 * refused one for anything.
 */
function mayBeEffect({ topic }: ClusterEvent, facts: CommandFacts | undefined): boolean {
  if (!facts || !isFromRealShell(facts) || facts.docker.length === 0) return true;
  // The classic builder runs each step in a container.
  if (
    topic.startsWith('container:') &&
    facts.docker.every(({ command }) => command.endsWith(' build'))
  )
    return false;
  // A container that fails to start has been pulled and created.
  const isRefused =
    facts.programs.length === 1 && facts.apiErrors.some(({ action }) => action !== 'start');
  return topic !== 'traffic' && !isRefused;
}

/** Swarm's decisions about tasks have certain causes, and so has the silence of a node that is off. */
const mayHaveOtherCause = ({ fact, topic }: ClusterEvent, cause: ClusterEvent) =>
  topic.startsWith('service:')
    ? fact.kind === 'task-exited'
    : fact.kind !== 'down' || !HALTS.includes(cause.fact.kind);

/** The events that fit a command by time and topic. This decides only those that have no known cause. */
function guessedEvents({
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
    ...(facts?.faults.flatMap((fault) => [...fault.args, ...namesIn(fault)]) ?? []),
  ];
  const failed = new Set<string>();
  const busy = new Set<string>();
  const topics = new Set(['traffic']);
  for (const { at: seen, topic, fact } of events.filter((event) => !isAfter(event))) {
    const isFailure = FAILURES.includes(fact.kind) && at - seen < RETRY_US;
    if ((isFailure && failed.has(topic)) || (!isWide && at - seen < BUSY_US)) busy.add(topic);
    if (isFailure) failed.add(topic);
  }
  const namesItsTargets =
    facts?.writes.length && facts.writes.every(({ action }) => action !== 'prune');
  const isNodeUpdate =
    namesItsTargets &&
    facts.faults.length === 0 &&
    facts.writes.every(({ object }) => object === 'node');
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
    // A fault can make anything fail, but not finish. A node's settings affect only what follows from them.
    const isHit = isWide && !isNodeUpdate && !('code' in fact && fact.code === 0);
    const isOwn = isFree && (topic === 'cluster' ? isWide : isHit || (since <= end && !isLeftover));
    if (isOwn || (topic !== 'cluster' && given.some((name) => refersTo(name, event))))
      topics.add(topic);
  }
  const own = later.filter(({ topic, fact }) => topics.has(topic) && !UNTOLD.includes(fact.kind));
  const silence = own.findIndex(
    ({ since }, i) => since - Math.max(end, own[i - 1]?.at ?? 0) > SILENCE_US,
  );
  return silence < 0 ? own : own.slice(0, silence);
}
