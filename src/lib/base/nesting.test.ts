import { expect, test } from 'vitest';
import { Nesting, refuseDeepTree } from './nesting.ts';

test('recursion stops at the given depth and can start again', () => {
  const nesting = new Nesting(3, () => new Error('too deep'));
  const dive = (levels: number): number =>
    levels === 0 ? 0 : nesting.within(() => 1 + dive(levels - 1));
  expect(dive(3)).toBe(3);
  expect(() => dive(4)).toThrow('too deep');
  expect(dive(3)).toBe(3);
});

test("a tree's depth counts nested fields and lists within lists", () => {
  const refuse = (tree: object) => () => refuseDeepTree(tree, 2, () => new Error('too deep'));
  expect(refuse({ sum: { items: [{ a: 1 }, { a: 2 }] } })).not.toThrow();
  expect(refuse({ sum: { items: [{ a: {} }] } })).toThrow('too deep');
  expect(refuse([[[]]])).not.toThrow();
  expect(refuse([[[[[]]]]])).toThrow('too deep');
  expect(refuse(new Uint8Array(9))).not.toThrow();
});
