/**
 * npm runs this after it has installed a checkout's packages, and before it makes a package of a folder or of a git
 * address. Only a package has to be built: `npm start` and `npm test` build by themselves.
 */
import { execSync } from 'node:child_process';

const makesPackage = process.env.npm_package_resolved !== undefined;
// npm 10.9 runs this also where it was told not to.
const isWanted = process.env.npm_config_ignore_scripts !== 'true';
if (makesPackage && isWanted) execSync('npm run package', { stdio: 'inherit' });
