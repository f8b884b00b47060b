/**
 * The engine's event log. It keeps the last 256 events, and sends new ones to the clients of `GET /events`
 * (moby `daemon/events`).
 */
import { SECOND_US, type Runtime, type TimerHandle, type Wakeable } from '../../lib/base/index.ts';
import { BAD_TIMESTAMP, BACKFILLS_LEGACY_FIELDS } from '../../api/versions/index.ts';
import {
  filterExact,
  filterLabels,
  hasFilter,
  filterValues,
  isFilters,
  queryFilters,
  type ApiCall,
  type ApiReceiver,
  type Filters,
  type Labels,
} from '../../api/index.ts';
import type { WallClock } from '../../linux/kernel/index.ts';
import { parseUnixTime } from '../../lib/go-compat/index.ts';
import { sortedDeeply } from './go-order.ts';

export type EventScope = 'local' | 'swarm';
export interface EngineEvent {
  readonly type: string;
  readonly action: string;
  readonly id: string;
  readonly attributes: Labels;
  readonly scope: EventScope;
  /** When the event occurred, in Unix microseconds. */
  readonly at: number;
}

/** Number of past events kept (`eventsLimit`). */
const EVENTS_LIMIT = 256;

export class Events {
  private readonly runtime: Runtime;
  private readonly clock: WallClock;
  private past: EngineEvent[] = [];
  private readonly streams = new Set<EventStream>();
  /**
   * Suppresses events. Set while the API is read from outside the simulation, so that such reads leave no
   * trace.
   */
  silent = false;

  constructor(runtime: Runtime, clock: WallClock) {
    this.runtime = runtime;
    this.clock = clock;
  }

  get listeners(): number {
    return this.streams.size;
  }

  get latest(): EngineEvent | undefined {
    return this.past.at(-1);
  }

  publish(
    type: string,
    action: string,
    id: string,
    attributes: Labels,
    scope: EventScope = 'local',
  ): void {
    if (this.silent) return;
    const event: EngineEvent = { type, action, id, attributes, scope, at: this.clock.now() };
    this.past.push(Object.freeze(event));
    if (this.past.length > EVENTS_LIMIT) this.past.shift();
    for (const stream of Array.from(this.streams)) stream.offer(event);
  }

  /** The stored events since a virtual time, in the format of `GET /events`. */
  linesSince(virtualUs: number): string {
    const since = this.clock.now() - (this.runtime.now - virtualUs);
    return this.past
      .filter(({ at }) => at >= since)
      .map((event) => eventLine(event))
      .join('');
  }

  /** Handles `GET /events`. */
  open(call: ApiCall): void {
    const since = readTime(call.query.get('since'));
    if (typeof since === 'object')
      return call.fail(
        call.inRelease(BAD_TIMESTAMP)("'since'", call.query.get('since')!, since.message),
      );
    const until = readTime(call.query.get('until'));
    if (typeof until === 'object')
      return call.fail(
        call.inRelease(BAD_TIMESTAMP)("'until'", call.query.get('until')!, until.message),
      );
    if (since !== undefined && until !== undefined && until < since) {
      const text = `\`since\` time (${call.query.get('since')}) cannot be after \`until\` time (${call.query.get('until')})`;
      return call.fail({ status: 400, message: text });
    }
    const filters = queryFilters(call);
    if (!isFilters(filters)) return call.fail({ status: 500, message: filters.message });
    call.begin(200, { 'Content-Type': streamType(call) });
    // Stored events are replayed if `since` or `until` is given. With only `until`, the replay starts from
    // the oldest event.
    for (const event of since === undefined && until === undefined ? [] : this.past) {
      const within = event.at >= (since ?? 0) && (until === undefined || event.at <= until);
      if (within && isKnownTo(call, event) && matches(event, filters))
        call.write(eventLine(event, call));
    }
    const now = this.clock.now();
    if (until !== undefined && until <= now) return call.end();
    const stream = new EventStream(this, call, filters);
    this.streams.add(stream);
    call.receiver = stream;
    if (until !== undefined) stream.timer = this.runtime.setTimer(until - now, stream, 'until');
  }

  close(stream: EventStream): void {
    this.streams.delete(stream);
    this.runtime.cancelTimer(stream.timer);
  }

  /** Ends all streams when the daemon shuts down. */
  shutdown(): void {
    for (const stream of Array.from(this.streams)) stream.wake();
  }
}

class EventStream implements ApiReceiver, Wakeable {
  private readonly events: Events;
  private readonly call: ApiCall;
  private readonly filters: Filters;
  timer: TimerHandle | undefined;
  constructor(events: Events, call: ApiCall, filters: Filters) {
    this.events = events;
    this.call = call;
    this.filters = filters;
  }

  offer(event: EngineEvent): void {
    if (isKnownTo(this.call, event) && matches(event, this.filters))
      this.call.write(eventLine(event, this.call));
  }
  wake(): void {
    this.events.close(this);
    this.call.end();
  }
  receive(): void {}
  closeInput(): void {}
  hangUp(): void {
    this.events.close(this);
  }
}

const isKnownTo = (call: ApiCall, { type, action }: EngineEvent) =>
  type !== 'image' || action !== 'create' || call.speaks('1.46');

function readTime(text: string | undefined): number | { readonly message: string } | undefined {
  return text === undefined || text === '' ? undefined : parseUnixTime(text);
}

/**
 * Formats an event as a stream line. Image and container events repeat their data in legacy top-level fields.
 */
function eventLine(event: EngineEvent, call?: ApiCall): string {
  const old =
    event.type === 'container' || event.type === 'image'
      ? {
          status: event.action,
          ...(event.id === '' ? {} : { id: event.id }),
          ...(event.attributes['image'] === undefined ? {} : { from: event.attributes['image'] }),
        }
      : {};
  const value = {
    Type: event.type,
    Action: event.action,
    Actor: { ID: event.id, Attributes: sorted(event.attributes) },
    scope: event.scope,
    time: Math.floor(event.at / SECOND_US),
    timeNano: event.at * 1000,
  };
  if (!call?.inRelease(BACKFILLS_LEGACY_FIELDS)) return `${JSON.stringify({ ...old, ...value })}\n`;
  const empty = { id: '', ...(event.type === 'container' && { from: '' }) };
  const shown =
    call.speaks('1.52') || !('status' in old)
      ? value
      : sortedDeeply({ ...empty, ...old, ...value });
  return `${streamType(call) === JSON_SEQUENCE ? '\x1e' : ''}${JSON.stringify(shown)}\n`;
}

const JSON_SEQUENCE = 'application/json-seq';
const STREAM_TYPES = ['application/jsonl', 'application/x-ndjson', JSON_SEQUENCE];

function streamType(call: ApiCall): string {
  const accepted = call.inRelease(BACKFILLS_LEGACY_FIELDS)
    ? (call.headers['accept'] ?? '').split(/[\s,;]+/)
    : [];
  return (
    accepted.find((type) => STREAM_TYPES.includes(type)) ??
    (call.speaks('1.52') ? 'application/jsonl' : 'application/json')
  );
}

/** Go writes maps in key order. */
function sorted(attributes: Labels): Labels {
  const keys = Object.keys(attributes).sort();
  return Object.fromEntries(keys.map((key) => [key, attributes[key]!]));
}

const OBJECT_TYPES = [
  'daemon',
  'container',
  'plugin',
  'volume',
  'network',
  'node',
  'service',
  'secret',
  'config',
];

/**
 * Whether an event passes the filters. Unknown filter keys are ignored, as in moby's
 * `daemon/events/filter.go`.
 */
function matches(event: EngineEvent, filters: Filters): boolean {
  const labels = event.attributes;
  return (
    filterExact(filters, 'type', event.type) &&
    filterExact(filters, 'scope', event.scope) &&
    matchesAction(event, filters) &&
    OBJECT_TYPES.every((type) => matchesObject(event, filters, type)) &&
    matchesImage(event, filters) &&
    (!hasFilter(filters, 'label') || filterLabels(filters, 'label', labels)) &&
    (!hasFilter(filters, 'node.label') || filterLabels(filters, 'node.label', labels))
  );
}

/**
 * Applies the `event` filter. For actions such as `exec_create: COMMAND`, the filter may omit the part after
 * the colon.
 */
function matchesAction(event: EngineEvent, filters: Filters): boolean {
  if (!hasFilter(filters, 'event')) return true;
  const bare = /^(exec_create|exec_start|health_status)/.exec(event.action)?.[1];
  return filterValues(filters, 'event').some(
    (value) => value === event.action || (bare !== undefined && event.action.startsWith(value)),
  );
}

/**
 * Applies a filter such as `container=` or `service=`, by ID or name prefix. The event's type is not checked,
 * so a service filter also matches the service's containers, whose names start with the service's name.
 */
function matchesObject(event: EngineEvent, filters: Filters, type: string): boolean {
  if (!hasFilter(filters, type)) return true;
  const name = event.attributes['name'] ?? '';
  return filterValues(filters, type).some(
    (value) => event.id.startsWith(value) || name === value || name.startsWith(value),
  );
}

function matchesImage(event: EngineEvent, filters: Filters): boolean {
  if (!hasFilter(filters, 'image')) return true;
  const key = event.type === 'image' ? 'name' : 'image';
  const name = event.attributes[key] ?? '';
  const bare = name.replace(/:[^/]*$/, '');
  return filterValues(filters, 'image').some(
    (value) => value === event.id || value === name || value === bare,
  );
}
