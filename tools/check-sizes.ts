/**
 * Compares the built page's download sizes with their budgets. e2e/install/installed.spec.ts measures the package.
 */
import { BUDGETS, downloadSizes } from './sizes.ts';

const sizes = downloadSizes('dist');
for (const name of ['firstPrompt', 'offline'] as const) {
  console.log(`${name}: ${(sizes[name] / 1000).toFixed(1)} of ${BUDGETS[name] / 1000} kB`);
  if (sizes[name] > BUDGETS[name]) process.exitCode = 1;
}
