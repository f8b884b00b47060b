/** A machine is lost, and each detector notices by itself. */
import { expect, test } from 'vitest';
import type { GossipXray, NodeScreen, XrayBelief } from '../../../api';
import type { LinkState } from '../../../host';
import { opinionOf, shortWords } from './belief';
import { latestNews } from './latest-news';
import { followLoss, lostNodes, type ClusterView } from './loss';

const SECOND = 1_000_000;
const EPOCH_US = Date.parse('2026-01-15T09:00:00Z') * 1000;
const NAMES = ['node1', 'node2', 'node3'];
const addressOf = (name: string) => `192.168.0.1${name.slice(4)}`;

function belief(name: string, change: Partial<XrayBelief> = {}): XrayBelief {
  const times = { changedAt: SECOND, heardAt: SECOND, heardFrom: '', suspectedAt: undefined };
  const known = {
    name: `${name}-id`,
    address: addressOf(name),
    incarnation: 1,
    suspicion: undefined,
  };
  return { ...known, ...times, state: 'alive', ...change };
}

function view(name: string, of3: Partial<XrayBelief>): GossipXray {
  const beliefs = [belief('node1'), belief('node2'), belief('node3', of3)];
  const rest = { awareness: 0, probe: undefined, networks: [], at: 0, epochUs: EPOCH_US };
  return { name: `${name}-id`, address: addressOf(name), beliefs, ...rest };
}

function room(now: number, cut: boolean, of3: Partial<XrayBelief>, down = false): ClusterView {
  const pairs = [
    ['node1', 'node3'],
    ['node3', 'node1'],
    ['node2', 'node3'],
    ['node3', 'node2'],
  ];
  const links: LinkState[] = pairs.map(([from, to]) => {
    return { from: from!, to: to!, cut, delayUs: 200, lossPermille: 0 };
  });
  const UpdatedAt = new Date(EPOCH_US / 1000 + 14_000).toISOString();
  const record = {
    Status: { State: down ? 'down' : 'ready', Addr: addressOf('node3') },
    UpdatedAt,
  };
  const members = [{ raftId: 'r1', name: 'node1', address: `${addressOf('node1')}:2377` }];
  const raft = { role: 'leader', raftId: 'r1', leader: 'r1', term: 2, leaderSince: 0, members };
  const leader = { name: 'node1', raft, cluster: { nodes: [record] } } as unknown as NodeScreen;
  return {
    now,
    nodes: NAMES.map((name) => {
      return { name, address: addressOf(name), power: 'on', frozen: false, faults: [] };
    }),
    links,
    screens: { node1: leader },
    beliefs: { node1: view('node1', of3), node2: view('node2', of3) },
    commands: [
      {
        id: 1,
        at: 2 * SECOND,
        wallAt: 0,
        node: '',
        by: undefined,
        did: 'chaos',
        text: 'chaos partition node3',
        changes: true,
      },
    ],
  };
}

test('a loss is timed from the command that did it to what each detector says', () => {
  expect(lostNodes(room(SECOND, false, {}))).toEqual([]);
  expect(followLoss(undefined, room(SECOND, false, {}))).toBeUndefined();
  let loss = followLoss(undefined, room(2.4 * SECOND, true, {}));
  expect(loss).toMatchObject({ node: 'node3', at: 2 * SECOND, rank: 'worker', managers: [1, 1] });
  const suspicion = { endsAt: 7.5 * SECOND, accusers: ['node1-id'], needed: 1 };
  const suspect = { state: 'suspect', suspectedAt: 3.5 * SECOND, suspicion } as const;
  const doubted = room(4 * SECOND, true, suspect);
  loss = followLoss(loss, doubted);
  expect(loss?.suspectedAt).toBe(3.5 * SECOND);
  const opinion = opinionOf(doubted.beliefs['node1']!, addressOf('node3'));
  expect(shortWords(opinion, 4 * SECOND)).toBe('dead in 3.5 s');
  const dead = { state: 'dead', suspectedAt: 3.5 * SECOND, changedAt: 7.5 * SECOND } as const;
  loss = followLoss(loss, room(15 * SECOND, true, dead, true));
  expect(loss).toMatchObject({ deadAt: 7.5 * SECOND, downAt: 14 * SECOND });
  expect(loss?.electedAt).toBeUndefined();
  loss = followLoss(loss, room(20 * SECOND, false, dead, true));
  expect(loss?.backAt).toBe(20 * SECOND);
});

test('the latest news is what several have heard last', () => {
  const told = { state: 'dead', heardAt: 9 * SECOND, heardFrom: addressOf('node2') } as const;
  const found = { state: 'dead', heardAt: 8 * SECOND } as const;
  const news = latestNews([view('node1', told), view('node2', found)]);
  expect(news).toMatchObject({ about: addressOf('node3'), state: 'dead' });
  expect(news?.heard.map(({ by }) => by)).toEqual([addressOf('node2'), addressOf('node1')]);
});
