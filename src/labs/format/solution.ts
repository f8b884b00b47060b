/** Lab solutions: scripts that can also have step headings and `write` lines. */
import { parseScript, problemText, type Action } from '../../sim/script/index.ts';
import { parseCheck } from './check.ts';
import type { SolutionLine } from '../lab/lab.ts';
import type { Reading } from './blocks.ts';
import { absolute } from './paths.ts';

export interface Placed {
  readonly line: number;
  readonly value: SolutionLine;
}

/** Lines belong to the step titled `step` until a heading names another step. */
export function readSolution(
  lines: readonly string[],
  first: number,
  step: string,
  { problems, format, shells }: Reading,
): Placed[] {
  let title = step;
  const directive = (text: string): (SolutionLine & { kind: 'step' | 'write' }) | undefined => {
    if (text.startsWith('write '))
      return { kind: 'write', path: absolute(text.slice('write '.length).trim()), step: title };
    if (!/^#+ /.test(text)) return undefined;
    title = text.replace(/^#+ /, '').trim();
    return { kind: 'step', title };
  };
  const trimmed = lines.map((text) => (text.startsWith('>') ? text : text.trimEnd()));
  const placed: Placed[] = [];
  for (const { at, value } of parseScript(trimmed, { directive, shells })) {
    const line = first + at;
    if (value.kind === 'invalid') problems.error(line, problemText(value.problem));
    else if (value.kind === 'step' || value.kind === 'write') placed.push({ line, value });
    else placed.push({ line, value: lineOf(value, format) });
  }
  return placed;
}

function lineOf({ namesLeader, ...action }: Action, format: number): SolutionLine {
  const line =
    action.kind === 'wait'
      ? { kind: action.kind, check: parseCheck(action.check.sentence)! }
      : action;
  // In format 1, `{leader}` is ordinary text.
  return { ...line, ...(namesLeader && format > 1 && { namesLeader }) };
}
