import { expect, test } from 'vitest';
import type { ContainerSummary, ImageSummary, NetworkResource, NodeScreen } from '../../../api';
import { changesBetween } from './changes';
import { atLevel } from './fit';
import { modelOf, NO_DETAILS, stateOf } from './model';

const container = (name: string, more: object = {}) =>
  ({
    ...{ Id: `id-${name}`, Names: [`/${name}`], ImageID: 'nginx', Created: 1 },
    ...{ State: 'running', Status: 'Up', Ports: [], Mounts: [], NetworkSettings: { Networks: {} } },
    ...more,
  }) as unknown as ContainerSummary;
const image = (Id: string, more: Partial<ImageSummary> = {}) =>
  ({ Id, ParentId: '', RepoTags: [`${Id}:latest`], RepoDigests: [], ...more }) as ImageSummary;
const network = (Name: string) => ({ Id: Name, Name, Created: '2026-01-01' }) as NetworkResource;
const screen = (more: Partial<NodeScreen>) =>
  ({ containers: [], images: [image('nginx')], networks: [], ...more }) as NodeScreen;

test.each([
  ['running', 'Up 2 seconds (health: starting)', 'waiting', 'starting'],
  ['running', 'Up 2 seconds (unhealthy)', 'broken', 'unhealthy'],
  ['paused', 'Up 2 seconds (Paused)', 'waiting', 'paused'],
  ['exited', 'Exited (137) 1 second ago', 'stopped', 'exited (137)'],
  ['exited', 'Exited (1) 1 second ago', 'broken', 'exited (1)'],
])('a %s container with the status "%s" is %s', (State, Status, tone, state) => {
  expect(stateOf(container('c', { State, Status }))).toEqual({ tone, state });
});

test('layers are shared only up to the first one that differs', () => {
  const layers = { nginx: ['base', 'a', 'top'], app: ['base', 'b', 'top'] };
  const images = [image('nginx'), image('app')];
  const [nginx] = modelOf(screen({ images }), { ...NO_DETAILS, layers }).images;
  expect(nginx!.layers.map(({ isShared }) => isShared)).toEqual([true, false, false]);
});

test('intermediate images and unused built-in networks are left out', () => {
  const images = [
    image('step', { RepoTags: ['<none>:<none>'] }),
    image('app', { ParentId: 'step' }),
  ];
  const networks = ['bridge', 'host', 'front'].map(network);
  const model = modelOf(screen({ images, networks }), NO_DETAILS);
  expect(model.images.map(({ name }) => name)).toEqual(['app:latest']);
  expect(model.networks.map(({ name }) => name)).toEqual(['front']);
});

test('a container whose image was removed is still drawn', () => {
  const { images } = modelOf(screen({ images: [], containers: [container('web')] }), NO_DETAILS);
  expect(images).toMatchObject([{ name: 'removed image', containers: [{ name: 'web' }] }]);
});

test('a crowded host keeps running containers, and counts what it leaves out', () => {
  const stopped = Array.from({ length: 30 }, (_, i) => container(`old${i}`, { State: 'exited' }));
  const model = modelOf(screen({ containers: [container('web'), ...stopped] }), NO_DETAILS);
  const { images, hidden } = atLevel(model, 2, 5);
  expect(images[0]!.containers.map(({ name }) => name)).toContain('web');
  expect(images[0]!.containers.length + hidden).toBe(31);
});

test('pulls, pushes and builds are told apart', () => {
  const digests = { RepoDigests: ['localhost:5000/app@sha256:1'] };
  const [none, local] = [screen({ images: [] }), screen({ images: [image('app')] })];
  const remote = screen({ images: [image('app', digests)] });
  const registry = 'localhost:5000';
  expect(changesBetween(none, remote, false).transfer).toMatchObject({ kind: 'pull', registry });
  expect(changesBetween(local, remote, false).transfer).toMatchObject({ kind: 'push', registry });
  expect(changesBetween(none, remote, true)).toEqual({ verbs: { app: 'new' }, removed: [] });
});

test('stopped and removed containers are reported', () => {
  const before = screen({ containers: [container('a'), container('b')] });
  const now = screen({ containers: [container('a', { State: 'exited', Status: 'Exited (0)' })] });
  expect(changesBetween(before, now, false)).toEqual({
    verbs: { 'id-a': 'was running' },
    removed: ['container b'],
  });
});
