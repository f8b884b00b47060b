/**
 * Packages of Debian 12 with the versions and descriptions that its index had in the autumn of 2026: those of the
 * base images, and those that people install. Other releases have no such list.
 */
import INDEX from './debian-12.json';

export interface DebianPackage {
  readonly name: string;
  readonly version: string;
  readonly architecture: string;
  readonly about: string;
  /** The base images have it. */
  readonly isBase: boolean;
}

let known: readonly DebianPackage[] | undefined;

/** By their names, sorted. */
export function debianPackages(): readonly DebianPackage[] {
  known ??= INDEX.map(([name, version, architecture, about, base]) => ({
    ...{ name: String(name), version: String(version), architecture: String(architecture) },
    ...{ about: String(about), isBase: base === 1 },
  }));
  return known;
}

/** An entry of /var/lib/dpkg/status. */
export const dpkgEntry = ({ name, version, architecture, about }: DebianPackage): string =>
  `Package: ${name}\nStatus: install ok installed\nArchitecture: ${architecture}\nVersion: ${version}\nDescription: ${about}\n`;
