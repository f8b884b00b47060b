/** `swarm.wait` and lab checks accept each other's conditions, and agree on them. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { SimulatedHost } from '../../host/index.ts';
import { createHost } from '../../host/create.ts';
import '../../host/connections/inline-connection.ts';
import type { LabView } from '../../labs/index.ts';
import { CONDITIONS } from '../../sim/conditions/index.ts';
import { parseCheck, parseLab, plainSentence } from '../../labs/texts.ts';
import { waitOn } from './wait.ts';

let host: SimulatedHost;
let screens: LabView['screens'] = {};

const run = async (command: string, node = 'node1') =>
  (await host.exec({ node, command })).stdout.trim();
const wait = (condition: string, seconds = 60, printed = {}) =>
  waitOn(host, { condition, node: 'node1', seconds, printed });

async function holdsInLab(condition: string): Promise<boolean> {
  await wait('node1 is switched on');
  return parseCheck(plainSentence(condition))!.evaluate({ screens, printed: {} }).done;
}

beforeAll(async () => {
  host = createHost('inline', { seed: 1, nodes: 3, hub: 'real', paused: true });
  host.subscribe((update) => (screens = { ...screens, ...update.screens }));
  await host.start();
  await run('docker swarm init --advertise-addr eth0');
  const token = await run('docker swarm join-token -q manager');
  for (const node of ['node2', 'node3'])
    await run(`docker swarm join --token ${token} node1:2377`, node);
  await run('docker run -d --name c1 --health-cmd true --health-interval 1s alpine sleep infinity');
}, 60_000);
afterAll(() => host.stop());

async function expectBoth(condition: string, holds: boolean): Promise<void> {
  expect(await wait(condition, holds ? 90 : 0.1), `wait: ${condition}`).toBe(holds);
  expect(await holdsInLab(condition), `check: ${condition}`).toBe(holds);
}

test('a wait accepts check sentences', async () => {
  await run('docker service create -d --name web --replicas 3 nginx');
  expect(await wait('service web has 3 running tasks', 0)).toBe(false);
  expect(await wait('Service web has 3 running tasks.')).toBe(true);
  expect(await wait('container c1 is running on node1')).toBe(true);
  expect(await wait('node1 printed "hello"', 0, { node1: 'hello\n' })).toBe(true);
  const before = (await host.clock()).now;
  expect(await wait('service db exists', 5)).toBe(false);
  expect((await host.clock()).now - before).toBe(5_000_000);
}, 60_000);

test.each([
  ['node2 is a follower', true],
  ['node2 is a candidate', false],
  ['the logs of 3 managers match', true],
  ['the managers agree on a leader', true],
  ['service web is scaled to 3', true],
  ['node3 is not in a swarm', false],
])('a wait and a check agree on "%s"', expectBoth);

test('a check accepts wait conditions, with the same result', async () => {
  for (const condition of ['service web 3/3', 'tasks web Running 2', 'node node2 Ready', 'leader'])
    await expectBoth(condition, true);
  for (const condition of ['manager node1 Leader', 'manager node2 Reachable', 'containers 2'])
    await expectBoth(condition, true);
  for (const condition of ['container c1 healthy', 'container c1 running', 'container c2 gone'])
    await expectBoth(condition, true);
  for (const condition of ['service web 2/2', 'tasks web Failed 1', 'node node2 Down', 'lost'])
    await expectBoth(condition, false);
  for (const condition of ['manager node1 Reachable', 'container c1 gone', 'update web completed'])
    await expectBoth(condition, false);
  await run('docker service update -d --force web');
  await expectBoth('service web 3/3', false);
  await expectBoth('update web completed', true);
  await host.chaos('crash node3');
  await expectBoth('node node3 Down', true);
  await expectBoth('service web 3/3', true);
  await expectBoth('service web 3/4', false);
  await host.chaos('crash node2');
  await expectBoth('lost', true);
  await expectBoth('leader', false);
}, 120_000);

test('`ok COMMAND` in a lab is a check script, spelled as written', () => {
  const lab = parseLab(
    'x',
    '---\nmachines: 2\n---\n## One\n```check\nnode2 ok ls Running .\n```\n',
  );
  expect(lab.steps[0]!.checks[0]!.script).toEqual({ node: 'node2', text: 'ls Running .' });
});

test('each example matches its own pattern', () => {
  for (const [example, pattern] of CONDITIONS) expect(plainSentence(example)).toMatch(pattern);
});
