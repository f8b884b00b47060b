/** Stepping through a paused swarm's messages, and the commands that act on one message or timer. */
import { afterEach, expect, test } from 'vitest';
import type { Protocol } from '../../api/index.ts';
import type { Flight, SimulatedHost } from '../../host/index.ts';
import { createHost } from '../../host/create.ts';
// Loading the simulator here keeps it out of the first test's time limit.
import '../../host/inline/index.ts';
import { messageWords } from './words.ts';

const hosts: SimulatedHost[] = [];
afterEach(() => Promise.all(hosts.splice(0).map((host) => host.stop())));

async function swarm(managers = 3, seed = 1) {
  const host = createHost('inline', { seed, nodes: 4, managers, hub: 'real', paused: true });
  hosts.push(host);
  await host.start();
  const now = async () => (await host.clock()).now;
  await host.runTo((await now()) + 20_000_000);
  const flights = new Map<number, Flight>();
  host.subscribe((update) => update.flights.forEach((flight) => flights.set(flight.id, flight)));
  const after = async (act: () => Promise<unknown>) => {
    await host.refresh();
    flights.clear();
    await act();
    await host.refresh();
    return [...flights.values()].filter(({ content }) => content);
  };
  const step = async (protocol: Protocol) =>
    (await after(() => host.stepToMessage(protocol))).filter(({ channel }) => channel === protocol);
  return { host, now, after, step, chaos: (line: string) => after(() => host.chaos(line)) };
}

const labels = (flights: readonly Flight[]) =>
  flights.map((flight) => messageWords(flight.content!, flight).label);

test('a write is stepped through append, replicate and commit', { tags: ['slow'] }, async () => {
  const { host, now, step, after } = await swarm();
  const terminal = host.openTerminal('node1', 80, 24, { data() {}, closed() {} });
  terminal.write('docker node update --label-add x=1 node1\r');
  const seen = labels(await after(() => host.stepToMessage('append')));
  expect(seen.at(-1)).toMatch(/^Store entry/);
  for (let i = 0; i < 8; i++) {
    const sent = await step('raft');
    expect(sent[0]!.arrivesAt).toBeGreaterThan(await now());
    seen.push(...labels(sent));
  }
  expect(seen.join()).toMatch(
    /Store entry (\d+),Store entry \1,I have entry \1,.*Entry \1 is committed/,
  );
});

test('a step gives up if no message comes', { tags: ['slow'] }, async () => {
  const { host, now } = await swarm(1);
  const start = await now();
  expect(await host.stepToMessage('raft')).toBe(false);
  expect(await now()).toBe(start + 30_000_000);
});

test(
  'a drop and a delay take no time, and survive a rewind and a replay',
  { tags: ['slow'] },
  async () => {
    const { host, now, after, chaos } = await swarm();
    const start = await now();
    expect(await chaos('heartbeat node2')).toEqual([]);
    const [first, second] = (await chaos('heartbeat node1')) as [Flight, Flight];
    const dropped = { ...first, arrivesAt: undefined, touched: 'dropped' };
    const delayed = { ...second, arrivesAt: second.arrivesAt! + 5_000_000, touched: 'delayed' };
    expect(await chaos(`drop message ${first.id}`)).toEqual([dropped]);
    expect(await chaos('undo')).toEqual([first]);
    await chaos(`drop message ${first.id}`);
    expect(await chaos(`delay message ${second.id} 5s`)).toEqual([delayed]);
    expect(await host.clock()).toMatchObject({ now: start, paused: true });

    const end = start + 6_000_000;
    const answers = (await after(() => host.runTo(end))).map(({ sentAt }) => sentAt);
    expect([first, second, delayed].map(({ arrivesAt }) => answers.includes(arrivesAt!))).toEqual([
      false,
      false,
      true,
    ]);
    expect((await host.chaos(`delay message ${second.id} 1s`)).text).toContain('it has arrived');
    for (const line of ['probe node1 node4', 'campaign node2']) await host.chaos(line);
    const hash = await host.traceHash();
    const run = await host.saveRun();
    expect(await after(() => host.seek(start + 4_000_000))).toContainEqual(delayed);
    await host.seek(end);
    expect(await host.traceHash()).toBe(hash);
    const other = (await swarm()).host;
    await other.loadRun(run);
    expect(await other.traceHash()).toBe(hash);
  },
);

test('timers take a node from a ping to dead, which it refutes', async () => {
  // Helpers are drawn at random, a limited number of times. This seed finds both.
  const { chaos, step } = await swarm(3, 2);
  const lose = async (line: string) => {
    const sent = await chaos(line);
    for (const { id } of sent) await chaos(`drop message ${id}`);
    return labels(sent);
  };
  expect(await lose('probe node1 node4')).toEqual(['Ping: are you there?']);
  expect(await lose('probe node1')).toEqual([
    'Ping node4 for me',
    'Ping node4 for me',
    'Ping over TCP',
  ]);
  await chaos('probe node1');
  await chaos('expire-suspicion node1 node4');
  const seen: string[] = [];
  for (let i = 0; i < 12; i++) seen.push(...labels(await step('gossip')));
  expect(seen.join()).toMatch(/node4 is dead.*node4 is alive/);
});

test('wrong arguments are refused', async () => {
  const { host } = await swarm();
  await host.chaos('crash node4');
  for (const [line, error] of [
    ['delay message 1 61s', 'from 1us to 60s'],
    ['delay message 1 -1s', 'from 1us to 60s'],
    ['drop message 0', 'not in flight'],
    ['probe node1 node1', 'two different nodes'],
    ['expire-suspicion node1 node9', 'no such node'],
    ['heartbeat node4', 'node4 is down'],
  ] as const)
    expect((await host.chaos(line)).text).toContain(error);
});
