/**
 * Puzzles in which the player is the network and the clock, and breaks Raft or SWIM with one rule switched off.
 */
export * from './catalog';
export { debrief, play } from './game';
export { hint } from './search';
export type * from './game-data';
