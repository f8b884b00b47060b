/** The root of the deferred chunk. The workers' build fills `code` with every import marked `// deferred`. */
export const code: object = {};
