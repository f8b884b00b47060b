/** Enables TypeScript loading in a worker thread, then continues in TypeScript. */
await import('./load-typescript.mjs');
await import('./thread-entry.ts');
