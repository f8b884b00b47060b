import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { marked } from './mark-functions';

test('marked code gives the same result, and marks only the functions that ran', () => {
  const source = `const pair = (a) => (b) => ({ a, b });
    function unused() {}
    class Box { get size() { return 'é😀'; } *items() { yield 2; } }
    JSON.stringify(pair(new Box().size)(...new Box().items()));`;
  const names: string[] = [];
  const $ran: number[] = [];
  const code = marked('a.ts', source, (name) => names.push(name) - 1);
  expect(runInNewContext(code, { $ran })).toBe('{"a":"é😀","b":2}');
  expect(names).toHaveLength(5);
  expect(names.filter((_, i) => !$ran[i])).toEqual(['a.ts 1 function unused() {}']);
});
