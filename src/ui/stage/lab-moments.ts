/**
 * Splits a lab into moments: one for each action in its solution, with the paragraph that introduces it, and one
 * for every other paragraph. A question is shown first without its answer.
 */
import type { Lab, LabPart, LabQuestion, LabStep, SolutionLine } from '../../labs';
import type { CaptionLine, ShowMoment } from './show';

export interface LabMoment extends ShowMoment {
  /** An action and the waits that follow it. A step's first moment starts with its heading. */
  readonly does: readonly SolutionLine[];
}

interface Draft {
  readonly lines: CaptionLine[];
  readonly does: SolutionLine[];
}

export function labMoments(lab: Lab, firstStep: number): LabMoment[] {
  const moments = lab.steps.slice(firstStep).flatMap((step) => {
    const drafts = draftsOf(step);
    if (drafts.length === 0) drafts.push(telling([]));
    drafts[0]!.does.unshift({ kind: 'step', title: step.title });
    return drafts.map((draft) => ({ ...draft, heading: step.title }));
  });
  return lab.ending === '' ? moments : [...moments, telling([{ kind: 'said', text: lab.ending }])];
}

const telling = (lines: CaptionLine[]): Draft => ({ lines, does: [] });

function draftsOf({ parts, solution }: LabStep): Draft[] {
  const drafts: Draft[] = [];
  let told = 0;
  const tellUpTo = (end: number) => {
    for (const part of parts.slice(told, end)) drafts.push(...tell(part));
    told = Math.max(told, end);
  };
  let last: Draft | undefined;
  for (const line of solution) {
    if (line.kind === 'wait' || line.kind === 'pause') {
      if (!last) drafts.push((last = telling([])));
      last.does.push(line);
      if (line.kind === 'wait') last.lines.push({ kind: 'until', text: line.check.sentence });
      continue;
    }
    const at = parts.findIndex((part, i) => i >= told && offers(part, line));
    const count = drafts.length;
    // An action left to the learner runs after the text that asks for it, before the next block.
    const next = parts.findIndex((part, i) => i >= told && !isProse(part));
    tellUpTo(at >= 0 ? at + 1 : next >= 0 ? next : parts.length);
    if (drafts.length === count) drafts.push(telling([]));
    last = drafts.at(-1)!;
    last.does.push(line);
    last.lines.push(captionOf(line));
  }
  tellUpTo(parts.length);
  return drafts;
}

const isProse = ({ kind }: LabPart) => ['prose', 'task', 'prediction'].includes(kind);

function offers(part: LabPart, line: SolutionLine): boolean {
  if (line.kind === 'write') return part.kind === 'file' && part.file.path === line.path;
  if (part.kind !== 'command') return false;
  const { node, text } = part.command;
  if (line.kind === 'chaos') return text === `chaos ${line.line}`;
  return line.kind === 'command' && text === line.command.text && node === line.command.node;
}

function tell(part: LabPart): Draft[] {
  if ('question' in part) return [ask(part.question, false), ask(part.question, true)];
  if (!('markdown' in part)) return [];
  const paragraphs = part.markdown.replace(/^```[^]*?^```/gm, '').split(/\n\s*\n/);
  return paragraphs
    .filter((text) => text.trim() !== '')
    .map((text) => telling([{ kind: 'markdown', text: text.trim() }]));
}

function ask({ ask: text, choices, answers, after }: LabQuestion, isAnswered: boolean): Draft {
  const all = choices.length > 0 ? choices : answers.slice(0, isAnswered ? 1 : 0).map(asRight);
  const right = isAnswered ? all.flatMap(({ isRight }, i) => (isRight ? i : [])) : [];
  return telling([
    { kind: 'markdown', text: isAnswered && after !== '' ? after : text },
    { kind: 'choices', choices: all.map((choice) => choice.text), right },
  ]);
}

const asRight = (text: string) => ({ text, isRight: true });

function captionOf(line: SolutionLine): CaptionLine {
  if (line.kind === 'command') {
    const { node, text } = line.command;
    return { kind: 'typed', node, text: text.replace(/\{\w+-token\}/g, 'SWMTKN-1-…') };
  }
  if (line.kind === 'chaos') return { kind: 'typed', node: '', text: `chaos ${line.line}` };
  if (line.kind === 'write')
    return { kind: 'answer', text: `${line.path.replace(/^\/root\//, '')} saved` };
  const keys = line.kind === 'keys' ? line.keys.join('').replace('\x03', 'Ctrl C') : '';
  return { kind: 'answer', text: keys };
}
