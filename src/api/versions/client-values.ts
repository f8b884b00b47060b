/** Version differences in how the client validates flag values. */
import { goQuote } from '../../lib/go-compat/index.ts';
import type { ByRelease } from './release.ts';

/** Whether the `--orchestrator` flag of `docker stack` has any effect. */
export const HAS_ORCHESTRATORS: ByRelease<boolean> = { '20.10': true, '28': false };

/** Whether `docker network create --ip-range` rejects an address without a prefix length. */
export const RANGE_HAS_LENGTH: ByRelease<boolean> = { '20.10': false, '28': true };

/** The syntax of `--add-host`: `HOST:IP`, and in later releases also `HOST=IP` and an IP in brackets. */
export const EXTRA_HOST: ByRelease<RegExp> = {
  '20.10': /^([^:]+):(.*)$/s,
  '28': /^(?=[^:]*=|[^=]*$)([^:=]+)[:=](.*)$/s,
};
export const IN_BRACKETS: ByRelease<RegExp> = { '20.10': /(?!)/, '28': /^\[(.+)\]$/ };

/** Whether `docker run` sends an endpoint for the default network when no network is given. */
export const NAMES_DEFAULT_NETWORK: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether a bind mount's source may be a relative path, as in `docker run -v ./folder:/data`. */
export const BINDS_RELATIVE_PATHS: ByRelease<boolean> = { '20.10': false, '28': true };

/** The keys that `--network name=...` accepts for setting the endpoint's addresses and similar options. */
export const NETWORK_KEYS: ByRelease<readonly string[]> = {
  '20.10': ['ip', 'ip6'],
  '28': ['ip', 'ip6', 'mac-address', 'link-local-ip', 'gw-priority'],
};

/** The pattern that an argument of `docker service scale SERVICE=REPLICAS` must match. */
export const SCALE_SPECIFIER: ByRelease<RegExp> = { '20.10': /=/, '28': /^[^=]+=./s };

/** The error for an unsupported sysctl, as in `docker run --sysctl x=y`. */
export const BAD_SYSCTL: ByRelease<string> = {
  '20.10': 'is not whitelisted',
  '28': 'is not allowed',
};

/** The error for an invalid IP address, as in `docker run --dns x`. */
export const BAD_IP: ByRelease<(text: string) => string> = {
  '20.10': (text) => `${text} is not an ip address`,
  '28': (text) => `IP address is not correctly formatted: ${text}`,
};

/** `docker run --memory 4x`: whether the error distinguishes an invalid suffix from an invalid number. */
export const REPORTS_WRONG_SUFFIX: ByRelease<boolean> = { '20.10': false, '28': true };

/** The error for `docker run --gpus x`. `why` is Go's number parsing error. */
export const BAD_GPU_COUNT: ByRelease<(count: string, why: string) => string> = {
  '20.10': (_count, why) => `count must be an integer: ${why}`,
  '28': (count, why) =>
    `invalid count (${count}): value must be either "all" or an integer: ${why.replace(/^.*: /, '')}`,
};

/** The error for an invalid policy, as in `docker create --pull x`. 20.10 has none, and treats it as `never`. */
export const BAD_PULL: ByRelease<((policy: string) => string) | undefined> = {
  '20.10': undefined,
  '28': (policy) =>
    `invalid pull option: '${policy}': must be one of "always", "missing" or "never"`,
};

/** The client-side error for `--restart POLICY[:COUNT]`, if there is one. */
export const BAD_RESTART_POLICY: ByRelease<(policy: string) => string | undefined> = {
  '20.10': (policy) => {
    const [, count, more] = policy.split(':');
    if (more !== undefined) return 'invalid restart policy format';
    const isCount = count === undefined || /^[+-]?\d+$/.test(count);
    return isCount ? undefined : 'maximum retry count must be an integer';
  },
  '28': (policy) => {
    const flaw = 'invalid restart policy format: ';
    if (policy.startsWith(':')) return `${flaw}no policy provided before colon`;
    const isCount = /^[^:]*(:([+-]?\d+)?)?$/.test(policy);
    return isCount ? undefined : `${flaw}maximum retry count must be an integer`;
  },
};

/** The errors for `docker service create --publish protocol=x,mode=y`. `why` is Go's number parsing error. */
export const BAD_PUBLISH: ByRelease<{
  readonly field: (field: string) => string;
  readonly key: (key: string) => string;
  readonly protocol: (protocol: string) => string;
  readonly mode: (mode: string) => string;
  readonly port: (which: 'target' | 'published', port: string, why: string) => string;
  readonly noTarget: string;
}> = {
  '20.10': {
    field: (field) => `invalid field ${field}`,
    key: (key) => `invalid field key ${key}`,
    protocol: (protocol) => `invalid protocol value ${protocol}`,
    mode: (mode) => `invalid publish mode value ${mode}`,
    port: (_which, _port, why) => why,
    noTarget: 'missing mandatory field "target"',
  },
  '28': {
    field: (field) => `invalid field: ${field}`,
    key: (key) => `invalid field key: ${key}`,
    protocol: (protocol) => `invalid protocol value '${protocol}'`,
    mode: (mode) => `invalid publish mode value (${mode}): must be either 'ingress' or 'host'`,
    port: (which, port, why) =>
      `invalid ${which} port (${port}): value must be an integer: ${why.replace(/^.*: /, '')}`,
    noTarget: "missing mandatory field 'target'",
  },
};

const PRETTY = 'annot supply extra formatting options to the pretty template';

/**
 * The error for `docker node inspect --format prettyx`. In Docker 28, the message starts with a lowercase
 * letter, except for services.
 */
export const NO_PRETTY_TEMPLATE: ByRelease<(noun: string) => string> = {
  '20.10': () => `C${PRETTY}`,
  '28': (noun) => (noun === 'service' ? 'C' : 'c') + PRETTY,
  '29': () => `c${PRETTY}`,
};

/** The error for `docker inspect --type x`, with the known object types. */
export const BAD_TYPE: ByRelease<(type: string, known: readonly string[]) => string> = {
  '20.10': (type) => `${goQuote(type)} is not a valid value for --type`,
  '28': (type, known) => {
    const what = type === '' ? 'type is empty' : `unknown type: ${goQuote(type)}`;
    return `${what}: must be one of ${known.map(goQuote).join(', ')}`;
  },
};
export const REFUSES_EMPTY_TYPE: ByRelease<boolean> = { '20.10': false, '28': true };
export const INSPECTS_CONFIGS: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether `deploy.mode` in a stack file can be `replicated-job` or `global-job`. */
export const STACKS_HAVE_JOBS: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether a later stack file replaces a command, a volume with the same target, and a count with 0. */
export const STACK_MERGE_REPLACES: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether `--mount` supports `bind-recursive`, and a subpath of a volume or an image. */
export const MOUNTS_PARTS: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether the client parses addresses, subnets and ports itself, instead of passing them on as text. */
export const PARSES_ADDRESSES: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether `--mount` rejects empty values, stray spaces and `bind-nonrecursive`, and has `bind-create-src`. */
export const HAS_STRICT_MOUNTS: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether `--detach-keys` is validated before any request. */
export const CHECKS_DETACH_KEYS: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether every image command validates its `--platform` flag, and sends it to the engine. */
export const SENDS_PLATFORMS: ByRelease<boolean> = { '20.10': false, '29': true };

export const HAS_CONTENT_TRUST: ByRelease<boolean> = { '20.10': true, '29': false };
export const SENDS_KERNEL_MEMORY: ByRelease<boolean> = { '20.10': true, '29': false };

/** Whether `docker login --password -` reads the password from stdin. */
export const DASH_READS_PASSWORD: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether `restart` in a stack file is validated, and its count applies to every policy. */
export const CHECKS_STACK_RESTART: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether the client validates DOCKER_API_VERSION, and lowers it to the engine's version. */
export const PARSES_API_VERSION: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether `-p` has lowercase errors, checks the protocol first, and takes IPv6 addresses without brackets. */
export const NEWER_PORT_PARSER: ByRelease<boolean> = { '20.10': false, '29': true };
