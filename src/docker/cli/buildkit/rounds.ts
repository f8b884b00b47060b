/**
 * Rounds of following a build between two `turn`s. A turn copies every step and file that the client
 * tracks, so the more of these `entries` there are, the rarer it has to be.
 */
export const roundsOfTurn = (entries: number): number => 1 + (entries >> 6);
