/**
 * What-ifs: the same timed actions on two copies of a cluster, one of which is changed first.
 * Untranslated: syntax errors are for authors.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import type { ForkAction, ForkRequest } from '../../host/index.ts';
import { isPlayable } from '../../sim/loop/demos/script.ts';
import { parseScript, problemText, type Action } from '../../sim/script/index.ts';
import { withPlaceholders } from './placeholders.ts';
import { Problems } from './problems.ts';
import { isKnown, LATEST_FORMAT, type Name } from './vocabulary.ts';
import type { Experiment } from '../lab/lab.ts';

interface Timeline extends ForkRequest {
  readonly actions: readonly (ForkAction & { readonly isChange: boolean })[];
}

interface Line {
  readonly text: string;
  readonly line: number;
}

/** The question, the caption of the shared fault, the slider's label, and the reason for the result. */
export type WhatIfWords = Partial<Record<Name<'whatIfLine'>, string>>;

export interface WhatIf {
  readonly words: WhatIfWords;
  /** The titles of the two clusters being compared: the unchanged one and the changed one. */
  readonly titles: readonly [string, string];
  /** A number that the user can adjust by dragging. Its value replaces `{NAME}` in the titles and actions. */
  readonly parameter?: Parameter;
  /** Set only in a lab's experiment. */
  readonly view?: Experiment['view'];
  /** The script. It is parsed again for each value of the parameter. */
  readonly lines: readonly Line[];
}

interface Parameter {
  readonly name: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
}

const PARAMETER = /^parameter (\w+) (\d{1,6}) from (\d{1,6}) to (\d{1,6})$/;
const WORDS = /^(\w+): +(\S.*)$/;
const MAX_WORDS_LENGTH = 300;
const MAX_LINES = 50;
const MAX_SECONDS = 300;

/**
 * Parses a what-if, which compares two copies of a cluster. `first` is the line number of `lines[0]`. If the
 * text is invalid, adds an error to `problems` and returns undefined.
 */
export function readWhatIf(
  lines: readonly string[],
  first = 1,
  problems = new Problems(''),
  format = LATEST_FORMAT,
): WhatIf | undefined {
  const count = problems.all.length;
  const [head, ...body] = lines.flatMap((text, i) =>
    text.trim() === '' ? [] : { text: text.trim(), line: first + i },
  );
  const [left, right, extra] = head?.text.split(/ *\| */, 3) ?? [];
  if (!left || !right || extra !== undefined)
    problems.error(
      head?.line ?? first,
      'start with the titles of both sides, such as "Three managers | Four managers"',
    );
  const { words, rest } = takeWords(body, format, problems);
  if (rest.length > MAX_LINES)
    problems.error(first, `a what-if can have at most ${MAX_LINES} lines`);
  const declaration = rest.find(({ text }) => parameterOf(text));
  const parameter = declaration && parameterOf(declaration.text);
  if (words.slider !== undefined && !parameter)
    problems.error(first, '"slider:" needs a line such as "parameter replicas 2 from 1 to 9"');
  const whatIf: WhatIf = {
    words,
    titles: [left!, right!],
    lines: rest.slice(0, MAX_LINES).filter((each) => each !== declaration),
    ...(parameter && { parameter }),
  };
  for (const value of parameter ? [parameter.value, parameter.min, parameter.max] : [0]) {
    const { actions, from, to } = timelineOf(whatIf, value, problems);
    const hasEnd = to > Math.max(from, actions.at(-1)?.at ?? 0) && to <= MAX_SECONDS * SECOND_US;
    if (problems.all.length === count && !hasEnd)
      problems.error(
        first,
        `end with a line such as "wait 30s"; all waits together can take up to ${MAX_SECONDS} seconds`,
      );
    if (problems.all.length > count) return undefined;
  }
  return whatIf;
}

function wordsIn(text: string, format: number) {
  const [, word = '', value = ''] = WORDS.exec(text.trim()) ?? [];
  const name = word.toLowerCase();
  return isKnown('whatIfLine', name, format) ? { name, value } : undefined;
}

/** Separates the lines for readers from those of the script. */
function takeWords(lines: readonly Line[], format: number, problems: Problems) {
  const words: WhatIfWords = {};
  const rest: Line[] = [];
  for (const each of lines) {
    const found = wordsIn(each.text, format);
    if (!found) rest.push(each);
    else if (found.name in words)
      problems.error(each.line, `a what-if can have only one "${found.name}:" line`);
    else if (found.value.length > MAX_WORDS_LENGTH)
      problems.error(each.line, `shorten this line to ${MAX_WORDS_LENGTH} characters`);
    else words[found.name] = found.value;
  }
  return { words, rest };
}

/** The text of a what-if without its lines for readers, which an edit of the script could make false. */
export const withoutWords = (text: string): string =>
  text
    .trim()
    .split('\n')
    .filter((line, i) => i === 0 || !wordsIn(line, LATEST_FORMAT))
    .join('\n');

function parameterOf(text: string): Parameter | undefined {
  const [, name, ...numbers] = PARAMETER.exec(text) ?? [];
  const [value = 0, min = 0, max = 0] = numbers.map(Number);
  return name && min <= value && value <= max ? { name, value, min, max } : undefined;
}

/** The text of a what-if whose parameter starts at `value`. */
export const withValue = (text: string, value: number): string =>
  text.replace(/^([ \t]*parameter \w+) \d+(?= from )/m, `$1 ${value}`);

const CHANGE = /^change +(?=[^#> ])/;
const directive = (text: string) => (text === 'watch' ? ({ kind: 'watch' } as const) : undefined);

/** The actions of both sides, and their times. */
export function timelineOf(whatIf: WhatIf, value: number, problems = new Problems('')): Timeline {
  const texts = whatIf.lines.map(({ text }) =>
    fillParameter(whatIf, text, value).replace(CHANGE, ''),
  );
  const actions: Timeline['actions'][number][] = [];
  let from = 0;
  let at = 0;
  for (const { at: index, value: step } of parseScript(texts, { directive })) {
    const { text, line } = whatIf.lines[index]!;
    const isChange = CHANGE.test(text);
    const isShared = step.kind === 'watch' || step.kind === 'pause';
    if (step.kind === 'invalid') problems.error(line, problemText(step.problem));
    else if (isShared ? isChange : !isPlayable(step))
      problems.error(line, problemText({ kind: 'unknown-line', text }));
    else if (step.kind === 'watch') from = at;
    else if (step.kind === 'pause') at += Math.round(step.seconds * SECOND_US);
    else if (step.kind === 'wait' && !texts.includes('watch', index))
      problems.error(
        line,
        'wait for a condition before a "watch" line: after it, both sides share one clock',
      );
    else {
      actions.push({ at, ...summaryOf(step), action: step, isChange });
      // The wait must come before the first frame, even if `watch` is the next line.
      if (step.kind === 'wait') at += 1000;
    }
  }
  return { actions, from, to: at };
}

function summaryOf(action: Action): Pick<ForkAction, 'node' | 'text'> {
  if (action.kind === 'command') return { node: action.command.node, text: action.command.text };
  return { node: '', text: action.kind === 'chaos' ? action.line : '' };
}

export const fillParameter = ({ parameter }: WhatIf, text: string, value: number): string =>
  parameter
    ? withPlaceholders([text], [parameter.name])[0]!.replaceAll(
        `{${parameter.name}}`,
        String(value),
      )
    : text;
