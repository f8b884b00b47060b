/** Remarks that hold a line against the lab: nearly what the step shows, or ahead of what it needs. */
import type { ContainerSummary } from '../../api';
import { distance, nearest, type Lab, type LabStep } from '../../labs';
import { containerName } from '../state/words';
import {
  isAtPrompt,
  isShown,
  madeBy,
  nameIn,
  plainLine,
  type Rule,
  type Known,
  type Lesson,
  type Line,
} from './line';

/** Of the lines of a lab those of one machine. */
export function lessonOf(
  { steps }: Lab,
  at: number,
  node: string,
): Omit<Lesson, 'typed' | 'isDone'> {
  const linesOf = (items: LabStep['parts'] | LabStep['solution'] = []) =>
    items.flatMap((item) =>
      item.kind === 'command' && item.command.node === node ? item.command.text : [],
    );
  return {
    earlier: steps.slice(0, at).flatMap(({ parts }) => linesOf(parts)),
    shown: linesOf(steps[at]?.parts),
    solution: linesOf(steps[at]?.solution),
  };
}

/** The line was not understood. What is understood and refused is no slip. */
const NOT_UNDERSTOOD =
  /not found|unknown (command|flag|shorthand)|invalid |requires (at least|exactly|\d)|no such |pull access denied|curl: \([367]\)|template parsing error|usage:/i;
/** So much of a line may differ. */
const SLIPPED = 0.25;

const wordsOf = (text: string) => plainLine(text).split(' ');
/** Tokens are filled in, and several lines are typed one by one. */
const isLiteral = (text: string) => !/\n|-token\}/.test(text);

export const onStepLine: Rule = (line, known) => {
  const { lesson, printed = '' } = known;
  const typed = plainLine(line.text);
  if (!lesson || !isAtPrompt(printed)) return undefined;
  if ([...lesson.shown, ...lesson.solution].some((text) => plainLine(text) === typed))
    return undefined;
  const shown = lesson.shown.filter(isLiteral);
  const made = madeBy(line, known);
  if (made) return onOtherContainer(line, made, shown, known);
  const meant = NOT_UNDERSTOOD.test(printed) ? likest(typed, shown) : undefined;
  if (meant === undefined) return undefined;
  return { text: `${difference(typed, meant)}:`, command: { node: line.node, text: meant } };
};

function likest(typed: string, shown: readonly string[]): string | undefined {
  const far = (text: string) => distance(typed.toLowerCase(), plainLine(text).toLowerCase());
  const isPart = (whole: string, part: string) =>
    whole.startsWith(`${part} `) || whole.endsWith(` ${part}`);
  const isLike = (text: string) =>
    isPart(text, typed) || typed.startsWith(`${text} `) || far(text) <= SLIPPED * text.length;
  return shown.filter(isLike).toSorted((a, b) => far(a) - far(b))[0];
}

/** It printed its long number like the right one, and is in that one's way or in its place. */
function onOtherContainer(
  line: Line,
  { Names, State }: ContainerSummary,
  shown: readonly string[],
  known: Known,
) {
  const { node, text } = line;
  const made = containerName(Names[0]);
  const names = known.before[node]?.containers.map(({ Names }) => containerName(Names[0])) ?? [];
  const meant = shown.find((each) => {
    const name = nameIn(each);
    if (name === undefined || names.includes(name) || !/^docker run [^;&|]*$/.test(each))
      return false;
    if (nameIn(text) === undefined) return wordsOf(each).at(-1) === wordsOf(text).at(-1);
    return nearest(made.toLowerCase(), [name]) !== undefined;
  });
  if (meant === undefined) return undefined;
  // A tick stays, though the container that earned it has ended and later steps need it.
  const isLost = State !== 'running' && wordsOf(meant).includes('-d');
  if (known.lesson?.isDone && !isLost) return undefined;
  const sorted = (each: string) => wordsOf(each).toSorted().join(' ');
  if (sorted(meant) === sorted(line.words.join(' '))) return undefined;
  return {
    text: `${difference(text, meant)}. This makes the container anew:`,
    command: { node, text: `docker rm -f ${made} && ${meant}` },
  };
}

/** What lies between the words that both begin with and those that both end with. */
function difference(typed: string, meant: string): string {
  const [own, other] = [wordsOf(typed), wordsOf(meant)];
  const alike = (at: number) => own.length > 0 && own.at(at) === other.at(at);
  while (alike(0)) for (const words of [own, other]) words.shift();
  if (own.length === 0)
    return `The step's line goes on with \`${other.join(' ')}\`, all before one Return`;
  while (alike(-1)) for (const words of [own, other]) words.pop();
  if (own.length === 0) return `The step's line also has \`${other.join(' ')}\``;
  if (other.length === 0) return `The step's line has no \`${own.join(' ')}\``;
  return `The step's line has \`${other.join(' ')}\` where yours has \`${own.join(' ')}\``;
}

/** Something is missing that a line further up would have made. */
export const onLineLeftOut: Rule = (line, known) => {
  const { lesson, printed = '' } = known;
  if (!lesson || /^(rm|stop|kill)$/.test(line.verb)) return undefined;
  const name = /No such (?:container|object): (\S+)/i.exec(printed)?.[1];
  const port = /Failed to connect to localhost port (\d+)/.exec(printed)?.[1];
  const end = isShown(line, known) ? lesson.shown.indexOf(plainLine(line.text)) : undefined;
  const above = [...lesson.earlier, ...lesson.shown.slice(0, end)];
  const makes = (text: string) =>
    name === undefined ? text.includes(` -p ${port}:`) : nameIn(text) === name;
  const maker = above.findLast(makes);
  // What was there once, the lab may have taken away on purpose.
  if (maker === undefined || lesson.typed.some(makes)) return undefined;
  const missing =
    name === undefined ? `Nobody is behind port ${port}` : `There is no container ${name}`;
  return {
    text: `${missing} yet. This line of the lab comes first:`,
    command: { node: line.node, text: maker },
  };
};
