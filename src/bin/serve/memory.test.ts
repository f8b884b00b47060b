import { expect, test } from 'vitest';
import { checkMemory } from './memory.ts';
import { readServeOptions } from './options.ts';

test('refuses a cluster that is too large for the computer or the simulator', () => {
  expect(() => checkMemory(1000, 4096)).not.toThrow();
  expect(() => checkMemory(5000, 4096)).toThrow('but this computer has 4096 MB');
  expect(() => readServeOptions(['--nodes', '5001'])).toThrow("can't be greater than 5000");
});
