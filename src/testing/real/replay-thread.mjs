/** Lets a worker thread load TypeScript, which it does not inherit from its parent. */
import { register } from 'tsx/esm/api';

register();
await import('./replay-thread.ts');
