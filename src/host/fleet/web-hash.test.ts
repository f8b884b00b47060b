import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { hashHere } from '../../sim/node/index.ts';
import { installWorkers } from '../node/worker-threads.ts';
import { WebHasher } from './web-hash.ts';

const bytes = (length: number, seed: number) =>
  Uint8Array.from({ length }, (_, i) => (i * i + seed) % 251);

test('contents have the same hashes on one thread, on two threads, and inside a node', async () => {
  const contents = [
    [bytes(300_000, 1), bytes(7, 2), bytes(1_200_000, 3)],
    [bytes(1_500_000, 4)],
    [bytes(70_000, 5), bytes(0, 6), bytes(900, 7)],
  ];
  const expected = contents.map((parts) => {
    const hash = createHash('sha256');
    for (const part of parts) hash.update(part);
    return new Uint8Array(hash.digest());
  });
  installWorkers();
  const web = new WebHasher(
    () => new Worker(new URL('../../../workers/hash.ts', import.meta.url), { type: 'module' }),
  );
  // Hash three times: first on this thread, then with a worker, then with reused buffers.
  for (let i = 0; i < 3; i++) expect(await web.hash({ contents })).toEqual(expected);
  expect(hashHere({ contents })).toEqual(expected);
});
