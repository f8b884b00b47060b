/** Reads a text that someone dropped or linked to, which may be a lab or a failure demo. */
import type { Demo } from '../../../host/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { readDemo, readLab, type LabFiles } from '../../../labs/texts.ts';

/** Throws the first error, for the user. */
export function readLabOrDemo(
  id: string,
  text: string,
  beside: LabFiles,
): { readonly lab?: Lab | undefined; readonly demo?: Demo | undefined } {
  const reading = readDemo(id, text) ?? readLab(id, text, beside);
  const wrong = reading.problems.find(({ isError }) => isError);
  // untranslated: a syntax error, for the lab's author
  if (wrong) throw new Error(`line ${wrong.line}: ${wrong.text}`);
  return reading;
}
