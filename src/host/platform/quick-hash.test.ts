import { expect, test } from 'vitest';
import { layersLab } from '../../docker/engine/index.ts';
import { hashLargeWith } from '../../sim/node/index.ts';
import { quickHasher } from './quick-hash.ts';

test('large contents have the same digest in both implementations', async () => {
  const large = Uint8Array.from({ length: 200_000 }, (_, i) => (i * i) % 251);
  const plain = layersLab.digest(large);
  let used = 0;
  const quick = await quickHasher();
  hashLargeWith((parts) => {
    used++;
    return quick(parts);
  });
  expect([layersLab.digest(large), used]).toEqual([plain, 1]);
});
