/**
 * Rounds of following a build between two `turn`s. A turn copies all that the client has heard, so the more steps
 * it was told of, the rarer it has to be.
 */
export const roundsOfTurn = (stepsTold: number): number => 1 + (stepsTold >> 6);
