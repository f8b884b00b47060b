import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replaceFileSync } from '../../src/host/node/write-file.ts';
import { readModules } from '../module-graph.ts';
import { archiveBuild, buildsIn } from './archive-build.ts';
import { isPart, nameOfFiles } from './name.ts';

/** All modules that the worker entry file imports, statically or dynamically. */
function loadedByWorkers(): string[] {
  const modules = readModules(['src', 'workers']);
  const found = new Set(['workers/cluster.ts', 'workers/hash.ts']);
  for (const file of found)
    for (const { to, runs } of modules.get(file) ?? []) if (runs && to !== undefined) found.add(to);
  return [...found];
}

test('every file in the simulator build affects its name', () => {
  const files = loadedByWorkers();
  expect(files.length).toBeGreaterThan(500);
  expect(files.filter((file) => !isPart(file))).toEqual([]);
});

test('files outside the simulator build do not affect its name', () => {
  const root = join(import.meta.dirname, '../..');
  const all = execFileSync('git', ['ls-files', 'src', 'tools'], {
    cwd: root,
    encoding: 'utf8',
  }).split('\n');
  const others = all.filter((file) =>
    /^src\/(ui|labs|backend|bin|testing)\/|^tools\/|\.test\.ts$/.test(file),
  );
  expect(others.length).toBeGreaterThan(100);
  expect(others.filter(isPart)).toEqual([
    'src/labs/demos/read-demo.ts',
    'tools/generate/guest-texts.ts',
  ]);
  expect(isPart('src/base/.DS_Store')).toBe(false);
});

test("archiving a build doesn't rename it", () => {
  using root = mkdtempDisposableSync(join(tmpdir(), 'drydock-name-'));
  const releases = join(root.path, 'releases');
  for (const file of [
    'package-lock.json',
    'tools/generate/guest-texts.ts',
    'workers/cluster.ts',
    'src/host/create.ts',
  ])
    replaceFileSync(join(root.path, file), '');
  replaceFileSync(join(releases, 'builds.json'), '{}');
  const name = nameOfFiles(root.path);
  const listed = { commit: 'abc', entry: 'cluster.js', messages: 2 };
  const builds = new Map([['machines/cluster.js', Buffer.from('code')]]);
  archiveBuild(releases, name, listed, { builds, packing: new Map() });
  expect(buildsIn(releases)).toEqual({ [nameOfFiles(root.path)]: listed });
});
