/**
 * npm runs this after it has installed a checkout's dependencies, and before it makes a package of a folder or
 * a git URL. A package needs a full build; a checkout needs only the generated sources.
 */
import { env } from 'node:process';

if (env['npm_package_resolved'] !== undefined) await import('./build.ts');
