/** `GET /info`, `/version` and `/system/df` (moby `daemon/info.go`, `daemon/disk_usage.go`). */
import {
  NODE_SUBNET,
  type ContainerSummary,
  type ImageSummary,
  type SwarmStatus,
  type SystemInfo,
} from '../../../api/index.ts';
import {
  API,
  BUILDS,
  INFO_FIELDS,
  LOG_DRIVERS,
  RUNTIMES,
  REPORTS_RUNTIME_FEATURES,
  MODULE_DETAILS,
} from '../../../api/versions/index.ts';
import { cacheUsage, type CacheUsage } from '../build/buildkit/index.ts'; // deferred
import { withUsage } from '../images/usage.ts';
import { imageSummary } from '../images/view.ts';
import type { Container } from '../containers/container.ts';
import type { EngineCore } from '../core.ts';
import { UNAME } from '../../../linux/kernel/index.ts';
import { formatTime } from '../../../lib/go-compat/index.ts';
import { describeVolume } from '../volumes/volumes.ts';
import { runtimeFeatures } from './runtime-features.ts';
import { summarise, writtenBytes } from '../containers/view.ts';
import { volumeUsers } from '../containers/lifecycle.ts';
import { listContent } from '../containerd/list.ts';

const OPERATING_SYSTEM = 'Debian GNU/Linux 12 (bookworm)';

const NO_SWARM: SwarmStatus = Object.freeze({
  NodeID: '',
  NodeAddr: '',
  LocalNodeState: 'inactive',
  ControlAvailable: false,
  Error: '',
  RemoteManagers: null,
});

const SNAPSHOTTER = [['driver-type', 'io.containerd.snapshotter.v1']];

const PLUGINS = {
  Volume: ['local'],
  Network: ['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay'],
  Authorization: null,
};

function isRunningTask({ isRunning, config }: Container): boolean {
  return isRunning && config.Labels?.['com.docker.swarm.task.id'] !== undefined;
}

function runtimesOf(core: EngineCore): Record<string, unknown> {
  const status = core.inRelease(REPORTS_RUNTIME_FEATURES)
    ? { status: { 'org.opencontainers.runtime-spec.features': runtimeFeatures(core) } }
    : {};
  const names = core.inRelease(RUNTIMES);
  return Object.fromEntries(names.map((name) => [name, { path: 'runc', ...status }]));
}

const masked = (url = '') => url.replace(/\/\/[^/]*@/, '//xxxxx:xxxxx@');

function registryConfig(core: EngineCore): Record<string, unknown> {
  const config = core.inRelease(INFO_FIELDS).RegistryConfig;
  const insecure = core.insecureRegistries ?? [NODE_SUBNET];
  const cidrs = insecure.filter((entry) => entry.includes('/'));
  const hosts = insecure.filter((entry) => !entry.includes('/'));
  const mirrors = core.settings['registry-mirrors']?.map((url) => url.replace(/\/?$/, '/'));
  return {
    ...config,
    IndexConfigs: {
      ...Object.fromEntries(
        hosts.map((Name) => [Name, { Name, Mirrors: [], Secure: false, Official: false }]),
      ),
      ...(config['IndexConfigs'] as object),
    },
    InsecureRegistryCIDRs: [
      ...new Set([...cidrs, ...(config['InsecureRegistryCIDRs'] as string[])]),
    ],
    Mirrors: mirrors ?? config['Mirrors'],
  };
}

const poolInfo = ({ base, size }: { base: string; size: number }) => ({ Base: base, Size: size });

const securityOptions = (core: EngineCore) => [
  ...core.inRelease(INFO_FIELDS).SecurityOptions,
  ...(core.kernel.cgroupVersion === 2 ? ['name=cgroupns'] : []),
  ...(core.settings['no-new-privileges'] ? ['name=no-new-privileges'] : []),
];

export function systemInfo(core: EngineCore): SystemInfo & Record<string, unknown> {
  const { containerd, runc, initCommit } = core.inRelease(BUILDS);
  const { settings } = core;
  const pools = settings['default-address-pools']?.map(poolInfo);
  const fields = core.inRelease(INFO_FIELDS);
  const containers = [...core.disk.containers.values()];
  const running = containers.filter((c) => c.isRunning && !c.paused).length;
  const paused = containers.filter((c) => c.paused).length;
  const isUnified = core.kernel.cgroupVersion === 2;
  const plugins = [...core.disk.plugins.values()].filter(({ enabled }) => enabled);
  return {
    ID: core.disk.engineId,
    Containers: containers.length,
    ContainersRunning: running,
    ContainersPaused: paused,
    ContainersStopped: containers.length - running - paused,
    Images: core.disk.images.images.size,
    Driver: core.disk.usesSnapshots ? 'overlayfs' : 'overlay2',
    DriverStatus: core.disk.usesSnapshots ? SNAPSHOTTER : fields.DriverStatus,
    Plugins: {
      ...PLUGINS,
      Log: core.inRelease(LOG_DRIVERS),
      Volume: [...PLUGINS.Volume, ...plugins.map(({ name }) => name)],
    },
    ...LIMITS,
    Debug: settings.debug ?? false,
    NFd: 25 + running * 6,
    OomKillDisable: !isUnified,
    NGoroutines: 39 + running * 9 + core.events.listeners,
    SystemTime: formatTime(core.unixUs),
    LoggingDriver: settings['log-driver'] || 'json-file',
    CgroupDriver: isUnified ? 'systemd' : 'cgroupfs',
    CgroupVersion: String(core.kernel.cgroupVersion),
    // Swarm adds one event listener for each task that is running on this node.
    NEventsListener: core.events.listeners + containers.filter(isRunningTask).length,
    KernelVersion: UNAME.release,
    OperatingSystem: OPERATING_SYSTEM,
    OSVersion: '12',
    OSType: 'linux',
    Architecture: 'x86_64',
    IndexServerAddress: 'https://index.docker.io/v1/',
    RegistryConfig: registryConfig(core),
    NCPU: core.kernel.cpus,
    MemTotal: core.kernel.memoryBytes,
    GenericResources: null,
    DockerRootDir: core.disk.root,
    HttpProxy: masked(settings['http-proxy']),
    HttpsProxy: masked(settings['https-proxy']),
    NoProxy: settings['no-proxy'] ?? '',
    Name: core.name,
    Labels: [...(settings.labels ?? [])],
    ExperimentalBuild: false,
    ServerVersion: core.engineVersion,
    Runtimes: runtimesOf(core),
    DefaultRuntime: 'runc',
    Swarm: core.swarm?.status() ?? NO_SWARM,
    LiveRestoreEnabled: settings['live-restore'] ?? false,
    Isolation: '',
    InitBinary: 'docker-init',
    ContainerdCommit: { ID: containerd.commit, Expected: containerd.commit },
    RuncCommit: { ID: runc.commit, Expected: runc.commit },
    InitCommit: { ID: initCommit, Expected: initCommit },
    SecurityOptions: securityOptions(core),
    ...(pools && { DefaultAddressPools: pools }),
    ...fields.more,
    Warnings: core.warnings.length === 0 ? null : core.warnings,
  };
}

const LIMITS = {
  MemoryLimit: true,
  SwapLimit: true,
  KernelMemory: true,
  KernelMemoryTCP: true,
  CpuCfsPeriod: true,
  CpuCfsQuota: true,
  CPUShares: true,
  CPUSet: true,
  PidsLimit: true,
  IPv4Forwarding: true,
  BridgeNfIptables: true,
  BridgeNfIp6tables: true,
} as const;

export function systemVersion(core: EngineCore): Record<string, unknown> {
  const version = core.engineVersion;
  const api = core.inRelease(API);
  const minimum = core.settings['min-api-version'] ?? api.minimum;
  const { platform, commit, built, go, containerd, runc, initCommit } = core.inRelease(BUILDS);
  return {
    Platform: { Name: platform },
    Components: [
      {
        Name: 'Engine',
        Version: version,
        Details: {
          ApiVersion: api.version,
          Arch: 'amd64',
          BuildTime: built,
          Experimental: 'false',
          GitCommit: commit,
          GoVersion: go,
          KernelVersion: UNAME.release,
          MinAPIVersion: minimum,
          ...core.inRelease(MODULE_DETAILS),
          Os: 'linux',
        },
      },
      {
        Name: 'containerd',
        Version: containerd.version,
        Details: { GitCommit: containerd.commit },
      },
      { Name: 'runc', Version: runc.version, Details: { GitCommit: runc.commit } },
      { Name: 'docker-init', Version: '0.19.0', Details: { GitCommit: initCommit } },
    ],
    Version: version,
    ApiVersion: api.version,
    MinAPIVersion: minimum,
    GitCommit: commit,
    GoVersion: go,
    Os: 'linux',
    Arch: 'amd64',
    KernelVersion: UNAME.release,
    BuildTime: built,
  };
}

/** Disk usage in the engine's internal format. `usageFor` converts it to the API response. */
export interface DiskUsage {
  readonly LayersSize: number;
  readonly Images: readonly ImageSummary[];
  readonly Containers: readonly ContainerSummary[];
  readonly Volumes: readonly {
    readonly UsageData: { readonly RefCount: number; readonly Size: number };
  }[];
  readonly BuildCache: readonly CacheUsage[];
  /** Size of the build cache. Layers that it shares with images count toward the images instead. */
  readonly BuilderSize: number;
}

export function diskUsage(core: EngineCore): DiskUsage {
  const { images, containers } = core.disk;
  const newestFirst = [...images.images.values()].sort((a, b) =>
    a.created < b.created ? 1 : a.created > b.created ? -1 : 0,
  );
  // Intermediate build images are not counted, since `docker images` doesn't list them.
  const parents = new Set(newestFirst.map(({ parent }) => parent));
  const top = newestFirst.filter(({ id }) => !parents.has(id) || images.namesOf(id).length > 0);
  const cache = cacheUsage(core);
  // With Docker 28's containerd image store, `LayersSize` covers all snapshots, so it also includes the
  // containers' writable layers and the build cache.
  const written = [...containers.values()].map((container) => writtenBytes(core, container));
  const snapshots = [...written, ...cache.map(({ Size }) => Size)].reduce((a, b) => a + b, 0);
  return {
    LayersSize:
      images.layerBytes() + (images.keepsManifests && !images.keepsContent ? snapshots : 0),
    Images: images.keepsContent
      ? (listContent(core.disk, new Map(), false) as ImageSummary[])
      : withUsage(
          core,
          top.map((image) => imageSummary(images, image)),
        ),
    Containers: [...containers.values()]
      .reverse()
      .map((container) => summarise(core, container, true)),
    Volumes: [...core.disk.volumes.volumes.values()].map((volume) => ({
      ...describeVolume(core.disk.root, volume),
      UsageData: {
        RefCount: volumeUsers(core, volume.name).length,
        Size: core.volumes.bytes(volume.name),
      },
    })),
    BuildCache: cache,
    BuilderSize: cache.reduce((sum, { Shared, Size }) => sum + (Shared ? 0 : Size), 0),
  };
}
