/** Plays every failure demo in a fresh cluster and checks that it reaches the state it announces. */
import { describe, expect, it } from 'vitest';
import type { RaftScreen } from '../../api';
import { sample } from '../../testing/sample';
import { DEMONSTRATIONS } from '../../sim/loop';
import { resetSafetyChecks, checkSafety } from '../../ui/state/safety';
import { InlineCluster } from '.';

const LIMIT_US = 600_000_000;
const LOOK_US = 100_000;

type Managers = Readonly<Record<string, RaftScreen>>;

const leaders = (managers: Managers) => Object.values(managers).filter((m) => m.role === 'leader');
/** Counts the managers whose logs hold the entry with this summary and index. */
const holders = (managers: Managers, summary: string, index: number) =>
  Object.values(managers).filter((m) =>
    m.log.some((entry) => entry.index === index && entry.summary === summary),
  ).length;

type Witness = (managers: Managers, messages: readonly string[]) => boolean;

/** Internal manager states that must be observed at some point, beyond what docker's output shows. */
const WITNESSES: Readonly<Record<string, Witness>> = {
  'two-leaders': (managers) => leaders(managers).length === 2,
  'leader-with-one-follower': (managers) => leaders(managers).length === 2,
  'split-vote': (managers) => {
    const candidates = Object.values(managers).filter((m) => m.role === 'candidate');
    const split = candidates.filter((m) => m.votes.filter((v) => v.granted).length === 2);
    return split.length === 2 && split[0]!.term === split[1]!.term;
  },
  snapshot: (_managers, messages) => messages.includes('snapshot'),
  'returning-manager': (managers) => {
    const terms = Object.values(managers).map((m) => m.term);
    return Math.max(...terms) >= Math.min(...terms) + 2;
  },
  'figure-8': (managers) => {
    const last = leaders(managers).find((m) => m.log.at(-1)?.summary === 'new leader');
    const index = (last?.lastIndex ?? 0) - 1;
    return last !== undefined && last.commit! < index && holders(managers, WRITTEN, index) === 3;
  },
};
const WRITTEN = 'node node1 updated';

function freshCluster(): InlineCluster {
  const cluster = new InlineCluster({ seed: 1, nodes: 3 });
  cluster.runFor(1_000_000);
  return cluster;
}

/** Plays one demo. Also returns the Raft violations that the page's indicators showed; there must be none. */
function play(name: string, cluster = freshCluster()) {
  resetSafetyChecks();
  const broken = new Map<string, string>();
  const limit = cluster.now + LIMIT_US;
  expect(cluster.chaos(`demo ${name}`).exitCode).toBe(0);
  let text = '';
  let state = 'running';
  let witnessed = WITNESSES[name] === undefined;
  while (state === 'running' && cluster.now < limit) {
    cluster.runFor(LOOK_US);
    for (const { record } of cluster.takeXray()) {
      if (record.kind !== 'demo') continue;
      text += record.lines.map((line) => `${line.text}\n`).join('');
      ({ state } = record);
    }
    const screens = cluster.nodes.map((node) => cluster.screen(node));
    const judged = checkSafety(Object.fromEntries(screens.map((s) => [s.name, s])), cluster.now);
    for (const [promise, detail] of Object.entries(judged)) broken.set(promise, detail);
    if (witnessed) continue;
    const managers = screens.flatMap(({ name: node, raft }) => (raft ? [[node, raft]] : []));
    const messages = cluster.takeFlights().map(({ label }) => label);
    witnessed = WITNESSES[name]!(Object.fromEntries(managers) as Managers, messages);
  }
  // Once the cluster has settled, none of Raft's safety properties may be shown as violated.
  let last = {};
  for (let look = 0; look < 40; look++) {
    cluster.runFor(LOOK_US);
    last = checkSafety(
      Object.fromEntries(cluster.nodes.map((n) => [n, cluster.screen(n)])),
      cluster.now,
    );
  }
  return { text, state, witnessed, broken, last };
}

describe('demonstrations', () => {
  const names = DEMONSTRATIONS.map(({ name }) => name);
  const played = sample('failure demos', names, { oneIn: 9, pathOf: () => 'src/sim/loop/demos' });
  it.each(played)('%s', (name) => {
    const { text, state, witnessed, broken, last } = play(name);
    expect(state, text).toBe('done');
    expect(witnessed, text).toBe(true);
    // The only violation allowed is one that real Swarm has too: stale reads from a deposed leader.
    const stale = broken.delete('linearizable');
    expect([...broken]).toEqual([]);
    if (name === 'two-leaders') expect(stale).toBe(true);
    expect(last).toEqual({});
  });
});

it('repairs what an earlier demo left broken', () => {
  const cluster = freshCluster();
  for (const name of [
    'replace-dead-manager',
    'force-new-cluster',
    'leader-crash',
    'worker-crash',
  ]) {
    const { text, state } = play(name, cluster);
    expect(state, text).toBe('done');
  }
});

describe('chaos demo', () => {
  it('shows progress in the terminal that started it, and can be stopped', () => {
    const cluster = freshCluster();
    const run = cluster.startExec('node3', 'chaos demo leader-crash');
    cluster.runFor(5_000_000);
    expect(run.stdout).toContain('node2$ docker swarm join --token');
    expect(run.stdout).toContain('chaos crash node1\n');
    expect(cluster.chaos('demo split-vote').text).toContain('"leader-crash" is already running');
    expect(cluster.chaos('demo stop').text).toBe('stopped leader-crash\n');
    cluster.runFor(1_000_000);
    expect(run.exitCode).toBe(130);
  });

  it('replays deterministically from a saved run', () => {
    const cluster = new InlineCluster({ seed: 1, nodes: 3 });
    cluster.chaos('demo leader-crash');
    cluster.runFor(25_000_000);
    const again = InlineCluster.replay(cluster.save(), {});
    expect(again.traceHash()).toBe(cluster.traceHash());
  });
});
