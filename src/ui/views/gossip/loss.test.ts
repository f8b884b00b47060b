/** Unit tests for the timing of a node's loss and of its detection. */
import { expect, test } from 'vitest';
import type { NodeScreen, XrayBelief } from '../../../api/index.ts';
import { commandFacts, modelOf } from '../../../model/index.ts';
import type { CommandRecord } from '../../state/command-store.ts';
import { describeLoss, followLoss, type ClusterView } from './loss.ts';
import { logOutages, lostNodes } from '../spread/outages.ts';
import {
  EPOCH_US,
  SECOND,
  addressOf,
  cutOff,
  nodesOf,
  viewer,
  factsOf,
} from './testdata/cluster.ts';

const NODES = nodesOf(3);
const command = (did: CommandRecord['did'], text: string, at: number): CommandRecord => {
  const event = { kind: 'fault', verb: 'partition', args: ['node3'], nodes: ['node3'] } as const;
  const trace = { id: 1, changeCount: 1, events: [{ at, node: '', pid: 0, event }] };
  const facts = did === 'chaos' ? commandFacts(trace) : undefined;
  return { id: 1, at, wallAt: 0, node: '', by: undefined, did, text, changes: true, facts };
};

function cluster(now: number, cut: boolean, of3: Partial<XrayBelief>, down = false): ClusterView {
  const UpdatedAt = new Date(EPOCH_US / 1000 + 14_000).toISOString();
  const record = {
    Status: { State: down ? 'down' : 'ready', Addr: addressOf('node3') },
    UpdatedAt,
    Description: { Hostname: 'node3' },
    Spec: { Role: 'worker' },
  };
  const members = [{ raftId: 'r1', name: 'node1', address: `${addressOf('node1')}:2377` }];
  const raft = { role: 'leader', raftId: 'r1', leader: 'r1', term: 2, leaderSince: 0, members };
  const leader = {
    name: 'node1',
    power: 'on',
    raft,
    cluster: { nodes: [record], services: [] },
  } as unknown as NodeScreen;
  return {
    now,
    ...modelOf({
      nodes: NODES,
      links: cut ? cutOff('node3', NODES) : [],
      screens: { node1: leader },
    }),
    viewers: [viewer('node1', of3), viewer('node2', of3)],
    commands: [command('chaos', 'chaos partition node3', 2 * SECOND)],
    outages: now < 2 * SECOND ? [] : [{ node: 'node3', after: 1.9 * SECOND, by: 2.4 * SECOND }],
  };
}

test('a loss is timed from the chaos input to each detection', () => {
  expect(lostNodes(cluster(SECOND, false, {}))).toEqual([]);
  expect(followLoss(undefined, cluster(SECOND, false, {}))).toBeUndefined();
  let loss = followLoss(undefined, cluster(2.4 * SECOND, true, {}));
  expect(loss).toMatchObject({ node: 'node3', at: 2 * SECOND, role: 'worker', managers: [1, 1] });
  const suspected = cluster(4 * SECOND, true, { state: 'suspect', suspectedAt: 3.5 * SECOND });
  loss = followLoss(loss, suspected);
  expect(loss?.suspectedAt).toBe(3.5 * SECOND);
  expect(describeLoss(loss!, 4 * SECOND)).toBe('node3 was lost 2.0 s ago.');
  const dead = { state: 'dead', suspectedAt: 3.5 * SECOND, changedAt: 7.5 * SECOND } as const;
  loss = followLoss(loss, cluster(15 * SECOND, true, dead, true));
  expect(loss).toMatchObject({ deadAt: 7.5 * SECOND, downAt: 14 * SECOND });
  expect(loss?.electedAt).toBeUndefined();
  loss = followLoss(loss, cluster(20 * SECOND, false, dead, true));
  expect(loss?.backAt).toBe(20 * SECOND);
  // A rewind forgets the detections that have not happened yet.
  expect(followLoss(loss, suspected)).toMatchObject({ at: 2 * SECOND, deadAt: undefined });
});

/** Describes a crash at the end of a line typed at 1 s, given the updates before and after the crash. */
function describeCrash(after: number, by: number): string {
  const nodes = NODES.with(2, { ...NODES[2]!, power: 'off' });
  const outages = logOutages(
    [],
    { model: factsOf(NODES), clock: { now: after } },
    { model: factsOf(nodes), clock: { now: by } },
  );
  const commands = [command('type', 'sleep 15; chaos crash node3; sleep 4', SECOND)];
  const view = {
    ...cluster(20.1 * SECOND, false, {}),
    nodes: factsOf(nodes).nodes,
    outages,
    commands,
  };
  return describeLoss(followLoss(undefined, view)!, view.now);
}

test('a crash in a long command line is timed from the crash, not from the line', () => {
  expect(describeCrash(16 * SECOND, 16.1 * SECOND)).toBe('node3 was lost about 4 s ago.');
});

test('a crash that the page skipped has no age', () => {
  expect(describeCrash(0, 20 * SECOND)).toMatch(/^node3 is unreachable/);
});
