import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import pure from '../src/tsconfig.pure.json' with { type: 'json' };
import { misplacement, violation } from './import-rule.ts';
import { root } from './install.ts';
import { FOLDER_ORDER, LAYERS, MODULES, PURE_GROUPS, groupOf, layerOf } from './layers.ts';

const ALL = [...new Set([...Object.keys(MODULES), 'backend', 'bin', 'testing', 'tools'])];
const indexOf = (module: string) =>
  module === 'tools' ? 'tools/install.ts' : `src/${module}/index.ts`;

test('every group has a module', () => {
  expect(new Set(ALL.map(groupOf))).toEqual(new Set(LAYERS.flat()));
});

const BELOW_TOP = ALL.filter((module) => layerOf(module) < LAYERS.length - 1);

test.each(BELOW_TOP)(
  '%s cannot import a higher layer, or another group of its own layer',
  (module) => {
    const forbidden = ALL.filter(
      (other) => groupOf(other) !== groupOf(module) && layerOf(other) >= layerOf(module),
    );
    for (const other of forbidden)
      expect(violation(`src/${module}/planted.ts`, indexOf(other))).toBe(
        `${module} may not import ${other}`,
      );
  },
);

test.each([
  ['src/cluster/raft/a.ts', 'src/cluster/swarm/index.ts', 'may not import'],
  ['src/api/versions/a.ts', 'src/api/index.ts', 'may not import'],
  ['src/docker/engine/a.ts', 'src/linux/kernel/scheduler.ts', 'through src/linux/kernel/index.ts'],
  ['src/backend/a.ts', 'src/host/driver/driver.ts', 'through src/host/index.ts'],
  ['src/ui/embed/a.ts', 'src/main.tsx', 'only the folders before it'],
  ['src/main.tsx', 'src/testing/sample.ts', 'may not import'],
  ['workers/cluster.ts', 'src/testing/sample.ts', 'may not import'],
  ['src/bin/a.ts', 'src/host/testdata/toy-node.ts', 'only for tests'],
])('%s may not import %s', (from, to, reason) => {
  expect(violation(from, to)).toContain(reason);
});

test.each([
  ['src/docker/engine/a.ts', 'src/linux/kernel/index.ts'],
  ['src/testing/a.ts', 'src/linux/kernel/scheduler.ts'],
  ['src/lib/base/a.test.ts', 'src/testing/sample.ts'],
])('%s may import %s', (from, to) => {
  expect(violation(from, to)).toBeUndefined();
});

test.each(['src/extra/a.ts', 'src/lib/extra/a.ts', 'src/a.ts'])(
  '%s belongs to no layer',
  (file) => {
    expect(misplacement(file)).toContain('not in any module');
  },
);

test('the page has at most 15 folders', () => {
  expect(FOLDER_ORDER['ui']!.length).toBeLessThanOrEqual(15);
});

test.each(Object.keys(FOLDER_ORDER))('a new folder of %s needs a place in the order', (parent) => {
  expect(misplacement(`src/${parent}/extra/a.ts`)).toContain('not in any module');
});

test.each(Object.entries(FOLDER_ORDER))('a planted cycle in %s is refused', (parent, order) => {
  const files = [...order.map((folder) => `src/${parent}/${folder}/a.ts`), indexOf(parent)];
  for (const [i, lower] of files.entries()) {
    for (const higher of files.slice(i + 1)) {
      expect(violation(higher, lower)).toBeUndefined();
      expect(violation(lower, higher)).toContain('only the folders before it');
    }
  }
});

test.each([
  ['src/ui/state/host-report.ts', 'currentReport'],
  ['src/ui/state/check-view.ts', 'checkView'],
  ['src/api/index.ts', 'NodeScreen'],
  ['src/host/index.ts', 'LinkState'],
  ['src/host/index.ts', '*'],
  ['src/labs/index.ts', 'leaderOf'],
])('a planted view that reads raw state is refused: %s, %s', (to, name) => {
  expect(violation('src/ui/views/raft/a.tsx', to, [name])).toContain('raw state');
  expect(violation('src/ui/state/a.ts', to, [name])).toBeUndefined();
});

test('the compiler and the linter guard the same pure layers', () => {
  expect(pure.include).toEqual([...PURE_GROUPS, 'pure.canary.ts']);
  const lint = readFileSync(join(root, '.oxlintrc.json'), 'utf8');
  expect(lint).toContain(`"src/{${PURE_GROUPS.join()}}/**/*.ts"`);
});
