/** The tree of a request's calls. Nodes drop old records, so a waterfall remembers those that it has shown. */
import { flowOfCall } from '../../api/index.ts';
import { groupBy } from '../cluster/groups.ts';
import { accountOf } from './account.ts';
import type { CallRow, NestedRow, Waterfall } from './facts.ts';
import { inOrder, type CallRecords } from './records.ts';

interface Memory {
  readonly now: number;
  readonly seen: ReadonlyMap<string, CallRow>;
  readonly duringIds: readonly string[];
}

const memories = new WeakMap<Waterfall, Memory>();

/**
 * The waterfall of the request that a call belongs to. `id` is a call's or a connection's. `before` is the last
 * result for the same `id`.
 */
export function waterfallOf(
  records: CallRecords,
  id: string,
  before?: Waterfall,
): Waterfall | undefined {
  const last = before && memories.get(before);
  // After a rewind, what was seen hasn't happened yet.
  const memory = last && last.now <= records.now ? last : undefined;
  const tree = new Tree(records, memory);
  const root = (memory && tree.row(before!.rows[0].id)) ?? rootOf(records, id);
  if (!root) return undefined;
  const rows = tree.below(root) as [NestedRow, ...NestedRow[]];
  const unplaced = rows.flatMap((row) => records.callsDuring(row.id).map((call) => call.id));
  const duringIds = [...new Set([...(memory?.duringIds ?? []), ...unplaced])].filter(
    (each) => each !== root.id,
  );
  const during = joined(duringIds.flatMap((each) => tree.row(each) ?? [])).flatMap((row) =>
    tree.below(row),
  );
  const isPartial = memory ? before!.isPartial : records.since > root.startedAt;
  // The account of a request that has ended stays, because its records will go.
  const [shown] = before?.rows ?? [];
  const isSettled = memory && root.endedAt !== undefined && root.endedAt === shown!.endedAt;
  const account = isSettled ? before!.account : accountOf(records, root);
  const waterfall = { rows, during, isPartial, account };
  memories.set(waterfall, { now: records.now, seen: tree.seen, duringIds });
  return waterfall;
}

function rootOf(records: CallRecords, id: string): CallRow | undefined {
  const row = records.row(id) ?? records.rowOnFlow(id);
  return row && records.rootOf(row);
}

class Tree {
  private readonly records: CallRecords;
  private readonly memory: Memory | undefined;
  readonly seen = new Map<string, CallRow>();
  private readonly remembered: Map<string | undefined, CallRow[]>;

  constructor(records: CallRecords, memory: Memory | undefined) {
    this.records = records;
    this.memory = memory;
    this.remembered = groupBy([...(memory?.seen.values() ?? [])], ({ parent }) => parent);
  }

  row(id: string, live = this.records.row(id)): CallRow | undefined {
    const old = this.memory?.seen.get(id);
    const row = old ? this.merged(old, live) : live;
    if (row) this.seen.set(id, row);
    return row;
  }

  private merged(old: CallRow, live: CallRow | undefined): CallRow | undefined {
    // A client's own record says more than its server's, and a removed container has no name.
    const isServers = live && !live.from && live.startedAt > old.startedAt;
    if (live && (old.endedAt === undefined || live.client || !(old.client || isServers)))
      return { ...live, from: old.from, to: old.to ?? live.to };
    if (old.endedAt !== undefined) return old;
    // A connection that was made, but hasn't been used, is no call.
    if (old.kind === 'setup' && this.records.hasLog(old.from!.node)) return undefined;
    return { ...old, endedAt: this.memory!.now, outcome: 'lost' };
  }

  /** In depth-first order. A chain of calls can be longer than the stack is deep. */
  below(first: CallRow): NestedRow[] {
    const rows: NestedRow[] = [];
    const todo = [{ ...first, depth: 0 }];
    for (let row = todo.pop(); row; row = todo.pop()) {
      const depth = row.depth + 1;
      rows.push(row);
      todo.push(
        ...this.childrenOf(row)
          .map((child) => ({ ...child, depth }))
          .reverse(),
      );
    }
    return rows;
  }

  private childrenOf(row: CallRow): CallRow[] {
    if (!this.seen.has(row.id)) this.seen.set(row.id, row);
    const live = new Map(this.records.childrenOf(row.id).map((call) => [call.id, call]));
    const ids = new Set([
      ...(this.remembered.get(row.id) ?? []).map(({ id }) => id),
      ...live.keys(),
    ]);
    return joined([...ids].flatMap((id) => this.row(id, live.get(id)) ?? []));
  }
}

/** Sorts calls by time, makes one row of a login's round trips, and leaves out goodbyes. */
function joined(calls: readonly CallRow[]): CallRow[] {
  const rows: CallRow[] = [];
  const logins = new Map<string, number>();
  for (const call of inOrder(calls)) {
    if (call.kind === 'setup' && call.outcome === 'ended') continue;
    const flow = flowOfCall(call.id);
    const at = call.kind === 'setup' ? logins.get(flow) : undefined;
    if (call.kind === 'setup') logins.set(flow, at ?? rows.length);
    else logins.delete(flow);
    if (at === undefined) rows.push(call);
    else rows[at] = { ...rows[at]!, endedAt: call.endedAt, outcome: call.outcome };
  }
  return rows;
}
