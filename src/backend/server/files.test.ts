import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { afterAll, expect, it } from 'vitest';
import type { RealCluster } from '../engine/cluster';
import { filesOf } from './files';

const folder = mkdtempSync(join(tmpdir(), 'files-'));
afterAll(() => rmSync(folder, { recursive: true }));
// These tests run only on Linux, because nodes use the Linux host's tar.

/** Creates a fake cluster whose nodes are folders. */
function clusterOf(names: readonly string[], wrap = (command: readonly string[]) => command) {
  for (const name of names) mkdirSync(join(folder, name, 'root'), { recursive: true });
  const machine = (name: string) => ({
    power: 'on',
    inside: (command: readonly string[]) =>
      wrap(command.map((word) => (word === '/' ? join(folder, name) : word))),
  });
  return { nodes: names.map((name) => ({ name })), machine } as unknown as RealCluster;
}

it('has the files of all machines, also behind a large one', async () => {
  const cluster = clusterOf(['node1', 'node2']);
  writeFileSync(join(folder, 'node1/root/large'), Buffer.alloc(70 << 20, 'x'));
  writeFileSync(join(folder, 'node2/root/work'), 'of a pupil');
  symlinkSync('rootless', join(folder, 'node2/root/link'));
  const input = await buffer(filesOf(cluster));
  const list = execFileSync('tar', ['-tvz'], { input, encoding: 'utf8' });
  expect(list).toMatch(/ 73400320 .* node1\/large\n[^]* 10 .* node2\/work\n/);
  expect(list).toContain('node2/link -> rootless');
});

it('breaks off where a machine does', async () => {
  const cutOff = (command: readonly string[]) => [
    'sh',
    '-c',
    '"$@" | head -c 700',
    '-',
    ...command,
  ];
  await expect(buffer(filesOf(clusterOf(['node3'], cutOff)))).rejects.toThrow(
    'could not download all',
  );
});
