/** Spelling suggestions for error messages about unknown words. */

/** The closest of `words`, if it is close enough to be a typo. */
export function nearest(typed: string, words: Iterable<string>): string | undefined {
  const limit = typed.length >= 5 ? 2 : 1;
  let best: string | undefined;
  let least = limit + 1;
  for (const word of words) {
    if (Math.abs(typed.length - word.length) > limit) continue;
    const own = distance(typed, word);
    if (own < least) [best, least] = [word, own];
  }
  return best;
}

/** Edit distance: counts substitutions, insertions, deletions and swaps of adjacent characters. */
export function distance(a: string, b: string): number {
  let older: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const same = a[i - 1] === b[j - 1];
      next[j] = Math.min(row[j]! + 1, next[j - 1]! + 1, row[j - 1]! + (same ? 0 : 1));
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1])
        next[j] = Math.min(next[j]!, older[j - 2]! + 1);
    }
    [older, row] = [row, next];
  }
  return row[b.length]!;
}
