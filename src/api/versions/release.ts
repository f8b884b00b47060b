/**
 * Which release of Docker a machine has, and how a difference between releases is written down: with what
 * each release does that changed it. A release without a value of its own does as the one before it.
 */

/** Releases that differ, oldest first. A later one is added here and, where it differs, in this folder. */
export const RELEASES = ['20.10', '28'] as const;
export type Release = (typeof RELEASES)[number];
export const OLDEST = RELEASES[0];

/** The version that stands for each. */
const VERSIONS: Readonly<Record<Release, string>> = { '20.10': '20.10.24', '28': '28.5.2' };

/** What machines have where nobody says anything else. */
export const USUAL_VERSION = VERSIONS['28'];

/** `?engine=28`, `--engine-version 28`: a release by its name, or any version; undefined for what is none. */
export function versionNamed(text: string | undefined | null): string | undefined {
  const release = RELEASES.find((name) => name === text);
  if (release) return VERSIONS[release];
  return /^\d{1,3}(\.\d{1,3}){0,2}$/.test(text ?? '') ? text! : undefined;
}

/** One difference. */
export type ByRelease<T> = { readonly [OLDEST]: T } & { readonly [R in Release]?: T };

/** What a version does: "28.5.2" as release 28, "25.0.1" as the nearest older one, "19.03" as the oldest. */
export function releaseOf(version: string): Release {
  return RELEASES.findLast((release) => !isBefore(version, release)) ?? OLDEST;
}

function isBefore(version: string, release: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map((part) => Number.parseInt(part, 10) || 0);
  const [newMajor = 0, newMinor = 0] = release.split('.').map(Number);
  return major < newMajor || (major === newMajor && minor < newMinor);
}

/** What that release does. */
export function valueIn<T>(release: Release, difference: ByRelease<T>): T {
  for (let at = RELEASES.indexOf(release); at > 0; at--) {
    const name = RELEASES[at]!;
    if (Object.hasOwn(difference, name)) return difference[name] as T;
  }
  return difference[OLDEST];
}
