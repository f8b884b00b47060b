/** Seeking forward skips to snapshots, and ends exactly where a replay from the start does. */
import { afterEach, expect, test, vi } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import { createHost, type HostOptions } from '../create.ts';
import { LocalFleet } from '../fleet/fleet.ts';
import type { ClusterUpdate } from '../protocol/cluster-host.ts';

const END_US = 40 * SECOND_US;
const stops: (() => Promise<void>)[] = [];

afterEach(async () => {
  vi.restoreAllMocks();
  for (const stop of stops.splice(0)) await stop();
});

async function open(options: Partial<HostOptions> = {}) {
  const scenario = { seed: 3, nodes: 2, managers: 1, hub: 'stand-in' } as const;
  const host = createHost('inline', { ...scenario, paused: true, ...options });
  stops.push(() => host.stop());
  const seen = { text: '', starts: [] as number[], progress: [] as number[], left: [] as string[] };
  host.onSeek({
    rewound: (at) => seen.starts.push(at),
    progressed: (at) => seen.progress.push(at),
    branched: (run) => seen.left.push(run),
  });
  host.subscribe(() => undefined);
  await host.start();
  const terminal = host.openTerminal('node1', 80, 24, {
    data: (data) => void (seen.text += data),
    closed: () => undefined,
    rewound: (text) => (seen.text = text),
  });
  await host.clock();
  return { host, terminal, seen };
}

type Cluster = Awaited<ReturnType<typeof open>>;

/** The hash, the terminal's text, and what a new subscriber is told. */
async function stateOf({ host, seen }: Cluster) {
  const hash = await host.traceHash();
  await host.refresh();
  let update!: ClusterUpdate;
  host.subscribe((each) => (update = each))();
  const { clock, nodes, screens, links, faults, requests, notices, commands } = update;
  const shown = { nodes, screens, links, faults, requests, notices, commands };
  return { hash, text: seen.text, now: clock.now, ...shown };
}

async function expectAsReplay(cluster: Cluster): Promise<void> {
  const state = await stateOf(cluster);
  const replay = await open({ skipsSnapshots: true });
  await replay.host.loadRun(await cluster.host.saveRun(), state.now);
  expect(replay.seen.starts).toEqual([0]);
  expect(state).toEqual(await stateOf(replay));
}

async function type({ host, terminal }: Cluster, line: string, until: number): Promise<void> {
  terminal.write(`${line}\r`);
  await host.clock();
  await host.runTo(until * SECOND_US);
}

async function record(): Promise<Cluster> {
  const cluster = await open();
  await type(cluster, 'docker service create -d --name web --replicas 2 -p 80:80 nginx', 15);
  await type(cluster, 'chaos traffic 80 1', 20);
  await type(cluster, 'chaos crash node2', 30);
  await type(cluster, 'docker service ps web; stty size', END_US / SECOND_US);
  return cluster;
}

/** Makes every step of the simulation look slow, so that snapshots are taken often. */
function slowDown(): void {
  let nowMs = performance.now();
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 2));
}

test('a return starts from the state that was left, as often as the user likes', async () => {
  const cluster = await record();
  const { host, seen } = cluster;
  const left = await stateOf(cluster);
  for (const second of [16, 25]) {
    await host.seek(second * SECOND_US);
    expect(await host.seek(END_US)).toBe(true);
    expect(seen.starts.at(-1)).toBe(END_US);
    expect(await stateOf(cluster)).toEqual(left);
  }
  await type(cluster, 'docker node ls', 45);
  await expectAsReplay(cluster);
});

test('a resize in the past makes the later snapshots useless', async () => {
  const cluster = await record();
  const { host, terminal, seen } = cluster;
  await host.seek(25 * SECOND_US);
  terminal.resize(50, 10);
  await host.clock();
  expect(await host.seek(END_US)).toBe(false);
  expect(seen.text).toContain('10 50');
  await expectAsReplay(cluster);
  await host.seek(16 * SECOND_US);
  await host.seek(END_US);
  expect(seen.starts.at(-1)).toBe(END_US);
  await expectAsReplay(cluster);
});

test('each branch returns to its own state', async () => {
  const cluster = await record();
  const { host, seen } = cluster;
  const original = await stateOf(cluster);
  await host.seek(18 * SECOND_US);
  await type(cluster, 'docker service scale -d web=3', 25);
  expect(await host.seek(END_US)).toBe(false);
  await host.seek(16 * SECOND_US);
  await host.seek(END_US);
  expect(seen.starts.at(-1)).toBe(END_US);
  await expectAsReplay(cluster);
  await host.loadRun(seen.left[0]!);
  expect(seen.starts.at(-1)).toBe(END_US);
  expect(await stateOf(cluster)).toEqual(original);
});

test(
  'a resume reports its progress, and a seek forward uses its snapshots unless it plays',
  { tags: ['slow'] },
  async () => {
    const run = await (await record()).host.saveRun();
    const cluster = await open();
    const { host, seen } = cluster;
    slowDown();
    await host.loadRun(run);
    vi.restoreAllMocks();
    expect(seen.progress.length).toBeGreaterThan(3);
    expect(seen.progress).toEqual(seen.progress.toSorted((a, b) => a - b));
    await host.seek(35 * SECOND_US);
    const start = seen.starts.at(-1)!;
    expect(start).toBeGreaterThan(20 * SECOND_US);
    await host.seek(16 * SECOND_US);
    expect(await host.seek(17 * SECOND_US + 1, 'play')).toBe(false);
    await host.seek(35 * SECOND_US);
    expect(seen.starts.at(-1)).toBeGreaterThan(20 * SECOND_US);
    await expectAsReplay(cluster);
    await host.seek(16 * SECOND_US);
    expect(await host.seek(END_US, 'play')).toBe(false);
  },
);

test(
  'the states that were left count toward the limit of snapshots',
  { tags: ['slow'] },
  async () => {
    const { host, seen } = await open({ nodes: 1 });
    const [keep, swap, forget] = (['keep', 'swap', 'forget'] as const).map((name) =>
      vi.spyOn(LocalFleet.prototype, name),
    );
    for (let second = 10; second < 70; second += 2) {
      await host.runTo(second * SECOND_US);
      await host.seek((second - 2) * SECOND_US);
      await host.seek(second * SECOND_US);
      expect(seen.starts.at(-1)).toBe(second * SECOND_US);
    }
    expect(keep!.mock.calls.length + swap!.mock.calls.length - forget!.mock.calls.length).toBe(16);
  },
);
