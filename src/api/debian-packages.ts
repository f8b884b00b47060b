/**
 * The Debian 12 packages that are in the base images or commonly installed, with versions and descriptions from
 * Debian's package index as of fall 2026. The simulator has no package list for other Debian releases.
 */
import INDEX from './debian-12.json' with { type: 'json' };

export interface DebianPackage {
  readonly name: string;
  readonly version: string;
  readonly architecture: string;
  readonly about: string;
  /** Preinstalled in the base images. */
  readonly isBase: boolean;
}

let known: readonly DebianPackage[] | undefined;

/** All packages, sorted by name. */
export function debianPackages(): readonly DebianPackage[] {
  known ??= INDEX.map(([name, version, architecture, about, base]) => ({
    name: String(name),
    version: String(version),
    architecture: String(architecture),
    about: String(about),
    isBase: base === 1,
  }));
  return known;
}

/** An entry of /var/lib/dpkg/status. */
export const dpkgEntry = ({ name, version, architecture, about }: DebianPackage): string =>
  `Package: ${name}\nStatus: install ok installed\nArchitecture: ${architecture}\nVersion: ${version}\nDescription: ${about}\n`;
