/** Nodes, notes and message labels have room on boards of every usual size. */
import { expect, test } from 'vitest';
import type { BoardEntry, BoardMessage } from './board.ts';
import { overlap, type Box } from './geometry.ts';
import { layOut } from './layout.ts';
import { chooseColumns } from './log-columns.ts';
import { routerOf } from './routes.ts';

const AREAS = [
  { width: 38, height: 24 },
  { width: 31, height: 27 },
  { width: 72, height: 28 },
];

function layoutOf(counts: readonly number[], area: (typeof AREAS)[number], hasButtons = false) {
  let number = 0;
  const groups = counts.map((length) => Array.from({ length }, () => `node${++number}`));
  return layOut({
    groups,
    area,
    heading: hasButtons ? 0 : 1.7,
    crown: 1.4,
    buttons: hasButtons ? 3 : 0,
  });
}

const misplaced = (boxes: readonly Box[], { width, height }: (typeof AREAS)[number]) =>
  boxes.filter(
    (box, i) =>
      Math.abs(2 * box.x - width) > width - box.width + 0.01 ||
      Math.abs(2 * box.y - height) > height - box.height + 0.01 ||
      boxes.slice(0, i).some((other) => overlap(box, other) > 0.01),
  );

test.each(AREAS)('every node and note fits in $width x $height em', (area) => {
  for (const counts of [[1], [2], [3], [4], [5], [7], [1, 2], [2, 3], [3, 3, 1], [24, 1], [50]]) {
    const { places, sides, shape } = layoutOf(counts, area);
    const total = counts.reduce((a, b) => a + b);
    expect([places.size, sides.length]).toEqual([total, counts.length]);
    const boxes = [...places.values()].flatMap(({ node, aside }) => [node, aside]);
    expect(misplaced(boxes, area), counts.join()).toEqual([]);
    if (total <= 5) expect(shape, counts.join()).toBe('disc');
    if (total <= 25) expect(shape).not.toBe('dot');
  }
});

test.each(AREAS)(
  'twelve messages can be clicked in $width x $height em, and keep their places',
  (area) => {
    const layout = layoutOf([3], area, true);
    const messages = ['12', '13', '21', '23', '12', '13', '31', '32', '21', '23', '31', '32'].map(
      ([from, to], id): BoardMessage => ({
        id: `${id}`,
        from: `node${from}`,
        to: `node${to}`,
        label: id % 3 === 0 ? 'Entry 2 is committed (term 1)' : 'Vote for me',
        detail: '',
        fate: 'waiting',
        actions: [{ label: 'Deliver', run: () => {} }],
      }),
    );
    const route = routerOf(layout);
    const routes = route(messages);
    const nodes = [...layout.places.values()].flatMap(({ node, aside }) => [node, aside]);
    expect(misplaced([...nodes, ...routes.map(({ label }) => label!)], area)).toEqual([]);
    expect(route(messages.slice(2))).toEqual(routes.slice(2));
  },
);

test('the entries in view include the divergence and the last write, however old', () => {
  const entry = (index: number, term: number): BoardEntry => ({
    index,
    term,
    names: [''],
    state: 'committed',
    isWrite: index === 15,
  });
  const majority = Array.from({ length: 30 }, (_, at) => entry(at + 1, at < 9 ? 1 : 2));
  const minority = [...majority.slice(0, 9), entry(10, 1)];
  const indexes = (room: number) =>
    chooseColumns([minority, majority], room, () => [1, 1]).map(({ index }) => index);
  expect([2, 4].map(indexes)).toEqual([
    [10, 15],
    [10, 11, 15, 30],
  ]);
});

test('of the entries that only a node far behind still reports, its last is in view', () => {
  const logFrom = (first: number) =>
    Array.from({ length: 5 }, (_, at): BoardEntry => ({
      index: first + at,
      term: 1,
      names: [''],
      state: 'committed',
      isWrite: first === 1,
    }));
  const columns = chooseColumns([logFrom(1), logFrom(20)], 9, () => [1, 1]);
  expect(columns.map(({ index }) => index)).toEqual([5, 20, 21, 22, 23, 24]);
});
