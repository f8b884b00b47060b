/**
 * Worker entry point that registers the TypeScript loader, which a worker doesn't inherit from its parent.
 */
import { register } from 'tsx/esm/api';

register();
await import('./replay-thread.ts');
