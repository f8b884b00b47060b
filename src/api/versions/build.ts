/** Version differences in BuildKit, its Dockerfile frontend and the client's build progress output. */
import { goQuote } from '../../lib/go-compat/index.ts';
import type { ByRelease } from './release.ts';

/** The Dockerfile frontend that comes with the engine. */
export const DOCKERFILE_FRONTEND: ByRelease<{
  /**
   * `words` is the prefix of all the frontend's errors. `definitionWords` is the prefix of errors in the LLB
   * definition (BuildKit's build graph) that it creates.
   */
  readonly words: string;
  readonly definitionWords: string;
  /** Whether the engine's BuildKit is newer than 0.8, which differs in many small ways. */
  readonly isModern: boolean;
  /** .dockerignore is read after the images are resolved, not together with the Dockerfile. */
  readonly ignoresLate: boolean;
  /** Whether the frontend warns about bad style and suggests close matches for a misspelled name. */
  readonly advises: boolean;
  /** Whether ONBUILD triggers are shown as numbered steps, as in `[2/3] ONBUILD COPY ...`. */
  readonly namesTriggers: boolean;
}> = {
  '20.10': {
    words: 'failed to solve with frontend dockerfile.v0: ',
    definitionWords: 'failed to create LLB definition: ',
    isModern: false,
    ignoresLate: false,
    advises: false,
    namesTriggers: false,
  },
  '28': {
    words: '',
    definitionWords: '',
    isModern: true,
    ignoresLate: true,
    advises: true,
    namesTriggers: true,
  },
};

/** Dockerfile errors that newer releases word differently, as pairs of the 20.10 wording and its replacement. */
export const DOCKERFILE_ERRORS: ByRelease<readonly (readonly [was: RegExp, is: string])[]> = {
  '20.10': [],
  '28': [
    [/^dockerfile parse error line /, 'dockerfile parse error on line '],
    [/^target stage (.*) could not be found$/s, 'target stage "$1" could not be found'],
    [/^Invalid containerPort: /, 'invalid containerPort: '],
    [/^Invalid proto: /, 'invalid proto: '],
    [/^unterminated heredoc .*/, 'unterminated heredoc'],
    [/(: |^)Unknown flag: /, '$1unknown flag: --'],
    [/: Duplicate flag specified: /, ': duplicate flag specified: --'],
    [/: Missing a value on flag: /, ': missing a value on flag: --'],
    [/^Invalid signal: /, 'invalid signal: '],
  ],
};

/** The error for a base image that can't be resolved. */
export const IMAGE_NOT_RESOLVED: ByRelease<(given: string, name: string, why: string) => string> = {
  '20.10': (_given, _name, why) => why,
  '28': (given, name, why) => `${given}: failed to resolve source metadata for ${name}: ${why}`,
};

/** The error for a failed RUN. */
export const RUN_FAILED: ByRelease<(command: readonly string[], why: string) => string> = {
  '20.10': (command, why) => `executor failed running [${command.join(' ')}]: ${why}`,
  '28': (command, why) =>
    `process ${goQuote(command.join(' '))} did not complete successfully: ${why}`,
};

/**
 * The error for a COPY path that doesn't exist in the build context, stage or image being copied from.
 * `reference` is BuildKit's ID for that source.
 */
export const NOT_IN_SOURCE: ByRelease<(why: string, reference: string) => string> = {
  '20.10': (why) => why,
  '28': (why, reference) =>
    `failed to calculate checksum of ref ${reference}: ${why.replace(/ not found: not found$/, ': not found')}`,
};

/**
 * Whether a COPY whose source lacks its parent directory fails with the path of BuildKit's temporary mount.
 * Later releases ignore a missing root while hashing, and strip that path from other errors.
 */
export const SHOWS_BUILD_MOUNT: ByRelease<boolean> = { '20.10': true, '28': false };

/** The image history line for EXPOSE. `ports` have the form "80/tcp". */
export const EXPOSE_HISTORY: ByRelease<(ports: readonly string[]) => string> = {
  '20.10': (ports) =>
    `map[${[...new Set(ports)]
      .sort()
      .map((port) => `${port}:{}`)
      .join(' ')}]`,
  '28': (ports) => `[${ports.join(' ')}]`,
};

/** The client's build progress display. */
export const BUILD_DISPLAY: ByRelease<{
  /** Whether the progress output shows each build step's digest after the step. */
  readonly showsDigests: boolean;
  /**
   * Whether build steps are numbered when they are first displayed, rather than when the daemon first reports
   * them.
   */
  readonly numbersWhenShown: boolean;
  /** A failed step's last output is repeated at the end, without the step number. */
  readonly repeatsLogs: boolean;
}> = {
  '20.10': { showsDigests: true, numbersWhenShown: false, repeatsLogs: false },
  '28': { showsDigests: false, numbersWhenShown: true, repeatsLogs: true },
};

/** Whether `docker build` and `docker builder` are aliases for the buildx plugin. */
export const BUILDX_BUILDS: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether cached steps are reported only after the build context has been transferred. */
export const REPORTS_CACHED_LATE: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether the build cache has records for base images, and not only for build steps. */
export const RECORDS_BASES: ByRelease<boolean> = { '20.10': false, '28': true };

/** The BuildKit version built into the engine. */
export const BUILDKIT_VERSION: ByRelease<{
  readonly version: string;
  readonly revision: string;
}> = {
  '20.10': { version: '', revision: '' },
  '28': { version: 'v0.25.2', revision: 'dcc0fe5e96ae78919b30057d0804c52f13a2eb7e' },
  '29': { version: 'v0.32.2', revision: '991535e0973488b6a429096d21fa13f81f2d89d8' },
};

/** The version of the buildx plugin that ships with the client. */
export const BUILDX_VERSION: ByRelease<{ readonly version: string; readonly revision: string }> = {
  '20.10': { version: '', revision: '' },
  '28': { version: 'v0.29.1', revision: 'a32761aeb3debd39be1eca514af3693af0db334b' },
  '29': { version: 'v0.34.1', revision: 'e0b0e77d18d3379bc1e0d55f3b37de288d36fe47' },
};

/**
 * For a build with `BUILDKIT_INLINE_CACHE`: the status message of the cache export, and the name of the
 * separate step that shows the message after the image is exported ('' if there is no such step).
 */
export const INLINE_CACHE_WORDS: ByRelease<{ readonly step: string; readonly status: string }> = {
  '20.10': { step: 'exporting cache', status: 'preparing build cache for export' },
  '28': { step: '', status: 'preparing layers for inline cache' },
};

interface ClientPlugin {
  readonly SchemaVersion: string;
  readonly Vendor: string;
  readonly Version: string;
  readonly ShortDescription: string;
  readonly Name: string;
  readonly Path: string;
}
const plugin = (name: string, title: string, version: string): ClientPlugin => ({
  SchemaVersion: '0.1.0',
  Vendor: 'Docker Inc.',
  Version: version,
  ShortDescription: title,
  Name: name,
  Path: `/usr/libexec/docker/cli-plugins/docker-${name}`,
});

/** The client plugins that `docker info` lists. */
export const CLIENT_PLUGINS: ByRelease<readonly ClientPlugin[]> = {
  '20.10': [],
  '28': [
    plugin('buildx', 'Docker Buildx', 'v0.29.1'),
    plugin('compose', 'Docker Compose', 'v2.40.3'),
  ],
  '29': [
    plugin('buildx', 'Docker Buildx', 'v0.34.1'),
    plugin('compose', 'Docker Compose', 'v5.5.1'),
  ],
};

/**
 * Whether builds into the containerd image store can have several platforms, omit provenance, and push directly.
 */
export const BUILDS_INDEXES: ByRelease<boolean> = { '20.10': false, '29': true };

const TEMPORARY = ['type==source.local', 'type==exec.cachemount', 'type==source.git.checkout'];
/** The filters of the build cache's first garbage collection rule. */
export const TEMPORARY_CACHE_FILTERS: ByRelease<readonly string[]> = {
  '20.10': [TEMPORARY.join(',')],
  '29': TEMPORARY,
};

/** The version of the Dockerfile language that the engine reads without a `# syntax=` line: 1.2, 1.19 or 1.26. */
export const DOCKERFILE_LANGUAGE: ByRelease<{ readonly minor: number }> = {
  '20.10': { minor: 2 },
  '28': { minor: 19 },
  '29': { minor: 26 },
};

/** Whether an image's history shows the flags of COPY, and the field names of HEALTHCHECK. */
export const DETAILED_HISTORY: ByRelease<boolean> = { '20.10': false, '29': true };
