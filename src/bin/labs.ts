/** `npm run labs -- PATH...`: reads labs and proves them (docs/labs.md). */
import { verifyLabs } from './labs/main';

await verifyLabs(process.argv.slice(2), 'npm run labs --');
