/** Container responses for `GET /containers/json` and `/containers/X/json`. */
import {
  HAS_DNS_NAMES,
  HIDDEN_LIMITS,
  releaseOf,
  LAYER_OWNER,
  LIST_FILTER_ERRORS,
  LISTS_QUOTES_UNESCAPED,
} from '../../../api/versions/index.ts';
import {
  filterExact,
  filterLabels,
  filterPattern,
  filterPrefix,
  filterValues,
  hasFilter,
  isApiError,
  type ApiError,
  type ContainerSummary,
  type EndpointSettings,
  type Filters,
  type MountPoint,
} from '../../../api/index.ts';
import { formatTime, humanDuration } from '../../../lib/go-compat/index.ts';
import { containerFolder, type EngineCore } from '../core.ts';
import { orderedConfig, orderedHostConfig, withMovedFields } from '../go-order.ts';
import { platformManifest } from '../images/descriptors.ts'; // deferred
import { SNAPSHOT_DRIVER, graphDriver } from '../images/view.ts';
import { isPredefined, withOwnNames } from '../network/endpoint-rules.ts';
import type { Container } from './container.ts';
import { namesOf } from './links.ts';
import { shownImage } from './create.ts'; // deferred
import { appArmorProfile } from './host-config.ts';
import { withStartDefaults } from '../settings.ts';
import { inRoot } from '../disk-folders.ts';
import { mountpointOf } from '../volumes/volumes.ts';

/** Returns a status such as "Up 5 minutes (healthy)", like moby's `State.String`. */
export function statusText(core: EngineCore, container: Container): string {
  const ago = (at: number | undefined) => humanDuration((core.unixUs - (at ?? 0)) / 1_000_000);
  if (container.restarting) {
    return `Restarting (${container.exitCode}) ${ago(container.finishedAt)} ago`;
  }
  if (container.isRunning) {
    const up = `Up ${ago(container.startedAt)}`;
    if (container.paused) return `${up} (Paused)`;
    if (!container.health) return up;
    const { Status: health } = container.health;
    return `${up} (${health === 'starting' ? 'health: starting' : health})`;
  }
  if (container.removing) return 'Removal In Progress';
  if (container.startedAt === undefined) return 'Created';
  return `Exited (${container.exitCode}) ${ago(container.finishedAt)} ago`;
}

/** The command as lists show it. Arguments that contain spaces or quotes are quoted. */
function commandText(core: EngineCore, container: Container): string {
  const args = container.args.map((arg) => {
    if (core.inRelease(LISTS_QUOTES_UNESCAPED)) return arg.includes(' ') ? `'${arg}'` : arg;
    return /[ '"]/.test(arg) ? quoteArgument(arg) : arg;
  });
  return [container.path, ...args].join(' ');
}

function quoteArgument(text: string): string {
  return `'${text.replace(/'/g, "'\"'\"'")}'`;
}

export function mountPoints(container: Container): MountPoint[] {
  return container.mounts.map((mount) => mount.point);
}

export function summarise(core: EngineCore, container: Container, size: boolean): ContainerSummary {
  const { id, hostConfig, config } = container;
  const settings = core.networks.networkSettings(id);
  const upper = size ? writtenBytes(core, container) : 0;
  return {
    Id: id,
    Names: namesOf(core, container),
    Image: shownImage(core, container),
    ImageID: container.imageId,
    Command: commandText(core, container),
    Created: Math.floor(container.createdAt / 1_000_000),
    Ports: container.isRunning ? core.networks.portSummary(id) : [],
    ...(upper > 0 ? { SizeRw: upper } : {}),
    ...(size ? { SizeRootFs: rootBytes(core, container) + upper } : {}),
    Labels: config.Labels ?? {},
    State: container.stateText,
    Status: statusText(core, container),
    HostConfig: { NetworkMode: hostConfig.NetworkMode },
    NetworkSettings: { Networks: shortly(settings.Networks) },
    Mounts: mountPoints(container),
    ...platformManifest(core.disk.images, core.disk.imageOf(container)),
  };
}

/**
 * The container list omits the settings that were requested for each network endpoint, except for the
 * requested address.
 */
function shortly(networks: Readonly<Record<string, EndpointSettings>>) {
  const entries = Object.entries(networks);
  const none = { Links: null, Aliases: null, DriverOpts: null };
  return Object.fromEntries(
    entries.map(([name, endpoint]) => {
      const { LinkLocalIPs: _local, ...ipam } = endpoint.IPAMConfig ?? {};
      const names = 'DNSNames' in endpoint ? { DNSNames: null } : {};
      return [name, { ...endpoint, ...none, ...names, IPAMConfig: endpoint.IPAMConfig && ipam }];
    }),
  );
}

/** The writable layer's size. A containerd snapshot is measured as `du` does, including its own directory. */
export function writtenBytes({ disk }: EngineCore, { fs }: Container): number {
  return disk.usesSnapshots ? fs.upperBlocks() : fs.upperBytes();
}

function rootBytes(core: EngineCore, container: Container): number {
  const image = core.disk.imageOf(container);
  return image ? core.disk.images.unpackedBytes(image) : 0;
}

export const LIST_FILTERS = [
  'ancestor',
  'before',
  'exited',
  'id',
  'isolation',
  'label',
  'name',
  'status',
  'health',
  'since',
  'volume',
  'network',
  'is-task',
  'publish',
  'expose',
];
const STATES = ['created', 'running', 'paused', 'restarting', 'removing', 'exited', 'dead'];
const HEALTHS = ['none', 'starting', 'healthy', 'unhealthy'];

export interface ListOptions {
  readonly all: boolean;
  readonly size: boolean;
  readonly limit: number;
}

/** Lists containers, newest first (moby `daemon/list.go`). */
export function listContainers(
  core: EngineCore,
  filters: Filters,
  options: ListOptions,
): ContainerSummary[] | ApiError {
  const problem = checkFilters(core, filters);
  if (problem) return problem;
  const bounds = findBounds(core, filters);
  if (isApiError(bounds)) return bounds;
  const everything = options.all || options.limit > 0 || hasFilter(filters, 'status');
  const out: ContainerSummary[] = [];
  const newest = [...core.disk.containers.values()].reverse();
  newest.sort((a, b) => b.createdAt - a.createdAt);
  for (const container of newest) {
    if (options.limit > 0 && out.length >= options.limit) break;
    const anyState = everything || hasFilter(filters, 'exited') || bounds.before || bounds.since;
    if (!anyState && !container.isRunning && !container.restarting) continue;
    if (bounds.before && container.createdAt >= bounds.before.createdAt) continue;
    if (bounds.since && container.createdAt <= bounds.since.createdAt) continue;
    if (matches(core, container, filters)) out.push(summarise(core, container, options.size));
  }
  return out;
}

function checkFilters(core: EngineCore, filters: Filters): ApiError | undefined {
  const words = core.inRelease(LIST_FILTER_ERRORS);
  for (const value of filterValues(filters, 'exited'))
    if (!/^-?\d+$/.test(value)) return words.exited(value);
  for (const value of filterValues(filters, 'status'))
    if (!STATES.includes(value)) return { status: 400, message: words.status(value, STATES) };
  for (const value of filterValues(filters, 'health'))
    if (!HEALTHS.includes(value)) return { status: 400, message: words.health(value, HEALTHS) };
  const task = filterValues(filters, 'is-task');
  if (task.some((value) => !['1', 'true', '0', 'false'].includes(value)))
    return { status: 400, message: `Invalid filter 'is-task=[${task.join(' ')}]'` };
  for (const name of ['publish', 'expose'])
    for (const value of filterValues(filters, name)) {
      const isRange = /^\d+(-\d+)?(\/\w+)?$/.test(value);
      const large = value.split(/[-/]/).find((port) => Number(port) > 65_535);
      if (isRange && large === undefined) continue;
      const reason = isRange
        ? `strconv.ParseUint: parsing "${large}": value out of range`
        : `strconv.ParseUint: parsing "${value}": invalid syntax`;
      const message = `error while looking up for ${name} ${value}: ${reason}`;
      return { status: 500, message };
    }
  return undefined;
}

function findBounds(
  core: EngineCore,
  filters: Filters,
): { before: Container | undefined; since: Container | undefined } | ApiError {
  const find = (name: string): Container | undefined | ApiError => {
    const value = filterValues(filters, name)[0];
    if (value === undefined) return undefined;
    const found = core.container(value);
    return isApiError(found) ? core.inRelease(LIST_FILTER_ERRORS).bound(value) : found;
  };
  const before = find('before');
  if (before && isApiError(before)) return before;
  const since = find('since');
  if (since && isApiError(since)) return since;
  return { before, since };
}

function matches(core: EngineCore, container: Container, filters: Filters): boolean {
  const { config } = container;
  const isTask = config.Labels?.['com.docker.swarm.task.id'] !== undefined;
  const wantsTask = filterValues(filters, 'is-task')[0];
  const settled = !container.isRunning && container.startedAt !== undefined;
  return (
    filterPrefix(filters, 'id', container.id) &&
    (filterPattern(filters, 'name', container.name) ||
      filterPattern(filters, 'name', `/${container.name}`)) &&
    (!hasFilter(filters, 'label') || filterLabels(filters, 'label', config.Labels)) &&
    filterExact(filters, 'status', container.stateText) &&
    filterExact(filters, 'health', container.health?.Status ?? 'none') &&
    (!hasFilter(filters, 'exited') ||
      (settled && filterExact(filters, 'exited', String(container.exitCode)))) &&
    (wantsTask === undefined || isTask === ['1', 'true'].includes(wantsTask)) &&
    matchesAncestor(core, container, filters) &&
    matchesVolume(container, filters) &&
    matchesNetwork(core, container, filters) &&
    matchesPort(core, container, filters)
  );
}

function matchesAncestor(core: EngineCore, container: Container, filters: Filters): boolean {
  if (!hasFilter(filters, 'ancestor')) return true;
  return filterValues(filters, 'ancestor').some((value) => {
    const image = core.disk.images.find(value);
    if (isApiError(image)) return false;
    const own = core.disk.imageOf(container);
    const top = image.layers.map((layer) => layer.diffId).join();
    const mine = own?.layers.map((layer) => layer.diffId).join() ?? '';
    return image.id === container.imageId || (image.parent === '' && mine.startsWith(`${top},`));
  });
}

function matchesVolume(container: Container, filters: Filters): boolean {
  const values = filterValues(filters, 'volume');
  return (
    values.length === 0 ||
    container.mounts.some(({ point }) =>
      [point.Name ?? '', point.Source, point.Destination].some((text) => values.includes(text)),
    )
  );
}

function matchesNetwork(core: EngineCore, container: Container, filters: Filters): boolean {
  const values = filterValues(filters, 'network');
  if (values.length === 0) return true;
  const { Networks: networks } = core.networks.networkSettings(container.id);
  return Object.entries(networks).some(([name, settings]) =>
    values.some((value) => value === name || value === settings.NetworkID),
  );
}

function matchesPort(core: EngineCore, container: Container, filters: Filters): boolean {
  const ports = () => core.networks.portSummary(container.id);
  const inRange = (value: string, port: number, type: string) => {
    const [range = '', protocol = 'tcp'] = value.split('/');
    const [low = '', high = low] = range.split('-');
    return protocol === type && port >= Number(low) && port <= Number(high);
  };
  const publish = filterValues(filters, 'publish');
  if (publish.length > 0) {
    const published = ports().filter((port) => port.PublicPort !== undefined);
    const hit = publish.some((value) =>
      published.some((port) => inRange(value, port.PublicPort!, port.Type)),
    );
    if (!hit) return false;
  }
  const expose = filterValues(filters, 'expose');
  if (expose.length === 0) return true;
  const exposed = Object.keys(container.config.ExposedPorts ?? {}).map((key) => key.split('/'));
  return expose.some((value) =>
    exposed.some(([port = '', type = 'tcp']) => inRange(value, Number(port), type)),
  );
}

export function inspectContainer(
  core: EngineCore,
  container: Container,
  size: boolean,
  hasLegacyAliases: boolean,
): Record<string, unknown> {
  const { id } = container;
  const folder = containerFolder(core.disk.root, container.filesOf);
  const own = (name: string) => (container.hasBeenStarted ? `${folder}/${name}` : '');
  const logged = container.hasRunLog && container.hostConfig.LogConfig.Type === 'json-file';
  const top = `${core.disk.root}/overlay2/${container.layerId}`;
  const upper = size ? writtenBytes(core, container) : 0;
  return {
    Id: id,
    Created: formatTime(container.createdAt),
    Path: container.path,
    Args: container.args,
    State: stateOf(container),
    Image: container.imageId,
    ResolvConfPath: own('resolv.conf'),
    HostnamePath: container.hasHostname ? own('hostname') : '',
    HostsPath: own('hosts'),
    LogPath: logged ? `${containerFolder(core.disk.root, id)}/${id}-json.log` : '',
    Name: `/${container.name}`,
    RestartCount: container.restartCount,
    Driver: core.disk.usesSnapshots ? 'overlayfs' : 'overlay2',
    Platform: 'linux',
    MountLabel: '',
    ProcessLabel: '',
    // Starting the container clears its AppArmor profile, because the host has no AppArmor.
    AppArmorProfile: container.hasBeenStarted ? '' : appArmorProfile(container.hostConfig),
    ExecIDs: execIds(container),
    HostConfig: shownHostConfig(core, container),
    GraphDriver: core.disk.usesSnapshots
      ? SNAPSHOT_DRIVER
      : graphDriver(
          [`${top}-init`, ...container.lowerFolders.map((path) => inRoot(core.disk.root, path))],
          top,
          core.inRelease(LAYER_OWNER)(id),
        ),
    ...(size ? { SizeRw: upper, SizeRootFs: rootBytes(core, container) + upper } : {}),
    Mounts: mountPoints(container).map((point) =>
      point.Driver === 'local'
        ? { ...point, Source: mountpointOf(core.disk.root, point.Name ?? '') }
        : point,
    ),
    Config: orderedConfig(container.config),
    NetworkSettings: shownNetworkSettings(core, container, hasLegacyAliases),
    ...platformManifest(core.disk.images, core.disk.imageOf(container)),
  };
}

/**
 * `HostConfig` as `docker inspect` shows it, where each link is written as `/child:/container/alias` (moby
 * `daemon/inspect.go: getInspectData`).
 */
function shownHostConfig(core: EngineCore, container: Container): Record<string, unknown> {
  const links = container.links.map(
    ({ child, alias }) => `/${child.name}:/${container.name}/${alias}`,
  );
  const { Ulimits } = withStartDefaults(core.settings, container.hostConfig);
  const all = { ...container.hostConfig, Ulimits, Links: links.length > 0 ? links : null };
  const shown = orderedHostConfig(all);
  for (const name of core.inRelease(HIDDEN_LIMITS)) delete shown[name];
  return withMovedFields(releaseOf(core.engineVersion), shown);
}

/** Clients before API 1.45 expect the short ID and the hostname in `Aliases`. */
function shownNetworkSettings(
  core: EngineCore,
  { id, config }: Container,
  hasLegacyAliases: boolean,
) {
  const settings = core.networks.networkSettings(id);
  if (!hasLegacyAliases || !core.inRelease(HAS_DNS_NAMES)) return settings;
  const own = { containerId: id, hostname: config.Hostname };
  const networks = Object.entries(settings.Networks).map(
    ([name, endpoint]) =>
      [
        name,
        isPredefined(name)
          ? endpoint
          : { ...endpoint, Aliases: withOwnNames(endpoint.Aliases, own) },
      ] as const,
  );
  return { ...settings, Networks: Object.fromEntries(networks) };
}

function execIds(container: Container): string[] | null {
  if (!container.isRunning) return null;
  const ids = [...container.execs.values()]
    .filter((exec) => exec.running || !exec.begun)
    .map((exec) => exec.id);
  return ids.length > 0 ? ids : null;
}

export function stateOf(container: Container): Record<string, unknown> {
  const running = container.isRunning || container.restarting;
  return {
    Status: container.stateText,
    Running: running,
    Paused: container.paused,
    Restarting: container.restarting,
    OOMKilled: container.oomKilled,
    Dead: false,
    Pid: container.running?.pid ?? 0,
    ExitCode: container.exitCode,
    Error: container.error,
    StartedAt: formatTime(container.startedAt),
    FinishedAt: formatTime(container.finishedAt),
    ...(container.health ? { Health: container.health } : {}),
  };
}
