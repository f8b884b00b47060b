/** Saved runs record their simulator build and checksums of its output. */
import { afterEach, expect, it, vi } from 'vitest';
import { DEFAULT_SCENARIO, parseRun, type SavedRun } from '../../sim/loop/index.ts';
import { createToyMachine } from '../../sim/loop/testdata/toy-machine.ts';
import { connectLocal } from '../connections/local-connection.ts';
import { MissingBuild } from './builds.ts';
import type { Connect } from '../protocol/connection.ts';
import { MessageHost } from '../client/message-host.ts';

const local = connectLocal(createToyMachine);
const started: MessageHost[] = [];
const strayed: number[] = [];
const reached: string[] = [];

function connectTo(build: string): Connect {
  if (build === 'gone') return () => Promise.reject(new MissingBuild(build));
  reached.push(build);
  return local;
}

async function open(build: string): Promise<MessageHost> {
  const scenario = { ...DEFAULT_SCENARIO, seed: 5, nodes: 3 };
  const plan = { scenario, speed: 0, paused: true, workers: 0, machines: build };
  const host = new MessageHost(plan, local, undefined, connectTo);
  host.onSeek({
    strayed: (at) => strayed.push(at),
  });
  started.push(host);
  await host.start();
  return host;
}

afterEach(async () => {
  vi.restoreAllMocks();
  strayed.length = reached.length = 0;
  for (const host of started.splice(0)) await host.stop();
});

/** Types ten lines, one every tenth of a second. */
async function typedRun(build: string): Promise<{ host: MessageHost; saved: SavedRun }> {
  const host = await open(build);
  const nothing = () => undefined;
  const terminal = host.openTerminal('node1', 80, 24, { data: nothing, closed: nothing });
  for (let line = 1; line <= 10; line++) {
    terminal.write(`${line}\r`);
    await host.runTo(line * 100_000);
  }
  return { host, saved: parseRun(await host.saveRun())! };
}

it('compares output with the recorded output every few lines', async () => {
  const { saved } = await typedRun('a');
  expect(saved.machines).toBe('a');
  expect(saved.marks!.map(([at]) => at)).toEqual([400_000, 800_000, 1_000_000]);

  const other = await open('a');
  await other.loadRun(JSON.stringify(saved));
  await other.seek(450_000);
  await other.seek(950_000);
  expect(parseRun(await other.saveRun())!.marks).toEqual(saved.marks);
  expect(strayed).toEqual([]);

  const changed = JSON.stringify(saved).replace('"5\\r"', '"five\\r"');
  await other.loadRun(changed);
  expect(strayed).toEqual([800_000]);
});

it('never resumes a run from a snapshot of other inputs with the same ids and times', async () => {
  const nothing = () => undefined;
  const handlers = { data: nothing, closed: nothing };
  const author = await open('a');
  author.openTerminal('node1', 80, 24, handlers);
  author.openTerminal('node2', 80, 24, handlers).write('hello\r');
  await author.saveRest(0, 0);
  await author.runTo(100_000);

  // A page starts its own cluster before it loads a saved run. Simulate a slow computer, on which that first
  // cluster runs long enough for a snapshot of it to be taken.
  const page = await open('a');
  let wallMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (wallMs += 700));
  const terminal = page.openTerminal('node1', 80, 24, handlers);
  terminal.resize(120, 24);
  terminal.resize(120, 30);
  await page.saveRest(0, 0);
  await new Promise((resolve) => setTimeout(resolve));
  vi.restoreAllMocks();

  await page.loadRun(await author.saveRun());
  expect(strayed).toEqual([]);
  expect(await page.traceHash()).toBe(await author.traceHash());
});

it('records new checksums on a new branch', async () => {
  const { host, saved } = await typedRun('a');
  await host.seek(450_000);
  await host.chaos('freeze node3');
  await host.runTo(1_200_000);
  const { marks } = parseRun(await host.saveRun())!;
  expect(marks!.map(([at]) => at)).toEqual([400_000, 1_200_000]);
  expect(marks![0]).toEqual(saved.marks![0]);
  expect(strayed).toEqual([]);
});

it('opens a run with the simulator build that it names', async () => {
  const { host, saved } = await typedRun('a');
  const hash = await host.traceHash();
  await host.loadRun(JSON.stringify(saved));
  expect(reached).toEqual([]);

  const seen: string[] = [];
  host.subscribe(({ nodes }) => seen.push(nodes.map(({ name }) => name).join(' ')));
  expect(await host.loadRun(JSON.stringify({ ...saved, machines: 'b' }))).toBe(true);
  expect(reached).toEqual(['b']);
  expect(await host.traceHash()).toBe(hash);
  expect(parseRun(await host.saveRun())!.machines).toBe('b');
  // The page only ever sees the loaded run's nodes, never the cluster as it was before loading.
  expect(new Set(seen)).toEqual(new Set(['node1 node2 node3']));

  const { machines: _, ...unnamed } = saved;
  await host.loadRun(JSON.stringify(unnamed));
  expect(reached).toEqual(['b', '752ef0b']);
});

it("keeps the current cluster if a run's simulator build is unavailable", async () => {
  const { host, saved } = await typedRun('a');
  const hash = await host.traceHash();
  const run = JSON.stringify({ ...saved, machines: 'gone' });
  const asked: unknown[] = [];
  const nothing = () => undefined;
  const missingBuild = (...words: unknown[]) => asked.push(words);
  host.onSeek({ rewound: nothing, branched: nothing, missingBuild });
  expect(await host.loadRun(run, 300_000)).toBe(false);
  expect(asked).toEqual([['gone', run, 300_000]]);
  expect(await host.traceHash()).toBe(hash);
});
