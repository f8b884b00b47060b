/** Tests for writable folders of a served cluster, with a full simulated node that mounts them. */
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { createHost } from '../../host/create.ts';
// Imported up front, because `createHost` would otherwise load this module only when the cluster starts.
import '../../host/connections/inline-connection.ts';
import type { SimulatedHost } from '../../host/index.ts';
import { encodeUtf8 } from '../../lib/base/index.ts';
import { ThisComputer } from './this-computer.ts';

const cluster = () => createHost('inline', { seed: 1, nodes: 1, hub: 'real', speed: 50 });
const host = cluster();
const said: string[] = [];
let top = '';
let shared = '';
let around: ThisComputer;

beforeAll(async () => {
  top = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'drydock-writable-')));
  shared = join(top, 'shared');
  fs.mkdirSync(shared);
  around = new ThisComputer(host, ['node1'], (line) => said.push(line), { writable: [shared] });
  await host.start();
  await host.exec({ node: 'node1', command: 'docker pull -q alpine' });
}, 60_000);

afterAll(async () => {
  around.stop();
  await host.stop();
  fs.rmSync(top, { recursive: true });
});

beforeEach(() => said.splice(0));

const write = (path: string, text: string) => fs.writeFileSync(join(top, path), text);
const read = (path: string) => fs.readFileSync(join(top, path), 'utf8');

/**
 * Runs `command` in a container with `folder` mounted on /app. Returns the output once all files have synced.
 */
async function run(folder: string, command: string): Promise<string> {
  const body = JSON.stringify({ HostConfig: { Binds: [`${join(top, folder)}:/app`] } });
  const path = '/v1.41/containers/create';
  const request = { method: 'POST', path, headers: {}, body: encodeUtf8(body) };
  const asked = await around.before('node1', request);
  if ('message' in asked) return asked.message;
  const line = `docker run --rm -v ${join(top, folder)}:/app alpine sh -c '${command}'`;
  const { stdout, stderr } = await host.exec({ node: 'node1', command: line });
  await around.settled();
  return stdout + stderr;
}

it("syncs a container's writes here, and local changes to the container", async () => {
  write('shared/in', 'one\n');
  fs.mkdirSync(join(shared, 'gone'));
  write('shared/gone/x', '');
  const script = 'cat in; echo two > in; mkdir -p a/b; echo deep > a/b/c; ln -s in l; rm -r gone';
  expect(await run('shared', `cd /app; ${script}; chmod 750 a/b/c`)).toBe('one\n');
  expect([read('shared/in'), read('shared/a/b/c'), read('shared/l')]).toEqual([
    'two\n',
    'deep\n',
    'two\n',
  ]);
  expect(fs.statSync(join(shared, 'a/b/c')).mode & 0o777).toBe(0o750);
  expect(fs.existsSync(join(shared, 'gone'))).toBe(false);

  write('shared/in', 'three\n');
  fs.rmSync(join(shared, 'a'), { recursive: true });
  expect(await run('shared', 'cd /app; cat in; ls')).toBe('three\nin\nl\n');
  expect(said).toEqual([]);
});

it('syncs a path whose type changes, and a link that gets another target', async () => {
  fs.mkdirSync(join(shared, 'kinds/folder'), { recursive: true });
  write('shared/kinds/file', 'old\n');
  fs.symlinkSync('file', join(shared, 'kinds/link'));
  const script = 'rm -r file folder link; mkdir file; echo new > folder; ln -s folder link';
  expect(await run('shared/kinds', `cd /app; ${script}`)).toBe('');
  expect(fs.statSync(join(shared, 'kinds/file')).isDirectory()).toBe(true);
  expect(read('shared/kinds/link')).toBe('new\n');
  expect(said).toEqual([]);
  fs.rmSync(join(shared, 'kinds'), { recursive: true });
});

it('writes nothing to other folders', { tags: ['slow'] }, async () => {
  fs.mkdirSync(join(top, 'other'));
  write('other/f', 'mine\n');
  expect(await run('other', 'cat /app/f; echo x | tee /app/f /app/new')).toBe('mine\nx\n');
  expect([read('other/f'), fs.readdirSync(join(top, 'other'))]).toEqual(['mine\n', ['f']]);
  // The next container sees the unchanged file from the local folder.
  expect(await run('other', 'cat /app/f')).toBe('mine\n');
  // A symbolic link from the writable folder doesn't make its target writable.
  fs.symlinkSync(join(top, 'other'), join(shared, 'way-out'));
  await run('shared/way-out', 'echo x > /app/f');
  expect(read('other/f')).toBe('mine\n');
});

it('does not follow a link out of the folder', async () => {
  fs.mkdirSync(join(top, 'outside'), { recursive: true });
  fs.mkdirSync(join(shared, 'sub'));
  write('shared/sub/f', 'old\n');
  expect(await run('shared', 'cat /app/sub/f')).toBe('old\n');
  const changed = host.exec({
    node: 'node1',
    command: `docker run --rm -v ${shared}:/app alpine sh -c 'echo new > /app/sub/g; echo new > /app/sub/f'`,
  });
  // Meanwhile, someone has replaced the folder that the container wrote to with a link.
  fs.rmSync(join(shared, 'sub'), { recursive: true });
  fs.symlinkSync(join(top, 'outside'), join(shared, 'sub'));
  await changed;
  await around.settled();
  expect(fs.readdirSync(join(top, 'outside'))).toEqual([]);
  expect(fs.readlinkSync(join(shared, 'sub'))).toBe(join(top, 'outside'));
});

it('keeps the local version of a file that both sides changed', async () => {
  write('shared/both', 'old\n');
  await run('shared', 'true');
  const command = `docker run --rm -v ${shared}:/app alpine sh -c 'echo container > /app/both'`;
  await host.exec({ node: 'node1', command });
  write('shared/both', 'person\n');
  expect(await run('shared', 'cat /app/both')).toBe('person\n');
  expect(read('shared/both')).toBe('person\n');
});

it(
  'replays deterministically without the folder',
  { tags: ['slow'], timeout: 60_000 },
  async () => {
    write('shared/kept', 'bytes of the run\n');
    await run('shared', 'cp /app/kept /app/copy');
    host.pause();
    const saved = await host.saveRun();
    const hash = await host.traceHash();
    host.resume();
    fs.rmSync(shared, { recursive: true });
    const other: SimulatedHost = cluster();
    try {
      await other.start();
      expect(await other.loadRun(saved)).toBe(true);
      expect(await other.traceHash()).toBe(hash);
      const { stdout } = await other.exec({ node: 'node1', command: `cat ${shared}/copy` });
      expect(stdout).toBe('bytes of the run\n');
    } finally {
      await other.stop();
      fs.mkdirSync(shared);
    }
  },
);

it('rejects a folder that is too large', async () => {
  fs.mkdirSync(join(shared, 'large'));
  write('shared/large/file', '');
  fs.truncateSync(join(shared, 'large/file'), 65 * 1024 * 1024);
  expect(await run('shared/large', 'true')).toContain('more than 64 MiB or 5000 files');
});
