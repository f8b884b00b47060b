/**
 * Questions for the learner: multiple choice, written as a Markdown task list, or typed answers. A prediction
 * is a question asked before the command below it and answered by that command's output.
 */
import { plainAnswer } from '../answers';
import type { LabQuestion } from '../lab';
import type { Block } from './pieces';
import type { Problems } from './problems';

const CHOICE = /^\s*(?:[-*+]\s*)?[[(]\s*(?:([xX])\s*)?[\])]\s+(\S.*)$/;
const TYPED = /^\s*=\s*(\S.*)$/;
const COMMAND = /^(\w+)\$ (.+)$/;

export function readQuestion({ line, lines }: Block, problems: Problems): LabQuestion {
  const ask: string[] = [];
  const after: string[] = [];
  const choices: { text: string; isRight: boolean }[] = [];
  const answers: string[] = [];
  let asks: LabQuestion['asks'];
  for (const own of lines) {
    const choice = CHOICE.exec(own);
    const typed = TYPED.exec(own)?.[1]?.trim();
    const command = COMMAND.exec(typed ?? '');
    if (choice) choices.push({ text: choice[2]!.trim(), isRight: choice[1] !== undefined });
    else if (command) asks = { node: command[1]!.toLowerCase(), text: command[2]! };
    else if (typed !== undefined) answers.push(plainAnswer(typed));
    else if (/^\s*>/.test(own)) after.push(own.replace(/^\s*> ?/, ''));
    else ask.push(own);
  }
  const isTyped = answers.length > 0 || asks !== undefined;
  if (ask.join('').trim() === '') problems.error(line, 'this question block has no question text');
  if (isTyped && choices.length > 0)
    problems.error(line, 'a question can have choices or typed answers (=), but not both');
  else if (!isTyped && !choices.some(({ isRight }) => isRight))
    problems.error(
      line,
      'this question has no correct answer: mark one with "- [x] ...", or write it as "= ..."',
    );
  return {
    ask: ask.join('\n').trim(),
    choices,
    answers,
    ...(asks ? { asks } : {}),
    after: after.join('\n').trim(),
  };
}
