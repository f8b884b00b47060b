/**
 * Splits a lab into moments: one for each action in its solution, with the paragraph that introduces it, and one
 * for every other paragraph. A question is shown first without its answer, and a task without its solution.
 */
import { joinLines } from '../../../lib/base/index.ts';
import { YOUR_TURN } from './show-text.ts';
import { withoutFences } from '../../../labs/format/fences.ts';
import { conditionOf } from '../../../labs/translation/check-words.ts';
import { t } from '../../../i18n/index.ts';
import type { Lab, LabPart, LabQuestion, LabStep, SolutionLine } from '../../../labs/index.ts';
import type { CaptionLine, ShowMoment } from '../../lab-state/show.ts';

export interface LabMoment extends ShowMoment {
  /** An action and the waits that follow it. A step's first moment starts with its heading. */
  readonly does: readonly SolutionLine[];
}

interface Draft {
  readonly lines: CaptionLine[];
  readonly does: SolutionLine[];
}

/** The number of list items that fit in a caption. */
const LIST_ITEMS = 4;

export function labMoments({ steps, recap = '', ending }: Lab, firstStep: number): LabMoment[] {
  const moments = steps.slice(firstStep).flatMap((step) => {
    const drafts = draftsOf(step);
    if (drafts.length === 0) drafts.push(draftOf([]));
    drafts[0]!.does.unshift({ kind: 'step', title: step.title });
    return drafts.map((draft) => ({ ...draft, heading: step.title }));
  });
  return [
    ...moments,
    ...paragraphsOf(recap).map((draft) => ({
      ...draft,
      get heading() {
        return t`Recap`;
      },
    })),
    ...(ending === '' ? [] : [draftOf([{ kind: 'markdown', text: ending }])]),
  ];
}

const draftOf = (lines: CaptionLine[]): Draft => ({ lines, does: [] });

/** A line that is worded when it is drawn, because the language can change during a show. */
const worded = (kind: 'said' | 'answer' | 'until', say: () => string): CaptionLine => ({
  kind,
  get text() {
    return say();
  },
});

function draftsOf({ parts, solution }: LabStep): Draft[] {
  const drafts: Draft[] = [];
  const task = parts.findIndex(({ kind }) => kind === 'task');
  const lastAction = parts.findLastIndex(isAction);
  /** Answers to predictions about the task, which would give its solution away. */
  const answers: Draft[] = [];
  let shown = 0;
  const showUpTo = (end: number) => {
    for (; shown < end; shown++) {
      const part = parts[shown]!;
      if ('markdown' in part)
        drafts.push(...paragraphsOf((part.kind === 'task' ? YOUR_TURN : '') + part.markdown));
      if (!('question' in part)) continue;
      if (part.question.puzzle) {
        // The puzzle is played beside its introduction, or else without a caption. Later text is about the win.
        if (drafts.length === 0) drafts.push(draftOf([]));
        continue;
      }
      const isAboutTask = part.kind === 'prediction' && task > lastAction && shown > lastAction;
      drafts.push(ask(part.question, false));
      (isAboutTask ? answers : drafts).push(ask(part.question, true));
    }
  };
  let last: Draft | undefined;
  for (const line of solution) {
    if (line.kind === 'wait' || line.kind === 'pause') {
      if (!last) drafts.push((last = draftOf([])));
      last.does.push(line);
      if (line.kind === 'wait') last.lines.push(worded('until', () => conditionOf(line.check)));
      continue;
    }
    const at = parts.findIndex((part, i) => i >= shown && offers(part, line));
    const count = drafts.length;
    showUpTo(at >= 0 ? at + 1 : endOfRequest(parts, shown));
    if (at < 0 && task >= 0 && task < shown)
      drafts.push(draftOf([worded('said', () => t`Solution`)]));
    else if (drafts.length === count) drafts.push(draftOf([]));
    last = drafts.at(-1)!;
    last.does.push(line);
    last.lines.push(captionOf(line));
  }
  drafts.push(...answers.splice(0));
  showUpTo(parts.length);
  return [...drafts, ...answers];
}

const isAction = ({ kind }: LabPart) => kind === 'command' || kind === 'file';

/** The number of parts to show before an action that is left to the learner, once `shown` parts are shown. */
function endOfRequest(parts: readonly LabPart[], shown: number): number {
  const next = parts.findIndex((part, i) => i >= shown && isAction(part));
  const kinds = (next < 0 ? parts : parts.slice(0, next)).map(({ kind }) => kind);
  // The text below a task is about its result.
  if (kinds.includes('task'))
    return Math.max(kinds.lastIndexOf('task'), kinds.lastIndexOf('prediction')) + 1;
  const question = kinds.indexOf('question', shown);
  return question < 0 ? kinds.length : question;
}

function offers(part: LabPart, line: SolutionLine): boolean {
  if (line.kind === 'write') return part.kind === 'file' && part.file.path === line.path;
  if (part.kind !== 'command') return false;
  const text = joinLines(part.command.text);
  if (line.kind === 'chaos') return text === `chaos ${line.line}`;
  if (line.kind !== 'command') return false;
  return text === joinLines(line.command.text) && part.command.node === line.command.node;
}

/** One moment for each paragraph, and for each part of a long list. Code blocks are left out. */
function paragraphsOf(markdown: string): Draft[] {
  return withoutFences(markdown)
    .split(/\n\s*\n/)
    .flatMap((paragraph) => {
      const items = paragraph.trim().split(/^(?=- )/m);
      return items.flatMap((_, i) =>
        i % LIST_ITEMS === 0 ? items.slice(i, i + LIST_ITEMS).join('') : [],
      );
    })
    .filter((text) => text !== '')
    .map((text) => draftOf([{ kind: 'markdown', text }]));
}

function ask({ ask: text, choices, answers, after }: LabQuestion, isAnswered: boolean): Draft {
  const all = choices.length > 0 ? choices : answers.slice(0, isAnswered ? 1 : 0).map(asRight);
  const right = isAnswered ? all.flatMap(({ isRight }, i) => (isRight ? i : [])) : [];
  return draftOf([
    { kind: 'markdown', text: isAnswered && after !== '' ? after : text },
    { kind: 'choices', choices: all.map((choice) => choice.text), right },
  ]);
}

const asRight = (text: string) => ({ text, isRight: true });

function captionOf(line: SolutionLine): CaptionLine {
  if (line.kind === 'command') {
    const { node, text } = line.command;
    return { kind: 'typed', node, text: joinLines(text).replace(/\{\w+-token\}/g, 'SWMTKN-1-…') };
  }
  if (line.kind === 'chaos') return { kind: 'typed', node: '', text: `chaos ${line.line}` };
  if (line.kind === 'write') {
    const file = line.path.replace(/^\/root\//, '');
    return worded('answer', () => t`${file} saved`);
  }
  // untranslated: a key
  const keys = line.kind === 'keys' ? line.keys.join('').replace('\x03', 'Ctrl C') : '';
  return { kind: 'answer', text: keys };
}
