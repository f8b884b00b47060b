import { expect, test } from 'vitest';
import { openQuestionIn } from '../lab/lab.ts';
import { passagesIn } from '../translation/passages.ts';
import { readLab } from './read-lab.ts';

const labOf = (body: string, format = 2) => `---\nformat: ${format}\n---\n## Explain\n\n${body}\n`;
const OPEN = '~~~question open\nWhy?\n> Because.\n>\n> Really.\n~~~';
const problemsIn = (text: string) =>
  readLab('', text).problems.map(
    ({ isError, text: why }) => `${isError ? 'error' : 'note'}: ${why}`,
  );

test.each([OPEN, OPEN.replace('question open', 'Question  OPEN ').replaceAll('\n', '\r\n')])(
  'reads an open question and its sample answer',
  (block) => {
    const { lab, problems } = readLab('', labOf(block));
    expect(problems).toEqual([]);
    expect(lab!.steps[0]!.parts).toEqual([
      { kind: 'open', markdown: 'Why?', sample: 'Because.\n\nReally.' },
    ]);
  },
);

test.each([
  ['a forgotten key', labOf(OPEN.replace(' open', '')), /^error.*no correct.*"question open"$/],
  ['unmarked choices', labOf('~~~question open\nWhich?\n- [ ] A\n~~~'), /error.*no correct answer/],
  ['a prediction', labOf(OPEN.replace('question', 'predict')), /^error.*no correct answer/],
  ['format 1', labOf(OPEN, 1), /^error.*no correct answer.*"format: 2"/],
  ['no text', labOf('~~~question open\n> Because.\n~~~'), /^error.*no question text$/],
  ['a check', labOf(`${OPEN}\n~~~check\nnode1 is the leader\n~~~`), /^error.*a step of its own/],
  ['a second one', labOf(`${OPEN}\n${OPEN}`), /^error.*a step of its own/],
  ['text below it', labOf(`${OPEN}\n\nBecause.`), /^note.*shown before it is answered/],
  ['an unquoted line', labOf(OPEN.replace('> Really', 'Really')), /^note.*part of the sample/],
])('reports %s', (_, text, problem) => {
  expect(problemsIn(text).join('\n')).toMatch(problem);
});

test.each([
  [1, []],
  [2, ['note: "open" has no effect on a question with choices or a key (=)']],
])('a question of format %i with a key stays as it was', (format, problems) => {
  const text = labOf('~~~question open\nWhich port?\n= 80\n~~~', format);
  expect(openQuestionIn(readLab('', text).lab!.steps[0])).toBeUndefined();
  expect(problemsIn(text)).toEqual(problems);
});

test('the question and its sample answer can be translated', () => {
  const sources = passagesIn(new Map([['lab.md', labOf(OPEN)]])).map(({ source }) => source);
  expect(sources).toEqual(['Explain', 'Why?', 'Because.', 'Really.']);
});
