/** The stories of the Raft and Gossip views. Each case plays commands, and tells the story of the last one. */
import { expect, test } from 'vitest';
import type { Protocol } from '../../api/index.ts';
import { InlineCluster } from '../../host/inline/index.ts';
import { sample } from '../../testing/sample.ts';
import { follow, textOf } from './testdata/audience.ts';

const WRITE = 'docker node update --label-add x=1 node1';
const SPLIT = 'chaos partition node1,node4';
/** Restarted managers know no leader, so they answer a candidate at once. */
const LEADERLESS = { 'chaos crash node1': 1, 'chaos restart node2 node3': 6 };

/** Commands, each with the seconds to wait after it. */
type Case = [name: string, view: Protocol, commands: Record<string, number>, story: RegExp];

test.each<Case>(
  sample(
    [
      [
        'a write',
        'raft',
        { [WRITE]: 1 },
        /^Leader node1 appends entry (\d+).*\1 is replicated to node2 and node3 \| node1 commits entry \1/,
      ],
      [
        'a write without a quorum',
        'raft',
        { [SPLIT]: 1, [WRITE]: 2 },
        /appends(?!.*(replicated|commits))/,
      ],
      [
        'an election',
        'raft',
        { 'chaos crash node1': 40 },
        /^node1 powers off.*votes for (node\d) \| \1 becomes the leader/,
      ],
      [
        'a lease',
        'raft',
        { 'chaos campaign node2': 2 },
        /^node2 asks for votes.*from node1 and node3: a leader was heard.*steps down/,
      ],
      ['a split vote', 'raft', { ...LEADERLESS, 'chaos campaign node2 node3': 1 }, /already voted/],
      [
        'an older log',
        'raft',
        { 'chaos crash node3': 1, [WRITE]: 1, ...LEADERLESS, 'chaos campaign node3': 1 },
        /for node3 from node2: the candidate’s log is older/,
      ],
      [
        'an older term',
        'raft',
        { 'chaos partition node3': 60, ...LEADERLESS, 'chaos heal': 0, 'chaos campaign node2': 1 },
        /for node2 from node3: the candidate’s term is older/,
      ],
      [
        'a ping',
        'gossip',
        { 'chaos probe node2 node4': 1 },
        /^node2 pings node4 \| node2 gets an ack from node4$/,
      ],
      [
        'a cut link',
        'gossip',
        { 'chaos cut node4 node5': 20 },
        /is cut.*gets no ack, and asks.*through another node$/,
      ],
      [
        'a crash',
        'gossip',
        { 'chaos crash node5': 20 },
        /off.*pings node5.*suspect node5 \| node1 through node4 declare node5 dead$/,
      ],
      [
        'a thaw',
        'gossip',
        { 'chaos freeze node5': 5, 'chaos thaw node5': 5 },
        /node5 refutes.*list node5 as alive$/,
      ],
      [
        'a partition',
        'gossip',
        { [SPLIT]: 40 },
        /splits.*pings.*suspect(?=.*node1 and node4 declare)(?=.*node5 declare)/,
      ],
      ['its healing', 'gossip', { [SPLIT]: 30, 'chaos heal': 90 }, /restored.*as alive$/],
      [
        'a write',
        'gossip',
        { 'chaos cut node4 node5': 1, [WRITE]: 10 },
        /^The labels of node1 change$/,
      ],
    ],
    4,
  ),
)('%s in the %s view', (_name, view, commands, story) => {
  const cluster = new InlineCluster({ nodes: 5, managers: 3, seed: 1 });
  cluster.runFor(10_000_000);
  const { start } = follow(cluster);
  const stories = Object.entries(commands).map(([line, seconds]) => start(line, seconds));
  expect(textOf(stories.at(-1)!(view))).toMatch(story);
});
