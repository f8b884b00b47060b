import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { scratchFolder } from '../../testing/compatibility/commands.ts';
import { PRIVATE, replaceFileSync } from './write-file.ts';

it("removes a killed writer's temporary file, but not a running one's", () => {
  const folder = scratchFolder();
  const [dead, alive] = [2 ** 30, process.pid].map((pid) => `.drydock-${pid}-0123abcd.tmp`);
  for (const name of [dead!, alive!]) fs.writeFileSync(join(folder, name), 'half');
  replaceFileSync(join(folder, 'out'), 'whole');
  expect(fs.readdirSync(folder).sort()).toEqual([alive, 'out']);
});

describe('on Unix', () => {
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
