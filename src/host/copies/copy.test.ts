/** The rules that hold for every kind of copy. */
import { afterEach, expect, test, vi } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import { Copy } from './copy.ts';
import { createHost } from '../create.ts';
import type { SimulatedHost } from '../protocol/sim-host.ts';

const node = 'node1';
let host: SimulatedHost;
afterEach(async () => {
  vi.restoreAllMocks();
  await host.stop();
});

async function start(): Promise<void> {
  host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
  await host.start();
  await host.runTo(10 * SECOND_US);
}

/** Each kind of copy runs a command. The answer is whether it succeeded, or the news of a missing pack. */
const KINDS = Object.entries<(command: string) => Promise<boolean | string>>({
  async attempt(command) {
    const { exitCode, missingPack } = await host.attempt({ node, command });
    return missingPack ?? exitCode === 0;
  },
  async sandbox(command) {
    const sandbox = await host.sandbox();
    const { error, missingPack } = await sandbox.step({ commands: [{ node, command }] });
    await sandbox.close();
    return missingPack ?? error === undefined;
  },
  async background(command) {
    const copy = await host.background();
    const { exitCode, missingPack } = await copy.step({ node, command });
    await copy.close();
    return missingPack ?? exitCode === 0;
  },
  async fork(text) {
    const fork = await host.fork({ actions: [{ at: 0, node, text }], from: 0, to: 20 * SECOND_US });
    return typeof fork === 'string' ? fork : fork.commands[0]!.end!.isOk;
  },
});

test.each(KINDS)('%s: a replay at 10 s never sees a file created at 12 s', async (_, run) => {
  await start();
  await host.runTo(12 * SECOND_US);
  await host.exec({ node, command: 'touch /later' });
  expect(await run('test -e /later')).toBe(true);
  const { now } = await host.clock();
  const hash = await host.traceHash();
  await host.loadRun(await host.saveRun(), 10 * SECOND_US);
  expect(await run('sleep 3; test -e /later')).toBe(false);
  await host.runTo(now);
  expect(await host.traceHash()).toBe(hash);
});

test.each(KINDS)('%s: an input that was given just before counts', async (_, run) => {
  await start();
  const written = host.writeFile(node, '/before', Uint8Array.of(97), 0o644);
  expect(await run('test -e /before')).toBe(true);
  await written;
});

test.each(KINDS)('%s: a missing pack is reported', async (_, run) => {
  await start();
  vi.spyOn(globalThis, 'fetch').mockRejectedValue(new Error('offline'));
  await host.exec({ node, command: 'docker pull python:3.12-alpine' });
  const command = 'docker run python:3.12-alpine python -c "import shlex"';
  expect(await run(command)).toMatch('cpython');
});

test('the cluster gets its nodes back from a copy that throws', async () => {
  await start();
  const hash = await host.traceHash();
  const copy = await host.background();
  await copy.step({ node, command: 'touch /copy' });
  vi.spyOn(Copy.prototype, 'look').mockRejectedValue(new Error('a bug'));
  await expect(copy.step({ node, look: '/info' })).rejects.toThrow('a bug');
  expect(await host.traceHash()).toBe(hash);
});
