import { expect, test } from 'vitest';
import { Nesting, refuseDeepTree } from './nesting';

test('a recursion ends at the depth that it was given, and can begin anew', () => {
  const nesting = new Nesting(3, () => new Error('too deep'));
  const dive = (levels: number): number =>
    levels === 0 ? 0 : nesting.within(() => 1 + dive(levels - 1));
  expect(dive(3)).toBe(3);
  expect(() => dive(4)).toThrow('too deep');
  expect(dive(3)).toBe(3);
});

test('a tree is as deep as its values lie in each other, by fields or by lists in lists', () => {
  const refuse = (tree: object) => () => refuseDeepTree(tree, 2, () => new Error('too deep'));
  expect(refuse({ sum: { items: [{ a: 1 }, { a: 2 }] } })).not.toThrow();
  expect(refuse({ sum: { items: [{ a: {} }] } })).toThrow('too deep');
  expect(refuse([[[]]])).not.toThrow();
  expect(refuse([[[[[]]]]])).toThrow('too deep');
  expect(refuse(new Uint8Array(9))).not.toThrow();
});
