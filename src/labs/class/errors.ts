/** The errors of failed commands, and their grouping across students. */
import type { ShellLine } from '../../model/index.ts';
import type { Check, LabStep } from '../lab/lab.ts';
import { stripControls } from '../../sim/script/prompt.ts';
import { shortened } from './work.ts';

export type Failure = Pick<ShellLine, 'text' | 'status' | 'error'>;

/** The message to show a teacher. Undefined if the lab step expects the failure, or if it isn't an error. */
export function errorMessage(
  { text, status, error }: Failure,
  step: LabStep | undefined,
): string | undefined {
  const output = stripControls(error).trim();
  if (output !== '')
    return isExpected(output, step) ? undefined : shortened(output.split(/[\r\n]/)[0]!);
  // Tools such as grep and test answer "no" with status 1, and a lab's own command may fail silently on purpose.
  const isAsked = [...(step?.parts ?? []), ...(step?.solution ?? [])].some(
    (each) => 'command' in each && each.command.text === text,
  );
  // untranslated: shown as terminal output
  return status === 1 || isAsked ? undefined : `exit status ${status}`;
}

/** The texts that a check looks for in a terminal. */
// untranslated: lab syntax
function awaitedTexts({ statement, proviso }: Check): string[] {
  const { kind = '', values = [] } = statement ?? {};
  const quoted = kind.startsWith('node1 printed "') ? values[1] : values[3]?.match(/^"(.+)"$/)?.[1];
  return [...(quoted?.split('" or "') ?? []), ...(proviso ? awaitedTexts(proviso) : [])];
}

function isExpected(message: string, step: LabStep | undefined): boolean {
  const predicted = step?.parts.flatMap(
    (part) => ('question' in part && part.question.expect) || [],
  );
  return [...(step?.checks ?? []), ...(predicted ?? [])]
    .flatMap(awaitedTexts)
    .some((text) => message.includes(text));
}

/**
 * Strips IDs, numbers and per-student name suffixes from an error message, so that the same mistake gives the same
 * text for every student.
 */
export const errorKind = (message: string): string =>
  message.replace(/\b[a-z\d]{25,}\b|\b[\da-f]{12,}\b|(?<=\w)-[a-z\d]{3}\b|\d+/g, '');
