/** The views and menus that follow a selected object, on a simulated swarm. */
import { act, render, renderHook, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { click, expectText, field, user } from '../../testing/dom.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { paletteItems, labResults } from './search/commands.ts';
import { findItems } from './search/find-items.ts';
import { simulated, startSession } from '../state/cluster.ts';
import { currentModel, useCluster } from '../state/cluster-store.ts';
import { syncState } from '../state/cluster-waits.ts';
import { joinAll } from '../state/join-all.ts';
import { select, usePage } from '../state/page-store.ts';
import { useGossipBoard } from '../views/gossip/GossipView.tsx';
import { cardsOf, Containers } from '../views/layers/Containers.tsx';
import { commandOf } from '../views/layers/file-commands.ts';
import { lookAtNode } from '../views/layers/layers-store.ts';
import { useScene } from '../views/layers/use-scene.ts';
import { LayersView } from '../views/layers/LayersView.tsx';
import { actionsOn } from '../views/menu/object-actions.ts';
import { ProcessesView } from '../views/processes/ProcessesView.tsx';
import { useRaftBoard } from '../views/raft/RaftView.tsx';
import { Inspector } from '../views/inspector/Inspector.tsx';

const slow = { tags: ['slow' as const] };
const HOSTS = { path: '/etc/hosts', mode: 0, isDirectory: false, text: '' };
const taskOn = (node: string) => currentModel().services[0]!.tasks.find((t) => t.node === node)!;

async function pass(seconds: number): Promise<void> {
  await simulated().runTo(useCluster.getState().clock.now + seconds * SECOND_US);
  await syncState();
}

async function run(node: string, command: string): Promise<void> {
  simulated().resume();
  expect(await simulated().exec({ node, command })).toMatchObject({ exitCode: 0 });
  await syncState();
}

beforeAll(async () => {
  await startSession({ nodes: 4, managers: 3, seed: 1, kind: 'inline' });
  await run('node1', 'docker service create -d --name web --replicas 4 -p 80:80 nginx:alpine');
  await pass(10);
}, 60_000);
afterAll(() => simulated().stop());

test('Processes shows the selected task, and the inspector follows a choice in the view', async () => {
  const task = taskOn('node3');
  select({ kind: 'task', task: task.id });
  render([<ProcessesView key="view" />, <Inspector key="inspector" />]);
  expect((await field('Node')).value).toBe('node3');
  expect((await field('Container')).value).toBe(task.container!.id);
  act(() => select({ kind: 'task', task: taskOn('node2').id }));
  expect((await field('Node')).value).toBe('node2');
  await user.selectOptions(await field('Node'), 'node1');
  expect(usePage.getState().selection).toBeUndefined();
  expect((await field('Container')).value).toBe(taskOn('node1').container!.id);
});

test.each([
  ['traffic', 'chaos traffic 80 10'],
  ['scale web', 'docker service scale -d web=5'],
])('a search for "%s" leads with an action', (text, command) => {
  const items = [...paletteItems(useCluster.getState()), ...labResults(text, false)];
  expect(
    findItems(items, text)
      .slice(0, 2)
      .map(({ hint }) => hint),
  ).toContain(command);
});

test("Layers shows the selected task, by its container's full name", slow, async () => {
  const task = taskOn('node4');
  select({ kind: 'task', task: task.id });
  render(<LayersView />);
  expect((await field('Node')).value).toBe('node4');
  const { result } = renderHook(() => useScene({ node: 'node4' }, 2));
  await waitFor(() => expect(result.current.container?.name).toBe(task.name));
  await run('node4', commandOf('read', result.current.container!.fullName, HOSTS));
});

test(
  'after a rebuild, Layers offers the image that the containers still run on',
  slow,
  async () => {
    select(undefined);
    lookAtNode('node1');
    const build = (text: string) =>
      `printf 'FROM alpine\\nRUN echo ${text} > /hi\\n' | docker build -q -t shop -`;
    await run('node1', `${build('a')} && docker run -d --name one shop sleep 999 && ${build('b')}`);
    const { result } = renderHook(() => useScene({ node: 'node1' }, 2));
    await waitFor(() => expect(result.current.image).toBeDefined());
    render(<Containers scene={result.current} cards={cardsOf(result.current, 800)} scale={1} />);
    await expectText('one still runs on an old image');
    await click('Show the old image');
    await waitFor(() => expect(result.current.containers.map(({ name }) => name)).toEqual(['one']));
  },
);

test('Drain works on a node that left and joined again', slow, async () => {
  const token = '$(ssh node1 docker swarm join-token -q worker)';
  await run('node4', `docker swarm leave && docker swarm join --token ${token} node1:2377`);
  await pass(2);
  const drain = actionsOn({ kind: 'node', node: 'node4' }).find(({ label }) => label === 'Drain')!;
  await run('node1', drain.command!);
  await pass(1);
  expect(currentModel().nodes[3]!.record!.Spec.Availability).toBe('drain');
});

test('Raft and Gossip draw a deleted manager, by its name', slow, async () => {
  await simulated().removeNode('node3');
  await pass(1);
  const { result } = renderHook(() => ({ raft: useRaftBoard(), gossip: useGossipBoard() }));
  expect(result.current.raft!.nodes.at(-1)).toMatchObject({ name: 'node3', role: 'deleted' });
  expect(result.current.raft!.sides[0]).toMatchObject({ names: ['node1', 'node2', 'node3'] });
  await waitFor(() => expect(result.current.gossip?.nodes.at(-1)?.truth).toBe('deleted'));
  expect(Object.keys(result.current.gossip!.nodes[0]!.beliefs)).toContain('node3');
});

test("Join all doesn't start a second swarm while the managers are off", slow, async () => {
  await simulated().chaos('crash node1');
  await simulated().chaos('crash node2');
  await simulated().addNode();
  await pass(2);
  await joinAll();
  await pass(2);
  expect(usePage.getState().errorMessage).toContain('no working leader');
  expect(currentModel().nodes.at(-1)!.role).toBe('standalone');
});
