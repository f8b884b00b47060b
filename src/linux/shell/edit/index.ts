/** Entry point of the line editor. */
export { LineEditor, type EditorResult } from './editor.ts';
export type { Candidate, Completer, Completion } from './completing.ts';
