/** What the client prints besides errors and help. */
import type { ByRelease } from './release';

/** The end of a service's progress; `name` as the command was given it, the id after `create`. */
export const CONVERGED: ByRelease<(name: string) => string> = {
  '20.10': () => 'Service converged',
  '28': (name) => `Service ${name} converged`,
};

/** Whether the bars of a rollback run backwards and end empty. */
export const ROLLBACK_BARS_EMPTY: ByRelease<boolean> = { '20.10': true, '28': false };

/** Below the last sentence of `docker swarm init`. */
export const AFTER_SWARM_INIT: ByRelease<string> = { '20.10': '\n\n', '28': '\n' };

/** Between "Successfully rotated manager unlock key." and the new key. */
export const AFTER_KEY_ROTATION: ByRelease<string> = { '20.10': '\n\n', '28': '\n' };

export const REMEMBER_KEY: ByRelease<string> = {
  '20.10': 'Please remember to store this key',
  '28': 'Remember to store this key',
};

/** `docker stack deploy` tells that it does not wait. */
export const STACK_DEPLOY_HINT: ByRelease<string> = {
  '20.10': '',
  '28':
    'Since --detach=false was not specified, tasks will be created in the background.\n' +
    'In a future release, --detach=false will become the default.\n',
};

/** An address and its port: `:::8080`, `[::]:8080`. */
export const HOST_PORT: ByRelease<(ip: string, port: string | number) => string> = {
  '20.10': (ip, port) => `${ip}:${port}`,
  '28': (ip, port) => (ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`),
};

/** Whether `prune` sums up what it reclaimed when the question was answered with no. */
export const PRUNE_SUMS_UP_NOTHING: ByRelease<boolean> = { '20.10': true, '28': false };

/** What `volume prune` and `system prune` say they will remove. */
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

/** `docker search`; the client of 20.10 puts what has more stars first. */
export const SEARCH_LIST: ByRelease<{
  readonly table: string;
  readonly isSorted: boolean;
  /** As the engine is told; 0 and below are no limit. */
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

/** What `docker create` warns of by itself, before or after it asks the engine. */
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

/** Whether `docker ps --quiet --format x` prints ids all the same. */
export const QUIET_IGNORES_FORMAT: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether `docker ps --format` is tried in any case; with `--size=false` it then asks for no sizes. */
export const CHECKS_PS_FORMAT: ByRelease<boolean> = { '20.10': false, '28': true };

/** What is said of `-h`. */
export const HELP_SHORTHAND_ADVICE: ByRelease<string> = {
  '20.10': 'please use --help',
  '28': 'use --help',
};

/** Sizes of images in `docker system df -v`: with one digit more. */
export const DISK_USAGE_IMAGE_SIZE: ByRelease<'VirtualSize' | 'Size'> = {
  '20.10': 'VirtualSize',
  '28': 'Size',
};

/** The configuration of an image: that of a container, or the one of OCI, which says only what there is. */
export const IMAGE_CONFIG: ByRelease<'Config' | 'OciConfig'> = {
  '20.10': 'Config',
  '28': 'OciConfig',
};

/** How Go calls the structs of an answer, where a template asks one for what it has not. */
export const GO_TYPES: ByRelease<Readonly<Record<string, string>>> = {
  '20.10': {},
  '28': { Volume: 'volume.Volume' },
};

/** How Go calls what a template of `docker info` is given. */
export const INFO_TYPE: ByRelease<string> = { '20.10': 'system.info', '28': 'system.dockerInfo' };

/** Whether `docker version` says of the client that its experiments are on. */
export const CLIENT_IS_EXPERIMENTAL: ByRelease<boolean> = { '20.10': true, '28': false };

/** Whether `docker volume create` sends empty labels and options, which `inspect` then shows. */
export const SENDS_EMPTY_MAPS: ByRelease<boolean> = { '20.10': true, '28': false };

/** Compose files that `docker stack` reads: up to version 3.`newest`; as which one counts that names none. */
export const COMPOSE_VERSIONS: ByRelease<{ readonly newest: number; readonly unnamed: string }> = {
  '20.10': { newest: 9, unnamed: '1.0' },
  '28': { newest: 13, unnamed: '3.13' },
};

/** Whether `--format json` means JSON, not a template that says "json". */
export const JSON_IS_A_FORMAT: ByRelease<boolean> = { '20.10': false, '28': true };

/** What `docker info` says of the client before its context. */
export const CLIENT_INFO_START: ByRelease<(version: string) => string> = {
  '20.10': () => '',
  '28': (version) => ` Version:    ${version}\n`,
};

/** What the default context knows of itself. */
export const DEFAULT_CONTEXT: ByRelease<
  (orchestrator: string | undefined) => { readonly StackOrchestrator?: string }
> = {
  '20.10': (orchestrator) => ({ StackOrchestrator: orchestrator || 'swarm' }),
  '28': () => ({}),
};

/** What a copy of the default context has besides. */
export const DEFAULT_CONTEXT_COPY: ByRelease<{ readonly Description?: string }> = {
  '20.10': {},
  '28': { Description: 'Current DOCKER_HOST based configuration' },
};

/** Lists tell more of networks, volumes and containers, to those who ask for it. */
export const HAS_NEWER_COLUMNS: ByRelease<boolean> = { '20.10': false, '28': true };

/** Columns of `docker context ls` that come and go. */
export const CONTEXT_COLUMNS: ByRelease<readonly string[]> = {
  '20.10': ['KubernetesEndpoint', 'StackOrchestrator'],
  '28': ['Error'],
};

/** Whether the version of an object of the swarm is printed as a number, not as a struct. */
export const VERSION_IS_A_NUMBER: ByRelease<boolean> = { '20.10': false, '28': true };

/** Fields that the client's Go structs do not have yet. */
export const MISSING_FIELDS: ByRelease<Readonly<Record<string, readonly string[]>>> = {
  '20.10': {
    HealthConfig: ['StartInterval'],
    ContainerSpec: ['OomScoreAdj'],
    Privileges: ['Seccomp', 'AppArmor', 'NoNewPrivileges'],
    Mount: ['ImageOptions', 'ClusterOptions'],
    BindOptions: ['CreateMountpoint', 'ReadOnlyNonRecursive', 'ReadOnlyForceRecursive'],
    VolumeOptions: ['Subpath'],
  },
  '28': { ContainerJSONBase: ['Node'] },
};

/** Whether `docker run -a stdin` waits for the container's end; it printed the id and returned. */
export const IS_ATTACHED_BY_STDIN: ByRelease<boolean> = { '20.10': false, '28': true };

/** How the client starts ssh for a host behind it, and what it advises where that fails. */
export const SSH_HELPER: ByRelease<{
  readonly flags: readonly string[];
  readonly advice: string;
}> = {
  '20.10': { flags: [], advice: 'please make sure the URL is valid' },
  '28': { flags: ['-o ConnectTimeout=30', '-T'], advice: 'make sure the URL is valid' },
};

/** How `docker stats` draws its table again: the newer one draws it twice, the second time over what is left. */
export const STATS_SCREEN: ByRelease<(table: string) => string> = {
  '20.10': (table) => `\x1b[2J\x1b[H${table}`,
  '28': (table) => {
    const whole = `\x1b[H${table}`;
    return `${whole}${whole.replace(/(?=\n|$)/g, ' \x1b[K')}\n\x1b[J`;
  },
};
