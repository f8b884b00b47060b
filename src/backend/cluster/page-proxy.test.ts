/** Tests for `chaos` and `edit` as installed on a node's disk, run against a listener in this process. */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { attempt } from './command.ts';
import { PageProxy } from './page-proxy.ts';

const PROGRAMS = fileURLToPath(new URL('../disk/usr-local/bin', import.meta.url));

test('programs in a terminal can reach its page, and nothing else can', async () => {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const listener = new PageProxy();
  listener.open(server, `127.0.0.1/${(server.address() as AddressInfo).port}`);
  const asked: string[] = [];
  const { variable, leave } = listener.admit({
    chaos: (line) => {
      asked.push(line);
      if (line === 'odd') throw new Error('that failed');
      return Promise.resolve({ text: `${line}: ä\nno\n`, exitCode: 3 });
    },
    edit: (path) => void asked.push(path),
  });
  const run = async (line: string, ...environment: string[]) => {
    const path = `PATH=${PROGRAMS}:/usr/bin:/bin`;
    const command = ['env', '-C', '/tmp', path, ...environment, 'sh', '-c', line];
    const { code, stdout, stderr } = await attempt(command);
    return [code, stdout.toString(), stderr];
  };
  expect(await run('chaos crash node2', variable)).toEqual([3, 'crash node2: ä\nno\n', '']);
  expect(await run('chaos odd', variable)).toEqual([1, 'chaos: that failed\n', '']);
  expect(await run('edit "a b"', variable)).toEqual([0, '', '']);
  expect(asked).toEqual(['crash node2', 'odd', '/tmp/a b']);
  const refused = 'chaos: only works in a terminal on the Drydock page\n';
  expect(await run('chaos heal')).toEqual([1, '', refused]);
  expect(await run('chaos heal', `${variable}0`)).toEqual([1, refused, '']);
  leave();
  expect(await run('chaos heal', variable)).toEqual([1, refused, '']);
  expect(asked).toHaveLength(3);
  listener.close();
});
