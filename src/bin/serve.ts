/** `npm run serve`: a simulated cluster for docker clients. */
import { serve } from './serve/main.ts';

await serve(process.argv.slice(2), 'npm run serve --');
