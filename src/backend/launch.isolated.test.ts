import { expect, test, vi } from 'vitest';
import { launch } from './launch.ts';

vi.mock('@lydell/node-pty', () => {
  throw new Error('not installed');
});

test.each(['--help', '-h'])('%s prints the options without node-pty', async (flag) => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  await launch(['--port', '1', flag], 'drydock real');
  expect(log).toHaveBeenLastCalledWith(expect.stringMatching(/^Usage: +drydock real[^]*--port/));
});
