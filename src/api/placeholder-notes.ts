/**
 * The notes of compilers that succeed without doing their work. A build repeats them at its end when it hides the
 * output of its steps, so that success is not taken for a real compilation.
 */
const NOTE = /\b[\w+-]+: not simulated: (?:compiling|type checking)\b[^\n\u001b]*/g;

/** Carries the notes of a quiet classic build, URL-encoded. Real clients would print a message in the body as the ID. */
export const NOTES_HEADER = 'Drydock-Notes';

/** `known`, and the notes in `output` that it lacks. */
export const withNotes = (known: readonly string[], output: string): readonly string[] =>
  output.includes('not simulated')
    ? [...new Set([...known, ...(output.match(NOTE) ?? [])])]
    : known;
