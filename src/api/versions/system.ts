/** Version differences in the system information that an engine reports. */
import type { ByRelease } from './release.ts';

const INFO_28 = {
  DriverStatus: [
    ['Backing Filesystem', 'extfs'],
    ['Supports d_type', 'true'],
    ['Using metacopy', 'false'],
    ['Native Overlay Diff', 'true'],
    ['userxattr', 'false'],
  ],
  RegistryConfig: {
    IndexConfigs: {
      'docker.io': { Mirrors: [], Name: 'docker.io', Official: true, Secure: true },
    },
    InsecureRegistryCIDRs: ['::1/128', '127.0.0.0/8'],
    Mirrors: null,
  },
  SecurityOptions: ['name=seccomp,profile=builtin'],
  more: {
    FirewallBackend: { Driver: 'iptables' },
    CDISpecDirs: ['/etc/cdi', '/var/run/cdi'],
    Containerd: {
      Address: '/run/containerd/containerd.sock',
      Namespaces: { Containers: 'moby', Plugins: 'plugins.moby' },
    },
  },
} as const;

/** Fields of `GET /info` that depend only on the release, as its newest API version reports them. */
export const INFO_FIELDS: ByRelease<{
  readonly DriverStatus: readonly (readonly [string, string])[];
  readonly RegistryConfig: Readonly<Record<string, unknown>>;
  readonly SecurityOptions: readonly string[];
  /** Fields of `GET /info` that come after `SecurityOptions`. */
  readonly more: Readonly<Record<string, unknown>>;
}> = {
  '20.10': {
    DriverStatus: [
      ['Backing Filesystem', 'extfs'],
      ['Supports d_type', 'true'],
      ['Native Overlay Diff', 'true'],
      ['userxattr', 'false'],
    ],
    RegistryConfig: {
      AllowNondistributableArtifactsCIDRs: [],
      AllowNondistributableArtifactsHostnames: [],
      InsecureRegistryCIDRs: ['127.0.0.0/8'],
      IndexConfigs: {
        'docker.io': { Name: 'docker.io', Mirrors: [], Secure: true, Official: true },
      },
      Mirrors: [],
    },
    SecurityOptions: ['name=seccomp,profile=default'],
    more: {},
  },
  '28': INFO_28,
  '29': {
    ...INFO_28,
    RegistryConfig: { ...INFO_28.RegistryConfig, Mirrors: [] },
    more: {
      ...INFO_28.more,
      FirewallBackend: {
        Driver: 'iptables',
        Info: [
          ['EnableUserlandProxy', 'true'],
          ['UserlandProxyPath', '/usr/bin/docker-proxy'],
        ],
      },
    },
  },
};

/** Whether the containerd image store is available, and whether a fresh install uses it. */
export const CONTAINERD_STORE: ByRelease<'none' | 'optional' | 'default'> = {
  '20.10': 'none',
  '28': 'optional',
  '29': 'default',
};

/** The cgroup version of a node that comes with this release. */
export const CGROUP_VERSION: ByRelease<1 | 2> = { '20.10': 1, '29': 2 };

/** The format of the engine ID: groups of characters, or a UUID. */
export const ENGINE_ID: ByRelease<'groups' | 'uuid'> = { '20.10': 'groups', '28': 'uuid' };

/** Extra fields that a release appends to a swarm task in API responses. */
export const TASK_FIELDS: ByRelease<{ readonly Volumes?: null }> = {
  '20.10': {},
  '28': { Volumes: null },
};

/** Privilege fields reported for a service's containers in addition to the configured ones. */
export const PRIVILEGES_FIELDS: ByRelease<{ readonly NoNewPrivileges?: false }> = {
  '20.10': {},
  '28': { NoNewPrivileges: false },
};

/** The runtime names that select runc. */
export const RUNTIMES: ByRelease<readonly string[]> = {
  '20.10': ['io.containerd.runc.v2', 'io.containerd.runtime.v1.linux', 'runc'],
  '28': ['io.containerd.runc.v2', 'runc'],
};

/** Whether the engine reports its runtimes' features. */
export const REPORTS_RUNTIME_FEATURES: ByRelease<boolean> = { '20.10': false, '28': true };

/**
 * Whether a response's fields follow the API version that the client requests, so that an older client still
 * gets fields that later API versions removed.
 */
export const FOLLOWS_CLIENT: ByRelease<boolean> = { '20.10': false, '28': true };
