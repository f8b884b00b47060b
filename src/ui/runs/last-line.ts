/** Finds where to truncate a run to remove its last command. */
import type { RunPiece } from './kept-run.ts';

type Inputs = RunPiece['inputs'];

/** The number of inputs to keep, and the time of the first dropped input, if any. */
interface Cut {
  readonly stay: number;
  readonly at: number | undefined;
}

/** `isSent`: the command's Return key is among the inputs. Otherwise only a partly typed line is dropped. */
export function beforeLastLine(inputs: Inputs, isSent: boolean): Cut {
  const begun = lastWhole(inputs, inputs.length);
  const sent = inputs.findLastIndex((input, i) => i < begun && isReturn(input));
  const stay = isSent && sent >= 0 ? lastWhole(inputs, sent) : begun;
  return { stay, at: inputs[stay]?.at };
}

/** The index after the last input before `end` that is not a typed character. */
function lastWhole(inputs: Inputs, end: number): number {
  return inputs.findLastIndex((input, i) => i < end && !isLetters(input)) + 1;
}

const typed = ({ action }: Inputs[number]) =>
  action.kind === 'input' && action.input.kind === 'terminal-data' ? action.input.data : undefined;

const isReturn = (input: Inputs[number]) => /[\r\n]/.test(typed(input) ?? '');
const isLetters = (input: Inputs[number]) => typed(input) !== undefined && !isReturn(input);
