/** Enables TypeScript loading in a worker thread, then continues in TypeScript. */
import { register } from 'tsx/esm/api';

register();
await import('./thread-entry.ts');
