/**
 * Every key of daemon.json, with its dockerd flag and how far Drydock simulates it (moby `cmd/dockerd/config.go`).
 */
import { wordTable, english } from '../../../lib/base/index.ts';

export interface DaemonOption {
  readonly type:
    | 'bool'
    | 'int'
    | 'string'
    | 'ip'
    | 'list'
    | 'ips'
    | 'pools'
    | 'map'
    | 'maps'
    | 'switches'
    | 'ulimits'
    | 'object';
  /** The flag's name, if it differs from the key; '' if there is no flag. */
  readonly flag?: string;
  readonly short?: string;
  /** A change takes effect on SIGHUP, without a restart. */
  readonly reloads?: true;
  /** The file that tests the option's effect. An option with both a test and a notice is partly simulated. */
  readonly test?: string;
  readonly notice?: string;
  /** The value that matches Drydock's behavior, and so raises no notice. */
  readonly preset?: string | number | boolean;
}

const CONTAINERS = 'e2e/transcripts/incident-daemon-containers.txt';
const NETWORK = 'e2e/transcripts/incident-daemon-network.txt';
const UNIT = 'e2e/transcripts/incident-daemon-unit.txt';
const TLS = 'e2e/recordings/transcript/tls.json';

const CONTAINERD = english`containerd is not simulated as a separate service.`;
const FIREWALL = english`Docker keeps its default forwarding, NAT and firewall rules.`;
const IPV6 = english`The default bridge has no IPv6 addresses.`;
const PROXY = english`Proxy settings appear in docker info, but dockerd connects to registries directly.`;
const REAL_TIME = english`The kernel has no real-time scheduler.`;
const RUNC = english`runc is the only runtime.`;
const STORAGE = english`The storage driver is overlay2, or overlayfs with the containerd image store, and has its default options.`;
const TRANSFERS = english`Pulls and pushes keep their default concurrency and retries.`;
const USERLAND = english`Published ports always use the built-in docker-proxy.`;

export const DAEMON_OPTIONS: Readonly<Record<string, DaemonOption>> = wordTable({
  'allow-direct-routing': { type: 'bool', notice: FIREWALL, preset: false },
  'allow-nondistributable-artifacts': {
    type: 'list',
    notice: english`Drydock has no nondistributable layers.`,
  },
  'api-cors-header': { type: 'string', notice: english`The API sends no CORS headers.` },
  'authorization-plugins': {
    type: 'list',
    flag: 'authorization-plugin',
    notice: english`Requests are not passed to authorization plugins.`,
  },
  bip: { type: 'string', test: NETWORK },
  bip6: { type: 'string', notice: IPV6 },
  bridge: {
    type: 'string',
    short: 'b',
    notice: english`The default bridge is always docker0.`,
    preset: 'docker0',
  },
  builder: {
    type: 'object',
    flag: '',
    notice: english`The builder keeps its default settings, and its cache is not garbage collected.`,
  },
  'cdi-spec-dirs': {
    type: 'list',
    flag: 'cdi-spec-dir',
    notice: english`Nodes have no CDI devices.`,
  },
  'cgroup-parent': { type: 'string', notice: english`Containers stay in their default cgroup.` },
  'config-file': { type: 'string', test: UNIT },
  containerd: { type: 'string', notice: CONTAINERD, preset: '/run/containerd/containerd.sock' },
  'containerd-namespace': { type: 'string', notice: CONTAINERD },
  'containerd-plugins-namespace': { type: 'string', notice: CONTAINERD },
  'cpu-rt-period': { type: 'int', notice: REAL_TIME },
  'cpu-rt-runtime': { type: 'int', notice: REAL_TIME },
  'cri-containerd': { type: 'bool', notice: CONTAINERD, preset: false },
  'data-root': { type: 'string', test: UNIT },
  debug: {
    type: 'bool',
    short: 'D',
    reloads: true,
    test: UNIT,
    notice: english`The journal has only a few of the debug messages.`,
    preset: false,
  },
  'default-address-pools': { type: 'pools', flag: 'default-address-pool', test: NETWORK },
  'default-cgroupns-mode': { type: 'string', reloads: true, test: CONTAINERS },
  'default-gateway': {
    type: 'ip',
    notice: english`The gateway of the default bridge is always the address of docker0.`,
  },
  'default-gateway-v6': { type: 'ip', notice: IPV6 },
  'default-ipc-mode': { type: 'string', reloads: true, test: CONTAINERS },
  'default-network-opts': {
    type: 'maps',
    flag: 'default-network-opt',
    test: NETWORK,
    notice: english`Only local networks get the default options; overlay networks do not.`,
  },
  'default-runtime': { type: 'string', reloads: true, notice: RUNC, preset: 'runc' },
  'default-shm-size': { type: 'string', reloads: true, test: CONTAINERS },
  'default-ulimits': { type: 'ulimits', flag: 'default-ulimit', test: CONTAINERS },
  dns: {
    type: 'ips',
    test: NETWORK,
    notice: english`Every public DNS server gives the same answers as the server on the LAN. No other server answers.`,
  },
  'dns-opts': { type: 'list', flag: 'dns-opt', test: NETWORK },
  'dns-search': { type: 'list', test: NETWORK },
  'exec-opts': {
    type: 'list',
    flag: 'exec-opt',
    notice: english`The cgroup driver is always cgroupfs on cgroup v1, and systemd on cgroup v2.`,
  },
  'exec-root': {
    type: 'string',
    notice: english`Runtime state stays in /var/run/docker.`,
    preset: '/var/run/docker',
  },
  experimental: { type: 'bool', notice: english`Experimental features stay off.`, preset: false },
  features: { type: 'switches', flag: 'feature', reloads: true, test: CONTAINERS },
  'fixed-cidr': { type: 'string', test: NETWORK },
  'fixed-cidr-v6': { type: 'string', notice: IPV6 },
  group: {
    type: 'string',
    short: 'G',
    notice: english`The socket always belongs to the group docker.`,
    preset: 'docker',
  },
  'host-gateway-ip': { type: 'ip', flag: '', test: NETWORK },
  'host-gateway-ips': { type: 'ips', flag: 'host-gateway-ip', test: NETWORK },
  hosts: { type: 'list', flag: 'host', short: 'H', test: UNIT },
  'http-proxy': { type: 'string', notice: PROXY },
  'https-proxy': { type: 'string', notice: PROXY },
  icc: { type: 'bool', test: NETWORK },
  init: { type: 'bool', test: CONTAINERS },
  'init-path': { type: 'string', notice: english`Containers always use the built-in docker-init.` },
  'insecure-registries': { type: 'list', flag: 'insecure-registry', reloads: true, test: UNIT },
  ip: { type: 'ip', test: NETWORK },
  'ip-forward': { type: 'bool', notice: FIREWALL, preset: true },
  'ip-forward-no-drop': { type: 'bool', notice: FIREWALL, preset: false },
  'ip-masq': { type: 'bool', notice: FIREWALL, preset: true },
  ip6tables: { type: 'bool', notice: FIREWALL, preset: true },
  iptables: { type: 'bool', notice: FIREWALL, preset: true },
  ipv6: { type: 'bool', notice: IPV6, preset: false },
  labels: { type: 'list', flag: 'label', reloads: true, test: UNIT },
  'live-restore': { type: 'bool', reloads: true, test: CONTAINERS },
  'log-driver': { type: 'string', test: CONTAINERS },
  'log-format': { type: 'string', test: UNIT },
  'log-level': { type: 'string', short: 'l', test: UNIT },
  'log-opts': { type: 'map', flag: 'log-opt', test: CONTAINERS },
  'max-concurrent-downloads': { type: 'int', reloads: true, notice: TRANSFERS, preset: 3 },
  'max-concurrent-uploads': { type: 'int', reloads: true, notice: TRANSFERS, preset: 5 },
  'max-download-attempts': { type: 'int', reloads: true, notice: TRANSFERS, preset: 5 },
  'metrics-addr': { type: 'string', test: 'e2e/transcripts/lesson-machine.txt' },
  'min-api-version': {
    type: 'string',
    flag: '',
    test: 'e2e/transcripts/incident-old-traefik-on-29.txt',
  },
  mtu: { type: 'int', test: NETWORK },
  'network-control-plane-mtu': {
    type: 'int',
    notice: english`Gossip packets keep their default size.`,
    preset: 1500,
  },
  'network-diagnostic-port': {
    type: 'int',
    reloads: true,
    notice: english`The network diagnostic server does not start.`,
  },
  'no-new-privileges': { type: 'bool', test: CONTAINERS },
  'no-proxy': { type: 'string', notice: PROXY },
  'node-generic-resources': {
    type: 'list',
    flag: 'node-generic-resource',
    test: UNIT,
    notice: english`The scheduler counts the resources, but tasks get no DOCKER_RESOURCE variables.`,
  },
  'oom-score-adjust': {
    type: 'int',
    notice: english`The kernel never kills dockerd for lack of memory.`,
  },
  pidfile: { type: 'string', short: 'p', notice: english`dockerd writes no PID file.` },
  'raw-logs': { type: 'bool', notice: english`dockerd always logs without colors.`, preset: true },
  'registry-mirrors': {
    type: 'list',
    flag: 'registry-mirror',
    reloads: true,
    notice: english`Mirrors appear in docker info, but images are pulled directly from Docker Hub.`,
  },
  rootless: { type: 'bool', notice: english`dockerd always runs as root.`, preset: false },
  runtimes: { type: 'object', flag: 'add-runtime', reloads: true, notice: RUNC },
  'seccomp-profile': {
    type: 'string',
    notice: english`The default seccomp profile stays the built-in one.`,
    preset: 'builtin',
  },
  'selinux-enabled': { type: 'bool', notice: english`Nodes have no SELinux.`, preset: false },
  'shutdown-timeout': {
    type: 'int',
    reloads: true,
    notice: english`Containers always get 10 seconds to stop when dockerd shuts down.`,
    preset: 15,
  },
  'storage-driver': { type: 'string', short: 's', notice: STORAGE, preset: 'overlay2' },
  'storage-opts': { type: 'list', flag: 'storage-opt', notice: STORAGE },
  'swarm-default-advertise-addr': { type: 'string', test: UNIT },
  tls: { type: 'bool', test: UNIT },
  tlscacert: { type: 'string', test: TLS },
  tlscert: { type: 'string', test: TLS },
  tlskey: { type: 'string', test: TLS },
  tlsverify: { type: 'bool', test: TLS },
  'userland-proxy': { type: 'bool', notice: USERLAND, preset: true },
  'userland-proxy-path': { type: 'string', notice: USERLAND },
  'userns-remap': {
    type: 'string',
    notice: english`User IDs are not remapped, so root in a container is root on the node.`,
  },
  validate: { type: 'bool', test: UNIT },
});
