/** Differences in the engine that began with Docker 29. */
import type { ByRelease } from './release.ts';

const SINCE_29: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether the error for a damaged Raft log has the checksums and the position, as etcd 3.6 reports them. */
export const LOCATES_WAL_DAMAGE = { ...SINCE_29 };

/** Whether a commit emits an image `create` event. */
export const REPORTS_IMAGE_CREATION = { ...SINCE_29 };

/**
 * Whether deprecated fields are gone from the API's types. The daemon adds some of them back for older clients,
 * which sorts the response's keys (moby `daemon/internal/compat`).
 */
export const BACKFILLS_LEGACY_FIELDS = { ...SINCE_29 };

/** Whether addresses, subnets and ports are validated while a request is decoded. */
export const DECODES_TYPED_FIELDS = { ...SINCE_29 };

/** Whether `--link` on the default bridge gets a warning, and sets no environment variables. */
export const DEPRECATES_LINKS = { ...SINCE_29 };

/** Whether a port binding works if the port isn't exposed, or if its list of host ports is empty. */
export const COMPLETES_PORT_BINDINGS = { ...SINCE_29 };

/** Whether image mounts work without a warning that they are experimental. */
export const IMAGE_MOUNTS_ARE_STABLE = { ...SINCE_29 };

/** Whether `--mount` can make an anonymous volume read-only. */
export const ALLOWS_READ_ONLY_ANONYMOUS_VOLUME = { ...SINCE_29 };

/** Whether `--ip` works in a network whose subnet Docker chose. */
export const STATIC_ADDRESS_IN_ANY_SUBNET = { ...SINCE_29 };

/** Whether `docker network inspect` shows the gateway that Docker chose in a user's subnet. */
export const SHOWS_ALLOCATED_GATEWAY = { ...SINCE_29 };

/** Whether the `dangling` filter of networks considers containers and services. */
export const FILTERS_NETWORKS_BY_USE = { ...SINCE_29 };

/** Whether DOCKER-INTERNAL replaces the two DOCKER-ISOLATION chains of iptables. */
export const INTERNAL_CHAIN = { ...SINCE_29 };

/** Whether a task without its image is rejected with the error of the pull, instead of "No such image". */
export const TASK_REPORTS_PULL_ERROR = { ...SINCE_29 };

/** Whether the container list leaves the quotes in a command's arguments as they are. */
export const LISTS_QUOTES_UNESCAPED = { ...SINCE_29 };

/** Whether each container has its own time namespace. */
export const PRIVATE_TIME_NAMESPACE = { ...SINCE_29 };

/** A container's soft and hard limits on open files, which come from containerd's systemd unit. */
export const OPEN_FILES: ByRelease<readonly [number, number]> = {
  '20.10': [1_048_576, 1_048_576],
  '29': [1024, 524_288],
};

/** Extra details of the engine in `GET /version`. */
export const MODULE_DETAILS: ByRelease<Readonly<Record<string, string>>> = {
  '20.10': {},
  '29': { Module: 'github.com/moby/moby/v2', ModuleVersion: 'v2.0.0+unknown' },
};

/**
 * The error for a `since` or `until` parameter that isn't a Unix time. `name` is quoted, and `why` is Go's error.
 */
export const BAD_TIMESTAMP: ByRelease<
  (name: string, text: string, why: string) => { readonly status: number; readonly message: string }
> = {
  '20.10': (_name, _text, message) => ({ status: 500, message }),
  '29': (name, text, why) => ({
    status: 400,
    message: `invalid value for ${name}: invalid timestamp ${JSON.stringify(text)}: ${why.replace('strconv.ParseInt: parsing', 'invalid seconds')}`,
  }),
};

/** The HTTP status if the container list's `limit` or the timeout of a stop isn't a number. */
export const BAD_NUMBER_STATUS: ByRelease<number> = { '20.10': 500, '29': 400 };
