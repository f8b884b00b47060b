import MarkdownIt from 'markdown-it';
import { expect, test } from 'vitest';
import { RandomStream } from '../../lib/base/index.ts';
import { fenceAfter, fencesIn, openingFence, replaceOutsideCode, withoutFences } from './fences.ts';

const codeIn = (text: string) => fencesIn(text).map(({ lines }) => lines.join('|'));

test.each([
  ['tildes', '~~~ sh `x`\na\n```\n~~~', ['a|```']],
  ['a longer fence', '````\n```\na\n```\n`````\nb', ['```|a|```']],
  ['CRLF', '```sh\r\na\r\n```\r\nb\r\n', ['a']],
  ['no closing fence', '```\na\n', ['a']],
  ['a code span', '```a``` b\nc', []],
  ['a title with code', '```check node1 `web` runs\na\n```', ['a']],
  ['a block under a note', '!!! note\n\n    ```\n    a\n     b\n    ```', ['a| b']],
  ['a fence in the code', '```\n    ```\n```', ['    ```']],
  ['the end of a quote', '> ```\n> a\nb\n```\nc\n```', ['a', 'c']],
])('%s', (_, text, code) => expect(codeIn(text)).toEqual(code));

test('only the text outside code is replaced', () => {
  const text = 'a `a`\r\n~~~\r\na\r\n~~~\r\n<!--\n```\n-->a\n> ```\n> a\na\n````\n```\n```\na';
  const replaced = replaceOutsideCode(text, /a|<!--[^]*?-->/, () => 'X');
  expect(replaced).toBe('X `a`\r\n~~~\r\na\r\n~~~\r\nXX\n> ```\n> a\nX\n````\n```\n```\na');
  expect(withoutFences('a\n~~~\nb\n~~~\nc')).toBe('a\n\n\n\nc');
});

test('random texts have the blocks that markdown-it finds', () => {
  const random = new RandomStream(1, 'fences');
  const markdown = new MarkdownIt('commonmark');
  const lines = ['', 'text', '```', '````', '~~~', '~~~~ ', '``', '```sh', '~~~ a`b', '``` a`b'];
  const containers = [
    ['', ''],
    ['> ', '> '],
    ['> > ', '> > '],
    ['- ', '  '],
    ['> 1. ', '>    '],
  ] as const;
  for (let round = 0; round < 2000; round++) {
    const [first, later] = random.pick(containers);
    const own = Array.from(
      { length: 8 },
      () => random.pick(['', '', ' ', '   ']) + random.pick(lines),
    );
    const text = [first + random.pick(lines.slice(1)), ...own.map((line) => later + line), ''].join(
      random.pick(['\n', '\r\n']),
    );
    const expected = markdown
      .parse(text, {})
      .filter(({ type }) => type === 'fence')
      .map(({ map, markup, info, content }) => [map, markup, info.trim(), content]);
    const blocks = fencesIn(text);
    const found = blocks.map(({ start, end, mark, info, lines: code }) => [
      [start, end],
      mark,
      info,
      code.map((line) => `${line}\n`).join(''),
    ]);
    expect(found, text).toEqual(expected);
    const open = text.split('\n').slice(0, -1).reduce(fenceAfter, undefined);
    expect(open !== undefined, text).toBe(blocks.at(-1)?.isClosed === false);
  }
});

test('long and unclosed texts take linear time', () => {
  expect(fencesIn('```a\n'.repeat(100_000))).toHaveLength(1);
  expect(fencesIn('> ```\n\n'.repeat(50_000))).toHaveLength(50_000);
  expect(openingFence(`${'`'.repeat(500_000)}a\``)).toBeUndefined();
  expect(openingFence('- '.repeat(500_000))).toBeUndefined();
});
