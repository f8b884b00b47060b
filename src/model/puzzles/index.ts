/** The Raft and gossip puzzles in words. */
export { goalText, puzzleWords, seriesWords } from './levels.ts';
export { debriefText, endingText, errorText, hintText, moveLabel, stepText } from './moves.ts';
export { positionWords } from './position.ts';
