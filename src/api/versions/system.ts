/** What an engine says of itself and its machine, where releases differ. */
import type { ByRelease } from './release';

/** Fields of `GET /info` that follow from the release alone, as its newest API tells them. */
export const INFO_FIELDS: ByRelease<{
  readonly DriverStatus: readonly (readonly [string, string])[];
  readonly RegistryConfig: Readonly<Record<string, unknown>>;
  readonly SecurityOptions: readonly string[];
  /** Behind the security options. */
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
      InsecureRegistryCIDRs: ['192.168.0.0/24', '127.0.0.0/8'],
      IndexConfigs: {
        'docker.io': { Name: 'docker.io', Mirrors: [], Secure: true, Official: true },
      },
      Mirrors: [],
    },
    SecurityOptions: ['name=seccomp,profile=default'],
    more: {},
  },
  '28': {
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
      InsecureRegistryCIDRs: ['192.168.0.0/24', '::1/128', '127.0.0.0/8'],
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
  },
};

/** Whether daemon.json can give the images to containerd. */
export const HAS_SNAPSHOTTER: ByRelease<boolean> = { '20.10': false, '28': true };

/** How an engine names itself: groups of letters, or a UUID. */
export const ENGINE_ID: ByRelease<'groups' | 'uuid'> = { '20.10': 'groups', '28': 'uuid' };

/** What a task of the swarm tells at its end. */
export const TASK_FIELDS: ByRelease<{ readonly Volumes?: null }> = {
  '20.10': {},
  '28': { Volumes: null },
};

/** What is told of the privileges of a service's containers beside those that they were given. */
export const PRIVILEGES_FIELDS: ByRelease<{ readonly NoNewPrivileges?: false }> = {
  '20.10': {},
  '28': { NoNewPrivileges: false },
};

/** Names under which containers can be told to run with runc. */
export const RUNTIMES: ByRelease<readonly string[]> = {
  '20.10': ['io.containerd.runc.v2', 'io.containerd.runtime.v1.linux', 'runc'],
  '28': ['io.containerd.runc.v2', 'runc'],
};

/** Whether the engine tells what its runtimes can do. */
export const TELLS_RUNTIME_FEATURES: ByRelease<boolean> = { '20.10': false, '28': true };

/** Whether what later versions of the API left out is told to clients of older ones. */
export const FOLLOWS_CLIENT: ByRelease<boolean> = { '20.10': false, '28': true };
