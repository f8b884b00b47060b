/** How BuildKit, its Dockerfile frontend and the client's display of a build differ. */
import { goQuote } from '../../lib/go-compat';
import type { ByRelease } from './release';

/** The Dockerfile frontend that comes with the engine. */
export const DOCKERFILE_FRONTEND: ByRelease<{
  /** Before all its errors, and before those of the definition that it makes. */
  readonly words: string;
  readonly definitionWords: string;
  /** Heredocs, `COPY --link` and their like need no `# syntax=` line. */
  readonly isModern: boolean;
  /** .dockerignore is read once the images are known, not together with the Dockerfile. */
  readonly ignoresLate: boolean;
  /** It warns of what is bad style, and proposes names that are close to a wrong one. */
  readonly advises: boolean;
  /** `[2/3] ONBUILD COPY ...` */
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

/** Errors of a Dockerfile as a later frontend words them. */
export const DOCKERFILE_ERRORS: ByRelease<readonly (readonly [was: RegExp, is: string])[]> = {
  '20.10': [],
  '28': [
    [/^dockerfile parse error line /, 'dockerfile parse error on line '],
    [/^target stage (.*) could not be found$/s, 'target stage "$1" could not be found'],
    [/^Invalid containerPort: /, 'invalid containerPort: '],
    [/^Invalid proto: /, 'invalid proto: '],
    [/^unterminated heredoc .*/, 'unterminated heredoc'],
    [/(: |^)Unknown flag: /, '$1unknown flag: --'],
    [/^Invalid signal: /, 'invalid signal: '],
  ],
};

/** Why a base image is not there. */
export const IMAGE_NOT_RESOLVED: ByRelease<(given: string, name: string, why: string) => string> = {
  '20.10': (_given, _name, why) => why,
  '28': (given, name, why) => `${given}: failed to resolve source metadata for ${name}: ${why}`,
};

/** A RUN that failed. */
export const RUN_FAILED: ByRelease<(command: readonly string[], why: string) => string> = {
  '20.10': (command, why) => `executor failed running [${command.join(' ')}]: ${why}`,
  '28': (command, why) =>
    `process ${goQuote(command.join(' '))} did not complete successfully: ${why}`,
};

/** Something that a COPY names is not in its source, which is known to BuildKit by `reference`. */
export const NOT_IN_SOURCE: ByRelease<(why: string, reference: string) => string> = {
  '20.10': (why) => why,
  '28': (why, reference) =>
    `failed to calculate checksum of ref ${reference}: ${why.replace(/ not found: not found$/, ': not found')}`,
};

/** The line of a history for EXPOSE; `ports` as "80/tcp". */
export const EXPOSE_HISTORY: ByRelease<(ports: readonly string[]) => string> = {
  '20.10': (ports) =>
    `map[${[...new Set(ports)]
      .sort()
      .map((port) => `${port}:{}`)
      .join(' ')}]`,
  '28': (ports) => `[${ports.join(' ')}]`,
};

/** How the client shows that a build goes on. */
export const BUILD_DISPLAY: ByRelease<{
  /** Each step is followed by its digest. */
  readonly showsDigests: boolean;
  /** Steps are numbered as they are first shown, not as they are first heard of. */
  readonly numbersWhenShown: boolean;
  /** What a failed step printed last is told once more at the end, without the step's number. */
  readonly repeatsLogs: boolean;
}> = {
  '20.10': { showsDigests: true, numbersWhenShown: false, repeatsLogs: false },
  '28': { showsDigests: false, numbersWhenShown: true, repeatsLogs: true },
};

/** Whether `docker build` and `docker builder` are other names of the plugin buildx. */
export const BUILDX_BUILDS: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether steps that the cache has are told of only once the build's context is there. */
export const TELLS_CACHED_LATE: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether images that are built on are records of the build cache, too. */
export const RECORDS_BASES: ByRelease<boolean> = { '20.10': false, '28': true };

/** The BuildKit that is part of the engine. */
export const BUILDKIT_VERSION: ByRelease<{
  readonly version: string;
  readonly revision: string;
}> = {
  '20.10': { version: '', revision: '' },
  '28': { version: 'v0.25.2', revision: 'dcc0fe5e96ae78919b30057d0804c52f13a2eb7e' },
};

/** The plugin that comes with the client. */
export const BUILDX_VERSION: ByRelease<{ readonly version: string; readonly revision: string }> = {
  '20.10': { version: '', revision: '' },
  '28': { version: 'v0.29.1', revision: 'a32761aeb3debd39be1eca514af3693af0db334b' },
};

/** What a build with `BUILDKIT_INLINE_CACHE` says of its cache: in a step of its own once the image is done, or not. */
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

/** Plugins that `docker info` finds beside the client. */
export const CLIENT_PLUGINS: ByRelease<readonly ClientPlugin[]> = {
  '20.10': [],
  '28': [
    plugin('buildx', 'Docker Buildx', 'v0.29.1'),
    plugin('compose', 'Docker Compose', 'v2.40.3'),
  ],
};
