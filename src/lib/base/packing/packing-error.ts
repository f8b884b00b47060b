/** Error for invalid compressed data, with a short message. */
export class PackingError extends Error {}
