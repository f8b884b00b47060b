/** Compares the download sizes of what `npm run package` has built with their budgets. */
import { execSync } from 'node:child_process';
import { BUDGETS, downloadSizes } from './sizes';

const report = execSync('npm pack --dry-run --json --ignore-scripts', { encoding: 'utf8' });
const [tarball] = Object.values(JSON.parse(report) as Record<string, { readonly size: number }>);
const sizes = { ...downloadSizes('dist'), package: tarball!.size };
for (const name of ['firstPrompt', 'offline', 'package'] as const) {
  console.log(`${name}: ${(sizes[name] / 1000).toFixed(1)} of ${BUDGETS[name] / 1000} kB`);
  if (sizes[name] > BUDGETS[name]) process.exitCode = 1;
}
