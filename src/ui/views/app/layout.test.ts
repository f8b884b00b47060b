import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Rect } from '../marks/ways.ts';
import { layOut } from './layout.ts';

const IDS = ['clients', 'a', 'b', 'c', 'd', 'e', 'f'];

function layoutOf(pairs: readonly (readonly [string, string])[], isUpright = false) {
  const boxes = IDS.map((id, i) => ({ id, width: 124, fullWidth: 196, height: 66 + 27 * (i % 3) }));
  const links = new Map(pairs.map(([from, to]) => [from + to, { id: `${from}>${to}`, from, to }]));
  return layOut({ boxes, links: [...links.values()], room: isUpright ? 366 : 1340, isUpright });
}

const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

test('in any graph, boxes and the marks of edges have room, and no edge crosses a box', async () => {
  const pair = fc.tuple(fc.constantFrom(...IDS), fc.constantFrom(...IDS.slice(1)));
  const property = fc.property(
    fc.array(pair, { maxLength: 14 }),
    fc.boolean(),
    (pairs, upright) => {
      const { boxes, lanes, width, height } = layoutOf(pairs, upright);
      const marks = [...lanes.values()].map(({ middle: { x, y } }) => {
        return { x: x - 55, y: y - 27, width: 110, height: 54 };
      });
      const rects = [...boxes.values(), ...marks];
      const points = [...lanes.values()].flatMap(({ route }) => route.slice(1, -1));
      expect(boxes.size).toBe(IDS.length);
      expect(rects.filter((a, i) => rects.slice(0, i).some((b) => overlap(a, b)))).toEqual([]);
      expect(
        rects.filter(
          (r) => !(r.x >= 0 && r.y >= 0 && r.x + r.width <= width && r.y + r.height <= height),
        ),
      ).toEqual([]);
      const isInBox = (x: number, y: number) =>
        [...boxes.values()].some((box) => overlap(box, { x, y, width: 0, height: 0 }));
      expect(points.filter(({ x, y }) => isInBox(x, y))).toEqual([]);
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 150 });
});

test('a new edge between ranks, or back to a caller, moves no box', () => {
  const pairs = IDS.slice(1).map((id, i) => [IDS[i >> 1]!, id] as const);
  const sizeless = (more: readonly (readonly [string, string])[]) => {
    const boxes = [...layoutOf([...pairs, ...more]).boxes];
    return boxes.map(([id, { x, y }]) => [id, x, y - boxes[0]![1].y]);
  };
  expect(sizeless([['b', 'c']])).toEqual(sizeless([]));
  expect(sizeless([['d', 'a']])).toEqual(sizeless([]));
});

test('an upright map leaves room for lanes only where edges run', () => {
  const gapBelowClients = (pairs: readonly (readonly [string, string])[]) => {
    const [clients, ...others] = [...layoutOf(pairs, true).boxes.values()].sort(
      (a, b) => a.y - b.y,
    );
    return others[0]!.y - clients!.y - clients!.height;
  };
  expect(gapBelowClients([])).toBe(16);
  expect(gapBelowClients([['clients', 'a']])).toBe(92);
});
