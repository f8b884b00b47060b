/** The smallest text that still does it, found by leaving out halves, quarters and so on. */

/** `still`: whether a text does it, too; asked at most `tries` times. */
export function smallest(text: string, still: (text: string) => boolean, tries: number): string {
  // By code points, so that no half of one is left.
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
