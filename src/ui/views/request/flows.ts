/** Hops put together into the connections that they belong to, newest first. */
import type { HopRecord } from '../../../api';
import type { XrayEvent } from '../../../host';
import { hopText } from '../../state/hop-words';

export type Hop = HopRecord & { readonly at: number; readonly node: string };

/** A stretch of the way on one machine. */
export interface Stretch {
  readonly node: string;
  readonly hops: readonly Hop[];
  /** Container that was reached there, '' for none. */
  readonly container: string;
}

export interface Flow {
  readonly flow: string;
  readonly at: number;
  readonly cause: number;
  readonly outcome: 'answered' | 'refused' | 'no answer' | 'under way';
  readonly hops: readonly Hop[];
}

/** So many connections are kept in sight. */
const SHOWN = 30;

export function flowsOf(events: readonly XrayEvent[]): readonly Flow[] {
  const byFlow = new Map<string, XrayEvent[]>();
  for (const event of events) {
    if (event.record.kind !== 'hop') continue;
    const list = byFlow.get(event.record.flow);
    if (list) list.push(event);
    else byFlow.set(event.record.flow, [event]);
  }
  return [...byFlow.entries()]
    .toReversed()
    .slice(0, SHOWN)
    .map(([flow, list]) => flowOf(flow, list));
}

function flowOf(flow: string, events: readonly XrayEvent[]): Flow {
  const sorted = [...events].sort((a, b) => a.at - b.at);
  const hops = sorted.flatMap(({ at, node, record }): Hop[] =>
    record.kind === 'hop' ? [{ ...record, at, node }] : [],
  );
  const first = hops[0]!;
  const steps = new Set(hops.map((hop) => hop.step));
  const answered = steps.has('answer') || steps.has('accept');
  const failed = steps.has('timeout') ? 'no answer' : steps.has('refused') ? 'refused' : undefined;
  return {
    flow,
    at: first.at,
    cause: sorted[0]!.cause,
    // A mesh that tried a dead address and then another one has answered after all.
    outcome: answered ? 'answered' : (failed ?? 'under way'),
    hops,
  };
}

/** The way there, machine by machine; the answer comes back the same way and is left out. */
export function stretchesOf(flow: Flow): readonly Stretch[] {
  const stretches: { node: string; hops: Hop[]; container: string }[] = [];
  for (const hop of flow.hops) {
    if (hop.step === 'answer') continue;
    let last = stretches.at(-1);
    if (last?.node !== hop.node) {
      last = { node: hop.node, hops: [], container: '' };
      stretches.push(last);
    }
    last.hops.push(hop);
    if ('container' in hop) last.container = hop.container ?? last.container;
  }
  return stretches;
}

/** Address of the node for which a request left the last one that saw it; '' if it got stuck on one. */
export function lostOnTheWayTo(flow: Flow): string {
  if (flow.outcome !== 'no answer') return '';
  const last = flow.hops.findLast((hop) => hop.step !== 'timeout');
  if (last?.step === 'vxlan') return last.via;
  return last?.step === 'connect' && /^[\d.]+$/.test(last.to) ? last.to : '';
}

/** "localhost:80"; what happened first if no connection was opened, or its beginning is forgotten. */
export function targetOf(flow: Flow): string {
  const first = flow.hops[0]!;
  return first.step === 'connect' ? `${first.to}:${first.port}` : hopText(first);
}

/** "820 µs", "1.9 ms", "3.0 s" */
export function formatTime(us: number): string {
  if (us < 1000) return `${us} µs`;
  return us < 1_000_000 ? `${(us / 1000).toFixed(1)} ms` : `${(us / 1_000_000).toFixed(1)} s`;
}
