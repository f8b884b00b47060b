/** `npm run labs -- PATH...`: reads labs and proves them (docs/labs.md). */
import { proveLabs } from './labs/main';

await proveLabs(process.argv.slice(2), 'npm run labs --');
