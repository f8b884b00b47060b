/** Version differences in the client's output, other than errors and help. */
import type { ByRelease } from './release.ts';

/**
 * The last line of a service's progress output. `name` is the service name that was passed to the command or,
 * for `service create`, the new service's ID.
 */
export const CONVERGED: ByRelease<(name: string) => string> = {
  '20.10': () => 'Service converged',
  '28': (name) => `Service ${name} converged`,
};

/** Whether the progress bars of a rollback run backward and end empty. */
export const ROLLBACK_BARS_EMPTY: ByRelease<boolean> = { '20.10': true, '28': false };

/** The newlines after the last sentence of `docker swarm init`. */
export const AFTER_SWARM_INIT: ByRelease<string> = { '20.10': '\n\n', '28': '\n' };

/** The newlines between "Successfully rotated manager unlock key." and the new key. */
export const AFTER_KEY_ROTATION: ByRelease<string> = { '20.10': '\n\n', '28': '\n' };

export const REMEMBER_KEY: ByRelease<string> = {
  '20.10': 'Please remember to store this key',
  '28': 'Remember to store this key',
};

/** The notice from `docker stack deploy` that it doesn't wait for the tasks to start. */
export const STACK_DEPLOY_HINT: ByRelease<string> = {
  '20.10': '',
  '28':
    'Since --detach=false was not specified, tasks will be created in the background.\n' +
    'In a future release, --detach=false will become the default.\n',
};

/** The format of an address with a port: `:::8080`, `[::]:8080`. */
export const HOST_PORT: ByRelease<(ip: string, port: string | number) => string> = {
  '20.10': (ip, port) => `${ip}:${port}`,
  '28': (ip, port) => (ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`),
};

/** Whether `prune` prints the reclaimed total even when the user answers no at the prompt. */
export const PRUNE_SUMS_UP_NOTHING: ByRelease<boolean> = { '20.10': true, '28': false };

/** The warnings in which `volume prune` and `system prune` list what they will remove. */
export const PRUNE_WORDS: ByRelease<{
  readonly volumes: string;
  readonly systemVolumes: string;
  readonly cache: string;
}> = {
  '20.10': {
    volumes: 'all local volumes',
    systemVolumes: 'all volumes',
    cache: 'all dangling build cache',
  },
  '28': {
    volumes: 'anonymous local volumes',
    systemVolumes: 'all anonymous volumes',
    cache: 'unused build cache',
  },
};

/** The output of `docker search`. The 20.10 client sorts by stars, highest first. */
export const SEARCH_LIST: ByRelease<{
  readonly table: string;
  readonly isSorted: boolean;
  /** Converts `--limit` to the value that is sent to the engine; undefined means that none is sent. */
  readonly limit: (limit: number) => number | undefined;
}> = {
  '20.10': {
    table: 'table {{.Name}}\t{{.Description}}\t{{.StarCount}}\t{{.IsOfficial}}\t{{.IsAutomated}}',
    isSorted: true,
    limit: (limit) => limit,
  },
  '28': {
    table: 'table {{.Name}}\t{{.Description}}\t{{.StarCount}}\t{{.IsOfficial}}',
    isSorted: false,
    limit: (limit) => (limit > 0 ? limit : undefined),
  },
};
export const AUTOMATED_FILTER_WARNING: ByRelease<string> = {
  '20.10': '',
  '28':
    'WARNING: the "is-automated" filter is deprecated, and searching for "is-automated=true" will not ' +
    'yield any results in future.\n',
};

/** Client-side warnings of `docker create`, printed before or after it calls the engine. */
export const CREATE_WARNINGS: ByRelease<{
  readonly oom: string;
  readonly dns: (server: string) => string;
  readonly comeLast: boolean;
}> = {
  '20.10': {
    oom:
      "WARNING: Disabling the OOM killer on containers without setting a '-m/--memory' limit " +
      'may be dangerous.\n',
    dns: (server) => `WARNING: Localhost DNS setting (--dns=${server}) may fail in containers.\n`,
    comeLast: false,
  },
  '28': {
    oom: '',
    dns: (server) => `WARNING: Localhost DNS (${server}) may fail in containers.\n`,
    comeLast: true,
  },
  '29': { oom: '', dns: () => '', comeLast: true },
};

export const STACK_TABLE: ByRelease<string> = {
  '20.10': 'table {{.Name}}\t{{.Services}}\t{{.Orchestrator}}',
  '28': 'table {{.Name}}\t{{.Services}}',
};
export const CONTEXT_TABLE: ByRelease<string> = {
  '20.10':
    'table {{.Name}}{{if .Current}} *{{end}}\t{{.Description}}\t{{.DockerEndpoint}}\t' +
    '{{.KubernetesEndpoint}}\t{{.StackOrchestrator}}',
  '28': 'table {{.Name}}{{if .Current}} *{{end}}\t{{.Description}}\t{{.DockerEndpoint}}\t{{.Error}}',
};

/** Whether `docker ps --quiet --format x` still prints IDs. */
export const QUIET_IGNORES_FORMAT: ByRelease<boolean> = { '20.10': false, '28': true };

/**
 * Whether `docker ps` validates its `--format` template even when `--size` is set. Clients that do also obey
 * `--size=false` when the template uses `.Size`.
 */
export const CHECKS_PS_FORMAT: ByRelease<boolean> = { '20.10': false, '28': true };

/** The warning printed for `-h`. */
export const HELP_SHORTHAND_ADVICE: ByRelease<string> = {
  '20.10': 'please use --help',
  '28': 'use --help',
};

/** The field used for image sizes in `docker system df -v`. */
export const DISK_USAGE_IMAGE_SIZE: ByRelease<'VirtualSize' | 'Size'> = {
  '20.10': 'VirtualSize',
  '28': 'Size',
};

/** The Go type names of response structs, for the error when a template accesses a missing field. */
export const GO_TYPES: ByRelease<Readonly<Record<string, string>>> = {
  '20.10': {},
  '28': { Volume: 'volume.Volume' },
};

/** The Go type name of the value passed to a `docker info` template. */
export const INFO_TYPE: ByRelease<string> = { '20.10': 'system.info', '28': 'system.dockerInfo' };

/** Whether `docker version` reports the client as experimental. */
export const CLIENT_IS_EXPERIMENTAL: ByRelease<boolean> = { '20.10': true, '28': false };

/** Whether `docker volume create` sends empty labels and options, which `inspect` then shows. */
export const SENDS_EMPTY_MAPS: ByRelease<boolean> = { '20.10': true, '28': false };

/**
 * The Compose file versions that `docker stack` supports. `newest` is the highest minor version (9 for 3.9),
 * `unnamed` is the version assumed for a file that declares none, and `three` is the meaning of a bare "3".
 */
export const COMPOSE_VERSIONS: ByRelease<{
  readonly newest: number;
  readonly unnamed: string;
  readonly three: string;
}> = {
  '20.10': { newest: 9, unnamed: '1.0', three: '3.0' },
  '28': { newest: 13, unnamed: '3.13', three: '3.13' },
};

/** Whether `--format json` selects JSON output instead of being a template that prints "json". */
export const JSON_IS_A_FORMAT: ByRelease<boolean> = { '20.10': false, '28': true };

/** The lines that `docker info` prints in its Client section before the "Context:" line. */
export const CLIENT_INFO_START: ByRelease<(version: string) => string> = {
  '20.10': () => '',
  '28': (version) => ` Version:    ${version}\n`,
};

/** The optional parts of the server section of `docker info`. */
export const SERVER_INFO: ByRelease<{
  readonly showsRegistry: boolean;
  readonly showsEmptyLabels: boolean;
  /** Whether the client's `--debug` also shows the daemon's debug counters. */
  readonly followsClientDebug: boolean;
  /** Whether errors go to stderr, and a failed connection is the command's own error. */
  readonly failsOnStderr: boolean;
}> = {
  '20.10': {
    showsRegistry: true,
    showsEmptyLabels: true,
    followsClientDebug: false,
    failsOnStderr: false,
  },
  '28': {
    showsRegistry: false,
    showsEmptyLabels: false,
    followsClientDebug: true,
    failsOnStderr: true,
  },
};

/** The value that the client sends if no ulimits, device rates or swarm address pools are given. */
export const UNSET_LIST: ByRelease<readonly never[] | null> = { '20.10': null, '28': [] };

/** The metadata of the default context. */
export const DEFAULT_CONTEXT: ByRelease<
  (orchestrator: string | undefined) => { readonly StackOrchestrator?: string }
> = {
  '20.10': (orchestrator) => ({ StackOrchestrator: orchestrator || 'swarm' }),
  '28': () => ({}),
};

/**
 * The description that a new Docker context inherits when it is created as a copy of the default context.
 */
export const DEFAULT_CONTEXT_COPY: ByRelease<{ readonly Description?: string }> = {
  '20.10': {},
  '28': { Description: 'Current DOCKER_HOST based configuration' },
};

/** Columns of `docker context ls` that exist only in some releases. */
export const CONTEXT_COLUMNS: ByRelease<readonly string[]> = {
  '20.10': ['KubernetesEndpoint', 'StackOrchestrator'],
  '28': ['Error'],
};

/** Whether `{{.Version}}` in a `--format` template prints a swarm object's version as a number, not a struct. */
export const VERSION_IS_A_NUMBER: ByRelease<boolean> = { '20.10': false, '28': true };

/** API fields that are missing from each client release's Go structs, by struct name. */
export const MISSING_FIELDS: ByRelease<Readonly<Record<string, readonly string[]>>> = {
  '20.10': {
    HealthConfig: ['StartInterval'],
    ContainerSpec: ['OomScoreAdj'],
    Privileges: ['Seccomp', 'AppArmor', 'NoNewPrivileges'],
    Mount: ['ImageOptions', 'ClusterOptions'],
    BindOptions: ['CreateMountpoint', 'ReadOnlyNonRecursive', 'ReadOnlyForceRecursive'],
    VolumeOptions: ['Subpath'],
    ResourceRequirements: ['SwapBytes', 'MemorySwappiness'],
  },
  '28': { ContainerJSONBase: ['Node'], ResourceRequirements: ['SwapBytes', 'MemorySwappiness'] },
  '29': {
    ContainerJSON: ['Node'],
    Config: ['MacAddress'],
    Resources: ['KernelMemory', 'KernelMemoryTCP'],
    ImageInspect: ['Parent', 'Container', 'ContainerConfig', 'DockerVersion', 'VirtualSize'],
    RootFS: ['BaseLayer'],
    ServiceSpec: ['Networks'],
  },
};

/** Whether `docker run -a stdin` waits for the container to exit, instead of printing its ID and returning. */
export const IS_ATTACHED_BY_STDIN: ByRelease<boolean> = { '20.10': false, '28': true };

/** The ssh command that the client uses to reach a remote host, and its advice when that fails. */
export const SSH_HELPER: ByRelease<{
  readonly flags: readonly string[];
  readonly advice: string;
}> = {
  '20.10': { flags: [], advice: 'please make sure the URL is valid' },
  '28': { flags: ['-o ConnectTimeout=30', '-T'], advice: 'make sure the URL is valid' },
};

/**
 * Wraps the `docker stats` table in the escape sequences that redraw the screen. The 20.10 client clears the
 * screen first. The 28 client draws the table twice, the second time erasing leftover text from the last
 * refresh.
 */
export const STATS_SCREEN: ByRelease<(table: string) => string> = {
  '20.10': (table) => `\x1b[2J\x1b[H${table}`,
  '28': (table) => {
    const whole = `\x1b[H${table}`;
    return `${whole}${whole.replace(/(?=\n|$)/g, ' \x1b[K')}\n\x1b[J`;
  },
  '29': (table) => `\x1b[H${table.replace(/(?=\n|$)/g, '\x1b[K')}\n\x1b[J`,
};

/**
 * Whether `docker images` prints the tree's columns by default, sorted by name, and hides untagged images in
 * every format.
 */
export const IMAGE_TREE_IS_DEFAULT: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether `inspect` prints the engine's own JSON for services, nodes and volumes too. */
export const KEEPS_ALL_RAW: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether an event still has `.Status`, `.ID` and `.From` in templates. */
export const HAS_LEGACY_EVENT_FIELDS: ByRelease<boolean> = { '20.10': true, '29': false };

/** Whether `docker cp` reports the copied size on a terminal. */
export const REPORTS_COPIED_SIZE: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether `docker stats --no-stream` prints its header when no container runs. */
export const PRINTS_EMPTY_STATS: ByRelease<boolean> = { '20.10': true, '29': false };

/** Whether the template function `join` also takes maps and nil. */
export const JOINS_MAPS: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether `docker info` shows the firewall backend. */
export const SHOWS_FIREWALL: ByRelease<boolean> = { '20.10': false, '29': true };

/** Whether `docker version` says so when it uses an older API version than its own. */
export const SHOWS_DOWNGRADE: ByRelease<boolean> = { '20.10': false, '29': true };

/** The warning of `docker login` about the file that holds the credentials. */
export const UNENCRYPTED_LOGIN: ByRelease<(file: string) => string> = {
  '20.10': (file) =>
    `WARNING! Your password will be stored unencrypted in ${file}.\n` +
    'Configure a credential helper to remove this warning. See\n' +
    'https://docs.docker.com/engine/reference/commandline/login/#credentials-store\n\n',
  '29': (file) =>
    `\nWARNING! Your credentials are stored unencrypted in '${file}'.\n` +
    'Configure a credential helper to remove this warning. See\n' +
    'https://docs.docker.com/go/credential-store/\n\n',
};

/** The Go type of `.Server` in a `docker version` template. */
export const SERVER_VERSION_TYPE: ByRelease<string> = {
  '20.10': '*types.Version',
  '29': '*system.serverVersion',
};

/** Whether `{{.Platform}}` in `docker ps` prints as `linux/amd64`. */
export const FORMATS_PLATFORM: ByRelease<boolean> = { '20.10': false, '29': true };

/** The fields of `.Server` that come first in the JSON of `docker version`, whatever the engine's order. */
export const SERVER_VERSION_START: ByRelease<readonly string[]> = {
  '20.10': [],
  '29': ['Platform', 'Version', 'ApiVersion', 'MinAPIVersion', 'Os', 'Arch'],
};
