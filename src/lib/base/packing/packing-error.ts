/** What is wrong with compressed bytes, in a few words. */
export class PackingError extends Error {}
