/** Events: the differences between two consecutive models of a cluster. */
import type { ClusterModel } from '../cluster/facts.ts';
import type { Change, ClusterEvent } from './facts.ts';
import { loadChanges } from './load-changes.ts';
import { linkChanges, nodeChanges } from './node-changes.ts';
import { managerChanges, swarmChanges } from './swarm-changes.ts';

const KEPT = 1200;
const SECOND_US = 1_000_000;

/** Appends what happened between two models, which were true at `since` and `at`. */
export function withEvents(
  events: readonly ClusterEvent[],
  before: ClusterModel,
  after: ClusterModel,
  since: number,
  at: number,
): readonly ClusterEvent[] {
  if (before === after || at < since) return events;
  const changes: Change[] = [
    ...linkChanges(before.network, after),
    ...nodeChanges(before.nodes, after.nodes),
    ...managerChanges(before, after),
    ...swarmChanges(before, after),
    ...loadChanges(before, after),
  ];
  const fresh = changes.map((change): ClusterEvent => ({ ...change, since, at }));
  const all = fresh.length === 0 ? events : [...events, ...fresh].slice(-KEPT);
  const from = before.requests?.failed ?? 0;
  const to = after.requests?.failed ?? 0;
  if (to <= from) return all;
  // One event per second is enough, and leaves room for the others.
  const last = all.findLast(({ fact }) => fact.kind === 'traffic-failed');
  if (last?.fact.kind === 'traffic-failed' && last.fact.to === from && at - last.at < SECOND_US)
    return all.with(all.indexOf(last), { ...last, fact: { ...last.fact, to } });
  return [
    ...all.slice(-KEPT),
    { fact: { kind: 'traffic-failed', from, to }, names: [], topic: 'traffic', since, at },
  ];
}
