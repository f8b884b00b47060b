import { expect, test } from 'vitest';
import { RandomStream } from '../lib/base/index.ts';
import { isGeneratedName, randomContainerName } from './container-names.ts';

test('generated names are recognized, also with a retry’s digit or the API’s slash', () => {
  const random = new RandomStream(1, 'names');
  const names = Array.from({ length: 200 }, (_, i) => randomContainerName(random, i % 2 === 0));
  expect([...names, `/${names[0]}`].filter((name) => !isGeneratedName(name))).toEqual([]);
});

test.each(['my_app', 'web_db1', 'happy_path', 'alan_turing', 'happy_turing_2', ''])(
  '"%s" is not a generated name',
  (name) => expect(isGeneratedName(name)).toBe(false),
);
