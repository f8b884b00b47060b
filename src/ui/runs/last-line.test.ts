import { expect, test } from 'vitest';
import type { RunPiece } from './kept-run.ts';
import { beforeLastLine } from './last-line.ts';

const typed = (text: string): RunPiece['inputs'] =>
  [...text].map((data, i) => ({
    id: i + 1,
    at: (i + 1) * 10,
    action: {
      kind: 'input',
      node: 'node1',
      input: { kind: 'terminal-data', terminal: 'node1.1', data },
    },
  }));

test('drops the last command and any partly typed line', () => {
  expect(beforeLastLine(typed('ls\rps\r'), true)).toEqual({ stay: 3, at: 40 });
  expect(beforeLastLine(typed('ls\rps\rx'), true)).toEqual({ stay: 3, at: 40 });
  expect(beforeLastLine(typed('ls\r'), true)).toEqual({ stay: 0, at: 10 });
});

test('drops only the keystrokes of a command whose Return was not saved', () => {
  expect(beforeLastLine(typed('ls\rps'), false)).toEqual({ stay: 3, at: 40 });
  expect(beforeLastLine(typed('ls\r'), false)).toEqual({ stay: 3, at: undefined });
  expect(beforeLastLine([], true)).toEqual({ stay: 0, at: undefined });
});
