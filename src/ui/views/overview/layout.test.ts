import { expect, test } from 'vitest';
import { RandomStream } from '../../../lib/base/index.ts';
import { textWidth } from '../../kit/measure-text.ts';
import { interiorOf, planFor } from './interior.ts';
import { arrange, type Rect, type Size } from './layout.ts';
import type { NodeModel } from '../swarm/model.ts';
import type { Route } from '../marks/ways.ts';
import { arcBetween, overLan } from './routes.ts';
import type { Tile } from '../swarm/tiles.ts';

const LAPTOP = { x: 16, y: 38, width: 953, height: 277 };
const PHONE = { x: 10, y: 70, width: 370, height: 480 };
const PLAIN = { hasMesh: true, hasFaultyLinks: false, networks: 0 };

const overlap = (a: Rect, b: Rect) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const contains = (outer: Rect, { x, y, width, height }: Rect) =>
  x >= outer.x &&
  y >= outer.y &&
  x + width <= outer.x + outer.width &&
  y + height <= outer.y + outer.height;
/** The rectangles that stick out, or that overlap an earlier one. */
const misplaced = (outer: Rect, all: readonly Rect[]) =>
  all.filter(
    (one, i) => !contains(outer, one) || all.slice(0, i).some((other) => overlap(one, other)),
  );
const crosses = (route: Route, box: Rect) =>
  route.slice(1).some(({ x, y }, i) => {
    const from = route[i]!;
    return overlap(box, {
      x: Math.min(x, from.x),
      y: Math.min(y, from.y),
      width: Math.abs(x - from.x),
      height: Math.abs(y - from.y),
    });
  });

const tileOf = (stem: string, slot: number, changes: Partial<Tile> = {}) =>
  ({
    id: `${stem}.${slot}`,
    kind: 'task',
    stem,
    slot: `.${slot}`,
    service: stem,
    image: 'nginx:1.25',
    state: 'running',
    disc: 'running',
    ...changes,
  }) as Tile;
const replicas = (stem: string, length: number) =>
  Array.from({ length }, (_, i) => tileOf(stem, i + 1));

function nodeWith(tiles: readonly Tile[], isDown = false): NodeModel {
  return {
    name: 'node1',
    rank: 'leader',
    role: 'leader',
    isOff: false,
    isCrashed: false,
    meshPorts: [80],
    hasWhy: isDown,
    swarm: 0,
    conditions: isDown ? [{ text: 'down', tone: 'broken' }] : [],
    labels: [],
    ports: [],
    images: 1,
    networks: [],
    tiles,
  };
}
const alone = (node: NodeModel, size: Size, volumes?: 0 | 'unknown') =>
  interiorOf(node, size, planFor([node], size, true), volumes);
const boxOf = (count: number, area = LAPTOP) =>
  arrange({ ...PLAIN, islands: [count] }, area).boxes[0]!;

test.each([
  [2, 1, LAPTOP, 'large', 'large'],
  [3, 1, LAPTOP, 'large', 'wide'],
  [7, 5, LAPTOP, 'box', 'row'],
  [7, 5, { ...LAPTOP, height: 200 }, 'box', 'row'],
  [7, 5, { ...LAPTOP, width: 650 }, 'box', 'row'],
  [7, 2, PHONE, 'box', 'row'],
  [25, 2, LAPTOP, 'chip', 'dot'],
  [25, 2, PHONE, 'chip', 'dot'],
  [500, 0, LAPTOP, 'dot', 'dot'],
] as const)(
  '%i nodes with %i tasks each get the detail that fits',
  (count, tasks, area, detail, tileDetail) => {
    const interior = alone(nodeWith(replicas('web', tasks)), boxOf(count, area));
    expect(interior.detail).toBe(detail);
    expect(interior.tiles.map((tile) => tile.detail)).toEqual(Array(tasks).fill(tileDetail));
  },
);

test('zooming in on a chip brings back the names of its tasks', () => {
  const { width, height } = boxOf(25);
  const { tiles } = alone(nodeWith(replicas('web', 2)), {
    width: width * 2.4,
    height: height * 2.4,
  });
  expect(tiles.map(({ label }) => label)).toEqual(['web.1', 'web.2']);
});

test('a crowded node counts its tasks, and keeps versions and failures apart', () => {
  const odd = [
    tileOf('web', 41, { image: 'nginx:1.29' }),
    tileOf('web', 42, { disc: 'failed', state: 'failed' }),
  ];
  const { tiles } = alone(nodeWith([...replicas('web', 40), ...odd]), boxOf(5));
  expect(tiles.map(({ label, image, state }) => `${label} ${image ?? state}`)).toEqual([
    'web ×40 nginx:1.25',
    'web.41 nginx:1.29',
    'web.42 failed',
  ]);
});

const sizesOf = (nodes: readonly NodeModel[], size: Size, plan = planFor(nodes, size, true)) => [
  ...new Set(
    nodes.flatMap((node) =>
      interiorOf(node, size, plan).tiles.map((one) => `${one.detail} ${one.width}x${one.height}`),
    ),
  ),
];

test('all nodes use one size of tile, which neither an update nor an alert changes', () => {
  for (const count of [3, 5, 7])
    for (let most = 1; most <= 8; most++) {
      const size = boxOf(count, { ...LAPTOP, width: 1334 });
      const quiet = nodeWith(replicas('db', 1));
      const nodes = [nodeWith(replicas('web', most)), quiet];
      const plan = planFor(nodes, size, true);
      const before = sizesOf(nodes, size);
      expect(before).toHaveLength(1);
      const added = tileOf('web', 1, { id: 'new', image: 'nginx:1.29-alpine-slim' });
      for (const tiles of [[...replicas('web', most), added], replicas('web', most - 1)]) {
        const during = [nodeWith(tiles), quiet];
        expect(sizesOf(during, size, planFor(during, size, true, plan))).toEqual(before);
      }
      if (count < 7)
        expect(sizesOf([nodeWith(replicas('web', most), true), quiet], size)).toEqual(before);
    }
});

test('a narrow tile keeps the name of its image, or shows none', () => {
  const node = nodeWith(
    replicas('db', 5).map((tile) => ({ ...tile, image: 'postgres:16-alpine' })),
  );
  const images = Array.from(
    { length: 40 },
    (_, i) => alone(node, { width: 90 + 4 * i, height: 170 }).tiles[0]!.image,
  );
  expect([...new Set(images)]).toEqual([
    undefined,
    'postgres',
    'postgres:16',
    'postgres:16-alpine',
  ]);
});

function randomSwarm(seed: number) {
  const random = new RandomStream(seed, 'swarm');
  const sides = random.between(1, 4);
  const islands = Array.from({ length: sides }, () =>
    random.between(1, random.pick([2, 2, 3, 10])),
  );
  const services = Array.from(
    { length: random.between(1, 15) },
    (_, i) => random.pick(['db', 'worker', 'storefront-payments-gateway']) + i,
  );
  const area = seed % 5 === 0 ? PHONE : { ...LAPTOP, height: random.between(110, 300) };
  const grid = arrange(
    { islands, hasMesh: random.chance(2, 3), hasFaultyLinks: random.chance(1, 4), networks: 0 },
    area,
  );
  const nodes = grid.boxes.map(() =>
    nodeWith(
      services.flatMap((name) => replicas(name, random.pick([0, 0, 0, 1, 1, 6]))),
      random.chance(1, 4),
    ),
  );
  return { islands, area, grid, nodes };
}

test('in random partitioned swarms, nothing overlaps, sticks out or is left out', () => {
  for (let seed = 1; seed <= 200; seed++) {
    const { islands, area, grid, nodes } = randomSwarm(seed);
    const { boxes, mesh, walls } = grid;
    const first = boxes[0]!;
    const last = boxes.at(-1)!;
    const homes = islands.flatMap((count, i) => Array<Rect>(count).fill(grid.islands[i] ?? area));
    const plan = planFor(nodes, first, true);
    const interiors = nodes.map((node) => interiorOf(node, first, plan));
    const wires =
      islands.length > 1 || first === last
        ? []
        : [overLan(grid, first, last), arcBetween(grid, first, last)];
    const problems = [
      ...misplaced(area, [mesh, ...grid.islands, ...walls]),
      ...misplaced(area, [mesh, ...boxes]),
      ...boxes.filter((box, i) => !contains(homes[i]!, box)),
      ...wires.filter((wire) => boxes.some((box) => crosses(wire, box))),
      ...interiors.flatMap(({ tiles }) => misplaced({ ...first, x: 0, y: 0 }, tiles)),
      ...interiors.flatMap(({ tiles }) =>
        tiles.filter(({ label, width }) => textWidth(label) > width),
      ),
      ...interiors.filter(
        ({ detail, tiles }, i) =>
          detail !== 'dot' &&
          new Set(tiles.flatMap((one) => one.tiles)).size !== nodes[i]!.tiles.length,
      ),
    ];
    expect(problems, `seed ${seed}`).toEqual([]);
  }
});

test('a node whose volumes can’t be read doesn’t look like one without any', () => {
  const badges = (volumes: 0 | 'unknown') =>
    alone(nodeWith([]), { width: 600, height: 400 }, volumes).badges.map(({ text }) => text);
  expect(badges('unknown')).toContain('volumes unknown');
  expect(badges(0).join()).not.toContain('volume');
});
