import { expect, test } from 'vitest';
import { syntaxOf } from './line-syntax.ts';

test.each([
  ['docker run -e "HOST=$(hostname -i)" app', true],
  ["ssh node2 'echo `date`'", true],
  ['docker run -v `pwd`:/a -v $(pwd):/b app', false],
  ["docker run -l 'rule=Host(`shop`)' app", false],
])('%s expands an output that may vary: %s', (line, mayVary) => {
  expect(syntaxOf(line).mayVary).toBe(mayVary);
});

test('a line that is nested too deeply has no commands', () => {
  expect(syntaxOf('echo $('.repeat(1000)).commands).toEqual([]);
});
