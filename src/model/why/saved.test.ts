import { expect, test } from 'vitest';
import { savedFact, savedText } from './saved.ts';

const fact = { kind: 'constraint-unmet', constraint: 'disk==ssd', nodes: ['node1'] };
const saved = savedFact({ fact });

test('a saved fact is worded from its values, whatever its text was', () => {
  expect(saved.text).toBe('The constraint disk==ssd rules out node1.');
  expect(savedText({ ...saved, text: 'An earlier wording.' })).toBe(saved.text);
});

test.each([
  { values: undefined },
  { values: { nodes: [] } },
  { values: { constraint: '', nodes: 1 } },
  { kind: 'from-a-later-release' },
  { kind: 'toString' },
])('the saved text stands in for %j', (change) => {
  expect(savedText({ ...saved, ...change, text: 'As saved.' })).toBe('As saved.');
});
