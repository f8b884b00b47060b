import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readModules } from '../module-graph.mjs';
import { isPart } from './name';

/** All modules that the workers' file loads, at once or later. */
function loadedByWorkers(): string[] {
  const modules = readModules(['src', 'workers']);
  const found = new Set(['workers/cluster.ts', 'workers/hash.ts']);
  for (const file of found)
    for (const { to, runs } of modules.get(file) ?? []) if (runs && to !== undefined) found.add(to);
  return [...found];
}

test('whatever gets into the machines counts for their name', () => {
  const files = loadedByWorkers();
  expect(files.length).toBeGreaterThan(500);
  expect(files.filter((file) => !isPart(file))).toEqual([]);
});

test('what does not get into them leaves their name', () => {
  const root = join(import.meta.dirname, '../../..');
  const all = execFileSync('git', ['ls-files', 'src'], { cwd: root, encoding: 'utf8' }).split('\n');
  const others = all.filter((file) =>
    /^src\/(ui|labs|backend|bin|testing|scripts)\/|\.test\.ts$/.test(file),
  );
  expect(others.length).toBeGreaterThan(100);
  expect(others.filter(isPart)).toEqual(['src/scripts/generate/guest-texts.ts']);
  expect(isPart('src/base/.DS_Store')).toBe(false);
});
