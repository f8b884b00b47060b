/** `npm run try -- FILE`: plays failures on a stack (docs/reference/try.md). */
import { runTry } from './try/main.ts';

await runTry(process.argv.slice(2));
