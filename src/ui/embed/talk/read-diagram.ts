/**
 * A talk's `picture` block: a diagram in the labs' syntax, or a reference to a lab's diagram.
 * Untranslated: syntax errors are for authors.
 */
import { Problems, readPicture, type Fence } from '../../../labs/markdown.ts';
import { wordsOf } from './cluster-attributes.ts';

export interface Diagram {
  readonly rows: ReturnType<typeof readPicture>;
  readonly caption: string;
  /** The lab that has the rows, and the index of the block's first line. A course fills them in. */
  readonly reference?: { readonly lab: string; readonly start: number };
}

/** Returns undefined if the block is shown as code, as it was before slides had diagrams. */
export function readDiagram(
  { rest, start, lines }: Fence,
  isInCourse: boolean,
  problems: Problems,
): Diagram | undefined {
  const found = new Problems('');
  const fail = (text: string) => found.error(start + 1, text);
  const values = new Map<string, string>();
  for (const { written, value, isUnclosed } of wordsOf(rest)) {
    const name = written.toLowerCase();
    if (name !== 'caption' && name !== 'lab')
      fail(`there is no attribute "${written}"; use caption or lab`);
    else if (isUnclosed) fail(`the quote after ${name}= is never closed`);
    else if (!value) fail(`${name} needs a value: ${name}=VALUE`);
    else values.set(name, value);
  }
  const lab = values.get('lab');
  if (lab && !isInCourse) fail('only the slides of a course can show a lab’s diagram');
  if (lab && lines.join('').trim() !== '') fail('a picture block with lab= must be empty');
  const rows = lab ? [] : readPicture({ line: start + 1, lines }, found);
  for (const { line, text } of found.all)
    problems.advise(line, `this block is shown as code: ${text}`);
  if (found.hasError) return undefined;
  return { rows, caption: values.get('caption') ?? '', ...(lab && { reference: { lab, start } }) };
}
