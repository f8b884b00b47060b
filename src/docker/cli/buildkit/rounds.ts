/**
 * Number of rounds of following a build between two `turn`s. A turn copies every step and file that the
 * client tracks, so turns get rarer as these `entries` grow.
 */
export const roundsOfTurn = (entries: number): number => 1 + (entries >> 6);
