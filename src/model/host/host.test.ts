import { expect, test } from 'vitest';
import {
  container,
  engine,
  image,
  model,
  network,
  service,
  type Objects,
} from '../../testing/host-fixtures.ts';
import type { DockerCall, NodeFacts } from '../index.ts';
import { NO_DETAILS, contentsOf, requestOf, withChanges } from './index.ts';
import { eventsIn } from './changes.ts';

type Flow = Parameters<typeof requestOf>[0];

const node = (objects: Objects) => ({ name: 'node1', engine: engine(objects) }) as NodeFacts;

test.each([
  ['running', 'Up 2 seconds (health: starting)', 'waiting', { kind: 'starting' }],
  ['running', 'Up 2 seconds (unhealthy)', 'broken', { kind: 'unhealthy' }],
  ['paused', 'Up 2 seconds (Paused)', 'waiting', { kind: 'paused' }],
  ['exited', 'Exited (137) 1 second ago', 'stopped', { kind: 'exited', code: 137 }],
  ['exited', 'Exited (1) 1 second ago', 'broken', { kind: 'exited', code: 1 }],
])('a %s container with the status "%s" is %s', (State, Status, tone, state) => {
  expect(model({ containers: [container('c', { State, Status })] }).containers[0]).toMatchObject({
    tone,
    state,
  });
});

test('layers are shared only up to the first one that differs', () => {
  const layers = { nginx: ['base', 'a', 'top'], app: ['base', 'b', 'top'] };
  const images = [image('nginx'), image('app')];
  const [nginx] = contentsOf(engine({ images }), { ...NO_DETAILS, layers }).images;
  expect(nginx!.shared).toBe(1);
});

test('intermediate images and unused built-in networks are left out', () => {
  const images = [
    image('step', { RepoTags: ['<none>:<none>'] }),
    image('app', { ParentId: 'step' }),
  ];
  const networks = ['bridge', 'host', 'front'].map(network);
  const host = contentsOf(engine({ images, networks }), NO_DETAILS);
  expect(host.images.map(({ name }) => name)).toEqual(['app:latest']);
  expect(host.networks.map(({ name }) => name)).toEqual(['front']);
});

const changed = (before: Objects, now: Objects, actions: string[] = [], isBuild = false) => {
  const events = actions.map((action) => ({ key: 'container:id-a', action, attributes: {} }));
  return withChanges(model(before), model(now), { ...NO_DETAILS, events }, isBuild);
};

test('pulls, pushes and builds are told apart', () => {
  const digests = { RepoDigests: ['localhost:5000/app@sha256:1'] };
  const none = { images: [] };
  const local = { images: [image('app')] };
  const remote = { images: [image('app', digests)] };
  const registry = 'localhost:5000';
  expect(changed(none, remote).transfer).toMatchObject({ kind: 'pull', registry });
  expect(changed(local, remote).transfer).toMatchObject({ kind: 'push', registry });
  expect(changed(none, remote, [], true)).toMatchObject({
    images: [{ effect: { kind: 'built' } }],
    transfer: undefined,
  });
});

test('an image that was pulled beside a build isn’t called built', () => {
  const images = ['db', 'app'].map((name) => image(name, { RepoDigests: [`${name}@sha256:1`] }));
  const events = [{ key: 'image:db:latest', action: 'pull', attributes: {} }];
  const host = withChanges(
    model({ images: [] }),
    model({ images }),
    { ...NO_DETAILS, events },
    true,
  );
  expect(host.images.map(({ name, effect }) => `${name} ${effect?.kind}`).sort()).toEqual([
    'app:latest built',
    'db:latest pulled',
  ]);
});

const EXITED = { State: 'exited', Status: 'Exited (137)' };

test.each([
  ['stopped', { ...EXITED, Status: 'Exited (0)' }, ['kill', 'die', 'stop']],
  ['killed-on-stop', EXITED, ['kill', 'die', 'stop']],
  ['killed', EXITED, ['kill', 'die']],
  ['ended', EXITED, ['die']],
  ['restarted', {}, ['kill', 'die', 'stop', 'start', 'restart']],
  ['paused', { State: 'paused' }, []],
  ['renamed a', { Names: ['/b'] }, []],
  ['connected front', { NetworkSettings: { Networks: { front: {} } } }, []],
  ['exec ls /', {}, ['exec_start: ls /']],
])('a running container is marked "%s"', (text, after, actions) => {
  const { containers } = changed(
    { containers: [container('a')] },
    { containers: [container('a', after)] },
    actions,
  );
  expect(containers.map(({ effect }) => `${effect?.kind} ${effect?.value}`.trim())).toEqual([text]);
});

test('a removed container keeps its place', () => {
  const { containers } = changed(
    { containers: [container('a'), container('b')] },
    { containers: [container('b')] },
  );
  expect(containers.map(({ name, effect }) => [name, effect?.kind])).toEqual([
    ['a', 'removed'],
    ['b', undefined],
  ]);
});

test('health checks are not shown as execs', () => {
  const lines = ['/bin/sh -c true', 'ls /']
    .map((command) =>
      JSON.stringify({ Type: 'container', Action: `exec_start: ${command}`, Actor: { ID: 'a' } }),
    )
    .join('\n');
  const call = { command: 'container exec', args: ['a', 'ls', '/'] } as unknown as DockerCall;
  expect(eventsIn(lines, [call], []).map(({ action }) => action)).toEqual(['exec_start: ls /']);
});

test('only the newest container of a task is drawn, with its version', () => {
  const task = (id: string, more: object) =>
    container(`web.1.${id.repeat(25)}`, { Labels: { 'com.docker.swarm.task.id': id }, ...more });
  const containers = [task('b', { Created: 2, Image: 'nginx:1.27@sha256:1' }), task('a', EXITED)];
  expect(model({ containers }).containers).toMatchObject([
    { kind: 'task', name: 'web.1', image: 'nginx:1.27' },
  ]);
});

test.each([
  ['a closed port of the host', [], { deadEnd: '81', to: undefined, outcome: 'refused' }],
  [
    'a closed port behind docker-proxy',
    [{ step: 'published-port', by: 'docker-proxy', port: 81 }],
    { publishedPort: 81, to: 'container:id-web', outcome: 'reset' },
  ],
])('a request fails at %s', (_, between, expected) => {
  const connect = { step: 'connect', in: 'node1', to: '127.0.0.1', port: 81 };
  const hops = [connect, ...between, { step: 'refused' }].map((hop) => ({ ...hop, node: 'node1' }));
  const flow = { hops, outcome: between.length > 0 ? 'answered' : 'refused' } as unknown as Flow;
  const containers = [container('web', { Ports: [{ PublicPort: 81 }] })];
  expect(requestOf(flow, node({ containers }), [])).toMatchObject(expected);
});

test('a service says what it is waiting for, unless no command is going to start it', () => {
  const containers = [
    service('db', '', { Status: 'Up (health: starting)' }),
    service('web', 'db:service_healthy:false', { State: 'created' }),
  ];
  expect(model({ containers }).containers[1]).toMatchObject({
    label: 'web',
    state: { kind: 'waiting', on: 'db' },
  });
  const idle = contentsOf(engine({ containers }), { ...NO_DETAILS, idleProjects: ['shop'] });
  expect(idle.containers[1]!.state.kind).toBe('created');
});

test('a request finds a container by its address on any network', () => {
  const Networks = { bridge: { IPAddress: '172.17.0.3' }, back: { IPAddress: '172.18.0.3' } };
  const containers = [container('worker'), container('site', { NetworkSettings: { Networks } })];
  const hops = [{ step: 'connect', node: 'node1', in: 'worker', to: '172.18.0.3', port: 80 }];
  const flow = { hops, outcome: 'answered' } as unknown as Flow;
  expect(requestOf(flow, node({ containers }), [])).toMatchObject({
    to: 'container:id-site',
  });
});

test('a port that a real engine still lists for an exited container is not published', () => {
  const Ports = [{ PublicPort: 8080, PrivatePort: 80, Type: 'tcp' }];
  expect(model({ containers: [container('web', { Ports })] }).ports).toHaveLength(1);
  expect(model({ containers: [container('web', { ...EXITED, Ports })] }).ports).toEqual([]);
});

test('a command that starts a whole project is about the project', () => {
  const containers = ['web', 'api', 'db'].map((name) => service(name, ''));
  expect(changed({ images: [] }, { containers, networks: [network('n')] }).subjects).toEqual([
    'project:shop',
  ]);
});

test('a one-off container is drawn once, even if its removal is known before the list changes', () => {
  const attributes = { name: 'once', image: 'nginx' };
  const events = ['create', 'start', 'destroy'].map((action) => ({
    key: 'container:id-once',
    action,
    attributes,
  }));
  const effects = (now: ReturnType<typeof model>) =>
    withChanges(model({}), now, { ...NO_DETAILS, events }, false).containers.map(
      ({ effect }) => effect?.kind,
    );
  expect([model({ containers: [container('once')] }), model({})].map(effects)).toEqual([
    ['new'],
    ['ran'],
  ]);
});
