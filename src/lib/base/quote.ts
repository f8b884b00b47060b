/** Quotes text so that a shell reads it back as one word, as `${x@Q}` does: `'a b'`. */
export const singleQuote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Joins each line that ends in a backslash with the next one, as a shell does. */
export const joinLines = (text: string): string =>
  text.replace(/ *\\[\r\n] */g, (gap) => (gap.includes(' ') ? ' ' : ''));

/** A script on one line, for display. A line break that ends a command becomes a semicolon. */
export function foldScript(text: string): string {
  const lines = joinLines(text)
    .split('\n')
    .flatMap((line) => line.trim() || []);
  const goesOn = (line: string) => /([;&|({]|(^|[; ])(do|then|else|in))$/.test(line);
  return lines
    .map((line, i) => (i === lines.length - 1 || goesOn(line) ? line : `${line};`))
    .join(' ');
}
