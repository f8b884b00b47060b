import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { scratchFolder } from '../../testing/compatibility/commands.ts';
import { PRIVATE, replaceFile, replaceFileSync } from './write-file.ts';

it("removes a killed writer's temporary file, but not a running one's", () => {
  const folder = scratchFolder();
  const [dead, alive] = [2 ** 30, process.pid].map((pid) => `.drydock-${pid}-0123abcd.tmp`);
  for (const name of [dead!, alive!]) fs.writeFileSync(join(folder, name), 'half');
  replaceFileSync(join(folder, 'out'), 'whole');
  expect(fs.readdirSync(folder).sort()).toEqual([alive, 'out']);
});

/** Makes the next `times` renames fail as they do on Windows while a program has the target open. */
function refuseRenames(platform: NodeJS.Platform, times: number): void {
  const { renameSync } = fs;
  const system = vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  fs.renameSync = (from, to) => {
    if (times-- <= 0) return renameSync(from, to);
    const error = new Error('EPERM: operation not permitted, rename');
    throw Object.assign(error, { code: 'EPERM', syscall: 'rename' });
  };
  syncBuiltinESMExports();
  onTestFinished(() => {
    system.mockRestore();
    fs.renameSync = renameSync;
    syncBuiltinESMExports();
  });
}

it.each([
  ['win32', 'it seems to be open in another program. Close it there, and try again.'],
  ['linux', 'EPERM: operation not permitted'],
] as const)("says why %s won't replace a file, and keeps the old one", (platform, cause) => {
  const folder = scratchFolder();
  const file = join(folder, 'grades.csv');
  fs.writeFileSync(file, 'old');
  refuseRenames(platform, Infinity);
  expect(() => replaceFileSync(file, 'new')).toThrow(`Can't write ${file}: ${cause}`);
  expect([fs.readdirSync(folder), fs.readFileSync(file, 'utf8')]).toEqual([['grades.csv'], 'old']);
});

it.each([
  ['a command', async (file: string) => replaceFileSync(file, 'new')],
  ['a server', (file: string) => replaceFile(file, 'new')],
])('makes %s wait for a virus scanner to close the file', async (_, replace) => {
  const file = join(scratchFolder(), 'new/folder/out');
  refuseRenames('win32', 1);
  await replace(file);
  expect(fs.readFileSync(file, 'utf8')).toBe('new');
});

describe('on Unix', () => {
  it('keeps the owner and the bits that the umask would clear, unless a mode is given', async () => {
    const file = join(scratchFolder(), 'out');
    fs.writeFileSync(file, 'old');
    if (process.getuid!() === 0) fs.chownSync(file, 1234, 1234);
    fs.chmodSync(file, 0o777);
    const { uid, gid } = fs.statSync(file);
    replaceFileSync(file, 'one');
    expect(fs.statSync(file)).toMatchObject({ uid, gid, mode: 0o100777 });
    await replaceFile(file, 'two', PRIVATE);
    expect(fs.statSync(file)).toMatchObject({ uid, gid, mode: 0o100600 });
  });

  it('writes through a link, and keeps the mode', () => {
    const folder = scratchFolder();
    const link = join(folder, 'link');
    fs.symlinkSync('target', link);
    replaceFileSync(link, 'one', PRIVATE);
    replaceFileSync(link, 'two');
    expect(fs.readFileSync(join(folder, 'target'), 'utf8')).toBe('two');
    expect([fs.readlinkSync(link), fs.statSync(link).mode & 0o777]).toEqual(['target', 0o600]);
  });

  it('notices a real short write, writes to standard output, and leaves Ctrl-C alone', () => {
    const folder = scratchFolder();
    const file = join(folder, 'out');
    const output = join(folder, 'stdout');
    fs.writeFileSync(file, 'old');
    const program = `
      const { replaceFileSync } = await import('./src/host/node/write-file.ts');
      console.log(process.listenerCount('SIGINT'));
      replaceFileSync('/dev/stdout', 'data\\n');
      try { replaceFileSync(process.argv[1], 'x'.repeat(5e6)); } catch ({ code }) { console.log(code); }`;
    const shell = `ulimit -f 2000; exec "$@" >"$0"`;
    spawnSync('sh', [
      '-c',
      shell,
      output,
      process.execPath,
      '--input-type=module',
      '-e',
      program,
      file,
    ]);
    expect(fs.readFileSync(output, 'utf8')).toBe('0\ndata\nEFBIG\n');
    expect(fs.readFileSync(file, 'utf8')).toBe('old');
    expect(fs.readdirSync(folder).sort()).toEqual(['out', 'stdout']);
  });
});
