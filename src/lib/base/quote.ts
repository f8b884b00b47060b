/** Quotes text so that a shell reads it back as one word, as `${x@Q}` does: `'a b'`. */
export const singleQuote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Joins each line that ends in a backslash with the next one, as a shell does. */
export const joinLines = (text: string): string =>
  text.replace(/ *\\[\r\n] */g, (gap) => (gap.includes(' ') ? ' ' : ''));
