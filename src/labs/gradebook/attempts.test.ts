/** Tests of retried answers, from the guide's record to the grade. */
import { expect, it } from 'vitest';
import { assignmentOf, doAssignment, handIn } from '../../testing/class/scripted-student.ts';
import { examOf } from '../../testing/class/small-exam.ts';
import { attemptsAt, corrected, LAB_WORK, readSubmission, recordWork } from '../class/index.ts';
import type { Assignment, WorkByStep } from '../class/index.ts';
import { parseLab } from '../format/read-lab.ts';
import { noteAnswer, startLab } from '../progress/progress.ts';
import * as gradebook from './index.ts';

const TEXT = '---\nformat: 2\nnodes: 1\n---\n## Port\n~~~question\nWhich port?\n= 80\n~~~\n';
const HOMEWORK = assignmentOf([[['lab.md', TEXT]]]);
const RESET = 'reset the step';

function recorded(answers: readonly string[]): WorkByStep {
  const lab = parseLab('', TEXT);
  let progress = startLab(lab);
  let steps: WorkByStep = {};
  for (const answer of answers) {
    const attempt = { answer, isRight: answer === '80' };
    progress = answer === RESET ? startLab(lab) : noteAnswer(lab.steps[0]!, progress, 0, attempt);
    steps = recordWork(steps, { progress, visited: {}, assisted: [] }, 1);
  }
  return LAB_WORK.parse(steps);
}

async function graded(assignment: Assignment, steps: WorkByStep) {
  const [part] = await doAssignment(assignment, 'Ann');
  const submission = readSubmission(handIn(assignment, 'Ann', [{ ...part!, steps }]));
  const accepted = [{ file: 'ann.json', submission }];
  const book = new gradebook.Gradebook();
  const { id } = book.addAssignment(assignment);
  gradebook.fileUploads(book, { accepted }, [assignment]);
  await gradebook.replayInto(book, id, accepted, { workers: 1, host: 'inline', onResult() {} });
  return gradebook.pagesOf(book, '')[0]!.rows[0]!;
}

it.each([
  [['a', 'b', ' A', 'c', '80'], 'a b c 80'],
  [['a', 'b', RESET], 'a b'],
  [['a', RESET, 'b', '80'], 'a b 80'],
  [['a', RESET, '80'], 'a 80'],
])('keeps the different answers of %j in order', (answers, expected) => {
  expect(attemptsAt(recorded(answers)[0]!, 0).join(' ')).toBe(expected);
});

it('keeps the right answer after more wrong ones than a submission holds', () => {
  const wrong = Array.from({ length: 105 }, (_, i) => `port-${i}`);
  expect(attemptsAt(recorded([...wrong, '80'])[0]!, 0)).toEqual([...wrong.slice(0, 100), '80']);
});

it('counts a rejected answer that matches the corrected key', async () => {
  const fixed = corrected(HOMEWORK, 0, TEXT.replace('= 80', '= 443'));
  expect((await graded(fixed, recorded(['1', '443', '2']))).points).toBe(1);
  expect(await graded(fixed, recorded(['1', '2']))).toMatchObject({ points: 0, notes: [] });
});

it('ignores later attempts in an exam', async () => {
  const work = { ...recorded(['1', '80'])[0]!, rejected: { 0: ['80'] } };
  const { points, cells } = await graded(examOf(TEXT, [0]), { 0: work });
  expect(points).toBe(0);
  expect(cells[0]!.quiz!.answers.map(({ typed }) => typed)).toEqual(['1']);
});
