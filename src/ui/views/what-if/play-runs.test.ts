import { afterEach, expect, test, vi } from 'vitest';
import { NEWEST_VERSION } from '../../../api/versions/index.ts';
import type { SimulatedHost } from '../../../host/index.ts';
import { createHost } from '../../../host/create.ts';
import { damageOf } from '../../../labs/texts.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { Fork } from '../../../model/index.ts';
import { sample } from '../../../testing/sample.ts';
import { playRuns, secondsToSettle } from './play-runs.ts';

let host: SimulatedHost;
afterEach(async () => {
  vi.restoreAllMocks();
  await host.stop();
});

const node = 'node1';
const now = async () => (await host.clock()).now;
const wait = async (seconds: number) => host.runTo((await now()) + seconds * SECOND_US);
const run = async (command: string) =>
  expect(await host.exec({ node, command })).toMatchObject({ exitCode: 0 });

async function start(options: { nodes: number; managers?: number; skipsSnapshots?: boolean }) {
  const engineVersion = NEWEST_VERSION;
  host = createHost('inline', { seed: 1, hub: 'real', paused: true, engineVersion, ...options });
  await host.start();
  await wait(5);
}

async function compare(at: number, ...sides: [own: string[], lab: string[]]) {
  const [own = [], lab = []] = sides.map((texts) => texts.map((text) => ({ node, text })));
  return (await playRuns(host, { at, own, lab, ownLabel: '', labLabel: '' })) as [Fork, Fork];
}

test(
  'replacing all tasks at once loses requests, and the live run is untouched',
  { tags: ['slow'] },
  async () => {
    await start({ nodes: 3, managers: 1 });
    await run('docker service create -q --name web --replicas 5 -p 80:80 nginx:1.28');
    await host.chaos('traffic 80 10');
    await wait(3);
    const at = await now();
    const update = 'docker service update --image nginx:1.29 web';
    await run(`${update} --update-parallelism 5`);
    await run('docker service rm web');
    const live = async () => [await host.traceHash(), await host.saveRun()];
    const before = await live();
    const onSeek = vi.fn();
    host.onSeek({ rewound: onSeek, branched: onSeek });

    const [own, lab] = await compare(at, [`${update} --update-parallelism 5`], [update]);
    expect(damageOf(own).value).toBeGreaterThan(10);
    expect(damageOf(lab)).toEqual({ unit: 'Failed requests', value: 0 });
    expect(secondsToSettle(own)).toBeLessThan(secondsToSettle(lab)!);
    expect(own.frames).toHaveLength(lab.frames.length);
    expect(lab.frames.at(-1)!.service).toMatchObject({ running: 5, note: { state: 'completed' } });
    expect(await live()).toEqual(before);
    expect(onSeek).not.toHaveBeenCalled();
  },
);

test.each(sample([false, true], 2))(
  "one node: lines run in order in the learner's shell (no snapshots: %s)",
  async (skipsSnapshots) => {
    await start({ nodes: 1, skipsSnapshots });
    // A slow wall clock makes the host take snapshots.
    let ms = performance.now();
    vi.spyOn(performance, 'now').mockImplementation(() => (ms += 5));
    await run('docker run -d --name web -p 8080:80 nginx:alpine');
    const terminal = host.openTerminal(node, 80, 24, { data: () => undefined, closed: vi.fn() });
    const type = async (keys: string) => {
      terminal.write(keys);
      await Promise.resolve();
      await wait(2);
    };
    await type('cd /tmp; NAME=web\r');
    await type('docker stop $NAME');
    const at = await now();
    await type('\r');
    vi.restoreAllMocks();

    const lines = ['docker stop none', 'sleep 1\ncat <<END\n$PWD\nEND', 'docker restart $NAME'];
    const [own, lab] = await compare(at, ['docker stop $NAME'], lines);
    expect(lab.commands.map(({ output, end }) => [output.trim(), end?.isOk])).toEqual([
      [expect.stringContaining('No such container: none'), false],
      ['/tmp', true],
      ['web', true],
    ]);
    expect(lab.commands[2]!.at).toBeGreaterThan(lab.commands[1]!.end!.at);
    expect(damageOf(own).value).toBeGreaterThan(damageOf(lab).value + 10);
  },
);

test(
  'a command that never ends holds back the next, until the limit',
  { tags: ['slow'] },
  async () => {
    await start({ nodes: 1 });
    const [own, lab] = await compare(await now(), ['docker run -it alpine sh', 'true'], ['true']);
    expect(own.commands.map(({ end }) => end)).toEqual([undefined]);
    expect([secondsToSettle(own), secondsToSettle(lab)! < 1]).toEqual([undefined, true]);
  },
);
