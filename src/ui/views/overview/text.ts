/** Text measurement without the DOM, so that the layout is a pure function. */

/** An upper estimate of the width of semibold Inter at 12 px. */
export function textWidth(text: string): number {
  let width = 0;
  for (const character of text) {
    if ("iljI.,:' ".includes(character)) width += 3.8;
    else if ('tfr/()'.includes(character)) width += 5;
    else if ('mwMW…%'.includes(character)) width += 11.5;
    else width += character >= 'a' && character <= 'z' ? 7.3 : /[A-Z]/.test(character) ? 9 : 7.9;
  }
  return Math.ceil(width);
}

export function shorten(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 1)}…`;
}

/** The text, shortened until it is at most this wide. */
export function fitText(text: string, width: number): string {
  let length = text.length;
  while (length > 1 && textWidth(shorten(text, length)) > width) length--;
  return shorten(text, length);
}

/** The first items, as many as fit side by side. */
export function takeFitting<T>(items: readonly T[], width: number, widthOf: (item: T) => number) {
  let left = width;
  return items.filter((item) => (left -= widthOf(item)) >= 0);
}
