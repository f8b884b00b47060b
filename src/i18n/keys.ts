/**
 * Catalog keys: a message's English text without the names of its values, so renaming a variable changes nothing.
 */

export const VALUE = '\u0001';
export const BETWEEN_FORMS = '\u0002';

export const keyOf = (texts: readonly string[], context?: string): string =>
  (context ? `${context}\u0004` : '') + texts.join(VALUE);

export const pluralKeyOf = (one: readonly string[], other: readonly string[]): string =>
  `${keyOf(one)}${BETWEEN_FORMS}${keyOf(other)}`;
