/**
 * State shared by the engine's components: the host they run on, its disk contents, and references to each
 * other. There is one object per boot; the disk outlives it.
 */
import { encodeUtf8, type RandomStream, type Runtime } from '../../lib/base/index.ts';
import { isApiError, type ApiCall, type ApiError, type SystemInfo } from '../../api/index.ts';
import { attempt, type Kernel, type NetworkNamespace } from '../../linux/kernel/index.ts';
import {
  releaseOf,
  valueIn,
  type ByRelease,
  type Release,
  BUILDER_VERSION,
  CONTAINERD_STORE,
  ENGINE_ID,
  ANONYMOUS_VOLUME_LABELS,
  VOLUME_CREATED_AGAIN,
} from '../../api/versions/index.ts';
import { BuildMemory } from './build/dockerfile/cache-story.ts';
import { BuildCache } from './build/buildkit/build-cache.ts';
import { hubNamed, type Hub, type HubName } from '../hub/index.ts';
import type { Container } from './containers/container.ts';
import { Events } from './events.ts';
import { newEngineId } from './ids.ts';
import { Puller, type RegistryState } from './images/pull.ts';
import { ImageStore, chainedLayers } from './images/store.ts';
import type {
  ContainerDirectory,
  ContainerFace,
  NetworkEventSink,
  Networks,
} from './network/contract.ts';
import { NetworkDisk } from './network/index.ts';
import { HubContents, type HubRecord } from './registry/hub-contents.ts';
import type { DaemonSettings } from './settings.ts';
import type { RegistryHost } from './registry/session.ts';
import type { Plugin } from './plugins/plugin.ts';
import type { Dialler } from './registry/http-exchange.ts';
import { VolumeStore, Volumes } from './volumes/volumes.ts';
import { DEFAULT_ROOT } from './disk-folders.ts';
import type { Image } from '../content/index.ts';
import type { Unpacked } from './containerd/snapshots.ts';

/** The images and containers of one image store. */
export type StoreContents = Pick<EngineDisk, 'images' | 'containers'>;

/**
 * The engine state that survives a power loss: the records that Docker keeps in /var/lib/docker. Files that are
 * visible in that directory are stored in the node's filesystem instead.
 */
export class EngineDisk {
  /**
   * The overlay2 driver (`layered`) and the containerd image store (`snapshots`) each have their own images and
   * containers. The daemon sees only those of the one that it uses.
   */
  readonly layered = { images: new ImageStore(), containers: new Map<string, Container>() };
  readonly snapshots = {
    images: new ImageStore(true),
    containers: new Map<string, Container>(),
  };
  /** True if the containerd image store is in use. */
  usesSnapshots = false;
  /** True once a daemon has used overlay2 here. Its directory is never empty after that. */
  hasOverlay2 = false;

  /** Selects the image store for a starting daemon (moby `daemon/image_store_choice.go`). */
  chooseStore(release: Release, settings: DaemonSettings): void {
    const support = valueIn(release, CONTAINERD_STORE);
    const namesGraphDriver = !['', 'overlayfs', 'native'].includes(
      settings['storage-driver'] ?? '',
    );
    const isDefault = support === 'default' && !this.hasOverlay2 && !namesGraphDriver;
    const wanted = settings.features?.['containerd-snapshotter'] ?? isDefault;
    this.usesSnapshots = wanted && support !== 'none';
    this.hasOverlay2 ||= !this.usesSnapshots;
    this.images.release = release;
    this.images.holder = this;
  }

  /** Takes over containerd's images, which are outside `data-root`, unless their files were deleted. */
  adoptContent({ snapshots: { images } }: EngineDisk, isDeleted: boolean): void {
    if (!images.keepsContent) return;
    this.snapshots.images = isDeleted ? new ImageStore(true) : images;
    this.measured = { revision: -1, bytes: 0 };
  }

  /** The image that a container was created from. */
  imageOf({ snapshot, imageId }: Container): Image | undefined {
    return snapshot?.image ?? this.images.images.get(imageId);
  }

  usedImages(): Image[] {
    return [
      ...new Set([...this.containers.values()].flatMap(({ snapshot }) => snapshot?.image ?? [])),
    ];
  }

  heldLayers(): Unpacked {
    return new Map([...this.buildCache.folders(), ...this.usedImages().flatMap(chainedLayers)]);
  }

  /** Whether the image store that isn't in use has an image. */
  hidesImage(name: string): boolean {
    return !isApiError((this.usesSnapshots ? this.layered : this.snapshots).images.find(name));
  }

  private get own() {
    return this.usesSnapshots ? this.snapshots : this.layered;
  }
  get images(): ImageStore {
    return this.own.images;
  }
  get containers(): Map<string, Container> {
    return this.own.containers;
  }

  readonly volumes = new VolumeStore();
  /** The installed plugins, by name. */
  readonly plugins = new Map<string, Plugin>();
  readonly networks = new NetworkDisk();
  readonly buildCache = new BuildCache();
  readonly buildMemory = new BuildMemory();
  engineId = '';
  /** The `data-root` directory. */
  root = DEFAULT_ROOT;
  /**
   * Docker Hub's contents, which are the same on all nodes. They are not really part of this node, but are
   * kept here so that they can be read without a network request.
   */
  hub = new HubContents();
  private measured = { revision: 0, bytes: 0 };

  /** Makes the images, writable layers and build cache count toward a newly booted kernel's disk. */
  mount({ disk }: Kernel): void {
    disk.layers = this;
    for (const { fs } of this.containers.values()) fs.moveTo(disk);
    for (const fs of this.buildCache.mounts.values()) fs.moveTo(disk);
  }

  /** The space that images and the build cache take, counting shared layers once. Every write reads it. */
  get layerBytes(): number {
    const { layered, snapshots, buildCache } = this;
    const revision = layered.images.revision + snapshots.images.revision + buildCache.revision;
    if (revision === this.measured.revision) return this.measured.bytes;
    const cached = buildCache.folders();
    let bytes = 0;
    for (const { images } of [layered, snapshots]) {
      for (const [chain, layer] of images.layersByChain()) {
        bytes += images.storedSize(layer);
        cached.delete(chain);
      }
    }
    for (const { size } of cached.values()) bytes += size;
    for (const context of buildCache.contexts.values()) bytes += context.bytes;
    this.measured = { revision, bytes };
    return bytes;
  }
}

/** The swarm status that the engine includes in its API responses. Implemented in sim/node. */
export interface SwarmFace {
  /** The `Swarm` field of the `GET /info` response. */
  status(): SystemInfo['Swarm'];
}

/**
 * Looks up, by ID, the network namespaces that the engine's networking code created. Implemented by the
 * network stack in kernel/net.
 */
export interface NamespaceFinder {
  namespaceOf(id: number): NetworkNamespace | undefined;
}

/**
 * The simulation outside this node. It stores the Docker Hub records that a node publishes and distributes
 * them to all nodes.
 */
export interface OutsideWorld {
  publish(record: unknown): void;
}

export interface EngineOptions {
  /** The node's hostname. */
  readonly name: string;
  readonly hub: HubName;
  readonly engineVersion: string;
  readonly containerStartUs?: number | undefined;
  readonly stack: NamespaceFinder & Dialler;
  /** Creates the engine's networking component, which needs a way to look up containers and to emit events. */
  readonly makeNetworks: (directory: ContainerDirectory, events: NetworkEventSink) => Networks;
  readonly swarm: SwarmFace | undefined;
  readonly outside?: OutsideWorld;
  readonly settings?: DaemonSettings;
  /** Warnings shown by `docker info`. */
  readonly warnings?: readonly string[];
}

export class EngineCore implements ContainerDirectory, NetworkEventSink, RegistryHost {
  readonly runtime: Runtime;
  readonly kernel: Kernel;
  readonly disk: EngineDisk;
  readonly events: Events;
  readonly puller: Puller;
  readonly volumes: Volumes;
  readonly ids: RandomStream;
  readonly registry: RegistryState = { down: false, limited: false };
  /**
   * The number of placeholder servers started so far. The page watches this count, because starting a
   * placeholder causes no Docker event.
   */
  placeholdersStarted = 0;
  /** The internet hosts from which a RUN step failed to download, by its ID, until the step notes them. */
  failedDownloads: Map<string, readonly string[]> | undefined;
  /** Set by `chaos start-time`. */
  changedStartUs: number | undefined;
  readonly networks: Networks;
  readonly name: string;
  readonly engineVersion: string;
  readonly containerStartUs: number | undefined;
  readonly stack: NamespaceFinder & Dialler;
  warnings: readonly string[];
  /** The daemon's current settings. The object is replaced when the daemon reloads its configuration. */
  settings: DaemonSettings;
  readonly swarm: SwarmFace | undefined;
  readonly hub: Hub;
  readonly hubName: HubName;
  private readonly outside: OutsideWorld | undefined;

  constructor(runtime: Runtime, kernel: Kernel, options: EngineOptions, disk: EngineDisk) {
    this.runtime = runtime;
    this.kernel = kernel;
    this.disk = disk;
    const { wallClock } = kernel;
    this.name = options.name;
    this.engineVersion = options.engineVersion;
    this.containerStartUs = options.containerStartUs;
    this.stack = options.stack;
    this.swarm = options.swarm;
    this.ids = runtime.random('engine/ids');
    this.events = new Events(runtime, wallClock);
    this.settings = options.settings ?? {};
    disk.chooseStore(releaseOf(options.engineVersion), this.settings);
    this.hubName = options.hub;
    this.hub = hubNamed(options.hub);
    this.outside = options.outside;
    this.warnings = options.warnings ?? [];
    this.puller = new Puller(this, this.hub, disk, this.events, this.registry);
    const anonymous = this.inRelease(ANONYMOUS_VOLUME_LABELS);
    const again = this.inRelease(VOLUME_CREATED_AGAIN);
    this.volumes = new Volumes(kernel, disk, this.events, this.ids, anonymous, again);
    this.networks = options.makeNetworks(this, this);
    if (disk.engineId === '')
      disk.engineId = newEngineId(this.ids, this.inRelease(ENGINE_ID) === 'uuid');
  }

  get insecureRegistries(): readonly string[] | undefined {
    return this.settings['insecure-registries']?.map((entry) => entry.replace(/^https?:\/\//, ''));
  }

  /** The default builder for clients that do not choose one. */
  get builderVersion(): '' | '1' | '2' {
    const buildkit = this.settings.features?.['buildkit'];
    return buildkit === undefined ? this.inRelease(BUILDER_VERSION) : buildkit ? '2' : '1';
  }

  /** Picks the value for this engine's Docker release from a table of per-release values. */
  inRelease<T>(difference: ByRelease<T>): T {
    return valueIn(releaseOf(this.engineVersion), difference);
  }

  /** Unix time in microseconds. */
  get unixUs(): number {
    return this.kernel.wallClock.now();
  }

  /** Publishes a new account or a pushed image to the simulated Docker Hub. */
  publish(record: HubRecord): void {
    this.disk.hub.take(record);
    this.outside?.publish(record);
  }

  // --- container lookup by ID or name

  /** Finds a container by full ID, name, or unique ID prefix. */
  container(reference: string): Container | ApiError {
    const { containers } = this.disk;
    if (reference === '') return { status: 400, message: 'invalid name or ID supplied: ""' };
    const exact = containers.get(reference);
    if (exact) return exact;
    const named = this.containerNamed(reference.replace(/^\//, ''));
    if (named) return named;
    const missing: ApiError = { status: 404, message: `No such container: ${reference}` };
    if (!/^[0-9a-f]+$/.test(reference)) return missing;
    const found = [...containers.values()].filter((c) => c.id.startsWith(reference));
    if (found.length > 1)
      return { status: 400, message: `Multiple IDs found with provided prefix: ${reference}` };
    return found[0] ?? missing;
  }

  containerNamed(name: string): Container | undefined {
    for (const container of this.disk.containers.values())
      if (container.name === name) return container;
    return undefined;
  }

  findContainer(reference: string): ContainerFace | undefined {
    const found = this.container(reference);
    return 'status' in found && 'message' in found
      ? undefined
      : { id: found.id, name: found.name, running: found.isRunning, state: found.stateText };
  }

  filesChanged(containerId: string, hosts: string, resolvConf: string | undefined): void {
    const container = this.disk.containers.get(containerId);
    if (!container) return;
    container.hostsText = hosts;
    container.resolvConfText = resolvConf ?? container.resolvConfText;
    // Ignore a failed write, such as on a full disk. The real daemon only logs the error and continues.
    attempt(() => {
      writeContainerFile(this, containerId, 'hosts', hosts);
      writeContainerFile(this, containerId, 'resolv.conf', container.resolvConfText);
    });
  }

  networkEvent(action: string, networkId: string, attributes: Record<string, string>): void {
    this.events.publish('network', action, networkId, attributes);
  }

  /**
   * Emits mount or unmount events for a container's volumes. This happens when the container's process starts
   * or exits, and for each `docker cp` (`setupMounts`).
   */
  volumeEvents(container: Container, action: 'mount' | 'unmount'): void {
    for (const { kind, source, point } of container.mounts) {
      if (kind !== 'volume') continue;
      const of = { container: container.id, driver: point.Driver ?? 'local' };
      const more = {
        destination: point.Destination,
        propagation: point.Propagation,
        'read/write': String(point.RW),
      };
      this.events.publish('volume', action, source, action === 'mount' ? { ...of, ...more } : of);
    }
  }

  /** Emits a container event. `more` holds extra attributes, which override the container's own. */
  containerEvent(container: Container, action: string, more: Record<string, string> = {}): void {
    const attributes = { ...container.attributes(), ...more };
    this.events.publish('container', action, container.id, attributes);
  }
}

/** The host directory for a container's own files. */
export function containerFolder(root: string, id: string): string {
  return `${root}/containers/${id}`;
}

/** Writes one of the files that a container sees in its /etc. */
export function writeContainerFile(
  { kernel, disk }: EngineCore,
  id: string,
  name: string,
  text: string,
): void {
  const folder = containerFolder(disk.root, id);
  kernel.makeDirectories(folder);
  const { inode: dir } = kernel.find(folder);
  const owner = { uid: 0, gid: 0 };
  const file =
    dir.fs.lookup(dir, name) ?? dir.fs.create(dir, name, { type: 'file', mode: 0o644, ...owner });
  // Overwrite the file instead of replacing it, because containers have it bind-mounted.
  dir.fs.truncate(file, 0);
  dir.fs.write(file, 0, encodeUtf8(text));
}

/** Notified when an asynchronous operation finishes. */
export interface Completion {
  done(error: ApiError | undefined): void;
}

/**
 * Responds to an API call when its operation completes: with an empty body and the given status, or with the
 * operation's error.
 */
export class AnswerEmpty implements Completion {
  private readonly call: ApiCall;
  private readonly status: number;

  constructor(call: ApiCall, status: number) {
    this.call = call;
    this.status = status;
  }
  done(error: ApiError | undefined): void {
    if (error) this.call.fail(error);
    else this.call.empty(this.status);
  }
}
