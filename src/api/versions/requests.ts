/** How the engine reads requests, and refuses those that it cannot read. */
import { wordTable } from '../../lib/base';
import type { ByRelease } from './release';

/** A body that is sent as something else than JSON; `flaw` is what is wrong with the header itself. */
export const NOT_JSON: ByRelease<(type: string, flaw: string | undefined) => string> = {
  '20.10': (type) => `Content-Type specified (${type}) must be 'application/json'`,
  '28': (type, flaw) =>
    flaw === undefined
      ? `unsupported Content-Type header (${type}): must be 'application/json'`
      : `malformed Content-Type header (${type}): ${flaw}`,
};

/** Whether all calls read their bodies alike: nothing stands for no settings, and what follows is refused. */
export const READS_BODIES_ALIKE: ByRelease<boolean> = { '20.10': false, '28': true };

/** Go's names of what bodies hold, where a later release changed them. */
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

/** Go's sentence about a value that does not fit, with the names that types have in that release. */
export const MISFIT: ByRelease<(sentence: string) => string> = {
  '20.10': (sentence) => sentence,
  '28': (sentence) =>
    Object.entries(TYPES_28)
      .reduce((text, [was, is]) => {
        const field = `field ${was.replace(/.*\./, '')}.`;
        return text.replace(was, is).replace(field, `field ${is.replace(/.*\./, '')}.`);
      }, sentence)
      // Settings of the container itself are a struct within it.
      .replace(
        /(field CreateRequest\.)(?!HostConfig|NetworkingConfig)(.* of type )/,
        '$1Config.$2',
      ),
};

/** What is said of the `filters` parameter that is no JSON, where Go's own words are kept from clients. */
export const UNREAD_FILTERS: ByRelease<string | undefined> = {
  '20.10': undefined,
  '28': 'invalid filter',
};

/** Whether a push without the header for a registry's account is refused. */
export const PUSH_NEEDS_AUTH: ByRelease<boolean> = { '20.10': true, '28': false };

/**
 * `limit` of a search: what is no number, and which numbers stand for none. One below 0 is an error without words,
 * which is no answer but its status.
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

/** How a reference to an image is read. */
export const REFERENCES: ByRelease<{
  /** A name with capital letters is told with the error. */
  readonly tellsName: boolean;
  /** `UPPER/app` is an app on the machine UPPER. */
  readonly capitalsAreDomain: boolean;
  /** How long the name may be is told of it without its domain. */
  readonly limitsPath: boolean;
}> = {
  '20.10': { tellsName: false, capitalsAreDomain: false, limitsPath: false },
  '28': { tellsName: true, capitalsAreDomain: true, limitsPath: true },
};
