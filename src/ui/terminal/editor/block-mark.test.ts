/** Tests of finding the function that a step is about. */
import { Text } from '@codemirror/state';
import { expect, test } from 'vitest';
import { blockAt } from './block-mark.ts';

test.each([
  ['import os\ndef write(k):\n    a\n\n    b\n\ndef read(k):\n    c', 'def write(', [2, 3, 4, 5]],
  ['def write(k):\n    a\ndef read(k):\n    c\n', 'def read(', [3, 4]],
  ['function write() {\n  a;\n}\nconst b = 1;', 'function write', [1, 2, 3]],
  ['def other():\n    write()', 'def write(', []],
])('in %j, %s has the lines %j', (text, start, lines) => {
  expect(blockAt(Text.of(text.split('\n')), start).map(({ number }) => number)).toEqual(lines);
});
