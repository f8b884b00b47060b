import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { DEMOS, type Beat } from '../../../host/index.ts';
import type { SceneNode, Scene } from '../../../model/index.ts';
import { stillsOf, type Still } from '../../demos/gallery/stills.ts';
import { highlightOf } from './highlight.ts';
import { ScenePicture } from './ScenePicture.tsx';

/** The objects that the picture marks: each ring belongs to the last object that was opened before it. */
function marked(scene: Scene, view: Beat['view'], highlight: string): string[] {
  const svg = renderToStaticMarkup(createElement(ScenePicture, { scene, view, highlight }));
  return svg
    .split('data-object="')
    .slice(1)
    .filter((part) => /scene-ring|data-lit="true"/.test(part))
    .map((part) => part.slice(0, part.search(/[",]/)));
}

const node = (number: number): SceneNode => ({
  name: `node${number}`,
  power: 'on',
  role: number === 1 ? 'leader' : 'follower',
  follows: number === 1 ? undefined : 'node1',
  entry: number === 3 ? undefined : 'answered',
  writes: [],
  tasks: [],
});

const SCENE: Scene = {
  partitions: [[node(1), node(2), node(3)]],
  cuts: [],
  quorums: [{ reachable: 3, total: 3, hasQuorum: true }],
  acceptsWrites: true,
  isRegistryDown: false,
  service: { name: 'web', running: 1, desired: 1, pending: [] },
  requests: { port: 8088, answered: 1, failed: 0, seconds: [[1, 0]] },
};

test.each(['raft', 'overview'] as const)('wall:1 marks every wall in %s', (view) => {
  const scene = { ...SCENE, partitions: [[node(1)], [node(2)], [node(3)]] };
  expect(marked(scene, view, 'wall:1')).toEqual(['wall:1', 'wall:2']);
  expect(marked(scene, view, 'partition:node2')).toEqual(['partition:node2']);
});

test.each(['raft', 'overview'] as const)("link:NODE marks only NODE's cut links in %s", (view) => {
  const cuts = [
    ['node2', 'node1'],
    ['node3', 'node1'],
  ] as const;
  const marks = (link: string) => marked({ ...SCENE, cuts }, view, link);
  expect(marks('link:node2')).toEqual(['link:node2']);
  expect(marks('link:node3')).toEqual(['link:node3']);
  expect(marks('link:node1')).toEqual(['link:node2', 'link:node3']);
  expect(marked(SCENE, view, 'link:node1')).toEqual([]);
});

test("on a slow network, link:all marks the label and link:NODE marks NODE's links", () => {
  const scene = { ...SCENE, network: { kind: 'delay', us: 200_000 } as const };
  expect(marked(scene, 'raft', 'link:all')).toEqual(['link:all']);
  expect(marked(scene, 'raft', 'link:node3')).toEqual(['link:node3']);
});

test("port:NODE:PORT marks the chart and NODE's arrow, if the traffic goes to PORT", () => {
  const marks = (port: string) => marked(SCENE, 'overview', port);
  expect(marks('port:node1:8088')).toEqual(['port:node1:8088', 'port:requests']);
  expect(marks('port:node2:8088')).toEqual(['port:node2:8088', 'port:requests']);
  expect(marks('port:node3:8088')).toEqual(['port:requests']);
  expect(marks('port:node1:80')).toEqual([]);
});

test("load:NAME marks the tasks of that service, and no other's", () => {
  const tasks = ['web', 'db'].map((id) => ({ id, state: 'running' as const }));
  const loaded = tasks.map(({ id }) => [id, { name: id, owner: id, load: { cpus: 1, busy: 1 } }]);
  const load = { isShortOfCpu: true, tasks: Object.fromEntries(loaded), clients: undefined };
  const scene = { ...SCENE, partitions: [[{ ...node(1), tasks }]], load };
  expect(marked(scene, 'overview', 'load:db')).toEqual(['load:db']);
  expect(marked(scene, 'overview', 'task:running')).toEqual(['task:running', 'task:running']);
});

test('service:NAME never marks another service', () => {
  const large: Scene = { ...SCENE, partitions: [], racks: { dots: ['off'], down: 0 } };
  for (const scene of [SCENE, large]) {
    expect(marked(scene, 'overview', 'service:web')).toEqual(['service:web']);
    expect(marked(scene, 'overview', 'service:db')).toEqual([]);
  }
});

test.each([
  ['node:leader', 'node:node2'],
  ['port:leader:8088', 'port:node2:8088'],
  ['service:leader', 'service:leader'],
])('with node2 as the leader, %s means %s', (highlight, meant) => {
  expect(highlightOf({ highlight }, 'node2')).toBe(meant);
});

test('every beat of the built-in demos marks the object that it names', () => {
  const isMarked = ({ scene, view, highlight }: Still) => {
    const [kind, name] = highlight.split(':');
    const side = scene.partitions.find((nodes) => nodes.some((each) => each.name === name));
    const marks = marked(scene, view, highlight);
    if (kind === 'link') return marks.some((mark) => mark.startsWith('link:'));
    if (kind === 'entry' && !side?.find((each) => each.name === name)!.writes.some(Boolean))
      return false;
    return marks.includes(kind === 'partition' ? `partition:${side![0]!.name}` : highlight);
  };
  const unmarked = DEMOS.flatMap((demo) =>
    stillsOf(demo)
      .filter((still) => !isMarked(still))
      .map(({ text, highlight }) => `${demo.name}: ${highlight} in "${text}"`),
  );
  expect(unmarked).toEqual([]);
});
