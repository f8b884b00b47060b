/** Tests of the answers that the teacher sees, and of rulings on them. The submissions are replayed. */
import { expect, it } from 'vitest';
import { assignmentOf, doAssignment, handIn } from '../../testing/class/scripted-student.ts';
import { examOf } from '../../testing/class/small-exam.ts';
import { corrected, partsOf, readSubmission, reportedCells, variantOf } from '../class/index.ts';
import type { Assignment, SubmittedPart } from '../class/index.ts';
import * as gradebook from './index.ts';

const QUIZ = `---\nformat: 2\nnodes: 1\n---
## Quorum
~~~question
How many of five managers can fail?
- [ ] One
- [x] Two
- [ ] Three
~~~
## Port
~~~question
Which port does the shop use?
= 8080
~~~
`;

/** For each student, the text of a choice, and a typed answer in which PORT is the student's own. */
type Answers = Readonly<Record<string, readonly [choice: string, typed: string]>>;

async function graded(assignment: Assignment, answers: Answers, later = assignment) {
  const accepted = [];
  for (const [name, [choice, typed]] of Object.entries(answers)) {
    const [part] = (await doAssignment(assignment, name)) as [SubmittedPart];
    const { steps } = partsOf(assignment, variantOf(assignment, name))[0]!.lab;
    for (const [i, step] of steps.entries()) {
      const [asked] = step.parts;
      if (asked?.kind !== 'question') continue;
      const {
        choices,
        answers: [port = ''],
      } = asked.question;
      const first =
        i === 0 ? [choices.findIndex(({ text }) => text === choice)] : typed.replace('PORT', port);
      // Outside an exam, the page accepts only a right answer.
      const isAccepted = assignment.exam ?? (i === 0 ? choice === 'Two' : typed === 'PORT');
      part.steps[i]!.answers[0] = { first, given: isAccepted ? first : undefined, at: 1 };
    }
    accepted.push({
      file: name,
      submission: readSubmission(handIn(assignment, name, [part])),
      part,
    });
  }
  const book = new gradebook.Gradebook();
  const { id } = book.addAssignment(later);
  gradebook.fileUploads(book, { accepted }, [later]);
  await gradebook.replayInto(book, id, accepted, { workers: 1, host: 'inline', onResult() {} });
  const page = () => gradebook.pagesOf(book, '')[0]!;
  const entries = (step: number) =>
    gradebook
      .talliesOf(later, page().rows, step)
      .flatMap(({ question, answers: all }) =>
        all.map((answer) => ({ answer, text: gradebook.valueText(question, answer.value) })),
      );
  return {
    book,
    page,
    accepted,
    parts: accepted.map(({ part }) => part),
    points: () => page().rows.map(({ points }) => points),
    tally: (step: number) =>
      entries(step).map(
        ({ text, answer }) => `${text} ${answer.names.join('')} ${gradebook.counts(answer)}`,
      ),
    rule: (step: number, text: string, counts: boolean) =>
      gradebook.rule(book, id, entries(step).find((each) => each.text === text)!.answer, counts),
  };
}

const ANSWERS: Answers = {
  A: ['Two', 'PORT'],
  B: ['Three', 'PORT/tcp'],
  C: ['Three', ' PORT/TCP'],
  D: ['One', '8080'],
};

it(
  'tallies shuffled choices and varied ports as one class, and a ruling reaches everyone',
  { tags: ['slow'] },
  async () => {
    const exam = examOf(QUIZ, [0, 1]);
    exam.labs[0]!.varies = { names: [], ports: [8080], nodes: [] };
    const { book, page, points, tally, rule } = await graded(exam, ANSWERS);
    expect(tally(0)).toEqual(['Three BC false', 'Two A true', 'One D false']);
    expect(tally(1)).toEqual(['8080/tcp BC false', '8080 A true', '8080 D false']);
    expect(points()).toEqual([2, 0, 0, 0]);
    rule(1, '8080/tcp', true);
    expect(points()).toEqual([2, 1, 1, 0]);
    const { cells, notes } = page().rows[1]!;
    expect(notes).toEqual([
      expect.stringMatching(/^The teacher accepted “\d{5}\/tcp” in graded step 2/),
    ]);
    expect(cells[1]).toMatchObject({ state: 'passed', failing: undefined, misses: 0 });
    const [own] = gradebook.answersIn(exam, 1, cells[1]!);
    expect(own).toMatchObject({ ask: 'Which port does the shop use?', text: `${own!.key}/tcp` });
    expect(gradebook.assignmentCsv(page())).toContain(
      `"1: Three (wrong) | 2: ${own!.text} (right)"`,
    );
    const [, feedback] = gradebook
      .feedbackPages([page()], gradebook.studentsOf(book, [page()]))
      .values();
    expect(feedback).toContain('can fail? Your answer: Three (wrong)');
    expect(feedback).not.toContain('Two');
    rule(1, '8080/tcp', false);
    expect([points(), book.rulingsOf(exam.id)]).toEqual([[2, 0, 0, 0], []]);
  },
);

it('withdraws a key that a correction has replaced', async () => {
  const exam = examOf(QUIZ, [0]);
  const fixed = corrected(exam, 0, QUIZ.replace('[x]', '[ ]').replace('[ ] Three', '[x] Three'));
  const { page, points, rule } = await graded(exam, { A: ANSWERS['A']!, B: ANSWERS['B']! }, fixed);
  expect(points()).toEqual([1, 1]);
  rule(0, 'Two', false);
  expect(points()).toEqual([0, 1]);
  expect(page().rows[0]!.cells[0]!.failing).toBe('The answer to a question is wrong');
});

it(
  'accepts a spelling in homework, but gives nothing for an unmet goal',
  { tags: ['slow'] },
  async () => {
    const goal =
      '~~~check\ncontainer web is running on node1\n~~~\n~~~solution\nnode1$ true\n~~~\n';
    for (const [text, expected] of [
      [QUIZ, 2],
      [QUIZ + goal, 1],
    ] as const) {
      const homework = assignmentOf([[['lab.md', text]]]);
      const { page, parts, points, rule } = await graded(homework, { B: ['Two', 'PORT/tcp'] });
      const [, reported] = reportedCells(partsOf(homework, '')[0]!, parts[0]!.steps);
      expect(page().rows[0]!.cells[1]!.failing).toContain(reported!.failing);
      rule(1, '8080/tcp', true);
      expect(points()).toEqual([expected]);
    }
  },
);

it(
  'keeps the variations of a question apart, and the others together',
  { tags: ['slow'] },
  async () => {
    const text = `${QUIZ.replace('= 8080', '= {port}')}~~~vary\nport: 81 | 82\n~~~`;
    const names = Object.fromEntries(
      'ABCDEF'.split('').map((name) => [name, ['Two', '81'] as const]),
    );
    const { tally } = await graded(examOf(text, [0, 1]), names);
    expect(tally(0)).toEqual(['Two ABCDEF true']);
    expect(tally(1)).toEqual([expect.stringMatching(/true$/), expect.stringMatching(/false$/)]);
  },
);

it('replays an earlier release’s grade for its answers, and keeps it if the replay fails', async () => {
  const assignment = assignmentOf([[['lab.md', QUIZ]]]);
  const { book, accepted, points, tally } = await graded(assignment, { A: ['Two', 'PORT'] });
  const { id } = assignment;
  const [result] = book.all('result', id);
  const cells = result!.cells.map((cell) => ({ ...cell, quiz: undefined }));
  book.put({ ...result!, cells, hasAnswers: undefined });
  const options = { workers: 1, host: 'inline', onResult() {} } as const;
  const damaged = accepted.map((each) => ({
    ...each,
    submission: { ...each.submission, work: '' },
  }));
  await gradebook.replayInto(book, id, damaged, options);
  expect([points(), tally(0), book.withoutAnswers(id).size]).toEqual([[2], [], 1]);
  await gradebook.replayInto(book, id, accepted, options);
  expect([points(), tally(0), book.withoutAnswers(id).size]).toEqual([[2], ['Two A true'], 0]);
});
