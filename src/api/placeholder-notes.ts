/**
 * Notes from placeholder compilers, which succeed without doing their work. A build that hides its step
 * output repeats them at the end, so that success isn't mistaken for a real compilation.
 */
const NOTE = /\b[\w+-]+: not simulated: (?:compiling|type checking)\b[^\n\u001b]*/g;

/**
 * The header that carries the placeholder notes of a quiet classic build, URL-encoded. They can't go in the
 * body, because real clients would print them as the image ID.
 */
export const NOTES_HEADER = 'Drydock-Notes';

/** Returns the `known` "not simulated" warnings, plus any new ones found in `output`. */
export const withNotes = (known: readonly string[], output: string): readonly string[] =>
  output.includes('not simulated')
    ? [...new Set([...known, ...(output.match(NOTE) ?? [])])]
    : known;
