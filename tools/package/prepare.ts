/**
 * npm runs this after it has installed a checkout's dependencies, and before it makes a package of a folder or
 * a git URL. A package needs a full build; a checkout needs only the generated sources.
 */
import { execSync } from 'node:child_process';

const makesPackage = process.env.npm_package_resolved !== undefined;
execSync(makesPackage ? 'npm run --silent package' : 'node tools/setup.cjs', { stdio: 'inherit' });
