/** The causes in the accounts of the latest calls that failed or were slow, as places on the map. */
import { BADGE_US, TRAVEL_US, type CallRecord } from '../../api/index.ts';
import { groupBy } from '../cluster/groups.ts';
import { accountOf, isNoticed, isRejected } from '../waterfall/index.ts';
import type { Account, CallRecords, CallRow, Part, Party } from '../waterfall/index.ts';
import { failureOf } from './edges.ts';
import type { AppEdge, Trouble } from './facts.ts';

/** The boxes of calls and containers. Undefined for whatever is no part of the app. */
export interface Places {
  endsOf(call: CallRow): Pick<AppEdge, 'from' | 'to'> | undefined;
  boxOf(party: Party): string | undefined;
}

/** The accounts of calls that have ended, by ID. */
export type Accounts = ReadonlyMap<string, Account>;

/** The number of calls between two boxes whose accounts are read. */
const SAMPLES = 8;
/** The number of a chain's last calls that are kept. */
const MAX_CHAIN = 4;

/** The outermost calls that are slow or failing now. */
function noticedCalls(records: CallRecords): CallRow[] {
  const { now } = records;
  const isWithin = (us: number, { endedAt = now }: Pick<CallRecord, 'endedAt'>) =>
    now - endedAt < us;
  // A rare call speaks for its edge until the next one.
  const lasts = (call: CallRow) =>
    isWithin(TRAVEL_US, call) || (isWithin(BADGE_US, call) && records.isLatest(call));
  const inside = records.select((call) => isNoticed(call, now) && isWithin(BADGE_US, call));
  const outside = records.traffic().filter((call) => isNoticed(call, now));
  const isCurrent = (call: CallRow | undefined) => call && isNoticed(call, now) && lasts(call);
  return [...outside, ...inside].filter(
    (call) => lasts(call) && !(call.parent && isCurrent(records.row(call.parent))),
  );
}

/** Calls that have ended have their whole account, so open ones count only without those. */
function sampleOf(calls: readonly CallRow[]): CallRow[] {
  const ended = calls.filter(({ endedAt }) => endedAt !== undefined);
  if (ended.length > 0) return ended.sort((a, b) => a.endedAt! - b.endedAt!).slice(-SAMPLES);
  return calls.filter((_, i) => i % Math.ceil(calls.length / SAMPLES) === 0);
}

function troubleOf(cause: Part | undefined, places: Places, edges: readonly AppEdge[]): Trouble {
  if (!cause) return { kind: 'spread', chain: [] };
  const { kind, party, link, call, path } = cause;
  const whole = path.flatMap((each) => {
    const ends = places.endsOf(each);
    return ends && ends.from !== ends.to ? { ...ends, isWait: !isRejected(each) } : [];
  });
  const hasOwner = kind !== 'link' && kind !== 'network';
  const box = hasOwner ? ((party && places.boxOf(party)) ?? whole.at(-1)?.to) : undefined;
  // The calls that a box makes are no reason for its own trouble.
  const end = hasOwner ? whole.findIndex(({ to }) => to === box) + 1 : whole.length;
  const chain = whole.slice(0, end).slice(-MAX_CHAIN);
  const last = edges.find(({ from, to }) => from === chain.at(-1)?.from && to === box);
  const reason = call.outcome === 'lost' ? undefined : failureOf(call.outcome);
  // An edge doesn't know that data of an unknown protocol needs an answer.
  const isStuck = kind === 'stopped' && call.kind === 'unknown' && call.outcome !== 'answered';
  const isSilent = isStuck || (last ? last.state === 'silent' : reason === 'timeout');
  return { kind, box, link, reason, isSilent, chain };
}

const commonFirst = <T>(items: readonly T[], keyOf: (item: T) => unknown) =>
  [...groupBy(items, keyOf).values()].sort((a, b) => b.length - a.length);

/** `known` are the accounts that the previous map has read. */
export function troublesOf(
  records: CallRecords,
  places: Places,
  edges: readonly AppEdge[],
  known: Accounts | undefined,
): { troubles: Trouble[]; accounts: Accounts } {
  const accounts = new Map<string, Account>();
  const byEdge = groupBy(noticedCalls(records), (call) => {
    const ends = places.endsOf(call);
    return ends && `${ends.from}>${ends.to}`;
  });
  byEdge.delete(undefined);
  const found = [...byEdge.values()].flatMap(sampleOf).map((call) => {
    const account = known?.get(call.id) ?? accountOf(records, call);
    if (call.endedAt !== undefined) accounts.set(call.id, account);
    return { isClients: !call.from?.container, trouble: troubleOf(account.cause, places, edges) };
  });
  const placeOf = ({ box, link, kind }: Trouble) =>
    box ?? (link ? [link.from, link.to].sort().join(' ') : kind);
  const countOf = (same: typeof found) => same.filter(({ isClients }) => isClients).length;
  const troubles = commonFirst(found, ({ trouble }) => placeOf(trouble))
    .sort((a, b) => countOf(b) - countOf(a))
    .map((same) => commonFirst(same, ({ trouble }) => trouble.kind)[0]!)
    .map((same) => same.map(({ trouble }) => trouble))
    .map((same) => same.reduce((a, b) => (b.chain.length >= a.chain.length ? b : a)));
  return { troubles, accounts };
}
