/** Version differences in how the engine parses requests and rejects malformed ones. */
import { wordTable } from '../../lib/base/index.ts';
import type { ByRelease } from './release.ts';

/**
 * The error for a body whose content type isn't JSON. `flaw` is the parse error of the header itself, if any.
 */
export const NOT_JSON: ByRelease<(type: string, flaw: string | undefined) => string> = {
  '20.10': (type) => `Content-Type specified (${type}) must be 'application/json'`,
  '28': (type, flaw) =>
    flaw === undefined
      ? `unsupported Content-Type header (${type}): must be 'application/json'`
      : `malformed Content-Type header (${type}): ${flaw}`,
};

/**
 * Whether all endpoints parse their bodies the same way: an empty body means no settings, and trailing data
 * is rejected.
 */
export const READS_BODIES_ALIKE: ByRelease<boolean> = { '20.10': false, '28': true };

/** Go type names in request bodies that a later release renamed. */
const TYPES_28: Readonly<Record<string, string>> = wordTable({
  'runconfig.ContainerConfigWrapper': 'container.CreateRequest',
  'types.ExecConfig': 'container.ExecOptions',
  'types.ExecStartCheck': 'container.ExecStartOptions',
  'types.NetworkConnect': 'network.ConnectOptions',
  'types.NetworkDisconnect': 'network.DisconnectOptions',
  'types.NetworkCreateRequest': 'network.CreateRequest',
  'types.AuthConfig': 'registry.AuthConfig',
  'volume.VolumeCreateBody': 'volume.CreateOptions',
});

/** Rewrites Go's JSON type mismatch error to use the type names of each Docker release. */
export const MISFIT: ByRelease<(sentence: string) => string> = {
  '20.10': (sentence) => sentence,
  '28': (sentence) =>
    Object.entries(TYPES_28)
      .reduce((text, [was, is]) => {
        const field = `field ${was.replace(/.*\./, '')}.`;
        return text.replace(was, is).replace(field, `field ${is.replace(/.*\./, '')}.`);
      }, sentence)
      // A container's own settings are in the embedded Go struct `Config`, so the field path in the error
      // includes "Config".
      .replace(
        /(field CreateRequest\.)(?!HostConfig|NetworkingConfig)(.* of type )/,
        '$1Config.$2',
      ),
};

/**
 * The error for a `filters` parameter that isn't valid JSON, in releases that hide Go's own message from
 * clients.
 */
export const UNREAD_FILTERS: ByRelease<string | undefined> = {
  '20.10': undefined,
  '28': 'invalid filter',
};

/** Whether a push without the registry auth header is rejected. */
export const PUSH_NEEDS_AUTH: ByRelease<boolean> = { '20.10': true, '28': false };

/**
 * Handling of an image search's `limit` parameter. `unread` builds the error for a non-numeric value.
 * `isUnsaid` selects the numbers that skip the range check: in Docker 28, 0 means the default limit, and a
 * negative number gets an empty 200 response.
 */
export const SEARCH_LIMIT: ByRelease<{
  readonly isUnsaid: (limit: number) => boolean;
  readonly unread: (why: string) => { readonly status: number; readonly message: string };
}> = {
  '20.10': { isUnsaid: () => false, unread: (message) => ({ status: 500, message }) },
  '28': {
    isUnsaid: (limit) => limit <= 0,
    unread: (why) => ({ status: 400, message: `invalid limit specified: ${why}` }),
  },
};

/** Rules for parsing image references. */
export const REFERENCES: ByRelease<{
  /** The error for a name with uppercase characters includes the name. */
  readonly includesName: boolean;
  /** Whether an uppercase first component, as in `UPPER/app`, is treated as the registry host. */
  readonly capitalsAreDomain: boolean;
  /** Whether the maximum name length applies to the repository path alone, rather than to domain and path. */
  readonly limitsPath: boolean;
}> = {
  '20.10': { includesName: false, capitalsAreDomain: false, limitsPath: false },
  '28': { includesName: true, capitalsAreDomain: true, limitsPath: true },
};
