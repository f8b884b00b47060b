/** A command's story: its most important events in order, and then its outcome. */
import { groupBy } from '../cluster/groups.ts';
import type { Subject } from '../why/chain.ts';
import { withCommandEvents } from './command-events.ts';
import type { Beat, ClusterEvent, Ending, Statement, StoryFact } from './facts.ts';
import { objectsOf, rankOf, toneOf, weightOf } from './kinds.ts';
import { outcomeOf } from './outcome.ts';
import { eventsAfter, type StorySource } from './scope.ts';

export const MAX_BEATS = 5;
/** The beats that a long outcome leaves for the events. */
const MIN_EVENTS = 2;
/** An idle cluster reports once a second. */
const ROUGH_US = 1_500_000;

/** A fact says nothing new beside one of these. */
const IMPLIED_BY: Partial<Record<StoryFact['kind'], readonly StoryFact['kind'][]>> = {
  'container-created': ['container-started'],
  'service-changed': ['updating', 'rolling-back'],
  'daemon-started': ['powered-on'],
  'became-manager': ['swarm-created', 'powered-on', 'daemon-started'],
  'became-worker': ['powered-on', 'daemon-started'],
  'task-assigned': ['task-running', 'task-exited', 'task-rejected'],
  campaigns: ['wins', 'swarm-created'],
  wins: ['swarm-created'],
  created: ['built'],
};

const inOrder = (a: ClusterEvent, b: ClusterEvent) => a.at - b.at || rankOf(a) - rankOf(b);

export function beatsOf(source: StorySource): Beat[] {
  // A recovery that didn't last would contradict the outcome.
  const isUndone = ({ fact, names }: ClusterEvent) =>
    fact.kind === 'catches-up' && source.model.load.behind.some(({ name }) => name === names[0]);
  const own = eventsAfter(source).filter((event) => !isUndone(event));
  const events = withCommandEvents(source, own).sort(inOrder);
  const told = [
    ...groupBy(withoutImplied(withPace(events).sort(inOrder)), groupKey(events)).values(),
  ].map(beatOf);
  const latest = told.toSorted((a, b) => a.until! - b.until!).at(-1);
  const endings = outcomeOf(source, events, MAX_BEATS - Math.min(told.length, MIN_EVENTS));
  if (endings.length === 0 && latest) endings.push({ ...latest, why: subjectOf(latest) });
  const beatLike = (ending: Ending) =>
    told.findLast(
      ({ fact, names }) =>
        JSON.stringify([fact, names]) === JSON.stringify([ending.fact, ending.names]),
    );
  const finals = endings.map(beatLike);
  const others = told.filter((beat) => !finals.includes(beat));
  // A second beat of the same kind tells less than the first beat of another.
  const worth = (beat: Beat) =>
    weightOf(beat) - (others.find(({ fact }) => fact.kind === beat.fact.kind) === beat ? 0 : 3);
  const kept = others.toSorted((a, b) => worth(b) - worth(a)).slice(0, MAX_BEATS - endings.length);
  // The command succeeds on an HTTP error, so no ending asks about that.
  const withWhy = (beat: Beat) =>
    beat === latest && beat.fact.kind === 'http-error' && !source.command.facts?.status
      ? { ...beat, why: subjectOf(beat) }
      : beat;
  return [
    ...others.filter((beat) => kept.includes(beat)).map(withWhy),
    ...endings.map((ending, i) => outcomeBeat(ending, finals[i], source)),
  ];
}

/** `event` is the beat that says the same, and has a time. */
function outcomeBeat(ending: Ending, event: Beat | undefined, { model }: StorySource): Beat {
  const objects = objectsOf(ending);
  const tasks = model.services.flatMap(({ name, tasks }) =>
    objects.includes(`service:${name}`) ? tasks : [],
  );
  return {
    ...ending,
    at: event?.at,
    until: event?.until,
    isRough: event?.isRough ?? false,
    isOutcome: true,
    tone: toneOf(ending),
    objects: [...objects, ...tasks.map(({ name }) => `task:${name}`)],
  };
}

/** Told as two beats, the stops and starts of a rolling update would read as if all tasks stopped first. */
function withPace(events: readonly ClusterEvent[]): ClusterEvent[] {
  const has = (kind: StoryFact['kind'], topic: string) =>
    events.some((each) => each.topic === topic && each.fact.kind === kind);
  // An update replaces nothing if it spares the running tasks, or if its own are all rejected.
  const replaces = (topic: string) =>
    has('task-stopped', topic) && (has('task-running', topic) || !has('task-rejected', topic));
  const starts = events.filter(({ pace, topic }) => pace && replaces(topic));
  return events.map((event) => {
    const pace = starts.findLast(({ topic, at }) => topic === event.topic && at <= event.at)?.pace;
    return pace && ['task-assigned', 'task-stopped', 'task-running'].includes(event.fact.kind)
      ? { ...event, fact: { kind: 'tasks-replaced', ...pace } }
      : event;
  });
}

function withoutImplied(events: readonly ClusterEvent[]): ClusterEvent[] {
  const byKind = groupBy(events, ({ fact }): string => fact.kind);
  const covered = new Map(
    Object.entries(IMPLIED_BY).map(([kind, others]) => [
      kind,
      new Set(others.flatMap((other) => byKind.get(other) ?? []).flatMap(objectsOf)),
    ]),
  );
  return events.filter((event) => {
    const objects = covered.get(event.fact.kind);
    return !objects?.size || !objectsOf(event).every((object) => objects.has(object));
  });
}

/** Events with the same key are one beat. */
function groupKey(events: readonly ClusterEvent[]) {
  const rollback = events.find(({ fact }) => fact.kind === 'rolling-back')?.at ?? Infinity;
  return ({ fact, at, topic, names }: ClusterEvent): string => {
    if (fact.kind === 'traffic-failed' || fact.kind === 'campaigns') return fact.kind;
    if (fact.kind === 'updating') return topic;
    if (fact.kind === 'task-running') return `${fact.kind} ${at >= rollback}`;
    return JSON.stringify(fact.kind === 'wins' || fact.kind === 'links-cut' ? [fact, names] : fact);
  };
}

export function beatOf(group: readonly ClusterEvent[]): Beat {
  const first = group[0]!;
  const last = group.at(-1)!;
  let { fact } = first;
  if ('count' in fact) fact = { ...fact, count: group.length };
  if (fact.kind === 'campaigns')
    fact = { ...fact, term: group.length > 1 ? 0 : fact.term, timeout: undefined };
  if (fact.kind === 'traffic-failed' && last.fact.kind === fact.kind)
    fact = { ...fact, to: last.fact.to };
  const statement = {
    fact,
    names: [...new Set(group.flatMap(({ names }) => names))],
    nodes: [...new Set(group.flatMap(({ nodes = [] }) => nodes))],
  };
  return {
    ...statement,
    at: first.at,
    until: last.at,
    isRough: first.at - first.since > ROUGH_US,
    tone: toneOf(statement),
    objects: objectsOf(statement),
  };
}

/** A beat without the reason for a task's end, which an unsolved challenge keeps to itself. */
export function withoutReason(beat: Beat): Beat {
  const { fact } = beat;
  if (fact.kind === 'task-rejected') return { ...beat, fact: { kind: fact.kind } };
  return fact.kind === 'task-exited' || fact.kind === 'container-exited'
    ? { ...beat, fact: { kind: fact.kind, code: fact.code } }
    : beat;
}

const KILLED = 137;

/** The question to ask about an event that ends a story, if it is a failure or a surprise. */
function subjectOf({ fact, names: [name], nodes }: Statement): Subject | undefined {
  const node = nodes?.[0];
  switch (fact.kind) {
    case 'http-error':
    case 'traffic-failed':
    case 'request-refused':
    case 'request-reset':
    case 'request-timeout':
    case 'request-pending':
      return { type: 'request' };
    case 'build-failed':
      return { type: 'build', node };
    case 'down':
    case 'daemon-stopped':
      return { type: 'node', name };
    case 'container-stopped':
      return fact.code === KILLED ? { type: 'container', name, node } : undefined;
    default:
      return undefined;
  }
}
