/**
 * Tests of rewinding: a run replays identically, and new input after a rewind starts a new branch of its
 * history.
 */
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { DEFAULT_SCENARIO, parseRun, serializeRun } from '../../sim/loop/index.ts';
import { createToyMachine } from '../../sim/loop/testdata/toy-machine.ts';
import { connectLocal } from '../connections/local-connection.ts';
import type { Connect } from '../protocol/connection.ts';
import { MessageHost } from '../client/message-host.ts';
import type { ClusterPlan } from '../protocol/messages.ts';
import { installBuiltWorkers } from '../testdata/built-threads.ts';
import { connectWorker } from '../connections/worker-connection.ts';

const TOYS = ['src/host/testdata/toy-cluster.ts', 'src/host/testdata/toy-node.ts'];
let takeAway = () => {};
beforeAll(async () => {
  takeAway = await installBuiltWorkers(...TOYS);
});
afterAll(() => takeAway());

const local = connectLocal(createToyMachine, (job) => Promise.resolve(`${String(job)}!`));
const worker = connectWorker(
  () => new Worker(new URL('../testdata/toy-cluster.ts', import.meta.url), { type: 'module' }),
);
const started: MessageHost[] = [];

async function open(connect: Connect, plan: Partial<ClusterPlan> = {}): Promise<MessageHost> {
  const scenario = { ...DEFAULT_SCENARIO, seed: 5, nodes: 3 };
  const usual = { scenario, speed: 0, paused: true, workers: 0 };
  const host = new MessageHost({ ...usual, ...plan }, connect);
  started.push(host);
  await host.start();
  return host;
}

afterEach(async () => {
  for (const host of started.splice(0)) await host.stop();
});

describe.each([
  ['inline', local],
  ['worker', worker],
])('the %s host', (_name, connect) => {
  it('returns to exactly the same state', async () => {
    const host = await open(connect);
    await host.runTo(200_000);
    await host.chaos('freeze node3');
    await host.runTo(400_000);
    await host.removeNode('node2');
    await host.addNode();
    await host.runTo(900_000);
    const hash = await host.traceHash();
    const run = await host.saveRun();
    await host.seek(100_000);
    expect(await host.clock()).toMatchObject({ now: 100_000, paused: true });
    expect(await host.traceHash()).not.toBe(hash);
    await host.seek(900_000);
    expect(await host.traceHash()).toBe(hash);

    const other = await open(connect);
    expect(await other.loadRun(run)).toBe(true);
    expect(await other.traceHash()).toBe(hash);
    expect(await other.loadRun('{}')).toBe(false);
  });

  it('starts from a run that was saved incrementally', async () => {
    const host = await open(connect);
    const first = await host.saveRest(0, 0);
    await host.chaos('freeze node3');
    await host.runTo(300_000);
    const kept = await host.saveRest(0, 0);
    await host.chaos('cut node1 node2');
    const last = kept.run.inputs.at(-1)!.id;
    const rest = await host.saveRest(kept.run.inputs.length, last);
    expect([first.run.inputs.length, rest.from, rest.run.inputs.length]).toEqual([0, 1, 1]);
    expect((await host.saveRest(1, last + 5)).from).toBe(0);

    const inputs = [...kept.run.inputs, ...rest.run.inputs];
    const other = await open(connect, { awaitsRun: true });
    const shown: string[] = [];
    const nothing = () => undefined;
    const rewound = (_text: string, state: string) => shown.push(state);
    other.openTerminal('node1', 80, 24, { data: nothing, closed: nothing, rewound });
    expect(await other.loadRun(serializeRun({ ...rest.run, inputs }))).toBe(true);
    expect(await other.traceHash()).toBe(await host.traceHash());
    expect(shown).toEqual(['never']);
  });

  it('branches at the first new input, and can return to the original run', async () => {
    const host = await open(connect);
    const left: string[] = [];
    host.onSeek({ branched: (run) => left.push(run) });
    await host.runTo(200_000);
    await host.chaos('freeze node3');
    await host.runTo(400_000);
    const hash = await host.traceHash();
    await host.seek(100_000);
    await host.chaos('freeze node1');
    await host.seek(400_000);
    expect(await host.traceHash()).not.toBe(hash);
    expect(left).toHaveLength(1);
    await host.loadRun(left[0]!, 400_000);
    expect(await host.traceHash()).toBe(hash);
    // Input IDs are never reused, even across branches.
    const { id } = parseRun(left[0]!)!.inputs.at(-1)!;
    await host.chaos('freeze node2');
    expect(parseRun(await host.saveRun())?.inputs.at(-1)?.id).toBe(id + 2);
  });

  it('shows terminals as they were', async () => {
    const host = await open(connect);
    const shown: string[] = [];
    let seen = '';
    const text = (wanted: string) =>
      new Promise<void>((resolve) => {
        const look = setInterval(() => {
          if (seen !== wanted) return;
          clearInterval(look);
          resolve();
        }, 1);
      });
    const terminal = host.openTerminal('node1', 80, 24, {
      data: (data) => void (seen += data),
      closed: () => undefined,
      rewound: (all) => shown.push(all),
    });
    terminal.write('l');
    await text('$ l');
    await host.runTo(300_000);
    terminal.write('s');
    await text('$ ls');
    await host.seek(100_000);
    await host.seek(300_000);
    expect(shown).toEqual(['$ l']);
    await text('$ lss');
  });
});
