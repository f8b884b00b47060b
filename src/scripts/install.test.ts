import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import about from '../../package.json' with { type: 'json' };
import { satisfies } from '../guests/javascript/npm/ranges';
import { root } from './install.mjs';

test('every dependency supports the oldest Node that Drydock does', () => {
  const oldest = `${about.engines.node.replace('>=', '')}.0`;
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as {
    readonly packages: Record<string, { readonly engines?: { readonly node?: string } }>;
  };
  const tooNew = Object.entries(packages).filter(
    ([, { engines }]) => !satisfies(oldest, engines?.node ?? '*'),
  );
  expect(oldest).toBe('20.19.0');
  expect(tooNew.map(([path]) => path)).toEqual([]);
});
