/** The choice of a template disk, and the change of its files' owners for a cluster. */
import { execFileSync } from 'node:child_process';
import { chmodSync, chownSync, mkdirSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Ground } from './host-body.ts';
import { findSeed } from './seed.ts';

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'seed-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

it('builds nothing to delete clusters, whatever the options are', async () => {
  const folder = newFolder();
  for (const [seconds, name] of ['older', 'newer', 'unfinished.new'].entries()) {
    mkdirSync(join(folder, name));
    utimesSync(join(folder, name), seconds, seconds);
  }
  const plan = { folder, diskBytes: 1, archives: '', snapshots: [], inUse: [], acceptsStale: true };
  const log = vi.fn<(text: string) => void>();
  expect(await findSeed(plan, {} as Ground, log)).toBe(join(folder, 'newer'));
  expect(log).not.toHaveBeenCalled();
});

const canChown = process.platform === 'linux' && process.getuid?.() === 0;

it.runIf(canChown)("keeps the owners and setuid bits of an image's files", () => {
  const folder = newFolder();
  const from = 100_000;
  const to = 300_000;
  const files = [
    { name: 'data', user: 65_534, group: 100, mode: 0o600 },
    { name: 'su do', user: 0, group: 0, mode: 0o4755 },
    { name: 'wall', user: 0, group: 5, mode: 0o2755 },
  ];
  chownSync(folder, from, from);
  for (const { name, user, group, mode } of files) {
    writeFileSync(join(folder, name), '');
    chownSync(join(folder, name), from + user, from + group);
    chmodSync(join(folder, name), mode);
  }
  const script = fileURLToPath(new URL('shift-owners.sh', import.meta.url));
  execFileSync('sh', [script, folder, String(to)]);
  const shifted = files.map(({ name }) => {
    const { uid, gid, mode } = statSync(join(folder, name));
    return { name, user: uid - to, group: gid - to, mode: mode & 0o7777 };
  });
  expect(shifted).toEqual(files);
  expect(statSync(folder).uid).toBe(to);
});
