/** The places where a displayed command may wrap: between options, and not between an option and its value. */

/** A word with the spaces before it. Only a line's own quotes count, because one may continue on the next line. */
const WORD = /( *)((?:'[^']*'|"[^"]*"|[^ ])+)/g;
const REDIRECTION = /^(\d?>>?|<|\||&&|\|\|)$/;
const OPTION = /^--?\w[\w-]*$/;
/** A short quoted text stays whole. A longer one is a script, which wraps like a command. */
const MAX_QUOTED = 32;

export interface Unit {
  /** The spaces before it, where the line may wrap. */
  readonly gap: string;
  /** Pieces that move to the next line together. They wrap only if they are wider than a whole line. */
  readonly pieces: readonly string[];
}

function wordsOf(line: string): { gap: string; text: string }[] {
  return [...line.matchAll(WORD)].flatMap(([, gap = '', text = '']) =>
    text.length > MAX_QUOTED
      ? [...(gap + text).matchAll(/( *)([^ ]+)/g)].map(([, gap = '', text = '']) => ({ gap, text }))
      : { gap, text },
  );
}

/** One line of a command. The units' gaps and pieces add up to the line, without trailing spaces. */
export function unitsOf(line: string): Unit[] {
  const units: { gap: string; pieces: string[] }[] = [];
  let previous = '';
  for (const { gap, text } of wordsOf(line)) {
    const pieces = units.at(-1)?.pieces;
    const isValue = OPTION.test(previous) && /^[^-|&<>]/.test(text);
    if (pieces && (text === '\\' || REDIRECTION.test(previous)))
      pieces.push(`${pieces.pop()}${gap}${text}`);
    else if (pieces && isValue) pieces.push(`${pieces.pop()}${gap}`, text);
    else units.push({ gap, pieces: [text] });
    previous = text;
  }
  return units;
}

/**
 * Whether a backslash continues the line wherever it wraps. It doesn't inside single quotes, unless the quoted
 * text is a script for another shell.
 */
export const canContinue = (line: string): boolean =>
  [...line.matchAll(/"[^"]*"|(sh -\w*c )?('[^']*')/g)].every(
    ([, shell, quoted = '']) => shell !== undefined || quoted.length <= MAX_QUOTED,
  );

/** The parts of a piece that is wider than a line, which end after a comma, a slash or an equals sign. */
export const partsOf = (piece: string): string[] => piece.split(/(?<=\w[,/=])(?=[^ ])/);
