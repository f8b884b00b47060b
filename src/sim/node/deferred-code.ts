/**
 * Entry point of the lazy-loaded simulator code. When the workers are built, `code` is filled with every
 * import marked `// deferred`.
 */
export const code: object = {};
