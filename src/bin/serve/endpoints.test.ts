/** Tests that the routers cover Docker's API reference. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ENGINE_ROUTES } from '../../docker/engine/index.ts';
import { SWARM_ROUTES } from '../../cluster/swarm/index.ts';

test('every endpoint in the API reference exists', () => {
  const file = join(import.meta.dirname, 'testdata/endpoints-1.51.txt');
  const bare = (line: string) => line.replace(/\{[^}]*\}/g, '{}');
  const own = new Set([...ENGINE_ROUTES, ...SWARM_ROUTES].map(({ line }) => bare(line)));
  const documented = readFileSync(file, 'utf8').trim().split('\n');
  expect(documented.length).toBeGreaterThan(100);
  expect(documented.filter((line) => !own.has(bare(line)))).toEqual([]);
});
