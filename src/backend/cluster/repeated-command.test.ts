import { expect, it, onTestFinished, vi } from 'vitest';
import { bothEnds } from './command.ts';
import { RepeatedCommand } from './repeated-command.ts';

function open(program: readonly string[]) {
  const shell = bothEnds(program);
  onTestFinished(() => void shell.end());
  return shell;
}

it('runs the command again for each caller, from the same shell', async () => {
  const command = new RepeatedCommand(['sh', '-c', 'echo $PPID $$'], open);
  const lines = await Promise.all([command.run(), command.run()]);
  const [first, second] = lines.map((line) => line.split(' '));
  expect(second![0]).toBe(first![0]);
  expect(second![1]).not.toBe(first![1]);
});

it('rejects when the shell ends, and starts another for the next caller', async () => {
  const failingOnce = vi.fn(open).mockImplementationOnce(() => open(['false']));
  const command = new RepeatedCommand(['echo', 'up'], failingOnce);
  await expect(command.run()).rejects.toThrow('echo up failed');
  expect(await command.run()).toBe('up');
});
