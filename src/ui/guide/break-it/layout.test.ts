/** Tests of what a message diagram shows, and where. */
import { expect, test } from 'vitest';
import type { PlayedFault } from '../../../api/index.ts';
import { lostWrite, message, request } from '../../../testing/stores/failure.ts';
import { diagramOf } from './diagram.ts';
import { eventsOf } from './events.ts';
import { layOut, type Label } from './layout.ts';
import { replicasAt } from './moment.ts';

const LAPTOP = { width: 960, height: 360 };
const PHONE = { width: 390, height: 600 };
const DURING = { from: 0, until: 6_000_000 };

test('a lost write shows its requests, the messages that spread a value, and the two answers', () => {
  const { lanes, arrows } = diagramOf(lostWrite(), false);
  expect(lanes.map(({ name }) => name)).toEqual([
    'Client A',
    'node1',
    'node2',
    'node3',
    'Client B',
  ]);
  expect(arrows.map(({ from, to, label, tone }) => `${from}>${to} ${label}, ${tone}`)).toEqual([
    '0>1 write plum, request',
    '1>1.5 plum, message',
    '1>0 saved, answer',
    '4>3 write pear, request',
    '3>2 pear, message',
    '3>4 saved, wrong',
    '1>2 plum, message',
    '1>3 plum, message',
    '4>3 read, request',
    '3>4 plum, wrong',
  ]);
});

test.each<[PlayedFault, number]>([
  [{ kind: 'isolate', node: 'node3', ...DURING }, 2.5],
  [{ kind: 'cut', node: 'node1', peer: 'node3', ...DURING }, 1.5],
  [{ kind: 'cut', node: 'node1', peer: 'node2', ...DURING }, 2.5],
  [{ kind: 'crash', node: 'node3', ...DURING }, 3],
  [{ kind: 'crash', node: 'node3', ...DURING, from: 2500 }, 3],
])('under %j, a message from node1 to node3 is lost at %d', (fault, place) => {
  const { arrows } = diagramOf(lostWrite({ faults: [fault] }), false);
  expect(arrows.find(({ from, tone }) => from === 1 && tone === 'message')).toMatchObject({
    to: place,
    isLost: true,
  });
});

test('an isolated node is drawn at the edge, with one band', () => {
  const failure = lostWrite({ faults: [{ kind: 'isolate', node: 'node2', ...DURING }] });
  const { lanes, faults } = diagramOf(failure, false);
  expect(lanes.map(({ name }) => name).join()).toBe('Client A,node2,node1,node3,Client B');
  expect(faults[0]?.places).toEqual([1.5]);
});

test('a request to a crashed node is lost there, and gets no arrow back', () => {
  const { status: _status, ...sent } = request('write', 'node1', 'fig', [0, 5000]);
  const requests = [{ ...sent, isAnswered: false }];
  const faults = [{ kind: 'crash', node: 'node1', ...DURING }] as const;
  expect(diagramOf(lostWrite({ requests, faults, messages: [] }), false).arrows).toMatchObject([
    { from: 0, to: 1, isLost: true },
    { from: 0, to: 0, label: 'no answer' },
  ]);
});

test('a delayed message arrives after the one that overtook it', () => {
  const messages = [
    message(['node1', 'node2'], 'slow', 2, 12),
    message(['node3', 'node2'], 'fast', 3, 4),
  ];
  const { arrows } = layOut(diagramOf(lostWrite({ messages }), true), LAPTOP);
  const [slow, fast] = ['slow', 'fast'].map((text) => arrows.find((a) => a.label.text === text));
  expect(slow?.start.x).toBeLessThan(Number(fast?.start.x));
  expect(slow?.end.x).toBeGreaterThan(Number(fast?.end.x));
});

const FILES = [
  { node: 'node1', at: 1000, path: '/data/fruit', text: '1 plum' },
  { node: 'node3', at: 2_001_000, path: '/data/fruit', text: '1 pear\n' },
  { node: 'node2', at: 2_004_000, path: '/data/fruit', text: '1 pear' },
  { node: 'node2', at: 2_005_000, path: '/data/pid', text: '7' },
  { node: 'node2', at: 7_002_000, path: '/data/fruit', text: '1 plum' },
];

test('without room, messages keep their values and versions unless files show them', () => {
  const messages = [2, 3, 4, 5].flatMap((ms) => [
    message(['node2', 'node3'], `[${ms}, "plum"]`, ms, ms),
    message(['node3', 'node2'], 'ok', ms + 0.5, ms + 0.5),
  ]);
  const labels = (files: typeof FILES) =>
    layOut(diagramOf(lostWrite({ messages, files }), true), { ...LAPTOP, width: 605 })
      .arrows.slice(1, 4)
      .map(({ label }) => label.text);
  expect(labels([])).toEqual(['[2, "plum"]', '', '[3, "plum"]']);
  expect(labels(FILES)).toEqual(['', '', '']);
});

test('a chosen message shows each replica after the file that it caused', () => {
  const diagram = diagramOf(lostWrite({ files: FILES }), false);
  expect(diagram.saves.map(({ label }) => label).join()).toBe('1 plum,1 pear,1 pear,1 plum');
  const { arrows } = eventsOf(layOut(diagram, PHONE));
  const stateAfter = (start: string) => {
    const { at } = arrows.find(({ text }) => text.startsWith(start))!;
    return replicasAt(diagram, at).map(({ entry, outage }) => `${entry} ${outage}`.trim());
  };
  expect(stateAfter('Client A writes')).toEqual(['1 plum cut off', 'no entry', 'no entry']);
  expect(stateAfter('node3 sends')).toEqual(['1 plum cut off', '1 pear', '1 pear']);
  expect(stateAfter('node1 sends to node2')).toEqual(['1 plum', '1 plum', '1 pear']);
});

test('a power cut that loses a shown file says so on its line', () => {
  const crash = { kind: 'crash', node: 'node1', from: 5000, until: 9000 } as const;
  const faults = [{ ...crash, lostFiles: ['/data/log', '/data/fruit'] }];
  const { saves } = diagramOf(lostWrite({ files: FILES, faults }), false);
  expect(saves.slice(0, 3).map(({ label }) => label)).toEqual(['1 plum', 'file lost', '1 pear']);
});

const overlap = (a: Label, b: Label) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < 14;

test.each([LAPTOP, PHONE])('in %j, the diagram fits the width, and no labels overlap', (room) => {
  const crossing = [
    message(['node2', 'node3'], 'there', 9000, 9002),
    message(['node3', 'node2'], 'and back', 9001, 9003),
  ];
  const failure = lostWrite({
    messages: [...lostWrite().recording.messages, ...crossing],
    files: FILES,
  });
  for (const showsAll of [false, true]) {
    const { width, arrows, faults, pauses, saves } = layOut(diagramOf(failure, showsAll), room);
    if (!showsAll) expect(width).toBeLessThanOrEqual(room.width);
    const labels = [...arrows, ...faults, ...pauses, ...saves]
      .map(({ label }) => label)
      .filter(({ text }) => text !== '');
    const clashes = labels.filter((a) => labels.some((b) => a !== b && overlap(a, b)));
    expect(clashes).toEqual([]);
  }
});
