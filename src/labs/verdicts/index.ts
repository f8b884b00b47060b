/** Verdicts on a lesson's commands. A separate entry point, so that the page loads it on demand. */
export { commandsOf, playLesson } from './play.ts';
export { isNested, isOnNode, missingAt, openersOf, promptIn, type Missing } from '../lab/place.ts';
export { commentFor } from './comments.ts';
export type { Played } from './reader.ts';
export type { LessonCluster } from './typist.ts';
export type { Verdict } from './verdict.ts';
export { verdictLabel, verdictText } from './words.ts';
