import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readStack } from '../../../model/stack/index.ts';
import { LINK, packStack, unpackStack } from './stack-link.ts';

const sampleOf = (name: string) =>
  readFileSync(`e2e/golden/samples/${name}.txt`, 'utf8').trim().split(LINK)[1]!;
const packed = sampleOf('stack-link');

test('a shared stack opens with its corrections', () => {
  expect(readStack(unpackStack(packed)!)).toMatchObject({
    plan: {
      cluster: { nodes: 4, managers: 1 },
      services: [{ image: 'shop/web:4', startUs: 5_000_000, sigterm: 'ignore' }],
    },
  });
});

test.each([
  ['stack-link', '28'],
  ['stack-link-engine', '29'],
])('%s runs on Docker %s, also when it is shared again', (name, engine) => {
  const input = unpackStack(sampleOf(name))!;
  expect(readStack(input)).toMatchObject({ plan: { engine } });
  expect(unpackStack(packStack(input))).toMatchObject({ engine });
});

test('a new link records the default engine', () => {
  expect(unpackStack(packStack({ main: 'a', files: { a: '' } }))).toMatchObject({ engine: '29' });
});

test('a truncated link is refused', () => {
  expect(unpackStack(packed.slice(0, -10))).toBeUndefined();
});
