/** `npm test`: installs the dependencies if they are missing, then starts the test driver, which needs them. */
import { installPackages } from './install.mjs';

installPackages();
(await import('tsx/esm/api')).register();
await import('./suite/main.ts');
