/** Packs what is missing of the packages that simulated npm installs: a build and the tests need them. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { isPacked } from './places.ts';

export function packMissing(): void {
  if (isPacked()) return;
  console.log('Packing the packages that simulated npm installs ...');
  const make = join(import.meta.dirname, 'make.ts');
  execFileSync(process.execPath, ['--import', 'tsx', make], { stdio: 'inherit' });
}
