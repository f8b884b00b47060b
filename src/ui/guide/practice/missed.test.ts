import { expect, test } from 'vitest';
import { goToStep, type LabProgress } from '../../../labs/index.ts';
import { parseLab } from '../../../labs/texts.ts';
import { missedPredictions } from './missed.ts';

const stepOf = (title: string, lines: string) =>
  `## ${title}\n~~~predict\nWhich?\n${lines}\nexpect: leader\n~~~\n~~~run node1\ndocker ps\n~~~\n`;
const LAB = parseLab(
  'x',
  `---\nformat: 2\nnodes: 2\n---\n${stepOf('Choice', '- [ ] A\n- [x] B')}${stepOf('Click', 'click: the leader')}`,
);
const answered = (step: number, answer: string | number[], more = {}): LabProgress => ({
  ...goToStep(LAB, step),
  answered: [0],
  given: { 0: answer },
  outcomes: { 0: 'known' },
  ...more,
});

test('only predictions with the verdict "wrong" are asked again', () => {
  const others = [answered(0, [1]), answered(0, [0], { outcomes: {} }), goToStep(LAB, 2)];
  expect(missedPredictions(LAB, others)).toEqual([]);
  expect(missedPredictions(LAB, [answered(0, [0])])).toMatchObject([
    { step: { title: 'Choice' }, commands: ['docker ps'] },
  ]);
});

test('a question on the picture gets choices', () => {
  const progress = answered(1, 'node:node1', { found: { 0: ['node:node2'] } });
  expect(missedPredictions(LAB, [progress])[0]!.question.choices).toEqual([
    { text: '`node1`', isRight: false },
    { text: '`node2`', isRight: true },
  ]);
});
