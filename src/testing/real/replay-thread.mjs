/** Lets a thread read TypeScript, which it does not learn from the one that starts it. */
import { register } from 'tsx/esm/api';

register();
await import('./replay-thread.ts');
