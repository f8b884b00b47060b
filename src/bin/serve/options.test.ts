import { expect, test } from 'vitest';
import { readServeOptions } from './options.ts';

const read = (line: string) => readServeOptions(line.split(' '));

test('the defaults', () => {
  expect(readServeOptions([])).toMatchObject({
    nodes: 3,
    port: 2375,
    address: '127.0.0.1',
    seed: 1,
    engineVersion: '29.7.2',
  });
});

test('each flag sets its option', () => {
  expect(read('--nodes 5 --port 2400 --seed 7 --speed max --engine-version 28')).toMatchObject({
    nodes: 5,
    port: 2400,
    seed: 7,
    speed: Infinity,
    engineVersion: '28.5.2',
  });
  expect(
    read('--managers 2 --date 2026-01-15 --writable . --registry http://r.test --host 0.0.0.0'),
  ).toMatchObject({
    managers: 2,
    epochUs: Date.UTC(2026, 0, 15) * 1000,
    writable: [expect.any(String)],
    registries: ['http://r.test'],
    address: '0.0.0.0',
  });
});

test('an unreadable version is refused', () => {
  expect(() => read('--engine-version v28')).toThrow('such as 29 or 28, not "v28"');
});
