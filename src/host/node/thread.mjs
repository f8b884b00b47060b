/** Enables TypeScript loading in a worker thread, then continues in TypeScript. */
import { register } from 'node:module';
import { register as registerTsx } from 'tsx/esm/api';

registerTsx();
register('./source-hooks.mjs', import.meta.url);
await import('./thread-entry.ts');
