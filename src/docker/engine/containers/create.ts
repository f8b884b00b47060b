/**
 * `POST /containers/create` after the request is decoded (moby `daemon/create.go`): image, name, merged
 * config, mounts and volumes, and the writable layer. Nothing here takes virtual time; the caller responds
 * later.
 */
import { english } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import {
  LOGS_BURSTS_BY_STREAM,
  FOLLOWS_CLIENT,
  HOST_DEFAULTS,
  WARNS_OF_KERNEL_MEMORY,
  COMPLETES_PORT_BINDINGS,
  DEPRECATES_LINKS,
  IMAGE_MOUNTS_ARE_STABLE,
} from '../../../api/versions/index.ts';
import {
  familiarString,
  isApiError,
  isReferenceError,
  NOTICES,
  parseReference,
  randomContainerName,
  recordEvidence,
  rejection,
  type ApiError,
  type HealthConfig,
  type MountPoint,
} from '../../../api/index.ts';
import { platformMismatch, normalised } from '../build/dockerfile/platform.ts';
import {
  emptyConfig,
  type ContainerConfig,
  type Image,
  type LayerNode,
} from '../../content/index.ts';
import type { EngineCore } from '../core.ts';
import { CopyUpReporter } from '../files/copy-up-report.ts';
import { UnionFs } from '../files/union-fs.ts';
import { newId } from '../ids.ts';
import { layerFolder } from '../images/view.ts';
import { chainsOf } from '../images/store.ts';
import { attempt, SysError } from '../../../linux/kernel/index.ts';
import { mountpointOf } from '../volumes/volumes.ts';
import { errnoWords } from '../errno-words.ts';
import { Container, type ContainerMount } from './container.ts';
import { fillHostConfig, type CreateRequest, type HostConfig } from './host-config.ts';
import { registerLinks } from './links.ts';
import { ContainerLog } from './log.ts';
import { ordinaryPathError } from './ordinary-paths.ts';
import { anonymousVolume, missingSource, withDriver, type MountSpec } from './mount-specs.ts';
import { checkPlaces, mountFolder } from './mount-points.ts';
import { noticeHostConfig } from './notices.ts';
import { noticeEndpoint } from '../network/notices.ts';
import { initLayer } from './rootfs.ts';
import { requestedMounts, validateName, validateRequest } from './validate.ts';
import { resourceWarnings } from './validate-resources.ts';
import type { ServiceBinding } from '../network/contract.ts';
import { withCreateDefaults } from '../settings.ts';
import { platformWarnings } from './architecture.ts';
import { prepareSnapshot } from '../containerd/rootfs.ts';

export interface CreateOptions {
  /** The requested container name; '' for a random name. */
  readonly name: string;
  readonly platform: string;
  /** The swarm service that the container belongs to; set only for a task's container. */
  readonly service?: ServiceBinding;
  /** The first network of a swarm task's container. The network mode in `HostConfig` remains "default". */
  readonly networkMode?: string;
}

export interface Created {
  readonly container: Container;
  readonly warnings: string[];
}

export function createContainer(
  core: EngineCore,
  request: CreateRequest,
  options: CreateOptions,
): Created | ApiError {
  const given = request.HostConfig ?? undefined;
  const flaw =
    validateRequest(core, request, core.disk.images.keepsContent) ??
    (options.service || core.inRelease(FOLLOWS_CLIENT) ? undefined : checkEndpoints(request)) ??
    checkPlatform(options.platform);
  if (flaw) return flaw;
  const image = findImage(core, request.Image ?? '', options.platform);
  if (image && isApiError(image)) return image;
  const id = newId(core.ids);
  const config = mergeConfig(request, image);
  if (config.Entrypoint?.length === 1 && config.Entrypoint[0] === '') config.Entrypoint = null;
  const command = [...(config.Entrypoint ?? []), ...(config.Cmd ?? [])];
  if (command.length === 0)
    return { status: 400, message: 'No command specified', evidence: rejection('no-command') };
  const name = chooseName(core, options.name);
  if (typeof name !== 'string') return name;
  const filled = fillHostConfig(given, core.inRelease(HOST_DEFAULTS));
  if (core.kernel.cgroupVersion === 2) filled.CgroupnsMode = 'private';
  const hostConfig = withIds(core, withCreateDefaults(core.settings, filled, given));
  const references = checkReferences(core, hostConfig);
  if (references) return references;
  if (config.Hostname === '')
    config.Hostname = hostConfig.NetworkMode === 'host' ? core.name : id.slice(0, 12);
  const specs = collectMounts(core, hostConfig, config);
  if (isApiError(specs)) return specs;
  const container = buildContainer(core, { id, name, config, hostConfig, image, command, specs });
  if (isApiError(container)) return container;
  const refused =
    checkPlaces(core, container) ??
    core.networks.addContainer(networkingOf(core, container, request, options));
  if (refused) {
    for (const { anonymous, source } of container.mounts)
      if (anonymous) core.volumes.remove(source, [], true);
    return refused;
  }
  core.disk.containers.set(id, container);
  core.containerEvent(container, 'create');
  const warnings = warningsOf(core, hostConfig);
  raiseNotices(core, request, hostConfig);
  return {
    container,
    warnings: [...platformWarnings(image, options.platform), ...warnings],
  };
}

function raiseNotices(core: EngineCore, request: CreateRequest, hostConfig: HostConfig): void {
  const given = request.HostConfig;
  noticeHostConfig(core.runtime, {
    ...given,
    // A setting that Docker has discarded needs no notice.
    BlkioWeight: hostConfig.BlkioWeight,
    BlkioWeightDevice: hostConfig.BlkioWeightDevice,
    MemorySwappiness: hostConfig.MemorySwappiness,
    OomKillDisable: hostConfig.OomKillDisable,
    LogConfig: hostConfig.LogConfig,
    Ulimits: hostConfig.Ulimits,
  });
  for (const endpoint of Object.values(request.NetworkingConfig?.EndpointsConfig ?? {}))
    noticeEndpoint(core.runtime, endpoint);
  if (Object.keys(given?.StorageOpt ?? {}).length > 0)
    core.runtime.notice(
      '--storage-opt',
      english`As in Docker, the containerd image store ignores this option.`,
    );
  if (request.NetworkDisabled) core.runtime.notice('NetworkDisabled', NOTICES.option);
}

function warningsOf(core: EngineCore, host: HostConfig): string[] {
  const warnings = (host.Mounts ?? []).flatMap(({ Type }) =>
    Type === 'image' && !core.inRelease(IMAGE_MOUNTS_ARE_STABLE)
      ? ['Image mount is an experimental feature']
      : [],
  );
  warnings.push(...resourceWarnings(core.kernel, host, core.inRelease(WARNS_OF_KERNEL_MEMORY)));
  if (host.NetworkMode === 'host' && Object.keys(host.PortBindings ?? {}).length > 0)
    warnings.push('Published ports are discarded when using host network mode');
  if (core.inRelease(DEPRECATES_LINKS) && host.NetworkMode === 'bridge' && host.Links?.length)
    warnings.push(
      'Links on the default bridge network are deprecated and will be removed in a future release. Use a custom network instead.',
    );
  return warnings;
}

function checkPlatform(platform: string): ApiError | undefined {
  if (platform === '' || platform.split('/').length <= 3) return undefined;
  const message = `${JSON.stringify(platform)}: cannot parse platform specifier: invalid argument`;
  return { status: 400, message };
}

function checkEndpoints(request: CreateRequest): ApiError | undefined {
  const endpoints = request.NetworkingConfig?.EndpointsConfig ?? {};
  const names = Object.keys(endpoints);
  if (names.length > 1) {
    const list = names.sort().join(', ');
    return { status: 400, message: `Container cannot be connected to network endpoints: ${list}` };
  }
  for (const settings of Object.values(endpoints)) {
    const ipam = settings?.['IPAMConfig'] as { IPv4Address?: string } | null | undefined;
    const address = ipam?.IPv4Address ?? '';
    if (address !== '' && !/^\d{1,3}(\.\d{1,3}){3}$/.test(address))
      return { status: 400, message: `invalid IPv4 address: ${address}` };
  }
  return undefined;
}

function findImage(core: EngineCore, text: string, platform: string): Image | ApiError | undefined {
  if (text === '') return undefined;
  const image = core.disk.images.find(text);
  if (isApiError(image)) return image;
  if (core.disk.images.keepsContent)
    return core.disk.images.variantFor(image, platform && normalised(platform), text);
  const message = platformMismatch(text, image, platform);
  return message === undefined ? image : { status: 404, message };
}

/** Merges the container's config over the image's (moby `daemon/commit.go: merge`). */
function mergeConfig(request: CreateRequest, image: Image | undefined): ContainerConfig {
  const { HostConfig: _host, NetworkingConfig: _network, Healthcheck: health, ...own } = request;
  const config: ContainerConfig = { ...emptyConfig(), ...own };
  if (health) config.Healthcheck = health;
  if (config.StopSignal === '') delete config.StopSignal;
  if (config.MacAddress === '') delete config.MacAddress;
  const from = image?.config;
  if (from) mergeSettings(config, from);
  config.Labels = sortKeys(config.Labels ?? {});
  if (config.ExposedPorts) config.ExposedPorts = sortKeys(config.ExposedPorts);
  return config;
}

/** Fills unset fields of the config from `from` (moby `daemon/commit.go: merge`). */
export function mergeSettings(config: ContainerConfig, from: ContainerConfig): void {
  if (config.User === '') config.User = from.User;
  if (from.ExposedPorts) config.ExposedPorts = { ...from.ExposedPorts, ...config.ExposedPorts };
  config.Env = mergeEnvironment(config.Env, from.Env);
  config.Labels = { ...from.Labels, ...config.Labels };
  if (!config.Entrypoint || config.Entrypoint.length === 0) {
    if (!config.Cmd || config.Cmd.length === 0) config.Cmd = from.Cmd;
    if (config.Entrypoint === null) config.Entrypoint = from.Entrypoint;
  }
  const health = mergeHealth(config.Healthcheck, from.Healthcheck);
  if (health) config.Healthcheck = health;
  if (config.WorkingDir === '') config.WorkingDir = from.WorkingDir;
  if (Object.keys(config.Volumes ?? {}).length === 0) config.Volumes = from.Volumes;
  else if (from.Volumes) config.Volumes = { ...from.Volumes, ...config.Volumes };
  if (config.StopSignal === undefined && from.StopSignal !== undefined)
    config.StopSignal = from.StopSignal;
}

function mergeEnvironment(own: string[] | null, from: string[] | null): string[] | null {
  if (!own || own.length === 0) return from;
  const names = new Set(own.map((entry) => entry.split('=')[0]));
  return [...own, ...(from ?? []).filter((entry) => !names.has(entry.split('=')[0]))];
}

function mergeHealth(
  own: HealthConfig | undefined,
  from: HealthConfig | undefined,
): HealthConfig | undefined {
  if (!own) return from;
  if (!from) return own;
  const merged: HealthConfig = { ...from };
  if ((own.Test ?? []).length > 0) merged.Test = own.Test!;
  for (const key of ['Interval', 'Timeout', 'StartPeriod', 'StartInterval', 'Retries'] as const)
    if ((own[key] ?? 0) !== 0) merged[key] = own[key]!;
  return merged;
}

function sortKeys<T>(record: Record<string, T>): Record<string, T> {
  return Object.fromEntries(Object.entries(record).sort(([a], [b]) => compareText(a, b)));
}

/** Returns the name to use, or an error if it is not available. */
export function chooseName(core: EngineCore, wanted: string): string | ApiError {
  if (wanted === '') {
    for (let tries = 0; ; tries++) {
      const name = randomContainerName(core.ids, tries > 0);
      if (!core.containerNamed(name)) return name;
    }
  }
  const flaw = validateName(wanted);
  if (flaw) return flaw;
  const name = wanted.replace(/^\//, '');
  const holder = core.containerNamed(name);
  if (!holder) return name;
  const message =
    `Conflict. The container name "/${name}" is already in use by container "${holder.id}". ` +
    'You have to remove (or rename) that container to be able to reuse that name.';
  return { status: 409, message };
}

/** References to other containers' namespaces are stored by container ID. */
function withIds(core: EngineCore, host: HostConfig): HostConfig {
  const resolved = (mode: string) => {
    const found = mode.startsWith('container:') ? core.container(mode.slice(10)) : undefined;
    return found && !isApiError(found) ? `container:${found.id}` : mode;
  };
  return {
    ...host,
    NetworkMode: resolved(host.NetworkMode),
    PidMode: resolved(host.PidMode),
    IpcMode: resolved(host.IpcMode),
  };
}

/** Containers named by links and volumes-from must exist. */
function checkReferences(core: EngineCore, host: HostConfig): ApiError | undefined {
  for (const mode of [host.IpcMode, host.PidMode]) {
    const found = mode.startsWith('container:') ? core.container(mode.slice(10)) : undefined;
    if (found && isApiError(found)) return { status: 400, message: found.message };
  }
  // On a user-defined network, a link is only a DNS alias, and its target can be created later.
  const isBuiltIn = /^(default|bridge|host|none|container:.*|)$/.test(host.NetworkMode);
  for (const link of (isBuiltIn && host.Links) || []) {
    const name = link.split(':')[0]!;
    const found = core.container(name);
    if (isApiError(found))
      return { status: 400, message: `could not get container for ${name}: ${found.message}` };
  }
  for (const from of host.VolumesFrom ?? []) {
    if (from === '')
      return { status: 400, message: 'volumes-from specification cannot be an empty string' };
    const mode = from.includes(':') ? from.slice(from.indexOf(':') + 1) : '';
    if (!/^(ro|rw|z|Z|)$/.test(mode)) return { status: 400, message: `invalid mode: ${mode}` };
    const found = core.container(from.split(':')[0]!);
    if (isApiError(found)) return { status: 400, message: found.message };
    // `--volumes-from` fails if the other container has a `--mount type=tmpfs`, because real Docker looks that
    // mount up as a volume with an empty name.
    if (found.mounts.some(({ kind }) => kind === 'tmpfs'))
      return { status: 404, message: 'get: no such volume' };
  }
  return undefined;
}

function collectMounts(
  core: EngineCore,
  host: HostConfig,
  config: ContainerConfig,
): MountSpec[] | ApiError {
  const requested = requestedMounts(core, host);
  if (isApiError(requested)) return requested;
  const byTarget = new Map<string, MountSpec>();
  // The request's own mounts override those that it inherits through `--volumes-from`.
  for (const from of host.VolumesFrom ?? []) inheritMounts(core, from, byTarget);
  for (const spec of requested) byTarget.set(spec.target, spec);
  for (const target of Object.keys(config.Volumes ?? {})) {
    const spec = withDriver(anonymousVolume(target), host);
    if (!byTarget.has(spec.target) && !(spec.target in (host.Tmpfs ?? {})))
      byTarget.set(spec.target, spec);
  }
  return [...byTarget.values()];
}

function inheritMounts(core: EngineCore, text: string, into: Map<string, MountSpec>): void {
  const [name, mode] = text.split(':') as [string, string?];
  const found = core.container(name);
  if (isApiError(found)) return;
  for (const mount of found.mounts) {
    const target = mount.point.Destination;
    into.set(target, {
      ...anonymousVolume(target),
      kind: mount.kind,
      source: mount.source,
      mode: '',
      readOnly: mount.readOnly || mode === 'ro',
      propagation: mount.point.Propagation,
    });
  }
}

interface Parts {
  readonly id: string;
  readonly name: string;
  readonly config: ContainerConfig;
  readonly hostConfig: HostConfig;
  readonly image: Image | undefined;
  readonly command: readonly string[];
  readonly specs: readonly MountSpec[];
}

function buildContainer(core: EngineCore, parts: Parts): Container | ApiError {
  const mounts: ContainerMount[] = [];
  for (const spec of parts.specs) {
    const mount = makeMount(core, spec);
    if (isApiError(mount)) return mount;
    mounts.push(mount);
  }
  const fs = filesOf(core, parts.image?.layers ?? [], [initLayer(core.unixUs)]);
  fs.watcher = new CopyUpReporter(core.runtime, parts.id);
  const folders = parts.image ? chainsOf(parts.image).map(layerFolder).reverse() : [];
  const container = new Container(
    parts.id,
    parts.name,
    core.unixUs,
    parts.command[0]!,
    parts.command.slice(1),
    parts.config,
    parts.hostConfig,
    parts.image?.id ?? '',
    mounts,
    fs,
    new ContainerLog(parts.hostConfig.LogConfig.Type, core.inRelease(LOGS_BURSTS_BY_STREAM)),
    newId(core.ids),
    folders,
  );
  if (core.disk.images.keepsContent) prepareSnapshot(core, container, parts.image);
  container.cause = core.runtime.cause;
  registerLinks(core, container);
  return container;
}

function makeMount(core: EngineCore, spec: MountSpec): ContainerMount | ApiError {
  const base = { kind: spec.kind, readOnly: spec.readOnly, anonymous: false, copyUp: false };
  if (spec.kind === 'tmpfs')
    return { ...base, source: spec.tmpfsOptions, point: pointOf(spec, '', '') };
  if (spec.kind === 'bind') {
    const missing = ensureBindSource(core, spec);
    if (missing) return missing;
    return { ...base, source: spec.source, point: pointOf(spec, '', spec.source) };
  }
  if (spec.kind === 'image') return imageMount(core, spec);
  const anonymous = spec.source === '';
  const volume = core.volumes.create(spec.source, spec.driver, spec.driverOptions, spec.labels);
  if (isApiError(volume)) return volume;
  const { name } = volume;
  const point = {
    ...pointOf(spec, name, mountpointOf(core.disk.root, name)),
    Driver: volume.driver,
  };
  const { subpath } = spec;
  return { ...base, source: name, subpath, anonymous, copyUp: !spec.noCopy, point };
}

/**
 * Creates a `type=image` mount. The mount references the image's layers directly, so the container keeps the
 * files even if the image is removed.
 */
function imageMount(core: EngineCore, spec: MountSpec): ContainerMount | ApiError {
  const image = core.disk.images.find(spec.source);
  if (isApiError(image)) return image;
  const { source, subpath } = spec;
  const files = filesOf(core, image.layers);
  const folder = mountFolder(newId(core.ids), core.disk.images.keepsContent);
  const point = pointOf({ ...spec, readOnly: true }, source, folder);
  const kind = { kind: 'image', readOnly: true, anonymous: false, copyUp: false } as const;
  return { ...kind, source, subpath, files, point };
}

/** Creates a writable layer on top of an image's layers. */
function filesOf({ kernel }: EngineCore, layers: Image['layers'], own: readonly LayerNode[] = []) {
  const lower = layers.map((layer) => layer.tree).reverse();
  return new UnionFs(kernel.nextDevice(), [...own, ...lower], kernel.wallClock, kernel.disk);
}

function pointOf(spec: MountSpec, name: string, source: string): MountPoint {
  return {
    Type: spec.kind,
    ...(name === '' ? {} : { Name: name }),
    Source: source,
    Destination: spec.target,
    ...(spec.kind === 'volume' ? { Driver: 'local' } : {}),
    Mode: spec.mode,
    RW: !spec.readOnly,
    Propagation: spec.propagation,
  };
}

function ensureBindSource(core: EngineCore, spec: MountSpec): ApiError | undefined {
  const found = attempt(() => core.kernel.find(spec.source));
  if (!(found instanceof SysError)) return undefined;
  return spec.makeSource ? makeSource(core, spec.source) : missingSource(spec.source);
}

function makeSource(core: EngineCore, path: string): ApiError | undefined {
  const made = attempt(() => core.kernel.makeDirectories(path));
  if (!(made instanceof SysError)) {
    recordEvidence(core.runtime, { kind: 'source-created', path });
    if (ordinaryPathError(path))
      core.runtime.notice(
        `-v ${path}`,
        english`A real host has this path, but a node doesn't, so Docker created an empty directory.`,
      );
    return undefined;
  }
  const reason = `mkdir ${path}: ${errnoWords(made.errno)}`;
  const message = `error while creating mount source path '${path}': ${reason}`;
  return { status: 500, message };
}

/**
 * Returns the request's endpoint settings by network name. In the default network mode, the name "default" is
 * replaced with "bridge" (moby `updateContainerNetworkSettings`).
 */
function endpointsOf({ NetworkingConfig: networking }: CreateRequest, mode: string) {
  const endpoints = networking?.EndpointsConfig ?? {};
  if (mode !== 'default' || !Object.hasOwn(endpoints, mode)) return endpoints;
  const { default: settings = null, ...others } = endpoints;
  return { ...others, bridge: settings };
}

function networkingOf(
  core: EngineCore,
  container: Container,
  request: CreateRequest,
  options: CreateOptions,
) {
  const { config, hostConfig } = container;
  return {
    containerId: container.id,
    image: config.Image,
    name: container.name,
    hostname: config.Hostname,
    domainname: config.Domainname,
    networkMode: options.networkMode ?? hostConfig.NetworkMode,
    endpoints: endpointsOf(request, hostConfig.NetworkMode),
    exposedPorts: Object.keys({
      ...config.ExposedPorts,
      ...(core.inRelease(COMPLETES_PORT_BINDINGS) && hostConfig.PortBindings),
    }),
    portBindings: hostConfig.PortBindings ?? {},
    publishAllPorts: hostConfig.PublishAllPorts,
    ...(config.MacAddress === undefined ? {} : { macAddress: config.MacAddress }),
    dns: hostConfig.Dns ?? [],
    dnsSearch: hostConfig.DnsSearch ?? [],
    dnsOptions: hostConfig.DnsOptions ?? [],
    extraHosts: hostConfig.ExtraHosts ?? [],
    links: container.links.map(({ child, alias }) => `${child.id}:${alias}`),
    ...(options.service ? { service: options.service } : {}),
  };
}

/** The image as shown in lists: its name if that still refers to it, otherwise a short ID. */
export function shownImage(core: EngineCore, container: Container): string {
  const text = container.config.Image;
  const reference = parseReference(text);
  if (isReferenceError(reference)) return text;
  const { images } = core.disk;
  const found = images.keepsContent ? images.find(text) : undefined;
  const named = found && !isApiError(found) ? found.id : images.resolveName(reference);
  if (named === container.imageId || container.imageId === '') return text;
  if (reference.digest !== undefined && reference.tag !== undefined)
    return familiarString({ ...reference, digest: undefined });
  return container.imageId;
}
