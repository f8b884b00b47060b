import { expect, test } from 'vitest';
import { parseLab } from '../format/read-lab.ts';
import { importLab } from './index.ts';

const importOf = (files: Record<string, string>) => importLab(new Map(Object.entries(files)));
const indexOf = (step: object, rest = {}) =>
  JSON.stringify({ ...rest, details: { steps: [step] } });
const commandsOf = (files: Record<string, string>) =>
  parseLab('x', importOf(files)!.text).steps.flatMap(({ parts }) =>
    parts.flatMap((part) => (part.kind === 'command' ? part.command.text : [])),
  );

test('an index may have comments and trailing commas', () => {
  const index = '\ufeff{\r // One\r "details": { /* two */ "steps": [{ "text": "a.md", },] } }';
  expect(commandsOf({ 'index.json': index, 'a.md': '`ls`{{execute}}' })).toEqual(['ls']);
});

test.each([
  [
    '{\n"title": "a"\n"details": {}}',
    `index.json, line 3: not valid JSON: invalid character '\\"'`,
  ],
  ['{\r\n"title": "a\r\n}', 'index.json, line 2: not valid JSON'],
  ['{"details":{"steps":{"a":1}}}', 'index.json: details.steps must be an array'],
  ['{"details":{"steps":[{"text":["a"]}]}}', 'index.json: details.steps[0].text must be a string'],
  ['{"details":{"steps":[],"assets":{"a":[{}]}}}', 'details.assets.a[0] must have a "file"'],
  ['{"title":"a"}', 'index.json: details must have "steps" or an "intro"'],
])('reports the error in %j', (index, message) => {
  expect(() => importOf({ 'index.json': index, 'a.md': '' })).toThrow(message);
  expect(importOf({ 'index.json': index, 'lab.md': '## A' })).toBeUndefined();
});

test.each(['./s/a.md', 's\\a.md', '.\\s\\a.md', '/s/a.md', 's//a.md', 't/../s/a.md', 'S/A.md'])(
  'a step is found as %s',
  (text) => {
    expect(commandsOf({ 'index.json': indexOf({ text }), 's/a.md': '`ls`{{exec}}' })).toEqual([
      'ls',
    ]);
  },
);

test('every referenced file that is missing is listed', () => {
  const details = {
    intro: { text: 'a', courseData: 'b', code: 'c' },
    steps: [{ text: 'd', verify: 'e', answer: 'f', background: 'g', foreground: 'h' }],
    finish: { text: 'i' },
    assets: { host01: [{ file: '.\\j' }] },
  };
  expect(importOf({ 'index.json': JSON.stringify({ details }) })!.left.toSorted()).toEqual(
    'abcdefghij'.split('').map((name) => `the file ${name}, which is missing`),
  );
});

test.each(["It's a # b", '"Open', 'a #b'])('the title %j is kept', (title) => {
  expect(parseLab('x', importOf({ 'index.json': indexOf({}, { title }) })!.text).title).toBe(title);
});

test('commands in comments are not imported, and an unclosed comment hides none', () => {
  const page = '<!--\n`rm a`{{exec}}\n-->\n`ls`{{exec}}\n\n<!-- open\n\n`pwd`{{exec}}';
  const index = JSON.stringify({ details: { steps: [{ text: 'a.md' }, { text: 'b.md' }] } });
  expect(commandsOf({ 'index.json': index, 'a.md': page, 'b.md': 'a --> b' })).toEqual([
    'ls',
    'pwd',
  ]);
  const post = '<!--\n```.term1\nrm a\n```\n-->\n```.term1\nls\n```\n';
  expect(commandsOf({ 'post.md': post })).toEqual(['ls']);
});
