import { expect, test } from 'vitest';
import type { Tile } from '../swarm/tiles.ts';
import { loadTiles } from './load-tiles.ts';

const tilesOf = (count: number) =>
  Array.from(
    { length: count },
    (_, i) => ({ stem: 'shop', slot: `.${i + 1}`, state: 'running', disc: 'running' }) as Tile,
  );

test.each([
  [296, 120, 3],
  [456, 200, 10],
  [104, 140, 3],
])('a node of %i by %i has room for the queues of %i tasks', (width, height, most) => {
  for (let count = 1; count <= most; count++) {
    const cells = loadTiles(tilesOf(count), { x: 0, y: 0, width, height })!.map((tile) => ({
      left: tile.x,
      right: tile.x + tile.width,
      top: tile.y - tile.gauge.queueHeight,
      bottom: tile.y + tile.height,
    }));
    for (const a of cells) {
      expect(a.top >= 0 && a.right <= width && a.bottom <= height).toBe(true);
      const touched = cells.filter(
        (b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom,
      );
      expect(touched).toEqual([a]);
    }
  }
  expect(loadTiles(tilesOf(50), { x: 0, y: 0, width, height })).toBeUndefined();
});
