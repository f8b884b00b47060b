/** Tests for the check of Node's version, and for finding an installation that needs a repair. */
import { mkdirSync, mkdtempDisposableSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import about from '../package.json' with { type: 'json' };
import { satisfies } from '../src/guests/javascript/npm/ranges.ts';
import { missingPackages, root } from './install.ts';

interface Locked {
  readonly optional?: boolean;
  readonly os?: readonly string[];
  readonly engines?: { readonly node?: string };
}

const LOCK_FILE = join(root, 'package-lock.json');
const { packages } = JSON.parse(readFileSync(LOCK_FILE, 'utf8')) as {
  readonly packages: Record<string, Locked>;
};

test('every dependency supports the oldest Node that Drydock does', () => {
  const unfit = Object.entries(packages).filter(
    ([, { optional, os, engines }]) =>
      (!optional || os) && !satisfies('26.0.0', engines?.node ?? '*'),
  );
  expect(unfit.map(([path]) => path)).toEqual([]);
});

test.each('12.22.9 20.19.0 24.0.0 25.9.0 26.0.0 28.1.0'.split(' '))(
  'the check of Node %s agrees with "engines"',
  (node) => {
    const printed: unknown[] = [];
    const print = (value: unknown) => printed.push(value);
    runInNewContext(readFileSync(join(root, 'tools/setup.cjs'), 'utf8'), {
      process: { version: `v${node}`, versions: { node }, exit: print },
      console: { error: print },
      require: () => ({ enableCompileCache() {}, isMainThread: false }),
    });
    const message = `Drydock requires Node.js 26 or later, but found v${node}.`;
    expect(printed).toEqual(satisfies(node, about.engines.node) ? [] : [message, 1]);
  },
);

test('an installation needs a repair if it lacks a package, or is for another Node', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'drydock-install-'));
  const linux = { os: 'linux', cpu: 'x64', libc: 'glibc' };
  const missing = (platform = linux) => missingPackages(LOCK_FILE, folder.path, platform);
  const needed = missing();
  const record = join(folder.path, 'node_modules/.package-lock.json');
  const recordInstalled = (paths: readonly string[]) => {
    const entries = paths.map((path) => [path, packages[path]] as const);
    writeFileSync(record, JSON.stringify({ packages: Object.fromEntries(entries) }));
  };
  for (const path of needed) {
    mkdirSync(join(folder.path, path), { recursive: true });
    writeFileSync(join(folder.path, path, 'package.json'), '{}');
  }

  // npm on an unsupported Node leaves this package out.
  const binding = 'node_modules/@rolldown/binding-linux-x64-gnu';
  recordInstalled(needed.filter((path) => path !== binding));
  expect(missing()).toEqual([binding]);

  recordInstalled(needed);
  expect(missing()).toEqual([]);
  expect(missing({ ...linux, libc: 'musl' })).toContain(binding.replace('gnu', 'musl'));
  expect(missing({ ...linux, cpu: 'arm64' })).toContain(binding.replace('x64', 'arm64'));

  rmSync(join(folder.path, 'node_modules/vite/package.json'));
  expect(missing()).toEqual(['node_modules/vite']);

  writeFileSync(record, '{"packages": {');
  expect(missing()).toEqual(needed);
});
