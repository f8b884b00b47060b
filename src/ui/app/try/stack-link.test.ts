import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readStack } from '../../../model/stack';
import { LINK, unpackStack } from './stack-link';

const packed = readFileSync('e2e/golden/samples/stack-link.txt', 'utf8').trim().split(LINK)[1]!;

test('a shared stack opens with its corrections', () => {
  expect(readStack(unpackStack(packed)!)).toMatchObject({
    plan: {
      cluster: { nodes: 4, managers: 1 },
      services: [{ image: 'shop/web:4', startUs: 5_000_000, sigterm: 'ignore' }],
    },
  });
});

test('a truncated link is refused', () => {
  expect(unpackStack(packed.slice(0, -10))).toBeUndefined();
});
