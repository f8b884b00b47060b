/** Shrinks a failing input by removing halves, quarters and so on. */

/**
 * Shrinks a failing input. The callback `still` returns whether a candidate still fails, and is called at
 * most `tries` times.
 */
export function smallest(text: string, still: (text: string) => boolean, tries: number): string {
  // Split by code point, so no surrogate pair is broken.
  let rest = [...text];
  for (
    let size = Math.ceil(rest.length / 2);
    size >= 1;
    size = size > 1 ? Math.ceil(size / 2) : 0
  ) {
    for (let at = 0; at < rest.length && tries > 0;) {
      const without = [...rest.slice(0, at), ...rest.slice(at + size)];
      tries--;
      if (without.length > 0 && still(without.join(''))) rest = without;
      else at += size;
    }
  }
  return rest.join('');
}
