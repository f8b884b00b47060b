/** Faults, timers, lost managers and separate swarms in the Overview's layout. */
import { beforeAll, expect, test } from 'vitest';
import { InlineCluster } from '../../../host/inline/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { modelOf, type ClusterModel, type TimerFacts } from '../../../model/index.ts';
import { taskSettings } from '../../../model/host/settings.ts';
import { FAULT_LOOKS } from '../faults/fault-icons.ts';
import { selectScene } from '../swarm/model.ts';
import { interiorOf, planFor, TIMER_LINE } from './interior.ts';
import { islandsOf } from './island-words.ts';
import { arrange, type Rect } from './layout.ts';
import { linkMarks } from './link-marks.ts';
import { contentsOf, placesOf } from './picture.ts';
import { arrangeTop } from './top-row.ts';
import { outerFaults, withTroubles } from './troubles.ts';

const LAPTOP = { x: 16, y: 33, width: 1334, height: 276 };
const AREAS = [LAPTOP, { ...LAPTOP, width: 600 }, { x: 10, y: 66, width: 370, height: 90 }];

let base: InlineCluster;
beforeAll(() => {
  base = new InlineCluster({ seed: 1, nodes: 3, managers: 1 });
  base.runFor(10 * SECOND_US);
  const flags = "--replicas 3 -p 80:80 -e 'NODE={{ .Node.Hostname }}/{{.Task.Slot}}'";
  base.exec('node1', `docker service create -q --name web ${flags} nginx:1.28`);
});

/** The model after each line, derived step by step as on the page. */
function play(...lines: readonly (readonly [node: string, line: string])[]): ClusterModel {
  const cluster = base.clone();
  let model = modelOf(cluster.report());
  for (const [node, line] of lines) {
    expect(cluster.exec(node, line)).toMatchObject({ exitCode: 0 });
    cluster.runFor(SECOND_US);
    model = modelOf(cluster.report(), model);
  }
  return model;
}

function draw(model: ClusterModel, area: Rect = LAPTOP, timers: readonly TimerFacts[] = []) {
  const plain = selectScene({ model, clock: { now: 0, speed: 1, paused: true }, heartbeats: {} });
  const scene = withTroubles(plain, model.faults, timers);
  const outer = outerFaults(plain, model.faults);
  const grid = arrange(contentsOf(scene, outer.links.length > 0, false, area), area);
  const plan = planFor(scene.nodes, grid.boxes[0]!, true);
  const interiors = scene.nodes.map((node) => interiorOf(node, grid.boxes[0]!, plan));
  const places = placesOf(scene, model.network, { grid, clients: area }, interiors);
  return { ...scene, outer, interiors, places };
}

test('each kind of fault has an icon of its own', () => {
  const icons = Object.values(FAULT_LOOKS).map(([icon]) => icon);
  expect(new Set(icons).size).toBe(icons.length);
});

test('every active fault has a mark, however small the nodes are', () => {
  const faults = [
    'hang $(docker ps -q) on node1',
    'disk-full node1',
    'skew node1 -1h',
    'slow-disk node1 1s',
    'mtu node2 1200',
    'crash node3',
    'bandwidth node1 node2 1mbit',
    'duplicate node1 node2 10%',
    'reorder all 10%',
    'registry down',
  ];
  const model = play(['node1', faults.map((fault) => `chaos ${fault}`).join(' && ')]);
  expect(model.faults).toHaveLength(faults.length);
  for (const area of AREAS) {
    const { interiors, outer, places, nodes } = draw(model, area);
    const inside = interiors.flatMap(({ beside, badges, rim, tiles }) => [
      ...[...beside, ...badges].flatMap(({ mark }) => mark ?? []),
      ...tiles.flatMap(({ marks }) => marks?.faults.map(({ fault }) => fault) ?? []),
      ...rim,
    ]);
    const mends = (all: typeof model.faults) => all.map(({ mend }) => mend).sort();
    expect(mends([...inside, ...outer.listed])).toEqual(mends(model.faults));
    expect(new Set(linkMarks(outer.links, places).map(({ fault }) => fault)).size).toBe(3);
    expect(nodes.map(({ tiles }) => tiles[0]!.isHung)).toEqual([true, undefined, undefined]);
  }
});

test('a dead node has three timers below its tiles, and a narrow one only what fits', () => {
  const model = play(['node1', 'chaos crash node2']);
  const on = { type: 'node', id: 'node2', name: 'node2' } as const;
  const timers = (['balancer', 'suspicion', 'heartbeat'] as const).map((kind) => ({
    id: kind,
    kind,
    on,
  }));
  const rows = AREAS.map((area) => {
    const { timerRoom, tiles } = draw(model, area, timers).interiors[1]!;
    const [before] = draw(model, area).interiors[1]!.tiles;
    expect(tiles[0]).toMatchObject({ width: before!.width, height: before!.height });
    expect(timerRoom?.y ?? Infinity).toBeGreaterThanOrEqual(tiles[0]!.y + tiles[0]!.height);
    return (timerRoom?.height ?? 0) / TIMER_LINE;
  });
  expect([rows[0], rows[2]]).toEqual([3, 0]);
});

test('without a manager, the service, its port and the manager’s task are still drawn', () => {
  const model = play(['node2', 'chaos crash node1']);
  const { services, nodes } = draw(model);
  expect(model.records).toBeUndefined();
  expect(services).toMatchObject([{ name: 'web', running: 2, desired: 3, ports: [80] }]);
  expect(nodes.map(({ tiles }) => tiles.map(({ state }) => state).join())).toEqual([
    'lost',
    'running',
    'running',
  ]);
  expect(nodes.map(({ meshPorts }) => meshPorts.join())).toEqual(['', '80', '80']);
});

test('separate swarms are islands without a wall', () => {
  const init = 'docker swarm leave && docker swarm init --advertise-addr eth0';
  const model = play(['node2', 'chaos crash node1'], ['node3', init]);
  expect(
    islandsOf(model).map(({ members, headings }) => `${members.join()}: ${headings[0]}`),
  ).toEqual([
    'node1,node2: Swarm 1 · 0 of 1 manager: no quorum',
    'node3: Swarm 2 · 1 of 1 manager: quorum',
  ]);
  const { places, islands } = draw(model);
  expect(places.grid.islands).toHaveLength(2);
  expect(islands.map(({ side }) => side)).toEqual([0, 0]);
});

test('a task’s variables have their placeholders filled in', () => {
  const model = play();
  const settings = taskSettings(model, { topics: ['variables'], names: ['web'] });
  for (const { id, node, record } of model.services[0]!.tasks)
    expect(settings[id]).toMatchObject([{ text: `NODE=${node}/${record.Slot}` }]);
});

test('the clients keep their place when a service is updated or falls behind', () => {
  const { services } = draw(play());
  const contents = { services, hasClients: true, hasSlider: true, load: undefined, tools: 160 };
  const { clients } = arrangeTop(contents, LAPTOP.width);
  expect(clients.isBelow).toBe(false);
  const updated = services.map((one) => ({ ...one, update: 'updating' as const, hasWhy: true }));
  expect(arrangeTop({ ...contents, services: updated }, LAPTOP.width).clients).toEqual(clients);
  expect(arrangeTop({ ...contents, load: 'shown' }, LAPTOP.width).clients).toEqual(clients);
  expect(arrangeTop(contents, 370).clients).toMatchObject({ x: 0, width: 370, isBelow: true });
});
