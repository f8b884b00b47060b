/**
 * Tests that the single-file page embeds all dependencies of its packages, in the versions that simulated npm
 * chooses.
 */
import { expect, test } from 'vitest';
import { choose } from '../../src/guests/javascript/npm/registry.ts';
import { heldPacks } from './paths.ts';

test('the single-file page can install its embedded packages', () => {
  const held = new Set(heldPacks());
  const missing: string[] = [];
  const seen = new Set<string>();
  const look = (name: string, range: string) => {
    const found = choose(name, range);
    const title = `${name}@${found?.version ?? range}`;
    if (!found || seen.has(title)) return;
    seen.add(title);
    if (found.from?.kind !== 'pack' || !held.has(found.from.pack)) missing.push(title);
    for (const [next, its] of Object.entries({ ...found.needs, ...found.peers })) look(next, its);
  };
  for (const request of ['express@4', 'express@5', 'socket.io@4', 'mysql2@3', 'redis@4', 'pg@8'])
    look(...(request.split('@') as [string, string]));
  expect(seen.size).toBeGreaterThan(100);
  expect(missing).toEqual([]);
});
