/** Points as teachers type them, and their sums. */

/** Reads "0.5" and "0,5" in any language. A third decimal could be a thousands separator, so it is refused. */
export function readPoints(text: string, max: number): number | undefined {
  const plain = text.normalize('NFKC').trim().replace(',', '.');
  const isValid = /^(\d+(\.\d\d?)?|\.\d\d?)$/.test(plain) && Number(plain) <= max;
  return isValid ? Number(plain) : undefined;
}

export const MAXIMUM_LIMIT = 100_000;

/** Reads the maximum grade of a sheet's column. */
export const readMaximum = (text: string): number | undefined =>
  readPoints(text, MAXIMUM_LIMIT) || undefined;

export const rounded = (points: number): number => Math.round(points * 100) / 100;
export const sumOf = (points: readonly (number | undefined)[]): number =>
  rounded(points.reduce<number>((sum, each) => sum + (each ?? 0), 0));
