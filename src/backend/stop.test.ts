import { EventEmitter } from 'node:events';
import { PassThrough } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { readOptions } from './options.ts';
import { waitForStop, type Ending } from './stop.ts';

function backend({ flags = [] as string[], clusters = 2, hasTerminal = true } = {}) {
  const signals = new EventEmitter();
  const input = new PassThrough();
  const output = new PassThrough();
  const seen = { ending: undefined as Ending | undefined, text: '' };
  output.on('data', (data: Buffer) => (seen.text += data.toString()));
  void waitForStop({
    options: readOptions(flags),
    signals,
    clusters: () => clusters,
    terminal: () => (hasTerminal ? { input, output } : undefined),
    log: (text) => (seen.text += `${text}\n`),
  }).then((ending) => (seen.ending = ending));
  /**
   * Feeds a sequence of events to the code under test. Each is a signal name, 'EOF', 'EIO' (a read error) or
   * typed keys.
   */
  return async (...steps: string[]) => {
    for (const step of steps) {
      if (step.startsWith('SIG')) signals.emit(step);
      else if (step === 'EOF') input.end();
      else if (step === 'EIO') input.destroy(new Error(step));
      else input.write(step);
      await setImmediate();
    }
    return seen;
  };
}

it('asks once after Ctrl-C, even if npm forwards the signal too', async () => {
  const { ending, text } = await backend()('SIGINT', 'SIGINT');
  expect(ending).toBeUndefined();
  expect(text.match(/has 2 clusters that may hold students' work/g)).toHaveLength(1);
});

it.each(['\r', 'keep\r', '\x03', 'delete\x03', '\x04', 'EOF', 'EIO', 'SIGTERM', 'SIGHUP'])(
  'keeps the clusters when the question gets %j',
  async (step) => {
    const { ending, text } = await backend()('SIGINT', step);
    expect(ending).toBe('keep');
    expect(text.match(/Keeping 2 clusters in \/var\/lib\/drydock/g)).toHaveLength(1);
  },
);

it('deletes only if the whole word is typed', async () => {
  const play = backend();
  expect((await play('SIGINT', 'y\r', 'd\r', 'yes\r')).ending).toBeUndefined();
  expect((await play(' Delete\r', 'SIGTERM')).ending).toBe('delete');
});

it('keeps running after "cancel", and asks again next time', async () => {
  const play = backend();
  const { ending, text } = await play('SIGINT', 'cancel\r');
  expect([ending, text.endsWith('Still running.\n')]).toEqual([undefined, true]);
  expect((await play('SIGINT', 'delete\r')).ending).toBe('delete');
});

it.each([
  [{ hasTerminal: false }, 'SIGINT', 'keep'],
  [{ clusters: 0 }, 'SIGINT', 'keep'],
  [{ flags: ['--on-interrupt', 'keep'] }, 'SIGINT', 'keep'],
  [{ flags: ['--on-interrupt', 'delete'] }, 'SIGINT', 'delete'],
  [{ flags: ['--on-interrupt', 'delete'] }, 'SIGTERM', 'keep'],
  [{}, 'SIGHUP', 'keep'],
])("doesn't ask with %j and %s", async (plan, signal, expected) => {
  const { ending, text } = await backend(plan)(signal);
  expect([ending, text.includes('Type keep')]).toEqual([expected, false]);
});

it("doesn't promise disks that --keep 0s will delete", async () => {
  const { text } = await backend({ flags: ['--keep', '0s', '--resume', '20s'] })('SIGTERM');
  expect(text).toContain('after 20 s (--resume). With --keep 0s, a later start deletes them.');
});
