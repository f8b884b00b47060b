/**
 * Entry point for the gradebook, which the teacher's page and the `drydock` command share. See docs/gradebook.md.
 */
export * from './answer-words';
export { answerAuthor } from './authors';
export * from './book';
export * from './book-file';
export * from './class-book';
export * from './corrections';
export { rename } from './entries';
export * from './exports';
export { answerNamesakes, askAgain } from './hand-ins';
export * from './feedback';
export * from './fill';
export * from './filing';
export * from './lms-sheet';
export * from './records';
export * from './points';
export * from './rows';
export * from './rulings';
export * from './students';
export * from './stuck';
export * from './words';
export * from './written';
