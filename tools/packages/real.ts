/** Runs examples on this computer, with the real interpreters and the published npm packages. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { installPinned } from '../install-pinned.ts';
import { FOLDER, steady, type Example } from './example.ts';

/** Installs the packages of `e2e/packages/package.json`, unless an earlier run did, and returns their folder. */
function installed(): string {
  const lock = join(FOLDER, 'package-lock.json');
  const digest = createHash('sha256').update(readFileSync(lock)).digest('hex').slice(0, 12);
  const folder = join(FOLDER, `../../node_modules/.cache/examples-${digest}`);
  if (existsSync(join(folder, 'node_modules/.package-lock.json'))) return folder;
  installPinned(FOLDER, folder);
  return folder;
}

export const npmArchive = (): Uint8Array =>
  execFileSync(
    'tar',
    ['cf', '-', '--exclude=*.map', '--exclude=*.d.ts', '--exclude=*.md', 'node_modules'],
    { cwd: installed(), maxBuffer: 2 ** 30 },
  );

/** Runs the example's commands with the programs on this computer's PATH, and returns the output of each. */
export function record({ name, settings, files, commands }: Example): Map<string, string> {
  if (settings.has('needs') && process.env['SERVERS'] === undefined)
    throw new Error(`${name} writes to databases: set SERVERS to the addresses of empty ones`);
  using top = mkdtempDisposableSync(join(tmpdir(), 'drydock-example-'));
  const cwd = join(top.path, 'app');
  for (const [path, text] of files) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  if (!settings.has('pip'))
    symlinkSync(join(installed(), 'node_modules'), join(top.path, 'node_modules'));
  const env = { ...process.env, PYTHONUNBUFFERED: '1' };
  return new Map(
    [...commands.keys()].map((line) => {
      const { stdout, status } = spawnSync('sh', ['-c', `exec 2>&1; ${line}`], {
        cwd,
        env,
        encoding: 'utf8',
        timeout: 300_000,
      });
      return [line, steady(stdout.replaceAll(top.path, ''), status ?? 124)];
    }),
  );
}
