/**
 * Docker releases, and the format for declaring a difference between them: one value for each release that
 * changed the behavior. A release without its own value inherits from the previous one.
 */

/**
 * Releases with distinct behavior, oldest first. Add a new one here, and add its differences in this folder.
 */
export const RELEASES = ['20.10', '28', '29'] as const;
export type Release = (typeof RELEASES)[number];
export const OLDEST = RELEASES[0];

/** The exact Docker version that represents each supported release. */
const VERSIONS: Readonly<Record<Release, string>> = {
  '20.10': '20.10.24',
  '28': '28.5.2',
  '29': '29.7.2',
};

/**
 * The engine of a lab, demo, talk, stack link or transcript that names none. These are stored data, so it never
 * changes. A cluster that is created without an engine has it too, and unit tests rely on that.
 */
export const IMPLIED: Release = '28';
export const IMPLIED_VERSION = VERSIONS[IMPLIED];

/** The releases that a lab or demo must pass with if it names none. This list never changes either. */
export const IMPLIED_RELEASES: readonly Release[] = ['20.10', '28'];

/** The default of the page, embeds, `serve` and `try`. Each of them asks for it by name. */
export const NEWEST: Release = '29';
export const NEWEST_VERSION = VERSIONS[NEWEST];

/**
 * Parses `?engine=28` or `--engine-version 28`: a release name or any version. Returns undefined for anything
 * else.
 */
export function versionNamed(text: string | undefined | null): string | undefined {
  const release = RELEASES.find((name) => name === text);
  if (release) return VERSIONS[release];
  return /^\d{1,3}(\.\d{1,3}){0,2}$/.test(text ?? '') ? text! : undefined;
}

/** The release that simulates a version that `versionNamed` accepts. */
export function releaseNamed(text: string | undefined | null): Release | undefined {
  const version = versionNamed(text);
  return version === undefined ? undefined : releaseOf(version);
}

/** One difference between Docker releases, as a map from release to value. */
export type ByRelease<T> = { readonly [OLDEST]: T } & { readonly [R in Release]?: T };

/**
 * Maps a Docker version to the simulated release whose behavior it gets: "28.5.2" to 28, "25.0.1" to the
 * nearest older release, and "19.03" to the oldest.
 */
export function releaseOf(version: string): Release {
  // Try an exact match first: this runs on every API request, nearly always with a release's default version.
  for (const release of RELEASES) if (VERSIONS[release] === version) return release;
  return RELEASES.findLast((release) => !isBefore(version, release)) ?? OLDEST;
}

function isBefore(version: string, release: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map((part) => Number.parseInt(part, 10) || 0);
  const [newMajor = 0, newMinor = 0] = release.split('.').map(Number);
  return major < newMajor || (major === newMajor && minor < newMinor);
}

/** Returns the value that applies in the given Docker release. */
export function valueIn<T>(release: Release, difference: ByRelease<T>): T {
  for (let at = RELEASES.indexOf(release); at > 0; at--) {
    const name = RELEASES[at]!;
    if (Object.hasOwn(difference, name)) return difference[name] as T;
  }
  return difference[OLDEST];
}
