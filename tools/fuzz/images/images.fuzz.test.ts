import { expect, test } from 'vitest';
import { fuzzImages } from './main.ts';

test('no load, build or file operation breaks the engine', () => {
  expect(fuzzImages(1, 4, 250)).toBeUndefined();
});
