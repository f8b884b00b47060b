/** Entry point that starts the backend without building the web page first. */
import { launch } from './launch.ts';

await launch(process.argv.slice(2), 'npm run real --');
