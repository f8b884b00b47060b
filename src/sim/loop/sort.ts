/** Sorting of the short lists of one simulation window. */

/** Sorts in place. Most lists are already in order, and V8 allocates a kilobyte even to sort two items. */
export function ensureSorted<T>(list: T[], compare: (a: T, b: T) => number): T[] {
  for (let i = 1; i < list.length; i++)
    if (compare(list[i - 1]!, list[i]!) > 0) return list.sort(compare);
  return list;
}
