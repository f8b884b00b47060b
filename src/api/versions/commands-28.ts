/** Differences between the CLI commands of Docker 28 and 20.10, taken from their help output. */
import { wordTable } from '../../lib/base/index.ts';
import type { AddedFlag, CommandChange } from './command-change.ts';
import { CLUSTER_VOLUME_FLAGS } from './volumes-28.ts';

const REFER =
  'Refer to https://docs.docker.com/go/formatting/ for more information about formatting output with templates';
/** Help for `--format` in `inspect` and similar commands. */
const FORMAT = `Format output using a custom template:
'json':             Print in JSON format
'TEMPLATE':         Print output using the given Go template.
${REFER}`;
/** Help for `--format` in list commands. */
export const LIST_FORMAT = `Format output using a custom template:
'table':            Print output in table format with column headers (default)
'table TEMPLATE':   Print output in table format using the given Go template
'json':             Print in JSON format
'TEMPLATE':         Print output using the given Go template.
${REFER}`;

/** Flag help for `run` and `create`. */
const RUN_HELP = {
  cgroupns: `Cgroup namespace to use (host|private)
'host':    Run the container in the Docker host's cgroup namespace
'private': Run the container in its own private cgroup namespace
'':        Use the cgroup namespace as configured by the
           default-cgroupns-mode option on the daemon (default)`,
  rm: 'Automatically remove the container and its associated anonymous volumes when it exits',
  'stop-signal': 'Signal to stop the container',
};
const RUN_FLAGS: readonly AddedFlag[] = [
  {
    name: 'annotation',
    type: 'map',
    help: 'Add an annotation to the container (passed through to the OCI runtime) (default map[])',
  },
  {
    name: 'health-start-interval',
    type: 'duration',
    help: 'Time between running the check during the start period (ms|s|m|h) (default 0s)',
  },
  { name: 'quiet', short: 'q', type: 'bool', help: 'Suppress the pull output' },
  {
    name: 'use-api-socket',
    type: 'bool',
    help: 'Bind mount Docker API socket and required auth',
    notice: 'apiSocket',
  },
];

/** Flags added to `stop` and `restart`. */
const STOP_FLAGS: readonly AddedFlag[] = [
  { name: 'signal', short: 's', type: 'string', help: 'Signal to send to the container' },
  {
    name: 'timeout',
    short: 't',
    type: 'int',
    help: 'Seconds to wait before killing the container',
  },
];

/** The deprecation notice for the `--orchestrator` flag of `docker stack` and its subcommands. */
const NO_ORCHESTRATOR = { orchestrator: 'option will be ignored' };

/** Flag help for `swarm init` and `join`. */
const SWARM_HELP = {
  'advertise-addr': 'Advertised address (format: "<ip|interface>[:port]")',
  availability: 'Availability of the node ("active", "pause", "drain") (default "active")',
  'data-path-addr': 'Address or interface to use for data path traffic (format: "<ip|interface>")',
  'listen-addr': 'Listen address (format: "<ip|interface>[:port]") (default 0.0.0.0:2377)',
};

const contextText = (verb: 'Create' | 'Update') => `${verb} a context

Docker endpoint config:

NAME                DESCRIPTION
from                Copy named context's Docker endpoint configuration
host                Docker endpoint on which to connect
ca                  Trust certs signed only by this CA
cert                Path to TLS certificate file
key                 Path to TLS key file
skip-tls-verify     Skip TLS certificate validation

Example:

$ docker context ${verb.toLowerCase()} my-context --description "some description" \
--docker "host=tcp://myserver:2376,ca=~/ca-file,cert=~/cert-file,key=~/key-file"`;

const platform = (what: string, type: 'string' | 'strings' = 'string'): AddedFlag => ({
  name: 'platform',
  type,
  help: `${what} Formatted as "os[/arch[/variant]]" (e.g., "linux/amd64")`,
  notice: 'platformVariant',
});

export const CHANGES_28: Readonly<Record<string, CommandChange>> = wordTable({
  'buildx dap': { isMissing: true },
  'buildx history trace': { isMissing: true },
  'buildx policy': { isMissing: true },
  '': {
    help: {
      host: 'Daemon socket to connect to',
      'log-level':
        'Set the logging level ("debug", "info", "warn", "error", "fatal") (default "info")',
    },
    takes: { host: 'string' },
  },
  'container rm': { aliases: ['remove'] },
  'image rm': {
    listedAliases: ['remove'],
    added: [platform('Remove only the given platform variant.', 'strings')],
  },
  config: { summary: 'Manage Swarm configs' },
  'config inspect': { help: { format: FORMAT } },
  'config ls': { help: { format: LIST_FORMAT } },
  'container cp': {
    added: [
      {
        name: 'quiet',
        short: 'q',
        type: 'bool',
        help: 'Suppress progress output during copy. Progress output is automatically suppressed if no terminal is attached',
      },
    ],
  },
  'container create': {
    help: {
      ...RUN_HELP,
      pull: 'Pull image before creating ("always", "|missing", "never") (default "missing")',
    },
    added: RUN_FLAGS,
  },
  'container exec': {
    summary: 'Execute a command in a running container',
    help: { user: 'Username or UID (format: "<name|uid>[:<group|gid>]")' },
  },
  'container inspect': { help: { format: FORMAT } },
  'container kill': { help: { signal: 'Signal to send to the container' } },
  'container logs': {
    help: {
      since:
        'Show logs since timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m" for 42 minutes)',
      until:
        'Show logs before a timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m" for 42 minutes)',
    },
  },
  'container ls': { aliases: ['list', 'ps'], help: { format: LIST_FORMAT } },
  'container prune': { help: { filter: 'Provide filter values (e.g. "until=<timestamp>")' } },
  'container restart': { deprecated: { time: 'use --timeout instead' }, added: STOP_FLAGS },
  'container run': {
    summary: 'Create and run a new container from an image',
    help: {
      ...RUN_HELP,
      pull: 'Pull image before running ("always", "missing", "never") (default "missing")',
    },
    added: RUN_FLAGS,
  },
  'container stats': { help: { format: LIST_FORMAT } },
  'container stop': { deprecated: { time: 'use --timeout instead' }, added: STOP_FLAGS },
  'container update': {
    help: { 'memory-swap': 'Swap limit equal to memory plus swap: -1 to enable unlimited swap' },
    hidden: ['kernel-memory'],
  },
  'context create': {
    long: contextText('Create'),
    gone: ['default-stack-orchestrator', 'kubernetes'],
  },
  'context export': {
    summary: 'Export a context to a tar archive FILE or a tar stream on STDOUT.',
    gone: ['kubeconfig'],
  },
  'context inspect': { help: { format: FORMAT } },
  'context ls': { help: { format: LIST_FORMAT } },
  'context update': {
    long: contextText('Update'),
    gone: ['default-stack-orchestrator', 'kubernetes'],
  },
  // This help is for the classic builder, which runs only when it is explicitly requested.
  'image build': {
    help: {
      'add-host': 'Add a custom host-to-IP mapping ("host:ip")',
      'cgroup-parent': 'Set the parent cgroup for the "RUN" instructions during build',
      file: 'Name of the Dockerfile (Default is "PATH/Dockerfile")',
      'memory-swap': 'Swap limit equal to memory plus swap: -1 to enable unlimited swap',
      'shm-size': 'Size of "/dev/shm"',
      tag: 'Name and optionally a tag in the "name:tag" format',
    },
    gone: ['output', 'platform', 'progress', 'secret', 'ssh', 'stream'],
    added: [
      {
        name: 'platform',
        type: 'string',
        help: 'Set platform if server is multi-platform capable',
      },
    ],
  },
  'image history': {
    help: { format: LIST_FORMAT },
    added: [platform('Show history for the given platform.')],
  },
  'image inspect': {
    help: { format: FORMAT },
    added: [
      {
        name: 'platform',
        type: 'string',
        help: "Inspect a specific platform of the multi-platform image.\nIf the image or the server is not multi-platform capable, the command will error out if the platform does not match.\n'os[/arch[/variant]]': Explicit platform (eg. linux/amd64)",
        notice: 'platformVariant',
      },
    ],
  },
  'image load': {
    added: [platform('Load only the given platform variant.')],
  },
  'image ls': {
    help: { format: LIST_FORMAT },
    added: [
      {
        name: 'tree',
        type: 'bool',
        help: 'List multi-platform images as a tree (EXPERIMENTAL)',
      },
    ],
  },
  'image prune': { help: { filter: 'Provide filter values (e.g. "until=<timestamp>")' } },
  'image pull': { summary: 'Download an image from a registry' },
  'image push': {
    summary: 'Upload an image to a registry',
    help: { 'all-tags': 'Push all tags of an image to the repository' },
    added: [
      {
        name: 'platform',
        type: 'string',
        help: "Push a platform-specific manifest as a single-platform image to the registry. Image index won't be pushed, meaning that other manifests, including attestations won't be preserved.\n'os[/arch[/variant]]': Explicit platform (eg. linux/amd64)",
        notice: 'platformVariant',
      },
    ],
  },
  'image save': {
    added: [platform('Save only the given platform variant.')],
  },
  'network connect': {
    help: {
      ip: 'IPv4 address (e.g., "172.30.100.104")',
      ip6: 'IPv6 address (e.g., "2001:db8::33")',
    },
    added: [
      {
        name: 'gw-priority',
        type: 'int',
        help: 'Highest gw-priority provides the default gateway. Accepts positive and negative values.',
      },
    ],
  },
  'network create': {
    help: { ipv6: 'Enable or disable IPv6 address assignment' },
    added: [
      {
        name: 'ipv4',
        type: 'bool',
        help: 'Enable or disable IPv4 address assignment (default true)',
      },
    ],
  },
  'network inspect': { help: { format: FORMAT } },
  'network ls': {
    help: { filter: 'Provide filter values (e.g. "driver=bridge")', format: LIST_FORMAT },
  },
  'network prune': { help: { filter: 'Provide filter values (e.g. "until=<timestamp>")' } },
  'network rm': {
    added: [
      {
        name: 'force',
        short: 'f',
        type: 'bool',
        help: 'Do not error if the network does not exist',
      },
    ],
  },
  'node inspect': { help: { format: FORMAT } },
  'node ls': { help: { format: LIST_FORMAT } },
  'node update': {
    help: {
      availability: 'Availability of the node ("active", "pause", "drain")',
      'label-add': 'Add or update a node label ("key=value")',
      role: 'Role of the node ("worker", "manager")',
    },
  },
  'plugin inspect': { help: { format: FORMAT } },
  'plugin ls': {
    help: { filter: 'Provide filter values (e.g. "enabled=true")', format: LIST_FORMAT },
  },
  secret: { summary: 'Manage Swarm secrets' },
  'secret inspect': { help: { format: FORMAT } },
  'secret ls': { help: { format: LIST_FORMAT } },
  service: { summary: 'Manage Swarm services' },
  'service create': {
    help: {
      'restart-condition':
        'Restart when condition is met ("none", "on-failure", "any") (default "any")',
      'rollback-failure-action':
        'Action on rollback failure ("pause", "continue") (default "pause")',
      'rollback-order': 'Rollback order ("start-first", "stop-first") (default "stop-first")',
      'update-failure-action':
        'Action on update failure ("pause", "continue", "rollback") (default "pause")',
      'update-order': 'Update order ("start-first", "stop-first") (default "stop-first")',
      mode: 'Service mode ("replicated", "global", "replicated-job", "global-job") (default "replicated")',
    },
    added: [
      {
        name: 'health-start-interval',
        type: 'duration',
        check: 'not-negative',
        help: 'Time between running the check during the start period (ms|s|m|h)',
      },
      {
        name: 'oom-score-adj',
        type: 'int',
        help: "Tune host's OOM preferences (-1000 to 1000) ",
      },
    ],
  },
  'service inspect': { help: { format: FORMAT } },
  'service logs': {
    help: {
      since:
        'Show logs since timestamp (e.g. "2013-01-02T13:23:37Z") or relative (e.g. "42m" for 42 minutes)',
    },
  },
  'service ls': { help: { format: LIST_FORMAT } },
  'service update': {
    help: {
      'restart-condition': 'Restart when condition is met ("none", "on-failure", "any")',
      'rollback-failure-action': 'Action on rollback failure ("pause", "continue")',
      'rollback-order': 'Rollback order ("start-first", "stop-first")',
      'update-failure-action': 'Action on update failure ("pause", "continue", "rollback")',
      'update-order': 'Update order ("start-first", "stop-first")',
      'host-add': 'Add a custom host-to-IP mapping ("host:ip")',
      'host-rm': 'Remove a custom host-to-IP mapping ("host:ip")',
    },
    added: [
      {
        name: 'health-start-interval',
        type: 'duration',
        check: 'not-negative',
        help: 'Time between running the check during the start period (ms|s|m|h)',
      },
      {
        name: 'oom-score-adj',
        type: 'int',
        help: "Tune host's OOM preferences (-1000 to 1000) ",
      },
    ],
  },
  stack: {
    summary: 'Manage Swarm stacks',
    gone: ['kubeconfig'],
    deprecated: NO_ORCHESTRATOR,
  },
  'stack config': {
    added: [
      {
        name: 'orchestrator',
        type: 'string',
        help: 'Orchestrator to use (swarm|all)',
        deprecated: NO_ORCHESTRATOR.orchestrator,
      },
    ],
  },
  'stack deploy': {
    help: {
      'resolve-image':
        'Query the registry to resolve image digest and supported platforms ("always", "changed", "never") (default "always")',
    },
    deprecated: NO_ORCHESTRATOR,
    added: [
      {
        name: 'detach',
        short: 'd',
        type: 'bool',
        help: 'Exit immediately instead of waiting for the stack services to converge (default true)',
      },
      { name: 'quiet', short: 'q', type: 'bool', help: 'Suppress progress output' },
    ],
  },
  'stack ls': { help: { format: LIST_FORMAT }, deprecated: NO_ORCHESTRATOR },
  'stack ps': { help: { format: LIST_FORMAT }, deprecated: NO_ORCHESTRATOR },
  'stack rm': {
    deprecated: NO_ORCHESTRATOR,
    added: [
      {
        name: 'detach',
        short: 'd',
        type: 'bool',
        help: 'Do not wait for stack removal (default true)',
      },
    ],
  },
  'stack services': { help: { format: LIST_FORMAT }, deprecated: NO_ORCHESTRATOR },
  'swarm init': { help: SWARM_HELP },
  'swarm join': { help: SWARM_HELP },
  'system df': { help: { format: LIST_FORMAT } },
  'system events': { help: { format: FORMAT } },
  'system info': { help: { format: FORMAT } },
  'system prune': {
    help: {
      filter: 'Provide filter values (e.g. "label=<key>=<value>")',
      volumes: 'Prune anonymous volumes',
    },
  },
  'volume create': { added: CLUSTER_VOLUME_FLAGS },
  'volume inspect': { help: { format: FORMAT } },
  'volume ls': {
    help: { filter: 'Provide filter values (e.g. "dangling=true")', format: LIST_FORMAT },
    added: [
      {
        name: 'cluster',
        type: 'bool',
        help: 'Display only cluster volumes, and use cluster volume list formatting',
        onManagers: true,
      },
    ],
  },
  'volume rm': { dropsExamples: true },
  'volume prune': {
    summary: 'Remove unused local volumes',
    help: { filter: 'Provide filter values (e.g. "label=<label>")' },
    added: [
      {
        name: 'all',
        short: 'a',
        type: 'bool',
        help: 'Remove all unused volumes, not just anonymous ones',
      },
    ],
  },
  inspect: { help: { format: FORMAT, type: 'Only inspect objects of the given type' } },
  login: {
    summary: 'Authenticate to a registry',
    long: 'Authenticate to a registry.\nDefaults to Docker Hub if no server is specified.',
    help: {
      password: 'Password or Personal Access Token (PAT)',
      'password-stdin': 'Take the Password or Personal Access Token (PAT) from stdin',
    },
  },
  logout: {
    summary: 'Log out from a registry',
    long: 'Log out from a registry.\nIf no server is specified, the default is defined by the daemon.',
  },
  search: {
    summary: 'Search Docker Hub for images',
    help: { limit: 'Max number of search results' },
  },
  version: { help: { format: FORMAT }, gone: ['kubeconfig'] },
  completion: { isHidden: true },
});
