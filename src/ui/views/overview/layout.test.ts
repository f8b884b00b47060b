import { expect, test } from 'vitest';
import { arrange, middleOf, type Size } from './layout';

const DESK = { width: 1080, height: 420 };
const SMALL = { width: 704, height: 340 };
const PHONE = { width: 390, height: 560 };

test.each([
  ['a lab on a desk', 3, DESK, 'machine', 5],
  ['a lab on a small screen', 3, SMALL, 'machine', 2],
  ['a lab on a phone', 3, PHONE, 'machine', 2],
  ['five managers', 5, DESK, 'machine', 2],
  ['seven managers', 7, DESK, 'chip', 0],
  ['a small room', 20, DESK, 'chip', 0],
  ['a hall', 1000, DESK, 'sign', 0],
] as const)('%s: as much as can be read, and nothing covered', (_, count, canvas, detail, rows) => {
  const room = arrange(count, canvas, 5);
  expect([room.detail, room.rows]).toEqual([detail, rows]);
  const card: Size = { width: room.width, height: { machine: 64, chip: 56, sign: 40 }[detail] };
  const height = card.height + 30 * rows;
  for (const [i, a] of room.places.entries()) {
    expect((a.x + card.width) * room.zoom).toBeLessThanOrEqual(canvas.width);
    expect((a.y + height) * room.zoom).toBeLessThanOrEqual(canvas.height);
    const covered = room.places
      .slice(i + 1, i + 60)
      .filter((b) => Math.abs(a.x - b.x) < card.width && Math.abs(a.y - b.y) < height);
    expect(covered).toEqual([]);
  }
});

test('the words on a link stand in the middle of what is seen of it', () => {
  const card = (x: number, y: number, height: number) => ({
    position: { x, y },
    measured: { width: 200, height },
  });
  expect(middleOf(card(0, 0, 300), card(0, 400, 100))).toEqual({ x: 100, y: 350 });
});
