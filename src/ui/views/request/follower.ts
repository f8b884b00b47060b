/** The list of requests, and the one that is followed with the hops of its calls. Both outlast the records. */
import { flowOfCall } from '../../../api/index.ts';
import type { XrayEvent } from '../../../host/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { NodeFacts } from '../../../model/index.ts';
import { inOrder, waterfallOf } from '../../../model/waterfall/index.ts';
import type { CallRecords, CallRow, Waterfall } from '../../../model/waterfall/index.ts';
import type { ChosenRequest } from './chosen.ts';
import { SHOWN, eventsByFlow, flowAlong, flowOf, flowsOf, type Hop } from './flows.ts';
import { pathOf } from './path.ts';

/** A request with a record, or a connection or lookup of which only the hops are known. */
export type Listed = { readonly id: string; readonly startedAt: number } & (
  | { readonly row: CallRow; readonly path?: undefined }
  | { readonly row?: undefined; readonly path: ChosenRequest }
);

/** The hops of a call's connection, and the lookup before them. */
export interface Way {
  readonly path: ChosenRequest;
  readonly lookup: Hop | undefined;
}

export interface Followed {
  readonly id: string | undefined;
  readonly waterfall: Waterfall | undefined;
  /** By the ID of a row. */
  readonly ways: ReadonlyMap<string, Way>;
  /** The request as the list has it, if there is no waterfall. */
  readonly listed: Listed | undefined;
}

export interface Sources {
  readonly records: CallRecords;
  readonly hops: readonly XrayEvent[];
  readonly nodes: readonly NodeFacts[];
  /** The start of the lab's step. Earlier requests, such as those of its setup, give way to newer calls. */
  readonly since: number;
}

/** Without a request of the user's, the newest other one is shown for this long after its end. */
const HOLD_US = 3 * SECOND_US;
/** The number of listed requests that aren't the user's. */
const OTHERS = 10;
/** A connection that follows a lookup within this time was the reason for it. */
const LOOKUP_US = SECOND_US;

const NOTHING: Followed = {
  id: undefined,
  waterfall: undefined,
  ways: new Map(),
  listed: undefined,
};

const listedRow = (row: CallRow): Listed => ({ id: row.id, startedAt: row.startedAt, row });
const hopOf = ({ at, node, record }: XrayEvent) => ({ ...record, at, node }) as Hop;

const isLookupFor = (hop: Hop, { host, startedAt }: Pick<CallRow, 'host' | 'startedAt'>) =>
  hop.step === 'dns' &&
  Math.abs(startedAt - hop.at) < LOOKUP_US &&
  `${hop.name}.`.startsWith(`${host}.`);

export class Follower {
  private now = 0;
  private own: readonly Listed[] = [];
  private shown = NOTHING;

  /** `asked` is the ID of a call or a connection. The default is the user's latest request. */
  update(sources: Sources, asked: string | undefined): Followed {
    const { records } = sources;
    if (records.now < this.now) [this.own, this.shown] = [[], NOTHING];
    this.now = records.now;
    this.own = this.ownRequests(sources);
    const id = asked ?? this.newest(sources);
    if (id === undefined) return (this.shown = NOTHING);
    const before = id === this.shown.id ? this.shown : NOTHING;
    const waterfall = waterfallOf(records, id, before.waterfall);
    const rows = waterfall ? [...waterfall.rows, ...waterfall.during] : [];
    const ways = rows.flatMap((row) => {
      const way = wayOf(row, sources, before.ways.get(row.id));
      return way ? [[row.id, way] as const] : [];
    });
    const listed = waterfall
      ? undefined
      : (this.own.find((each) => each.id === id) ??
        listedFlow(flowOfCall(id), sources) ??
        before.listed);
    return (this.shown = { id, waterfall, ways: new Map(ways), listed });
  }

  /** Newest first. The user's own requests aren't crowded out by traffic. */
  list(records: CallRecords): Listed[] {
    const ids = new Set(this.own.map(({ id }) => id));
    const others = inOrder(records.otherRequests(OTHERS))
      .filter(({ id }) => !ids.has(id))
      .slice(-OTHERS);
    return [...this.own.toReversed(), ...others.toReversed().map(listedRow)].slice(0, SHOWN);
  }

  private newest({ records, since }: Sources): string | undefined {
    const own = this.own.at(-1);
    if (own && own.startedAt >= since) return own.id;
    const { id, waterfall } = this.shown;
    if (waterfall && this.now - (waterfall.rows[0].endedAt ?? Infinity) < HOLD_US) return id;
    return inOrder([...records.otherRequests(1), ...(own ? [own] : [])]).at(-1)?.id ?? id;
  }

  private ownRequests(sources: Sources): Listed[] {
    const { records, hops, nodes } = sources;
    if (!records.areKept)
      return flowsOf(hops)
        .map((flow) => ({ id: flow.flow, startedAt: flow.at, path: pathOf(flow, nodes) }))
        .toReversed();
    const rows = [
      // A connection's first record gives way to that of its request.
      ...this.own.filter(({ row }) => row?.endedAt !== undefined),
      ...records.ownRequests(SHOWN).map(listedRow),
    ];
    const flows = new Set(rows.map(({ id }) => flowOfCall(id)));
    const unrecorded = [...eventsByFlow(hops)].flatMap(([flow, events]) =>
      !flows.has(flow) && isUnrecorded(hopOf(events[0]!), events.at(-1)!, records)
        ? (listedFlow(flow, sources) ?? [])
        : [],
    );
    return inOrder([
      ...new Map([...rows, ...unrecorded].map((each) => [each.id, each])).values(),
    ]).slice(-SHOWN);
  }
}

/** A command's connection without a record, such as one over UDP, or a lookup that no call followed. */
function isUnrecorded(first: Hop, last: XrayEvent, records: CallRecords): boolean {
  if (first.step === 'connect') return first.isByCommand === true;
  if (first.step !== 'dns' || last.cause === 0) return false;
  const lookup = hopOf(last);
  return last.at > records.since && !records.some((call) => isLookupFor(lookup, call));
}

function listedFlow(id: string, { hops, nodes }: Sources): Listed | undefined {
  const events = eventsByFlow(hops).get(id);
  if (!events) return undefined;
  // All lookups of a name share a flow.
  const flow = flowOf(id.startsWith('dns ') ? events.slice(-1) : events);
  return { id, startedAt: flow.at, path: pathOf(flow, nodes) };
}

function wayOf(row: CallRow, { hops, nodes }: Sources, before: Way | undefined): Way | undefined {
  const events = eventsByFlow(hops).get(flowOfCall(row.id));
  const count = row.client?.hops.length ?? events?.length ?? 0;
  if (before && count <= before.path.hops.length) return before;
  const flow = row.client?.hops[0] ? flowAlong(row.client.hops, 0) : events && flowOf(events);
  const { at = row.startedAt, hops: [first] = [] } = flow ?? {};
  const lookups = row.from
    ? hops.filter((event) => event.node === row.from!.node && event.at <= at)
    : [];
  const found = lookups.findLast((event) => {
    const hop = hopOf(event);
    const isSameCaller = first?.step !== 'connect' || (hop.step === 'dns' && hop.in === first.in);
    return isSameCaller && isLookupFor(hop, { host: row.host, startedAt: at });
  });
  if (flow) return { path: pathOf(flow, nodes), lookup: before?.lookup ?? (found && hopOf(found)) };
  // A name that didn't resolve has no connection.
  const isUnresolved = row.outcome === 'unknown-name' || row.outcome === 'no-dns';
  return found && isUnresolved
    ? { path: pathOf(flowOf([found]), nodes), lookup: undefined }
    : undefined;
}
