/** The fuzzers that `npm run test:fuzz` runs, by the names that its command line takes. */
export const FUZZERS = ['lines', 'cluster', 'images', 'contain', 'properties'];
