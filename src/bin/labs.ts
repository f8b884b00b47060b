/** `npm run labs -- PATH...`: parses labs and verifies them (docs/teach/labs.md). */
import { verifyLabs } from './labs/main.ts';

await verifyLabs(process.argv.slice(2), 'npm run labs --');
