/** Entry point that starts the backend without building the web page first. */
import { real } from './real';

await real(process.argv.slice(2), 'npm run real --');
