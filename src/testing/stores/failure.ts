/** A made-up result of the search, for tests of its diagram: two primaries acknowledge writes, and one is lost. */
import type { ReplicaMessage, StoreRequest, TrialRecording } from '../../api/index.ts';
import type { Failure } from '../../labs/search/index.ts';
import { relevantIn } from '../../labs/search/relevance.ts';
import { MILLISECOND_US } from '../../lib/base/index.ts';

export const request = (
  kind: StoreRequest['kind'],
  node: string,
  value: string | undefined,
  [sentMs, endedMs]: readonly [number, number],
): StoreRequest => ({
  kind,
  node,
  value,
  phase: 'planned',
  method: kind === 'write' ? 'PUT' : 'GET',
  path: '/kv/fruit',
  status: 200,
  isAnswered: true,
  sentAt: sentMs * MILLISECOND_US,
  endedAt: endedMs * MILLISECOND_US,
});

export const message = (
  [from, to]: readonly [string, string],
  body: string,
  sentMs: number,
  arrivedMs?: number,
): ReplicaMessage => ({
  kind: 'request',
  from,
  to,
  body,
  method: 'POST',
  path: '/copy/fruit',
  connection: `${from} ${to} ${sentMs}`,
  sentAt: sentMs * MILLISECOND_US,
  arrivedAt: arrivedMs === undefined ? undefined : arrivedMs * MILLISECOND_US,
});

export function lostWrite(change: Partial<TrialRecording> = {}): Failure {
  const write = request('write', 'node3', 'pear', [2000, 2010]);
  const read = { ...request('read', 'node3', 'plum', [16_000, 16_002]), phase: 'final' as const };
  const recording: TrialRecording = {
    replicas: ['node1', 'node2', 'node3'],
    startedAt: 0,
    healedAt: 6_000_000,
    endedAt: 17_000_000,
    requests: [request('write', 'node1', 'plum', [0, 10]), write, read],
    messages: [
      message(['node1', 'node3'], 'plum', 2),
      message(['node3', 'node2'], 'pear', 2002, 2003),
      message(['node1', 'node2'], 'plum', 7000, 7001),
      message(['node1', 'node3'], 'plum', 7000, 7001),
      message(['node2', 'node1'], '<b>ping</b>', 8000, 8001),
    ],
    faults: [{ kind: 'isolate', node: 'node1', from: 0, until: 6_000_000 }],
    finalReads: [read],
    unanswered: undefined,
    run: '{"inputs":[]}',
    ...change,
  };
  const violation = { kind: 'lost', write, reads: [read] } as const;
  const event = { kind: 'read', atUs: 0, node: 'node1' } as const;
  return {
    kind: 'failed',
    number: 13,
    original: { events: Array.from({ length: 27 }, () => event) },
    events: [event, event, event],
    recording,
    violation,
    relevant: relevantIn(recording, violation),
  };
}
