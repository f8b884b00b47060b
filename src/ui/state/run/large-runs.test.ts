import { afterEach, expect, test, vi } from 'vitest';
import { expose } from 'comlink';
import { DEFAULT_SCENARIO, serializeRun, type SavedRun } from '../../../sim/loop/index.ts';
import { fileOfRun, linkOfRun, runOfFile, runOfText } from './large-runs.ts';
import { RUN_JOBS } from './run-jobs.ts';
import { addressOf } from './run-link.ts';

const data = Uint8Array.from({ length: 200_000 }, (_, i) => i % 251);
const input = { kind: 'write-file', path: '/root/größe', data, mode: 0o644 } as const;
const run: SavedRun = {
  version: 1,
  scenario: DEFAULT_SCENARIO,
  inputs: [{ id: 1, at: 0, action: { kind: 'input', node: 'node1', input } }],
  until: 1,
};
const wrapping = { page: 'http://x/', lines: [], lab: null };
const link = addressOf('http://x/', { run: serializeRun(run), lines: [], lab: null });

/** Replaces workers by message ports. Returns the spy on their `terminate`. */
function stubWorkers(loads: boolean) {
  const terminate = vi.fn<() => void>();
  vi.stubGlobal('Worker', function () {
    const { port1, port2 } = new MessageChannel();
    if (loads) expose(RUN_JOBS, port2);
    else setTimeout(() => port1.dispatchEvent(new Event('error')));
    return Object.assign(port1, { terminate: () => (port1.close(), terminate()) });
  });
  return terminate;
}

afterEach(() => void vi.unstubAllGlobals());

test.each([true, false])(
  'a large run has the same link and file (worker loads: %s)',
  async (loads) => {
    const terminate = stubWorkers(loads);
    expect(await linkOfRun(run, wrapping, new AbortController().signal)).toBe(link);
    expect(await (await fileOfRun(run, wrapping)).text()).toBe(link);
    const read = await runOfFile(new Blob([serializeRun(run)]));
    expect(serializeRun((read as { parsed: SavedRun }).parsed)).toBe(serializeRun(run));
    expect(serializeRun((await runOfText(serializeRun(run)))!)).toBe(serializeRun(run));
    expect(terminate).toHaveBeenCalledTimes(4);
  },
);

test('the worker’s refusal reaches the page', async () => {
  stubWorkers(true);
  await expect(fileOfRun({ ...run, until: -1 }, wrapping)).rejects.toThrow('cannot be saved');
});

test('a link that is no longer needed stops its worker', async () => {
  const terminate = stubWorkers(true);
  const stop = new AbortController();
  const made = linkOfRun(run, wrapping, stop.signal);
  stop.abort();
  await expect(made).rejects.toThrow('aborted');
  expect(terminate).toHaveBeenCalledOnce();
});
