/** Mistakes in Compose and stack files, for Why? and the editor. The page loads this entry point on demand. */
export { mistakesInDraft } from './draft.ts';
export type { Mistake } from './mistake.ts';
export { mistakeText } from './words.ts';
