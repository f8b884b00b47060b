/** Matches `edit` at the start of a command, after any prompt or bracketed-paste marker. */
const EDIT = /(?:^|[;&|({#$%>~]|\b(?:do|then|else|sudo|time))\s*edit\s/m;

/**
 * Whether the user asked for the editor. Release 752ef0b opens it with printed text, which any log or shared run
 * could contain. `typed` is the cursor's line and the keys at the last Return.
 */
export const wantsEditor = (typed: string): boolean => EDIT.test(typed);
