/**
 * Returns how many iterations the client's polling loop runs between two checkpoints during a build (see
 * `run-build.ts` and `solve.ts`). One iteration polls the connections to the engine, handles any data that
 * arrived and updates the progress display. A checkpoint (`sys.turn`) saves the loop's state so that the
 * program can be cloned. It copies every step and file that the client tracks, so checkpoints become less
 * frequent as the number of these `entries` grows.
 */
export const roundsOfTurn = (entries: number): number => 1 + (entries >> 6);
