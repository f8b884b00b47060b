/**
 * Version differences in the engine's error messages. They are written in the wording of 20.10 where they are
 * raised, and some are reworded for later releases.
 */
import { goQuote } from '../../lib/go-compat/index.ts';
import { valueIn, type ByRelease, type Release } from './release.ts';

/**
 * A rule that rewrites the error messages matching a pattern. The HTTP status stays the same unless the rule
 * gives one.
 */
type Retold = readonly [
  was: RegExp,
  is: string | ((match: string, ...groups: string[]) => string),
  status?: number,
];

/** Creates a rewrite rule for an error message that starts with a lowercase letter in newer releases. */
const small = (words: string): Retold => {
  const [first = '', ...rest] = words;
  return [new RegExp(`(^|: )${words}`), `$1${first.toLowerCase()}${rest.join('')}`];
};

const NOT_A_MANAGER =
  'This node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect ' +
  'this node to swarm and try again.';

const ERRORS_28: readonly Retold[] = [
  small('Invalid filter '),
  // Docker 28 words this error as 20.10 does, but returns it with HTTP status 400.
  [/(^|: )invalid filter$/, '$&', 400],
  [/(\/v2\/": )(x509: )/, '$1tls: failed to verify certificate: $2'],
  [/^illegal base64 data /, 'invalid JSON: $&'],
  small('Invalid signal: '),
  small('Range of CPUs '),
  small('Multiple IDs found with provided prefix: '),
  small('Requested address is out of range'),
  small('Invalid address '),
  small('Unsupported isolation: '),
  small('Cannot determine region for awslogs driver'),
  [/^can't join IPC of container (\w+): (?=non-shareable IPC)/, 'container $1: ', 400],
  [/^can't join IPC of container \w+: /, ''],
  [/(filter expects a duration \(e\.g\., '24h'\)): /, '$1 or a timestamp: '],
  [/^(invalid base pool )"([^"]*)"/, '$1$2'],
  [
    /could not find an available, non-overlapping IPv\d address pool among the defaults to assign to the network$/,
    'all predefined address pools have been fully subnetted',
    400,
  ],
  small('Unable to find group '),
  [
    /^container cannot be disconnected from host network or connected to host network$/,
    'cannot connect container to host network - container must be created in host network mode',
  ],
  small('No command specified'),
  [/^Error: Exec command (?=\w+ has already run$)/, 'exec command '],
  small('Cannot kill container: '),
  small('The linux daemon does not support signal '),
  [/(^|: )Container ([0-9a-f]{64}) is not running$/, '$1container $2 is not running'],
  [/^Config cannot be empty /, 'config cannot be empty '],
  [/^Limit (\d+) is outside /, 'limit $1 is outside '],
  [/^Pool overlaps /, 'invalid pool request: Pool overlaps '],
  [
    /^Invalid subnet (\S+) : invalid CIDR address: .*/,
    'invalid network config:\ninvalid subnet $1: invalid CIDR block notation',
    400,
  ],
  [/^invalid name: $/, 'invalid name: name is empty', 400],
  [
    /^maximum retry count cannot be used with restart policy .*/,
    "invalid restart policy: maximum retry count can only be used with 'on-failure'",
  ],
  [/^(maximum retry count cannot be negative)$/, 'invalid restart policy: $1'],
  [/^Unknown runtime specified /, 'unknown or invalid runtime name: '],
  small('Invalid network mode: '),
  [
    /^Invalid isolation: "(.*)" - linux only supports 'default'$/,
    "invalid isolation ($1): linux only supports 'default'",
    400,
  ],
  [
    /^invalid restart policy ('.*')$/,
    "invalid restart policy: unknown policy $1; use one of 'no', 'always', 'on-failure', or 'unless-stopped'",
  ],
  [
    /^Container cannot be connected to network endpoints/,
    'Container cannot be created with multiple network endpoints',
  ],
  [
    /^image with reference (\S+) was found but does not match the specified platform: wanted (.*), actual: (.*)$/,
    'image with reference $1 was found but its platform ($3) does not match the specified platform ($2)',
  ],
  // Docker 28 words these errors as 20.10 does, but returns them with HTTP status 400.
  [
    /^(extraction point is not a directory|container rootfs is marked read-only|invalid tag format)$/,
    '$1',
    400,
  ],
  [/^(failed to parse value as time or duration: |invalid version )/, '$1', 400],
  [/^(cannot kill container: .*the linux daemon does not support signal )/, '$1', 400],
  [/^dockerfile parse error line (?=\d)/, 'dockerfile parse error on line '],
  [/--retries must be at least 1 \(not (.*)\)$/, '--retries cannot be negative ($1)'],
  small('Unknown flag: '),
  small('Duplicate flag specified: '),
  small('Missing a value on flag: '),
  [/^failed to reach build target (.*) in Dockerfile$/, 'target stage "$1" could not be found'],
  [/Error while dialing dial tcp/, 'Error while dialing: dial tcp'],
  [/^Error processing tar file\(exit status 1\): /, ''],
  // The error from runc for a command that it can't start.
  [/^(failed to create shim task: .*): unknown$/s, 'failed to create task for container: $1'],
  [
    /(runc create failed: unable to start container process: )(exec: )/,
    '$1error during container init: $2',
  ],
  [
    /^(failed to create shim task: .*): unknown(?=: Are you trying )/s,
    'failed to create task for container: $1',
  ],
  [
    /: mount (\S+):(\S+) \(via \/proc\/self\/fd\/6\), flags: 0x5000:/,
    ': mount src=$1, dst=$2, dstFd=/proc/thread-self/fd/14, flags=MS_BIND|MS_REC:',
  ],
  [
    /: mount tmpfs:(\S+) \(via \/proc\/self\/fd\/6\), flags: 0x([ef])(, data: )?/,
    (_, path, flags, data) =>
      `: mount src=tmpfs, dst=${path}, dstFd=/proc/thread-self/fd/14, flags=${flags === 'f' ? 'MS_RDONLY|' : ''}MS_NOSUID|MS_NODEV|MS_NOEXEC${data ? ', data=' : ''}`,
  ],
  [
    /(?<=to rootfs at "([^"]+)": )(mkdir|open) (\S+): (?=read-only)/,
    (_, target, call, path) =>
      `create mountpoint for ${target} mount: make mountpoint "${target}": ${call === 'open' && path.endsWith(target) ? '' : `mkdirat ${path}: `}`,
  ],
  [
    /(?<=container init: )open \/proc\/sys\/(\S+):/,
    (_, path) =>
      `open sysctl ${path.replaceAll('/', '.')} file: unsafe procfs detected: openat2 fsmount:fscontext:proc/./sys/${path}:`,
  ],
  [/^failed to initialize logging driver: /, 'failed to create task for container: $&'],
  [/^(OCI runtime exec failed: .*): unknown$/s, '$1'],
  [/^Cannot create a multi-host network from a worker node\. .*/, NOT_A_MANAGER],
];

const ENGINE_ERRORS: ByRelease<readonly Retold[]> = {
  '20.10': [],
  '28': ERRORS_28,
  '29': [
    ...ERRORS_28,
    [/^invalid JSON: got EOF while reading request body$/, 'invalid JSON: EOF'],
    [/^Container (?=\w+ is already paused$)/, 'container '],
    small('Unexpected status code '),
    [
      /^(failed to parse value as time or duration: )"([^".]*)[^"]*"$/,
      '$1invalid seconds "$2": invalid syntax',
    ],
    [
      /^(error while looking up for \w+ \S*: )strconv\.ParseUint: parsing "(.*)"/,
      "$1invalid start port '$2'",
    ],
    [
      /^Bad parameters: you must choose at least one stream$/,
      "must specify at least one of 'stdout' or 'stderr'",
      400,
    ],
    [/^bad parameter: pathcannot /, 'bad parameter: path cannot '],
    [/user specified (IP address is supported on) user defined/g, 'user-specified $1 user-defined'],
    [/user specified (?=configurations )/, 'user-specified '],
    [
      /network-scoped alias is supported only for containers in user defined networks/g,
      'network-scoped aliases are only supported for user-defined networks',
    ],
    [/subnet or ip-range contain the IP/g, 'subnet contains IP'],
    [/^(cannot overwrite \S+ ")(.*)\/([^"]*" with \S+ "\2")$/, '$1$3'],
  ],
};

/** The error for an unknown `registryAuthFrom` in a service update. */
export const BAD_AUTH_SOURCE: ByRelease<(value: string) => EngineRefusal> = {
  '20.10': () => ({ status: 500, message: 'unsupported registryAuthFrom value' }),
  '29': (value) => ({ status: 400, message: `invalid registryAuthFrom '${value}'` }),
};

/** Rewrites an engine error to match the wording of the given Docker release. */
export function withWording<E extends { readonly status: number; readonly message: string }>(
  release: Release,
  error: E,
): E {
  let { status, message } = error;
  for (const [was, is, newStatus] of valueIn(release, ENGINE_ERRORS)) {
    if (!was.test(message)) continue;
    message = typeof is === 'string' ? message.replace(was, is) : message.replace(was, is);
    status = newStatus ?? status;
  }
  return message === error.message && status === error.status
    ? error
    : { ...error, status, message };
}

/** The error from `GET /images/{name}/json` for a missing image. */
export const IMAGE_NOT_INSPECTED: ByRelease<(name: string, why: string) => string> = {
  '20.10': (name, why) => `no such image: ${name}: ${why}`,
  '28': (_name, why) => why,
};

interface EngineRefusal {
  readonly status: number;
  readonly message: string;
}
const oneOf = (kind: string, value: string, known: readonly string[]) =>
  `invalid value for ${kind} (${value}): must be one of ${known.join(', ')}`;

/** Errors from `docker ps --filter`. `bound` is the container that a before or since filter compares with. */
export const LIST_FILTER_ERRORS: ByRelease<{
  readonly exited: (value: string) => EngineRefusal;
  readonly status: (value: string, known: readonly string[]) => string;
  readonly health: (value: string, known: readonly string[]) => string;
  readonly bound: (value: string) => EngineRefusal;
}> = {
  '20.10': {
    exited: (value) => ({
      status: 500,
      message: `strconv.Atoi: parsing "${value}": invalid syntax`,
    }),
    status: (value) => `Invalid filter 'status=${value}'`,
    health: (value) => `Unrecognised filter value for health: ${value}`,
    bound: (value) => ({ status: 500, message: `no such container ${value}` }),
  },
  '28': {
    exited: (value) => ({
      status: 400,
      message: `invalid filter 'exited=${value}': strconv.Atoi: parsing "${value}": invalid syntax`,
    }),
    status: (value, known) => `invalid filter 'status=${value}': ${oneOf('state', value, known)}`,
    health: (value, known) => `invalid filter 'health=${value}': ${oneOf('health', value, known)}`,
    bound: (value) => ({ status: 404, message: `No such container: ${value}` }),
  },
};

/** The error for joining the network of a container that isn't running. `state` is "exited" or "created". */
export const NETWORK_NOT_SHARED: ByRelease<(id: string, name: string, state: string) => string> = {
  '20.10': (id) => `cannot join network of a non running container: ${id}`,
  '28': (_id, name, state) =>
    `cannot join network namespace of a non running container: container ${name} is ${state}`,
};

/**
 * The error for disconnecting a container from the host network. Undefined if the release uses the same error
 * as for connecting a container to the host network.
 */
export const STAYS_ON_HOST: ByRelease<EngineRefusal | undefined> = {
  '20.10': undefined,
  '28': {
    status: 400,
    message:
      'cannot disconnect container from host network - container was created in host network mode',
  },
};

/** The error for a published port that can't be bound. `outside` and `inside` are addresses with ports. */
export const PORT_NOT_BOUND: ByRelease<
  (protocol: string, outside: string, inside: string, reason: string) => string
> = {
  '20.10': (protocol, outside, _inside, reason) =>
    `Error starting userland proxy: listen ${protocol}4 ${outside}: bind: ${reason}`,
  '28': (protocol, outside, inside, reason) =>
    `failed to bind host port for ${outside}:${inside}/${protocol}: ${reason}`,
  '29': (protocol, outside, _inside, reason) =>
    `failed to bind host port ${outside}/${protocol}: ${reason}`,
};

/** Whether the `docker kill` error for an invalid signal names the container. */
export const KILL_NAMES_CONTAINER: ByRelease<boolean> = { '20.10': false, '28': true };

/** The error for a non-numeric terminal size. `name` is "height" or "width", and `why` is Go's error. */
export const BAD_SIZE: ByRelease<(name: string, value: string, why: string) => string> = {
  '20.10': (_name, value, why) => `strconv.Atoi: parsing ${goQuote(value)}: ${why}`,
  '28': (name, value, why) => `invalid resize ${name} ${goQuote(value)}: ${why}`,
};

/** The error for resizing the terminal of an exec that has exited. */
export const EXEC_GONE: ByRelease<(id: string) => string> = {
  '20.10': () => 'no such exec',
  '28': (id) => `NotFound: process does not exist ${id}: not found`,
};

/** The error for resizing the terminal of an exec whose process failed to start. */
export const EXEC_NEVER_RAN: ByRelease<{ readonly status: number; readonly message: string }> = {
  '20.10': { status: 404, message: 'no such exec' },
  '28': { status: 400, message: 'exec process is not started' },
};

/** The prefix of any networking error when a container starts. */
export const NETWORKING_FAILED: ByRelease<string> = {
  '20.10': '',
  '28': 'failed to set up container networking: ',
};

/** The error for `docker rm` of a running container. `state` is "running", "paused" or "restarting". */
export const RUNNING_CONTAINER_STAYS: ByRelease<
  (name: string, id: string, state: string) => string
> = {
  '20.10': (_name, id, state) => {
    const stop = 'top the container before attempting removal or force remove';
    const procedure = state === 'paused' ? `Unpause and then s${stop}` : `S${stop}`;
    return `You cannot remove a ${state} container ${id}. ${procedure}`;
  },
  '28': (name, _id, state) => {
    const stop = 'stop the container before removing or force remove';
    const procedure = state === 'paused' ? `unpause and then ${stop}` : stop;
    return `cannot remove container "${name}": container is ${state}: ${procedure}`;
  },
};

/**
 * The error for `docker network rm` while containers are attached. `endpoints` has their names and short IDs.
 */
export const NETWORK_IN_USE: ByRelease<
  (name: string, id: string, endpoints: readonly (readonly [string, string])[]) => string
> = {
  '20.10': (name, id) =>
    `error while removing network: network ${name} id ${id} has active endpoints`,
  '28': (name, _id, endpoints) => {
    const list = endpoints.map(([container, id]) => `name:"${container}" id:"${id}"`).join(', ');
    return `error while removing network: network ${name} has active endpoints (${list})`;
  },
};

/** The text that runc prints before "permission denied" when the command is a directory. */
export const FOLDER_COMMAND: ByRelease<string> = { '20.10': '', '28': 'is a directory: ' };
