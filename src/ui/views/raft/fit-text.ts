/** Text fitting for labels that have a fixed width. Widths are in em. */

/** A generous estimate of a text's width in Inter. */
export function textWidth(text: string): number {
  let width = 0;
  for (const character of text) {
    if (/[ijl.,:' ]/.test(character)) width += 0.29;
    else if (/[frt]/.test(character)) width += 0.4;
    else if (/[mwMW…]/.test(character)) width += 0.94;
    else width += /[a-z]/.test(character) ? 0.6 : 0.68;
  }
  return width;
}

/** Returns the first choice that fits. If none does, shortens the last one. */
export function fitText(choices: readonly string[], width: number): string {
  const fitting = choices.find((choice) => textWidth(choice) <= width);
  if (fitting !== undefined) return fitting;
  let text = choices.at(-1) ?? '';
  while (text !== '' && textWidth(`${text}…`) > width) text = text.slice(0, -1);
  return text === '' ? '' : `${text.trimEnd()}…`;
}
