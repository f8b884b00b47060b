/** `npm run real`: installs missing npm packages, then runs the backend in this process, so that signals reach it. */
import { installPackages, root } from '../headless/install.mjs';

installPackages();
const { register } = await import('tsx/esm/api');
register();
const [{ real }, { buildPage }] = [await import('./real.ts'), await import('./page-build.ts')];
await real(process.argv.slice(2), 'npm run real --', () => buildPage(root));
