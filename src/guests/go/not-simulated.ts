/** What of Go is not modelled: said with its name, and never taken for a mistake of the program. */
import type { Package } from './package';

export class NotSimulated extends Error {}

/** Of modules of others only a part is here, so a name that is missing may well be theirs. */
export function refuseOfModule(package_: Package | undefined, name: string): void {
  if (package_?.isLibrary && package_.path.split('/')[0]!.includes('.'))
    throw new NotSimulated(`${name} of ${package_.path}`);
}
