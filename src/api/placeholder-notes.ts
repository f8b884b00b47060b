/**
 * The "not simulated" warnings (notes) that placeholder compilers print when they succeed without compiling.
 * A build that hides its step output repeats the warnings at the end, so that success isn't mistaken for a
 * real compilation.
 */
const NOTE = /\b[\w+-]+: not simulated: (?:compiling|type checking)\b[^\n\u001b]*/g;

/**
 * The response header that carries the "not simulated" warnings of `docker build --quiet` with the classic
 * builder, URL-encoded. They can't go in the body, because real clients would print them as the image ID.
 */
export const NOTES_HEADER = 'Drydock-Notes';

/** Returns the `known` "not simulated" warnings, plus any new ones found in `output`. */
export const withNotes = (known: readonly string[], output: string): readonly string[] =>
  output.includes('not simulated')
    ? [...new Set([...known, ...(output.match(NOTE) ?? [])])]
    : known;
