/**
 * Entry point for the gradebook, which the teacher's page and the `drydock` command share. See
 * docs/reference/gradebook.md.
 */
export * from './answer-words.ts';
export { answerAuthor } from './authors.ts';
export * from './book.ts';
export * from './book-file.ts';
export * from './class-book.ts';
export * from './corrections.ts';
export { rename } from './entries.ts';
export * from './exports.ts';
export { answerNamesakes, askAgain } from './hand-ins.ts';
export * from './feedback.ts';
export * from './fill.ts';
export * from './filing.ts';
export * from './lms-sheet.ts';
export * from './records.ts';
export * from './points.ts';
export * from './rows.ts';
export * from './rulings.ts';
export * from './students.ts';
export * from './stuck.ts';
export * from './words.ts';
export * from './written.ts';
