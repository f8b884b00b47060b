/** What of Go is not modelled: said with its name, and never taken for a mistake of the program. */
import MISSING from './missing-names.json' with { type: 'json' };
import type { Package } from './package.ts';

export class NotSimulated extends Error {}

/** The names in Go 1.19's API files that the library lacks, by package. */
const MISSING_NAMES = new Map(Object.entries(MISSING));

/**
 * Refuses a name that the real package has. Only parts of other people's modules are here, so any missing name may
 * be theirs.
 */
export function refuseOfModule(package_: Package | undefined, name: string): void {
  if (!package_?.isLibrary) return;
  const { path } = package_;
  if (path.split('/')[0]!.includes('.') || MISSING_NAMES.get(path)?.split(' ').includes(name))
    throw new NotSimulated(`${name} of ${path}`);
}
