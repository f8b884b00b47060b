/** No students' copy has the sample answer of an open question. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { assignmentOf } from '../../testing/class/scripted-student.ts';
import { sample } from '../../testing/sample.ts';
import { builtInFiles } from '../built-in/library.ts';
import { readLab } from '../format/read-lab.ts';
import { openQuestionIn } from '../lab/lab.ts';
import {
  EXAM_SETTINGS,
  filesDigest,
  openAssignment,
  partsOf,
  shortHash,
  studentCopy,
} from './index.ts';
import { writeAssignment, type Assignment } from './index.ts';

const SETTINGS = [{ allowsSolutions: true }, { allowsSolutions: false }, EXAM_SETTINGS];
const questionsIn = (assignment: Assignment) =>
  partsOf(assignment, 'a1')[0]!.lab.steps.map((step) => openQuestionIn(step)?.markdown);

test.each(sample(['07-no-gap', '03-quorum'], 2))(
  '%s loses its sample answer, also in a short link',
  async (id) => {
    const files = [...(await builtInFiles(id))];
    for (const settings of SETTINGS) {
      const whole = { ...assignmentOf([files]), ...settings };
      const copy = studentCopy(whole);
      expect(writeAssignment(whole)).toMatch(/Any two majorities|keeps answering until/);
      expect(writeAssignment(copy)).not.toMatch(/Any two majorities|keeps answering until/);
      expect(questionsIn(copy)).toEqual(questionsIn(whole));
      expect(studentCopy(copy)).toBe(copy);
      if (!whole.exam) expect(writeAssignment(copy)).toContain('```solution');
      const link = shortHash(copy, [[id, filesDigest(files)]])!;
      expect(await openAssignment(link, builtInFiles)).toEqual(copy);
      if (!whole.exam) expect(link.length).toBeLessThan(500);
    }
  },
);

test('a course’s practice lab keeps it', async () => {
  const practice = {
    ...assignmentOf([[...(await builtInFiles('03-quorum'))]]),
    showsSamples: true,
  };
  expect(studentCopy(practice)).toBe(practice);
});

const ASKED = [
  'Why?',
  '',
  '1. one',
  '`a > b`',
  '<!-- note -->',
  'see: a # b',
  '{if b} Also?',
  'é 😀',
];
const SAMPLE = [
  '> hush',
  '>hush',
  '>',
  '',
  'hush',
  '  > hush',
  '> = hush',
  '{if a} > hush',
  '> ```',
];

test('fuzzed: the copy has the same steps and question, and no line of the sample answer', async () => {
  const lines = (all: string[]) => fc.array(fc.constantFrom(...all), { maxLength: 4 });
  const around = fc.constantFrom('', 'Text.\n', '~~~solution\nnode1$ true\n~~~\n');
  const shapes = fc.record({
    asked: lines(ASKED),
    answer: lines(SAMPLE),
    before: around,
    after: around,
    prefix: fc.constantFrom('', '> ', '  '),
    end: fc.constantFrom('\n', '\r\n'),
    settings: fc.constantFrom(...SETTINGS),
  });
  const property = fc.property(
    shapes,
    ({ asked, answer, before, after, prefix, end, settings }) => {
      const block = ['~~~question open', 'Explain.', ...asked, '> hush', ...answer, '~~~'];
      const body = block.map((line) => line.replace(/^(\{if \w\} )?/, `$&${prefix}`)).join('\n');
      const text = `---\nformat: 2\n---\n~~~vary\ncase: a | b\n~~~\n## Step\n\n${before}\n${body}\n\n${after}`;
      const written = text.replaceAll('\n', end);
      const problems = [1, 2].flatMap((number) => readLab('', written, new Map(), number).problems);
      fc.pre(!problems.some(({ isError }) => isError));
      const whole = { ...assignmentOf([[['lab.md', written]]]), ...settings };
      const copy = studentCopy(whole);
      expect(writeAssignment(copy)).not.toContain('hush');
      expect(questionsIn(copy)).toEqual([expect.stringContaining('Explain.')]);
      expect(questionsIn(copy)).toEqual(questionsIn(whole));
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 60 });
});
