/** Pieces of a text between two marks, found in one pass. */

export interface Enclosed {
  /** The groups of the opening. */
  readonly opening: RegExpExecArray;
  readonly inside: string;
  readonly start: number;
  readonly end: number;
}

/**
 * What stands between each opening and the next closing; both have the flag `g`. One pattern for the whole would
 * search to the text's end again for every opening that is never closed.
 */
export function* enclosed(text: string, open: RegExp, close: RegExp): Generator<Enclosed> {
  const [opens, closes] = [new RegExp(open), new RegExp(close)];
  for (let opening = opens.exec(text); opening; opening = opens.exec(text)) {
    closes.lastIndex = opens.lastIndex;
    const closing = closes.exec(text);
    if (!closing) return;
    const inside = text.slice(opens.lastIndex, closing.index);
    opens.lastIndex = closes.lastIndex;
    yield { opening, inside, start: opening.index, end: closes.lastIndex };
  }
}

/** Outside and inside by turns; it begins and ends outside. */
export function splitEnclosed(text: string, open: RegExp, close: RegExp): string[] {
  const pieces: string[] = [];
  let at = 0;
  for (const { inside, start, end } of enclosed(text, open, close)) {
    pieces.push(text.slice(at, start), inside);
    at = end;
  }
  return [...pieces, text.slice(at)];
}

/** The text with each such piece, and its two marks, as `change` has it. */
export function replaceEnclosed(
  text: string,
  open: RegExp,
  close: RegExp,
  change: (whole: string, piece: Enclosed) => string,
): string {
  let [changed, at] = ['', 0];
  for (const piece of enclosed(text, open, close)) {
    changed += text.slice(at, piece.start) + change(text.slice(piece.start, piece.end), piece);
    at = piece.end;
  }
  return changed + text.slice(at);
}
