import { expect, onTestFinished, test } from 'vitest';
import { encodeUtf8 } from '../../lib/base/index.ts';
import { DEFAULT_SCENARIO } from '../../sim/loop/index.ts';
import { connectInline } from '../connections/inline-connection.ts';
import { MessageHost } from '../client/message-host.ts';

test('writing a file from outside follows symlinks, and fails if the node lacks the bytes', async () => {
  const scenario = { ...DEFAULT_SCENARIO, nodes: 1 };
  const host = new MessageHost({ scenario, speed: 0, paused: true, workers: 0 }, connectInline);
  onTestFinished(() => host.stop());
  await host.start();
  const run = (command: string) => host.exec({ node: 'node1', command: `cd /root; ${command}` });
  const write = (path: string) =>
    host.writeFile('node1', `/root/${path}`, encodeUtf8(`${path}\n`), 0o644);
  await run('mkdir folder; touch file; ln -s file link; ln -s folder way; ln -s nowhere lost');
  await expect(write('folder')).rejects.toThrow('/root/folder is a folder.');
  for (const path of ['file/below', 'lost'])
    await expect(write(path)).rejects.toThrow(
      'cannot be written. Check that no part of the path is a file',
    );
  await write('link');
  await write('way/new/one');
  expect((await run('cat file folder/new/one')).stdout).toBe('link\nway/new/one\n');
  await host.chaos('crash node1');
  await expect(write('file')).rejects.toThrow('node1 is powered off.');
});
