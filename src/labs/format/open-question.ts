/**
 * Open questions, which learners answer in their own words and a teacher grades.
 * Untranslated: its messages are for lab authors.
 */
import { openQuestionIn, type LabStep, type OpenQuestion } from '../lab/lab.ts';
import type { Block } from './pieces.ts';
import type { Problems } from './problems.ts';
import { hasAnswerLines, isMarkedOpen, NO_TEXT } from './question.ts';

const QUOTED = /^\s*> ?/;

/** Released labs may have any word after `question`, so a block with choices or a key keeps its meaning. */
export const isOpenQuestion = (block: Block, format: number): boolean =>
  format > 1 && isMarkedOpen(block) && !hasAnswerLines(block);

/** The index of the sample answer's first line. All later lines belong to it, so that none can reach students. */
export function sampleStart({ lines }: Block): number {
  const start = lines.findIndex((line) => QUOTED.test(line));
  return start < 0 ? lines.length : start;
}

export function readOpenQuestion(block: Block, problems: Problems): OpenQuestion {
  const start = sampleStart(block);
  const markdown = block.lines.slice(0, start).join('\n').trim();
  if (markdown === '') problems.error(block.line, NO_TEXT);
  const sample = block.lines.slice(start);
  const unquoted = sample.findIndex((line) => line.trim() !== '' && !QUOTED.test(line));
  if (unquoted >= 0)
    problems.advise(
      block.line + 1 + start + unquoted,
      'this line is part of the sample answer: start it with ">", or move it above the sample answer',
    );
  const text = sample.map((line) => line.replace(QUOTED, '')).join('\n');
  return { kind: 'open', markdown, sample: text.trim() };
}

/** Points belong to a step, and the teacher sets all of this one's. */
export function checkOpenStep(step: LabStep, problems: Problems): void {
  const question = openQuestionIn(step);
  if (!question) return;
  const asked = step.parts.filter((part) => part.kind === 'open' || 'question' in part);
  if (asked.length + step.checks.length > 1)
    problems.error(
      step.line,
      'an open question is graded by hand, so its step can have no checks or other questions: give it a step of its own, with a heading such as "## Explain what happened"',
    );
  else if (step.parts.at(-1)!.kind === 'prose')
    problems.advise(
      step.line,
      'the text below an open question is shown before it is answered: if it is the sample answer, move it into the block, and start its lines with ">"',
    );
}
