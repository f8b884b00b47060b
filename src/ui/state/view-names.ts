/** View names in URLs, talks and saved runs. This file has no imports, so the talk page can use it. */

/** Saved runs and links store these keys, and the stage's number keys follow their order. */
export const VIEW_KEYS = [
  'topology',
  'raft',
  'gossip',
  'services',
  'request',
  'layers',
  'containers',
  'compose',
  'beyond',
  'app',
] as const;

export type ViewName = (typeof VIEW_KEYS)[number];

const BY_WORD = new Map<string, ViewName>([
  ['overview', 'topology'],
  ['processes', 'containers'],
  ...VIEW_KEYS.map((key) => [key, key] as const),
]);

export const VIEW_WORDS: readonly string[] = [...BY_WORD.keys()];

/** Returns the view that a `view=` value names. */
export const viewNamed = (word: string): ViewName | undefined => BY_WORD.get(word);
