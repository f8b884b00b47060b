/** Hops grouped by the connection (flow) that they belong to, newest first. */
import { formatNumber, localized, t } from '../../../i18n/index.ts';
import { wasReset, type HopRecord } from '../../../api/index.ts';
import type { XrayEvent } from '../../../host/index.ts';
import { oncePer } from '../../../lib/base/index.ts';
import { groupBy } from '../../../model/index.ts';

export type Hop = HopRecord & { readonly at: number; readonly node: string };

export interface Flow {
  readonly flow: string;
  readonly at: number;
  readonly cause: number;
  readonly outcome: 'answered' | 'refused' | 'no answer' | 'under way';
  readonly hops: readonly Hop[];
}

/** The maximum number of connections to list. */
export const SHOWN = 30;

const OUTCOMES = localized(() => ({
  answered: t`answered`,
  refused: t`refused`,
  'no answer': t`no answer`,
  'under way': t`under way`,
}));

export const outcomeText = ({ outcome, hops }: Flow): string =>
  wasReset(hops) ? t`connection reset` : OUTCOMES[outcome];

/** Each connection's events, the oldest connection first. */
export const eventsByFlow = oncePer((events: readonly XrayEvent[]) =>
  groupBy(
    events.filter(({ record }) => record.kind === 'hop'),
    ({ record }) => (record as HopRecord).flow,
  ),
);

export const flowsOf = (events: readonly XrayEvent[]): readonly Flow[] =>
  [...eventsByFlow(events).values()].toReversed().slice(0, SHOWN).map(flowOf);

/** Takes the events of one connection. */
export function flowOf(events: readonly XrayEvent[]): Flow {
  const sorted = events.toSorted((a, b) => a.at - b.at);
  const hops = sorted.map(({ at, node, record }): Hop => ({ ...(record as HopRecord), at, node }));
  return flowAlong(hops, sorted[0]!.cause);
}

export function flowAlong(hops: readonly Hop[], cause: number): Flow {
  const first = hops[0]!;
  const steps = new Set(hops.map((hop) => hop.step));
  const isDropped = dropIndex(hops) >= 0;
  const answered = !isDropped && !wasReset(hops) && (steps.has('answer') || steps.has('accept'));
  // untranslated: an identifier
  const failed =
    isDropped || steps.has('timeout') ? 'no answer' : steps.has('refused') ? 'refused' : undefined;
  return {
    flow: first.flow,
    at: first.at,
    cause,
    // A client may try a dead address first, and then succeed with another one.
    // untranslated: an identifier
    outcome: answered ? 'answered' : (failed ?? 'under way'),
    hops,
  };
}

/** The index of the drop that stopped a connection; -1 if there is none, or if a retransmission got through. */
export function dropIndex(hops: readonly Hop[]): number {
  const at = hops.findLastIndex(({ step }) => step === 'dropped');
  const drop = hops[at];
  // The small first packet of a response may arrive although the large ones don't.
  if (drop?.step === 'dropped' && drop.by === 'mtu') return at;
  return hops.slice(at).some(({ step }) => step === 'accept' || step === 'answer') ? -1 : at;
}

/** The address that a timed-out request was last sent to; '' if it never left its node. */
export function lostOnTheWayTo(flow: Flow): string {
  if (flow.outcome !== 'no answer') return '';
  const last = flow.hops.findLast((hop) => hop.step !== 'timeout');
  if (last?.step === 'vxlan') return last.via;
  return last?.step === 'connect' && /^[\d.]+$/.test(last.to) ? last.to : '';
}

/** The request's destination, such as "localhost:80", or the name of a DNS lookup. */
export function targetOf({ hops }: Flow): string {
  const name = hops.find((hop) => hop.step === 'dns')?.name;
  const connect = hops.find((hop) => hop.step === 'connect');
  if (connect) return `${name ?? connect.to}:${connect.port}`;
  // The first hops of an old request may have been dropped.
  return name ?? hops.find((hop) => 'to' in hop)?.to ?? t`unknown`;
}

/** "820 µs", "1.9 ms", "3.0 s" */
export function formatTime(us: number): string {
  if (us < 1000) return `${us} µs`;
  return us < 1_000_000
    ? t`${formatNumber(us / 1000, us < 100_000 ? 1 : 0)} ms`
    : `${formatNumber(us / 1_000_000, 1)} s`;
}
