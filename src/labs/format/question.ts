/**
 * Questions for the learner: multiple choice, written as a Markdown task list, or typed answers. A prediction
 * is a question asked before the command below it and answered by that command's output.
 * Untranslated: its messages are for lab authors.
 */
import { PUZZLES } from '../../sim/experiments/puzzles/catalog.ts';
import { plainAnswer } from '../lab/answers.ts';
import { parseCheck, plainSentence } from './check.ts';
import type { ClickTarget } from '../lab/click-answers.ts';
import type { LabChoice, LabQuestion } from '../lab/lab.ts';
import type { Block } from './pieces.ts';
import type { Problems } from './problems.ts';

const CHOICE = /^\s*(?:[-*+]\s*)?[[(]\s*(?:([xX])\s*)?[\])]\s+(\S.*)$/;
const TYPED = /^\s*=\s*(\S.*)$/;
const MISTAKE = /^\s*!=\s*(\S.*)$/;
const COMMAND = /^(\w+)\$ (.+)$/;
/** A list item that is nested in a choice. */
const FEEDBACK = /^\s+[-*+] +(\S.*)$/;
const EXPECT = /^\s*expect: *(\S.*)$/i;
const CLICK = /^\s*click: *(\S.*)$/i;
const PUZZLE = /^\s*puzzle: *(\S+)\s*$/;
const SEE = /^\s*see: *([\w-]+) *# *(\S.*)$/i;
const NO_ANSWER =
  'this question has no correct answer: mark one with "- [x] ...", or write it as "= ..."';
export const NO_TEXT = 'this question block has no question text';

export const isMarkedOpen = ({ block, rest }: Block): boolean =>
  block === 'question' && rest.trim().toLowerCase() === 'open';

export const hasAnswerLines = ({ lines }: Block): boolean =>
  lines.some((line) => CHOICE.test(line) || TYPED.test(line) || PUZZLE.test(line));

function missingKey(block: Block, format: number): string {
  if (format === 1 && isMarkedOpen(block))
    return `${NO_ANSWER}. An open question needs "format: 2" in the front matter`;
  return format > 1 && block.block === 'question' && !hasAnswerLines(block)
    ? `${NO_ANSWER}. If students answer in their own words, name the block "question open"`
    : NO_ANSWER;
}

export function readQuestion(
  block: Block,
  problems: Problems,
  format = 1,
  isExam = false,
): LabQuestion {
  if (format > 1 && isMarkedOpen(block))
    problems.advise(block.line, '"open" has no effect on a question with choices or a key (=)');
  const puzzle = format > 1 && block.block === 'question' && readPuzzle(block, problems);
  return puzzle || readAnswerable(block, problems, format, isExam);
}

/** The line must be the whole block. Among other lines it is text, which released labs may rely on. */
function readPuzzle({ line, lines }: Block, problems: Problems): LabQuestion | undefined {
  const puzzle = PUZZLE.exec(lines.join('\n'))?.[1];
  if (puzzle === undefined) return undefined;
  const names: string[] = PUZZLES.flatMap(({ name, goals }) => (goals.length > 0 ? name : []));
  if (!names.includes(puzzle))
    problems.error(
      line + 1,
      `"${puzzle}" is not a puzzle with a goal: use one of ${names.join(', ')}`,
    );
  return {
    ask: '',
    choices: [],
    answers: [],
    after: '',
    ...(names.includes(puzzle) && { puzzle }),
  };
}

function readAnswerable(
  whole: Block,
  problems: Problems,
  format: number,
  isExam: boolean,
): LabQuestion {
  const { block, rest, line, lines } = whole;
  const ask: string[] = [];
  const after: string[] = [];
  const choices: LabChoice[] = [];
  const answers: string[] = [];
  const mistakes: LabChoice[] = [];
  let extra: Pick<LabQuestion, 'asks' | 'click' | 'expect' | 'see' | 'sealed'> = {};
  for (const [i, own] of lines.entries()) {
    const choice = CHOICE.exec(own);
    const typed = TYPED.exec(own)?.[1]?.trim();
    const command = COMMAND.exec(typed ?? '');
    const mistake = format > 1 ? MISTAKE.exec(own)?.[1] : undefined;
    const listed = mistakes.length > 0 ? mistakes : choices;
    const why = listed.length > 0 ? FEEDBACK.exec(own)?.[1]?.trim() : undefined;
    const expected = block === 'predict' ? EXPECT.exec(own)?.[1] : undefined;
    const see = SEE.exec(own);
    const clicked = format > 1 ? CLICK.exec(own)?.[1] : undefined;
    if (clicked !== undefined)
      extra = { ...extra, click: readClick(clicked, line + 1 + i, problems) };
    else if (choice) choices.push({ text: choice[2]!.trim(), isRight: choice[1] !== undefined });
    else if (mistake) mistakes.push({ text: plainAnswer(mistake), isRight: false });
    else if (why !== undefined) listed.push({ ...listed.pop()!, why });
    else if (expected !== undefined) {
      const expect = readExpectation(expected, line + 1 + i, problems, format);
      if (expect) extra = { ...extra, expect };
      else ask.push(own);
    } else if (see) extra = { ...extra, see: { lab: see[1]!, step: see[2]!.trim() } };
    else if (command)
      extra = { ...extra, asks: { node: command[1]!.toLowerCase(), text: command[2]! } };
    else if (typed !== undefined) answers.push(plainAnswer(typed));
    else if (/^\s*>/.test(own)) after.push(own.replace(/^\s*> ?/, ''));
    else ask.push(own);
  }
  const isTyped = answers.length > 0 || extra.asks !== undefined;
  if (ask.join('').trim() === '') {
    // The first labs took `see` and `expect` lines for question text.
    if (extra.see || extra.expect) problems.tolerate(line, NO_TEXT);
    else problems.error(line, NO_TEXT);
  }
  if (mistakes.some(({ why }) => !why || !isTyped))
    problems.error(line, '"!=" needs a typed answer (=), and indented feedback on its next line');
  if (extra.click) {
    if (!extra.expect || isTyped || choices.length > 0)
      problems.error(line, 'click needs a predict block with an expect line, and no other answers');
  } else if (isTyped && choices.length > 0)
    problems.error(line, 'a question can have choices or typed answers (=), but not both');
  else if (!isTyped && !choices.some(({ isRight }) => isRight)) {
    if (isExam) extra = { sealed: rest === 'several' ? rest : 'one' };
    else problems.error(line, missingKey(whole, format));
  }
  return {
    ask: ask.join('\n').trim(),
    choices,
    answers,
    ...(mistakes.length > 0 && { mistakes }),
    ...extra,
    after: after.join('\n').trim(),
  };
}

function readClick(written: string, line: number, problems: Problems): ClickTarget {
  const text = plainSentence(written);
  const [, service, slot] = /^the node that gets (?:task )?([\w-]+)\.([1-9]\d*)$/i.exec(text) ?? [];
  if (service) return { kind: 'task', service, slot: Number(slot) };
  if (/^the leader$/i.test(text)) return { kind: 'leader' };
  if (!/^where the request stops$/i.test(text))
    problems.error(
      line,
      'click takes "where the request stops", "the node that gets web.3" or "the leader"',
    );
  return { kind: 'request' };
}

function readExpectation(text: string, line: number, problems: Problems, format: number) {
  const check = parseCheck(plainSentence(text), format);
  if (check && !check.script && !check.survival) return { ...check, line };
  const why = `expect needs a check sentence that runs no command: ${text}`;
  return void problems.tolerate(line, why, 'this line is shown as part of the question');
}
