import { beforeAll, expect, test } from 'vitest';
import { InlineCluster } from '../../../host/inline/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import { commandFacts, modelOf } from '../../../model/index.ts';
import { updateMark } from '../traffic/marks.ts';
import { listedText, strayText } from './count-words.ts';
import { interiorOf, planFor } from './interior.ts';
import { islandsOf, storeIslandsOf } from './island-words.ts';
import { arrange, centerOf } from './layout.ts';
import { placedFaultText } from '../words/fault-words.ts';
import { outerFaults } from './troubles.ts';
import { selectScene } from '../swarm/model.ts';
import { contentsOf, placesOf } from './picture.ts';
import { subjectOf } from '../swarm/subject.ts';
import { waysOf } from './trips.ts';

const AREA = { x: 0, y: 0, width: 1330, height: 300 };

let base: InlineCluster;
beforeAll(() => {
  base = new InlineCluster({ seed: 1, nodes: 5, managers: 3 });
  base.runFor(20 * SECOND_US);
  base.exec('node1', 'docker service create -q --name web --replicas 5 -p 80:80 nginx:1.28');
});

function after(line: string, seconds: number) {
  const cluster = base.clone();
  expect(cluster.exec('node1', line)).toMatchObject({ exitCode: 0 });
  cluster.runFor(seconds * SECOND_US);
  return cluster;
}

function draw(cluster: InlineCluster, report = cluster.report()) {
  const model = modelOf(report);
  const scene = selectScene({
    model,
    clock: { now: cluster.now, speed: 1, paused: true },
    heartbeats: {},
  });
  const conditions = scene.nodes.map((node) => node.conditions.map(({ text }) => text).join(', '));
  return { ...scene, model, conditions, tiles: scene.nodes.flatMap(({ tiles }) => tiles) };
}

test(
  'a frozen node’s tasks and containers are frozen, also once they are replaced',
  { tags: ['slow'] },
  () => {
    const cluster = after('ssh node4 docker run -d nginx:1.28 && chaos freeze node4', 1);
    const looks = () =>
      draw(cluster).nodes[3]!.tiles.map(({ disc, state, mark }) => [disc, state, mark].join());
    expect(looks()).toEqual(['pending,frozen,', 'pending,frozen,']);
    cluster.runFor(40 * SECOND_US);
    expect(looks()).toEqual(['pending,frozen,stale', 'pending,frozen,']);
    expect(draw(cluster).services.map(strayText)).toEqual(['1 more is frozen']);
  },
);

test('a partition is two islands, and the tasks on the cut-off one run on', () => {
  const scene = draw(after('chaos partition node1,node4', 90));
  const { model, nodes, services, tiles } = scene;
  expect(
    islandsOf(model).map(({ members, headings, notes }) => [members.join(), headings[0], notes[0]]),
  ).toEqual([
    [
      'node1,node4',
      '1 of 3 managers: no quorum',
      'Tasks keep running, but this side accepts no changes.',
    ],
    [
      'node2,node3,node5',
      '2 of 3 managers: quorum',
      'This side believes that node1 and node4 are down.',
    ],
  ]);
  expect(storeIslandsOf(model).map(({ headings }) => headings[0])).toEqual([
    '2 of 5 nodes: a minority',
    '3 of 5 nodes: a majority',
  ]);
  expect(nodes.map(({ hasWhy }) => hasWhy)).toEqual([true, true, false, false, false]);
  expect(tiles.flatMap(({ longState }) => longState ?? [])).toEqual([
    'running, already replaced',
    'running, already replaced',
    'running, the replacement',
    'running, the replacement',
  ]);
  expect(services).toMatchObject([{ running: 5, stale: 2 }]);
  expect(strayText(services[0]!)).toBe('2 more still running');
  expect(listedText(services[0]!)).toContain('docker service ls shows 7/5');
  expect(outerFaults(scene, model.faults)).toEqual({
    links: [],
    listed: [],
    walls: [model.faults],
  });

  const grid = arrange(contentsOf(scene, false, true, AREA), AREA);
  const places = placesOf(
    scene,
    model.network,
    { grid, clients: { ...AREA, height: 0 } },
    nodes.map((node) => interiorOf(node, grid.boxes[0]!, planFor(nodes, grid.boxes[0]!, true))),
  );
  const endOf = (node: string, container?: string) =>
    waysOf(places, true)
      .route({
        id: '1',
        sentAt: 0,
        entry: 'node1',
        place: { key: '', node, ...(container ? { name: container } : { cutFrom: 'node1' }) },
      })!
      .at(-1)!;
  expect(grid.walls).toHaveLength(1);
  expect(endOf('node5').x).toBeCloseTo(centerOf(grid.walls[0]!).x);
  const target = places.tile('node4', tiles[1]!.name)!;
  expect(endOf('node4', tiles[1]!.name)).toEqual({ x: centerOf(target).x, y: target.y });
});

test('partial and one-way cuts are links, not islands', () => {
  const scene = draw(after('chaos cut node1 node3 && chaos cut node5 to node4', 60));
  const { model, nodes } = scene;
  expect(islandsOf(model)).toHaveLength(1);
  expect(outerFaults(scene, model.faults).links.map(placedFaultText)).toEqual([
    'node1 – node3: cut',
    'node5 → node4: cut one way',
  ]);
  expect(nodes[2]!.tiles).toMatchObject([{ disc: 'running', state: 'still running' }]);
});

test('nodes without power have lost their tasks, and the last manager its quorum', () => {
  const { conditions, nodes } = draw(after('chaos crash node2 && chaos crash node3', 1));
  expect(conditions.join('|')).toMatch(
    /^no quorum, steps down in \d+ s\|powered off\|powered off\|\|$/,
  );
  expect(nodes[1]!.tiles).toMatchObject([{ state: 'lost', disc: 'failed' }]);
});

test(
  'at each moment of an update, only the tasks of the earlier version are old',
  { tags: ['slow'] },
  () => {
    const flags = '--image nginx:1.29 --health-cmd true --health-interval 1s --env-add A=1';
    const cluster = after(`docker service update -d ${flags} web`, 0);
    const versions = new Set<string>();
    const states = new Set<string>();
    for (let i = 0; i < 60; i++) {
      cluster.runFor(SECOND_US / 4);
      // A rewind restores a clone.
      for (const { image, isOld, state } of draw(i === 59 ? cluster.clone() : cluster).tiles) {
        versions.add(`${image} ${isOld}`);
        states.add(state);
      }
    }
    expect([...versions].sort()).toEqual(['nginx:1.28 true', 'nginx:1.29 false']);
    expect([...states]).toEqual(expect.arrayContaining(['stopping', 'starting', 'running']));
  },
);

test('a rollback leaves its failed task in the picture, and a mark on the strip', () => {
  const cluster = after(
    `docker service update -d --update-failure-action rollback --args "sh -c 'exit 1'" web`,
    60,
  );
  const { model, services, tiles } = draw(cluster);
  expect(services).toMatchObject([{ update: 'rollback_completed', running: 5, hasWhy: true }]);
  expect(tiles.find(({ mark }) => mark === 'past')).toMatchObject({
    state: 'failed',
    why: { type: 'task' },
  });
  const mark = updateMark({ model, xray: cluster.takeXray() }, 80)!;
  expect(mark.text).toMatch(/^web\.\d failed: rollback$/);
  expect(mark.second).toBeGreaterThan(base.now / SECOND_US);
});

test(
  'a task that keeps failing, and one that is pending, offer an explanation',
  { tags: ['slow'] },
  () => {
    const create = 'docker service create -d --restart-delay 1m --name';
    const { services, tiles } = draw(
      after(`${create} a nginx:1.28 false && ${create} b --constraint node.id==x nginx:1.28`, 9),
    );
    expect(tiles.filter(({ why }) => why)).toMatchObject([{ name: 'a.1', state: 'replacing' }]);
    expect(services[2]!.pending).toMatchObject([{ why: { type: 'task' } }]);
  },
);

test.each([
  ['alpine', 'ready'],
  ['--health-cmd false --health-interval 1s nginx:1.28', 'replacing'],
])('a service whose tasks exit with code 0 offers Why?: %s', { tags: ['slow'] }, (rest, state) => {
  const { services, tiles } = draw(
    after(`docker service create -d --restart-delay 1m --name a ${rest}`, 15),
  );
  expect(services[1]!.hasWhy).toBe(true);
  expect(tiles.filter(({ why }) => why)).toMatchObject([{ name: 'a.1', state }]);
});

test('the port of an exited container is not drawn, although a real engine still lists it', () => {
  const cluster = after('docker run -d -p 8080:80 nginx:1.28', 1);
  expect(draw(cluster).nodes[0]!.ports).toEqual([8080]);
  const report = structuredClone(cluster.report());
  Object.assign(
    report.screens.node1!.containers.find(({ Ports }) =>
      Ports.some(({ PublicPort }) => PublicPort),
    )!,
    {
      State: 'exited',
      Status: 'Exited (255) 1 second ago',
    },
  );
  expect(draw(cluster, report).nodes[0]!.ports).toEqual([]);
});

test('a node has left the swarm only if its record is down, not while it joins', () => {
  const cluster = after('ssh node5 docker swarm leave', 0);
  expect(draw(cluster).conditions[4]).toBe('');
  cluster.runFor(30 * SECOND_US);
  expect(draw(cluster).conditions[4]).toBe('left the swarm');
});

test('malformed records throw on every call instead of leaving the last scene', () => {
  const { model } = draw(base);
  const swarms = [{ records: { networks: [{ ID: 'no-spec' }] } }];
  const state = { model: { ...model, swarms }, clock: { now: 0 }, heartbeats: {} } as never;
  expect(() => selectScene(state)).toThrow(TypeError);
  expect(() => selectScene(state)).toThrow(TypeError);
});

test('only the one object that a command changed is its subject', () => {
  const cluster = base.clone();
  const terminal = cluster.openTerminal('node1');
  cluster.runFor(SECOND_US);
  const subjectAfter = (line: string) => {
    cluster.type(terminal, `${line}\r`);
    cluster.runFor(3 * SECOND_US);
    return subjectOf(commandFacts(cluster.commands().at(-1)!), draw(cluster).model);
  };
  expect(subjectAfter('docker service create -d --name db nginx:1.28')).toBe('service:db');
  expect(subjectAfter('docker service create -d --name web nginx:1.28')).toBeUndefined();
  expect(subjectAfter('echo web=4 | xargs docker service scale -d')).toBe('service:web');
  expect(subjectAfter('docker node update --label-add a=b node4')).toBe('node:node4');
  expect(subjectAfter('docker service scale -d web=3 db=2')).toBeUndefined();
});
