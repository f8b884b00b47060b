import { expect, test } from 'vitest';
import { changedLines, editStack, type EditValue } from './index.ts';

test.each<[string, string, string, EditValue | undefined, string]>([
  ['a scalar', 'a:\n  b: 1 # why\n', 'a.b', 2, 'a:\n  b: 2 # why\n'],
  ['the same value', 'a:\n  b: "x"\n', 'a.b', 'x', 'a:\n  b: "x"\n'],
  [
    'wide indentation',
    'a:\n    b: 1\n\n# next\nz: 1\n',
    'a.c.d',
    'no',
    'a:\n    b: 1\n    c:\n        d: "no"\n\n# next\nz: 1\n',
  ],
  ['Windows text', '\ufeffa:\r\n  b: 1', 'a.c', 2, '\ufeffa:\r\n  b: 1\r\n  c: 2'],
  ['a flow mapping', 'a: {b: 1} # why\n', 'a.c', 2, 'a: {b: 1, c: 2} # why\n'],
  ['a block scalar', 'a:\n  b: |\n    x\nz: 1\n', 'a.c', 2, 'a:\n  b: |\n    x\n  c: 2\nz: 1\n'],
  ['an empty last value', 'a:\n  b:\nz: 1\n', 'a.c', {}, 'a:\n  b:\n  c: {}\nz: 1\n'],
  ['an empty section', 'a: # why\nz: 1\n', 'a.c', 1, 'a: # why\n  c: 1\nz: 1\n'],
  ['a list', 'a:\n- x # why\n', 'a', ['x', 'z'], 'a:\n- x # why\n- z\n'],
  ['a mapping', 'a:\n  b: 1 # why\n  c: 1\n', 'a', { b: 2 }, 'a:\n  b: 2 # why\n'],
  [
    'an alias',
    'x: &d\n  b: 1\na: *d # why\n',
    'a.c',
    2,
    'x: &d\n  b: 1\na: # why\n  <<: *d\n  c: 2\n',
  ],
  [
    'a merged key',
    'x: &d {b: {c: 1}}\na:\n  <<: *d\n',
    'a.b.e',
    2,
    'x: &d {b: {c: 1}}\na:\n  <<: *d\n  b:\n    c: 1\n    e: 2\n',
  ],
  ['the only key', 'a: # why\n  b:\n    - x\nz: 1\n', 'a.b', undefined, 'a: {} # why\nz: 1\n'],
])('an edit keeps the rest of the file: %s', (_, text, path, value, expected) => {
  expect(editStack(text, [{ path: path.split('.'), value }])).toBe(expected);
});

test('an appended item shows as one added line', () => {
  const text = 'a:\n  - x\n';
  expect(
    changedLines(text, editStack(text, [{ path: ['a'], value: ['z'], appends: true }])),
  ).toEqual([
    { kind: 'context', line: 2, text: '  - x' },
    { kind: 'added', line: 2, text: '  - z' },
  ]);
});
