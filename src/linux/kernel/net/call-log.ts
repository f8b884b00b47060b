/** A node's record of calls: the open ones, the latest ended ones, and totals. Nothing here affects a run. */
import { CALLS_MAX, HoldLog } from '../../../api/index.ts';
import type { CallEdge, CallLogScreen, CallRecord, Dial } from '../../../api/index.ts';
import type { FailedRequest, ServedRecord } from '../../../api/index.ts';
import type { LoadMeter } from '../load-meter.ts';
import { EdgeMeter } from './call-edge.ts';

const EDGES_MAX = 256;

export type Writable<T> = { -readonly [Field in keyof T]: T[Field] };

export interface Served extends Writable<ServedRecord> {
  readonly isProbe: boolean;
  /** The latest of the server's own calls that failed while it worked on this one. */
  upstream: FailedRequest | undefined;
}

/** The latest values. They are frozen, so that copies of the node share them. */
class Ring<T> {
  readonly values: Readonly<T>[] = [];
  private next = 0;

  add(value: T): void {
    this.values[this.next] = Object.freeze(value);
    this.next = (this.next + 1) % CALLS_MAX;
  }
}

/** A container's meter, and its busy time when a call arrived. */
type Reading = readonly [meter: LoadMeter | undefined, busyUs: number];

function loadDuring({ startedAt }: Served, [meter, busyUs]: Reading, now: number) {
  const stop = (meter?.stop?.endedAt ?? now) >= startedAt ? meter?.stop : undefined;
  return { isBusy: 2 * ((meter?.busyUs(now) ?? 0) - busyUs) > now - startedAt, stop };
}

const byId = <T extends { readonly id: string }>(records: readonly T[]) =>
  Object.fromEntries(records.map((record) => [record.id, record]));

export class CallLog {
  /** Changes whenever a call starts or ends. */
  revision = 0;
  /** The pairs of containers of which the first has called the second, as `NodeScreen` has them. */
  callers: readonly string[] = [];
  private readonly callerSet = new Set<string>();
  private readonly edges = new Map<string, EdgeMeter>();
  private readonly made = new Ring<CallRecord>();
  private readonly serving = new Map<Served, Reading>();
  private readonly served = new Ring<Served>();
  private readonly holds = new HoldLog();

  /** A name's addresses share an edge, because a task's replacement has a new one. */
  edgeFor(dial: Dial): EdgeMeter {
    const { edges } = this;
    const key = `${dial.container} ${dial.host}:${dial.port}`;
    const known = edges.get(key);
    if (known) {
      known.dial = dial;
      return known;
    }
    if (edges.size >= EDGES_MAX) {
      const [oldest] = [...edges].reduce((a, b) => (b[1].lastAt < a[1].lastAt ? b : a));
      edges.delete(oldest);
    }
    const edge = new EdgeMeter(dial);
    edges.set(key, edge);
    return edge;
  }

  addMade(call: CallRecord): void {
    this.revision++;
    this.made.add(call);
  }

  addHold(...hold: Parameters<HoldLog['add']>): void {
    this.revision++;
    this.holds.add(...hold);
  }

  beginServing(call: Served, meter: LoadMeter | undefined): void {
    this.revision++;
    this.serving.set(call, [meter, meter?.busyUs(call.startedAt) ?? 0]);
    if (call.caller !== undefined && call.caller !== call.container && !call.isProbe)
      this.notePair(`${call.caller}>${call.container}`);
  }

  private notePair(pair: string): void {
    const { callerSet } = this;
    if (callerSet.has(pair)) return;
    if (callerSet.add(pair).size > EDGES_MAX) callerSet.delete(this.callers[0]!);
    this.callers = Object.freeze([...callerSet]);
  }

  endServing(call: Served): void {
    this.revision++;
    Object.assign(call, loadDuring(call, this.serving.get(call)!, call.endedAt!));
    this.serving.delete(call);
    if (!call.isProbe) this.served.add(call);
  }

  /** The container's request, if it has exactly one. */
  onlyRequestOf(container: string | undefined): Served | undefined {
    let only: Served | undefined;
    for (const call of this.serving.keys()) {
      if (call.container !== container) continue;
      if (only) return undefined;
      only = call;
    }
    return only;
  }

  isQuiet(now: number): boolean {
    for (const edge of this.edges.values()) if (!edge.isQuiet(now)) return false;
    return true;
  }

  readEdges(now: number): Record<string, CallEdge> {
    return Object.fromEntries(Array.from(this.edges, ([key, edge]) => [key, edge.read(now)]));
  }

  readLog(now: number): CallLogScreen {
    const open = [...this.edges.values()].flatMap((edge) => [...edge.open]);
    const serving = [...this.serving]
      .filter(([{ isProbe }]) => !isProbe)
      .map(([call, reading]) => ({ ...call, ...loadDuring(call, reading, now) }));
    return {
      made: byId([...this.made.values, ...open.map((call) => ({ ...call }))]),
      served: byId([...this.served.values, ...serving]),
      holds: this.holds.read(),
    };
  }
}
