import { expect, test } from 'vitest';
import { NO_DETAILS, contentsOf, type HostModel } from '../../../model/host/index.ts';
import {
  container,
  engine,
  image,
  model,
  network,
  service,
} from '../../../testing/host-fixtures.ts';
import { randomProject } from '../../../testing/random-project.ts';
import { sample } from '../../../testing/sample.ts';
import { layOut, type Layout } from './layout.ts';
import { edgesOf, segmentsOf } from './router.ts';
import type { Box, Size } from './sizes.ts';
import { isFrame, wiresOf } from './wires.ts';

/** The scene in a window of 1366x657, with the guide, the story and the terminal. */
const LAPTOP = { width: 945, height: 313 };
/** Also beside a focus panel, and on a phone without and with the panel. */
const SIZES = [
  LAPTOP,
  { width: 625, height: 300 },
  { width: 370, height: 550 },
  { width: 370, height: 320 },
];

const place = (host: HostModel, size: Size = LAPTOP) =>
  layOut({ model: host, requests: [], highlight: [] }, size);
const on = (...names: string[]) => ({
  NetworkSettings: { Networks: Object.fromEntries(names.map((name) => [name, {}])) },
});
const many = (count: number, more: (i: number) => object = () => ({})) =>
  Array.from({ length: count }, (_, i) => container(`app-${i}`, more(i)));

const meets = (a: Box, b: Box, margin = 0) =>
  a.x < b.x + b.width + margin &&
  b.x < a.x + a.width + margin &&
  a.y < b.y + b.height + margin &&
  b.y < a.y + a.height + margin;
const holds = (a: Box, b: Box) =>
  a.x <= b.x && a.y <= b.y && b.x + b.width <= a.x + a.width && b.y + b.height <= a.y + a.height;

/** A card's networks as a reader finds them: the regions around it, and the lines on which its stem has a dot. */
function readNetworks({ boxes }: Layout, card: string): string[] {
  const box = boxes.get(card)!;
  const stem = boxes.get(`stem:${card}`);
  const dots = [...boxes].filter(
    ([key, dot]) => key.startsWith('dot:') && stem && meets(stem, box, 1) && holds(stem, dot),
  );
  return [...boxes]
    .flatMap(([key, shape]) => {
      const [, kind, label = '', name = ''] = /^(region|line):(network:(\S+).*)/.exec(key) ?? [];
      if (!kind || !meets(shape, boxes.get(label)!, 1)) return [];
      const isMember =
        kind === 'region' ? holds(shape, box) : dots.some(([, dot]) => holds(shape, dot));
      return isMember ? name : [];
    })
    .sort();
}

function problemsOf(layout: Layout, size: Size): string[] {
  const { boxes, faces } = layout;
  const objects = [...boxes].filter(([key]) => !isFrame(key) && !key.startsWith('dot:'));
  const borders = [...boxes]
    .filter(([key]) => isFrame(key))
    .flatMap(([key, box]) => edgesOf(box).map((edge) => [key, edge] as const));
  const wires = wiresOf(layout, []);
  const problems: string[] = [];
  for (const [key, box] of boxes)
    if (!holds({ x: 0, y: 0, ...size }, box)) problems.push(`${key} is clipped`);
  objects.forEach(([key, box], i) => {
    for (const [other, its] of [...objects.slice(0, i), ...borders])
      if (other !== 'host' && meets(box, its)) problems.push(`${key} is on ${other}`);
  });
  for (const { from, to, points } of wires)
    for (const part of segmentsOf(points)) {
      const parallel = borders.filter(([, edge]) => (edge.width === 0) === (part.width === 0));
      for (const [key, box] of [...objects, ...parallel])
        if (meets(part, box, key === from || key === to ? 0 : 3))
          problems.push(`the wire from ${from} touches ${key}`);
    }
  const isWired = (from: string, to: string) =>
    wires.some((wire) => wire.from === from && wire.to === to);
  for (const { key, members } of layout.model.ports)
    if (!isWired(key, members[0]!) && !meets(boxes.get(key)!, boxes.get(members[0]!)!, 1))
      problems.push(`${key} leads nowhere`);
  for (const card of layout.model.containers) {
    const listed = faces.get(card.key)!.notes.join(' ').split(/,? /);
    for (const { name, networks, needs } of card.pile ?? [card]) {
      if (readNetworks(layout, card.key).join() !== networks.toSorted().join())
        problems.push(`${name} seems to be on other networks`);
      for (const need of needs)
        if (!isWired(card.key, need.on) && !listed.includes(need.service))
          problems.push(`${name} doesn't show that it needs ${need.service}`);
    }
  }
  return problems;
}

const countOf = (layout: Layout) =>
  layout.model.containers.flatMap((card) => card.pile ?? card).length;

function projectOf(seed: number) {
  const project = randomProject(seed);
  const containers = project.map(({ name, networks, needs, port, hasVolume, fails }) =>
    service(name, needs.join(), {
      ...on(...networks.map((each) => `shop_${each}`)),
      ...(fails && { State: 'exited', Status: 'Exited (1)' }),
      Ports: port ? [{ PublicPort: port, Type: 'tcp' }] : [],
      Mounts: hasVolume ? [{ Type: 'volume', Name: `shop_${name}` }] : [],
    }),
  );
  const names = new Set(project.flatMap(({ networks }) => networks));
  return { containers, networks: [...names].map((name) => network(`shop_${name}`)) };
}

const SEEDS = Array.from({ length: 600 }, (_, seed) => seed);

test.each(sample(SEEDS, 7))('the project of seed %i can be read on a laptop', (seed) => {
  const project = projectOf(seed);
  const layout = place(model(project));
  expect(problemsOf(layout, LAPTOP)).toEqual([]);
  expect(layout.model.containers).toHaveLength(project.containers.length);
});

/** The pane beside the editor, in a lab. */
const PANE = { width: 357, height: 366 };

test.each(sample(SEEDS.slice(0, 150), 7))(
  'the project of seed %i can be read beside the editor',
  (seed) => {
    const project = projectOf(seed);
    const layout = place(model(project), PANE);
    expect(problemsOf(layout, { ...PANE, height: layout.height })).toEqual([]);
    if (project.containers.length < 8)
      expect(layout.model.containers).toHaveLength(project.containers.length);
  },
);

test('a narrow host stacks three tiers, with their names and states', () => {
  const containers = [
    service('db', '', on('back')),
    service('api', 'db', on('front', 'back')),
    service('proxy', 'api', { ...on('front'), Ports: [{ PublicPort: 80, Type: 'tcp' }] }),
  ];
  const layout = place(model({ containers, networks: ['back', 'front'].map(network) }), PANE);
  const [db, api, proxy] = containers.map(({ Id }) => layout.boxes.get(`container:${Id}`)!);
  expect(problemsOf(layout, PANE)).toEqual([]);
  expect(layout.hasArrows && proxy!.y < api!.y && api!.y < db!.y && db!.x === proxy!.x).toBe(true);
  expect([...layout.faces.values()].map(({ title, state }) => `${title} ${state}`).sort()).toEqual([
    'api running',
    'db running',
    'proxy running',
  ]);
});

test('three tiers are large cards in overlapping regions, from left to right', () => {
  const containers = [
    service('db', '', on('back')),
    service('api', 'db', on('front', 'back')),
    service('proxy', 'api', on('front')),
  ];
  const { boxes, hasArrows } = place(
    model({ containers, networks: ['back', 'front'].map(network) }),
  );
  const [db, api, proxy] = containers.map(({ Id }) => boxes.get(`container:${Id}`)!);
  expect(meets(boxes.get('region:network:front')!, boxes.get('region:network:back')!)).toBe(true);
  expect(hasArrows && proxy!.x < api!.x && api!.x < db!.x).toBe(true);
  expect(api!.height).toBeGreaterThan(100);
});

test('a crowded host keeps its networks, its containers and a pushed image', () => {
  const project = projectOf(21);
  const host = model({
    containers: [...project.containers, ...many(23, () => on('bridge'))],
    networks: [...project.networks, network('bridge')],
    images: Array.from({ length: 30 }, (_, i) => image(`image-${i}`)),
  });
  const layout = place({
    ...host,
    transfer: {
      kind: 'push',
      image: 'image:image-3',
      registry: 'Docker Hub',
      container: undefined,
    },
  });
  expect(problemsOf(layout, LAPTOP)).toEqual([]);
  expect([countOf(layout), layout.counts]).toEqual([30, ['29 more images']]);
  expect(wiresOf(layout, []).at(-1)).toMatchObject({ from: 'image:image-3', to: 'registry' });
});

test.each(SIZES)('many containers are grouped and counted in $width x $height', (size) => {
  const exited = { State: 'exited', Status: 'Exited (0)' };
  for (const containers of [
    many(30),
    many(12, (i) => ({ Ports: [{ PublicPort: 9000 + i, Type: 'tcp' }] })),
    many(260, (i) => (i > 0 ? exited : {})),
  ]) {
    const layout = place(model({ containers }), size);
    expect(problemsOf(layout, size)).toEqual([]);
    expect(countOf(layout)).toBe(containers.length);
  }
});

test.each(SIZES)('a scene scrolls rather than drop a network in $width x $height', (size) => {
  const networks = Array.from({ length: 30 }, (_, i) => network(`net-${i}`));
  for (const objects of [
    projectOf(59),
    { containers: many(30, (i) => on(`net-${i}`)), networks },
  ]) {
    const layout = place(model(objects), size);
    expect(problemsOf(layout, { ...size, height: layout.height })).toEqual([]);
    expect(countOf(layout)).toBe(objects.containers.length);
  }
});

test('the wire of a second port passes the first container at a distance', () => {
  const containers = many(2, (i) => ({
    ...on('bridge'),
    Ports: [{ PublicPort: 8080 + i, Type: 'tcp' }],
  }));
  const layout = place(model({ containers, networks: [network('bridge')] }));
  expect([layout.wall, ...problemsOf(layout, LAPTOP)]).toEqual(['left']);
});

test('a container whose image was removed is still drawn', () => {
  expect(
    place(model({ images: [], containers: [container('web')] })).boxes.has('container:id-web'),
  ).toBe(true);
});

test('a shared layer is drawn once, below all of its images', () => {
  const layers = { one: ['base', 'pip', 'a'], base: ['base'], two: ['base', 'pip', 'b'] };
  const images = Object.keys(layers).map((name) => image(name));
  const { stacks, boxes } = place(contentsOf(engine({ images }), { ...NO_DETAILS, layers }));
  const drawn = [...stacks!.values()]
    .flatMap((stack) => stack.layers)
    .filter(({ width }) => width > 0);
  expect(drawn.map(({ isShared }) => isShared)).toEqual([true, true, false, false]);
  const last = boxes.get('image:two')!;
  expect(boxes.get('image:base')!.x + drawn[0]!.width).toBe(last.x + last.width);
});
