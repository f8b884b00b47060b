/** The faults and repairs that menus and the inspector offer, on a simulated swarm. */
import { render, screen } from '@testing-library/react';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { expectText, textsOf } from '../../testing/dom.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { simulated, startSession } from '../state/cluster.ts';
import { currentModel, useCluster } from '../state/cluster-store.ts';
import { syncState } from '../state/cluster-waits.ts';
import { select, type Selection } from '../state/page-store.ts';
import { Inspector } from '../views/inspector/Inspector.tsx';
import { ActionMenu } from '../views/menu/ActionMenu.tsx';
import { actionsOn } from '../views/menu/object-actions.ts';

const slow = { tags: ['slow' as const] };
const web = () => currentModel().services[0]!;
const box = () => currentModel().nodes[0]!.otherContainers[0]!;

const TARGETS = {
  task: () => ({ kind: 'task', task: web().tasks.findLast(({ name }) => name === 'web.1')!.id }),
  service: () => ({ kind: 'service', service: web().id }),
  container: () => ({ kind: 'container', node: 'node1', id: box().id }),
  node: () => ({ kind: 'node', node: 'node3' }),
  link: () => ({ kind: 'link', from: 'node2', to: 'node3' }),
} satisfies Record<string, () => Selection>;

async function pass(seconds: number): Promise<void> {
  await simulated().runTo(useCluster.getState().clock.now + seconds * SECOND_US);
  await syncState();
}

async function inject(command: string | undefined): Promise<void> {
  const answer = await simulated().chaos(command!.replace(/^chaos /, ''));
  expect(answer).toMatchObject({ exitCode: 0 });
  await pass(0.01);
}

const choose = (target: Selection, label: string) =>
  inject(actionsOn(target).find((action) => action.label === label)?.command);

beforeAll(async () => {
  await startSession({ nodes: 3, managers: 1, seed: 1, kind: 'inline' });
  const command = `docker run -d --name box nginx:alpine
    docker service create -d --name web --replicas 2 nginx:alpine`;
  await simulated().exec({ node: 'node1', command });
  await pass(5);
}, 60_000);
afterEach(() => inject('mend'));
afterAll(() => simulated().stop());

test.for([
  ['task', 'Hang', 'Resume', /web\.1: hung.*The container hangs/],
  ['task', 'Delay by 300 ms', 'Fix: 300ms delay', 'web.1: 300ms delay'],
  ['service', 'Delay by 300 ms', 'Fix: 300ms delay', 'web: 300ms delay'],
  ['container', 'Hang', 'Resume', 'box: hung'],
  ['container', 'Delay by 300 ms', 'Fix: 300ms delay', 'box: 300ms delay'],
  ['node', 'Isolate', 'Reconnect', /node3.*: cut/],
  ['node', 'Freeze', 'Unfreeze', 'node3: frozen'],
  ['link', 'Duplicate 20% of messages', 'Fix: 20% duplicated', 'node2 to node320% duplicated'],
  ['link', 'Reorder 20% of messages', 'Fix: 20% reordered', 'node2 – node3: 20% reordered'],
] as const)(
  "a %s's %s is stated, and its repair comes first",
  async ([kind, fault, repair, text]) => {
    const target = TARGETS[kind]();
    await choose(target, fault);
    select(target);
    render([
      <Inspector key="inspector" />,
      <ActionMenu key="menu" target={target} at={{ x: 0, y: 0 }} />,
    ]);
    await expectText(text);
    expect(textsOf('menuitem')[0]).toContain(`${repair} chaos `);
    expect(screen.getAllByRole('button')[1]!.textContent).toContain(`${repair} chaos `);
    await choose(target, repair);
    expect(currentModel().faults).toEqual([]);
  },
);

test("an isolated node doesn't offer Isolate", async () => {
  await inject('partition node3');
  expect(actionsOn(TARGETS.node()).map(({ label }) => label)).not.toContain('Isolate');
});

test('a link offers to end a fault of all links, or to heal only itself', async () => {
  await inject('loss all 10%');
  const [all, own] = actionsOn(TARGETS.link());
  expect([all!.label, own!.command]).toEqual(['Fix: 10% loss', 'chaos heal node2 node3']);
  await inject(all!.command);
  expect(currentModel().faults).toEqual([]);
});

test("a service's Hang hits all its tasks, and one Resume ends it", async () => {
  await choose(TARGETS.service(), 'Hang');
  expect(currentModel().faults).toHaveLength(2);
  await choose(TARGETS.service(), 'Resume');
  expect(currentModel().faults).toEqual([]);
});

test('a task that ran out of memory says so', slow, async () => {
  const target = TARGETS.task();
  await choose(target, 'Trigger an out-of-memory kill');
  await pass(1);
  select(target);
  render(<Inspector />);
  await expectText('The container ran out of memory');
});

test("a service's kill spares a container with the same name", slow, async () => {
  await simulated().exec({ node: 'node1', command: 'docker rename box web' });
  await pass(10);
  await choose(TARGETS.service(), 'Kill all tasks');
  await pass(1);
  expect([web().running, box().state]).toEqual([0, 'running']);
});
