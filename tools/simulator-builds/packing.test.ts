import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { BUILD_NAMES } from '../../src/host/node/releases.ts';
import { packsOfRelease, repack } from './packing.ts';

const WITH_PACKS = BUILD_NAMES.filter((name) => packsOfRelease(name).length > 0);

test('the release of 332bc3f9 lists its packs', () => {
  expect(packsOfRelease('9da35908783a').filter((pack) => pack.startsWith('express-'))).not.toEqual(
    [],
  );
});

test.each(WITH_PACKS)(
  'release %s regenerates its npm packs byte for byte',
  { tags: ['slow'], timeout: 900_000 },
  (name) => {
    const made = [...repack(name)].map(([pack, bytes]) => {
      const digest = createHash('sha256').update(bytes).digest('hex').slice(0, 16);
      return pack.replace(/[0-9a-f]{16}$/, digest);
    });
    expect(made.sort()).toEqual(packsOfRelease(name));
  },
);
