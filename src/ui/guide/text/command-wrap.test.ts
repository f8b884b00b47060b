import { expect, test } from 'vitest';
import { canContinue, partsOf, unitsOf } from './command-wrap.ts';

const wrapped = (line: string) => unitsOf(line).map(({ pieces }) => pieces.join(''));

test.each([
  ['docker run -d --name site -p 8080:80 nginx', 'docker¦run¦-d¦--name site¦-p 8080:80¦nginx'],
  ['docker service create --name shop \\', 'docker¦service¦create¦--name shop \\'],
  ["  > /usr/share/nginx/html/index.html'", "> /usr/share/nginx/html/index.html'"],
  ['curl -sI localhost | head -1', 'curl¦-sI localhost¦| head¦-1'],
  ['docker ps -q && docker run -e "A=b c" x', 'docker¦ps¦-q¦&& docker¦run¦-e "A=b c"¦x'],
])('%j wraps between its options', (line, units) => {
  expect(wrapped(line).join('¦')).toBe(units);
});

test('the units add up to the line, whatever its quotes', () => {
  const lines = [
    `sh -c 'echo "one  two" three four five six seven > a'`,
    `  a 'b  \\`,
    `" ' " | |`,
  ];
  for (const line of lines)
    expect(
      unitsOf(line)
        .map(({ gap, pieces }) => gap + pieces.flatMap(partsOf).join(''))
        .join(''),
    ).toBe(line);
});

test.each([
  [`curl --json '{"title":"Mine","url":"https://example.com"}'`, false],
  [`docker ps --format '{{.Names}}' -f 'name=web' -f 'status=running'`, true],
  [`sh -c 'echo one two three four five six seven > a'`, true],
  [`echo "it's one two three four five six seven, isn't it"`, true],
])('a backslash can continue %s: %s', (line, expected) => {
  expect(canContinue(line)).toBe(expected);
});

test('a long value wraps after its separators', () => {
  expect(partsOf('src=/etc/hostname,ro')).toEqual(['src=', '/etc/', 'hostname,', 'ro']);
});
