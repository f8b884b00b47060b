/** Entry point for the backend alone, with a page that is already built. */
import { real } from './real';

await real(process.argv.slice(2), 'npm run real --');
