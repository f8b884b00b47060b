/**
 * Attribution of events to the input that caused them. An event is the direct effect of a write or a fault, or it
 * follows from an earlier event. The simulator's cause IDs can't say this: a timeout has none,
 * and a batch has one.
 */
import { oncePer } from '../../lib/base/index.ts';
import type { ClusterEvent, Happening, Trigger } from './facts.ts';

type Kind = Happening['kind'];

const SECOND_US = 1_000_000;
/** A failure this long after the last change has a cause of its own. */
const FAILURE_US = 15 * SECOND_US;
/** Failed requests that are this close together are one outage. */
const OUTAGE_US = 4 * SECOND_US;

export const HALTS: readonly Kind[] = [
  'powered-off',
  'frozen',
  'daemon-stopped',
  'left',
  'node-deleted',
];
export const FAULTS: readonly Kind[] = [
  'fault-set',
  'partitioned',
  'links-cut',
  'links-slow',
  'links-lossy',
];
export const REPAIRS: readonly Kind[] = [
  'powered-on',
  'thawed',
  'daemon-started',
  'fault-cleared',
  'links-healed',
];

export const isBoot = (event: ClusterEvent | undefined): boolean =>
  event?.fact.kind === 'powered-on' || event?.fact.kind === 'daemon-started';

/** The triggers that an event sets off for one of its objects. */
function triggersSetBy(kind: Kind, name: string): Trigger[] {
  if (HALTS.includes(kind)) return [`halt:${name}`, 'breakdown'];
  if (FAULTS.includes(kind)) return [`fault:${name}`, 'breakdown'];
  if (REPAIRS.includes(kind))
    return kind === 'fault-cleared' ? [`repair:${name}`, 'cure'] : [`repair:${name}`];
  switch (kind) {
    case 'became-manager':
    case 'became-worker':
      return [`role:${name}`, `evict:${name}`, 'room'];
    // A node that is back gets the orders that it missed.
    case 'back':
    case 'labeled':
      return [`evict:${name}`, 'room'];
    case 'down':
    case 'drain':
      return [`evict:${name}`];
    case 'active':
      return ['room'];
    case 'service-removed':
      return ['room', 'harm'];
    case 'service-created':
    case 'scaled':
      return [`scale:${name}`, 'room'];
    case 'service-changed':
    case 'updating':
    case 'rolling-back':
      return [`spec:${name}`];
    case 'task-assigned':
    case 'task-running':
    case 'task-exited':
    case 'task-rejected':
      return [`slot:${name}`, 'harm'];
    default:
      return kind === 'task-stopped' || kind.startsWith('container-') ? ['harm'] : [];
  }
}

/** One update can show the effects of several inputs, so each node and task needs an event of its own. */
export const perObject = oncePer((event: ClusterEvent): ClusterEvent[] =>
  event.affects || event.names.length < 2
    ? [event]
    : event.names.map((name, i) => ({
        ...event,
        names: [name],
        nodes: event.nodes?.slice(i, i + 1),
        dueTo: event.dueTo?.slice(i, i + 1),
      })),
);

/** For each event that follows from an earlier one, that earlier event. */
export const causesOf = oncePer((all: readonly ClusterEvent[]) => {
  const events = all.flatMap(perObject);
  const causes = new Map<ClusterEvent, ClusterEvent>();
  const latest = new Map<Trigger, number>();
  const last = (...triggers: Trigger[]) =>
    events[Math.max(...triggers.map((one) => latest.get(one) ?? -1))];
  let outage: ClusterEvent | undefined;
  const causeOf = ({ fact, names: [name], since, dueTo }: ClusterEvent) => {
    const within = (us: number, cause?: ClusterEvent) =>
      cause && since - cause.at < us ? cause : undefined;
    if (fact.kind === 'traffic-failed')
      return (
        within(OUTAGE_US, outage) ??
        within(FAILURE_US, last('breakdown')) ??
        within(FAILURE_US, last('harm'))
      );
    if (fact.kind === 'down') return last(`halt:${name}`) ?? last(`fault:${name}`);
    if (fact.kind === 'back') return last(`repair:${name}`, `fault:${name}`);
    const cause = last(...(dueTo?.[0] ?? []));
    return fact.kind === 'task-exited' && !isBoot(cause) ? within(FAILURE_US, cause) : cause;
  };
  for (const [i, event] of events.entries()) {
    const { kind } = event.fact;
    const cause = causeOf(event);
    if (cause) causes.set(event, cause);
    if (kind === 'traffic-failed') outage = event;
    for (const name of event.affects ?? event.names) {
      if (kind === 'fault-cleared' || kind === 'links-healed') latest.delete(`fault:${name}`);
      else if (REPAIRS.includes(kind) || kind.startsWith('became-')) latest.delete(`halt:${name}`);
      for (const trigger of triggersSetBy(kind, name)) latest.set(trigger, i);
    }
  }
  return causes;
});
