/**
 * npm runs this after it has installed a checkout's dependencies, and before it makes a package of a folder or a git
 * URL. A package needs a full build; a checkout needs only the generated sources.
 */
import { execSync } from 'node:child_process';

const { npm_package_resolved: source, npm_config_ignore_scripts: isOff } = process.env;
const makesPackage = source !== undefined;
// npm 10.9 runs this script even with --ignore-scripts, so check the setting here.
if (isOff !== 'true')
  execSync(`npm run --silent ${makesPackage ? 'package' : 'gen:sources'}`, { stdio: 'inherit' });
