/** The kinds of failure that a setting can decide, even if their facts don't quote its value. */
import type { Fact } from '../words.ts';

export type Kinds = readonly Fact['kind'][];

const OF_FILE: Kinds = [
  'file-missing',
  'file-denied',
  'file-elsewhere',
  'file-replaced',
  'file-on-directory',
];
export const OF_SCRIPT: Kinds = ['script-exit', 'script-syntax', 'script-test'];

/** Failures that follow from a container's program, or from the files that it came with. */
export const OF_PROGRAM: Kinds = [
  ...OF_FILE,
  ...OF_SCRIPT,
  'uncaught',
  'module-missing',
  'module-not-installed',
  'module-elsewhere',
  'config-unread',
  'config-not-created',
  'config-removed',
  'config-invalid',
  'config-file',
  'config-line',
  'not-installed',
  'not-in-path',
  'not-executable',
  'no-stdin',
  'no-bash',
  'no-shebang',
  'no-interpreter',
  'crlf',
  'crlf-word',
  'needs-shell',
  'main-finished',
  'daemonized',
  'loopback-only',
];

export const OF_PORTS: Kinds = [
  'wrong-mapping',
  'ports-swapped',
  'not-published',
  'run-publishes-nothing',
  'published-elsewhere',
  'published-on-address',
  'published-on-node',
  'published-as-udp',
  'publish-after-image',
  'publish-failed',
];

export const OF_MOUNTS: Kinds = [
  'mount-left-out',
  'left-in-mount',
  'mount-needs-bind',
  'mount-path-relative',
  'task-volume-unmountable',
  'socket-not-mounted',
  'rename-across-mounts',
  'mount-hides',
  'not-in-mount',
  'owner-from-mount',
  'read-only-mount',
  'mount-point-busy',
  'stale-mount',
  'wrong-mount-path',
  'mount-lacks',
];

export const OF_NETWORKS: Kinds = [
  'traefik-no-network',
  'host-network-ports',
  'no-network',
  'network-owner-restarted',
  'internal-network',
  'different-networks',
  'host-network-names',
  'network-missing',
  'network-prefixed',
  'network-replaced',
  'network-missing-external',
  'network-not-attachable',
  'network-local-scope',
  'network-in-use',
  'network-not-created',
  'host-network-mixed',
  'build-network',
];

export const OF_NAMES: Kinds = [
  'name-from-host',
  'name-in-build',
  'name-malformed',
  'name-unknown',
  'name-has-prefix',
  'name-of-task',
  'name-of-node',
  'name-taken',
  'name-typo',
];

export const OF_HEALTH: Kinds = [
  'unhealthy',
  'probe-queued',
  'workers-busy',
  'probe-failing',
  'probe-timeout',
  'probe-output',
  'probe-too-early',
];

export const OF_RIGHTS: Kinds = [
  'user-setting',
  'owner-from-mount',
  'no-capability',
  'read-only-root',
  'read-only-mount',
  'read-only-secret',
  'read-only-config',
];

export const OF_LOGIN: Kinds = [
  'login-password',
  'login-no-password',
  'login-user',
  'login-database',
  'login-protected-mode',
  'login-too-many',
];
