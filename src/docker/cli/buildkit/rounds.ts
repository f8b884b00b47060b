/**
 * Number of iterations that the loop following a build runs between two `sys.turn` calls, which checkpoint
 * the loop's state so that the program can be cloned. A checkpoint copies every step and file that the client
 * tracks, so checkpoints become less frequent as the number of these `entries` grows.
 */
export const roundsOfTurn = (entries: number): number => 1 + (entries >> 6);
