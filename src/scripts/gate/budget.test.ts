import { expect, test } from 'vitest';
import { checkBudget } from './budget';

const FILES = ['src/a.test.ts', 'src/b.test.ts'];
const COSTS = { lint: 50, 'src/a.test.ts': 1, 'src/b.test.ts': 2 };

test('a deleted file costs nothing', () => {
  const result = checkBudget({ ...COSTS, 'src/gone.test.ts': 9000 }, FILES);
  expect(result).toEqual({ isOk: true, text: checkBudget(COSTS, FILES).text });
});

test('a gate over its budget fails, and names the largest items first', () => {
  const { isOk, text } = checkBudget({ ...COSTS, 'src/b.test.ts': 9000 }, FILES);
  expect(isOk).toBe(false);
  expect(text).toMatch(/b\.test\.ts\n.* lint\n.*a\.test\.ts$/);
});

test('a file without a cost fails, with the command that measures it', () => {
  const { isOk, text } = checkBudget(COSTS, [...FILES, 'src/new.test.ts']);
  expect(isOk).toBe(false);
  expect(text).toMatch(/npm run gen:gate -- src\/new\.test\.ts$/);
});
