/**
 * Puzzles in which the player is the network and the clock, and breaks Raft or SWIM with one rule switched off.
 */
export * from './catalog.ts';
export { debrief, play } from './game.ts';
export { hint } from './search.ts';
export type * from './game-data.ts';
