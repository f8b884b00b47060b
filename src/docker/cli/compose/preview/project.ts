/**
 * Preview of what `up` would change, comparing a project's files with what is running. It decides as `up`
 * does, using the same digests (converge/divergence.ts), and changes nothing.
 */
import type {
  ContainerPreview,
  ProjectLocation,
  ProjectXray,
  ServicePreview,
  SettingChange,
} from '../../../../api/index.ts';
import { parseDate } from '../../../../lib/base/index.ts';
import { joinPath } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import {
  networkHash,
  readProject,
  scaleOf,
  volumeHash,
  type Project,
  type ServiceConfig,
} from '../index.ts';
import { divergence } from '../converge/divergence.ts';
import {
  isOneOff,
  numberOf,
  projectContainers,
  serviceOf,
  type Container,
} from '../converge/containers.ts';
import { contentId, inspectImage } from '../converge/images.ts';
import { LABEL } from '../converge/labels.ts';
import { imageOf } from '../converge/names.ts';
import { inspectNetwork } from '../converge/networks.ts';
import { readOrigin, settingsOf, type Settings } from '../converge/origin.ts';
import { withReferences } from '../converge/references.ts';
import { inspectVolume } from '../converge/volumes.ts';
import { CliError } from '../../errors.ts';
import { newerFiles } from './newer-files.ts';
import { SettingLines } from './setting-lines.ts';
import { differences } from './settings.ts';

/** Container data that the engine keeps but does not expose in its API. */
export interface Origin {
  readonly settings: string | undefined;
  /** The settings of the container that this one replaced. */
  readonly settingsBefore: string | undefined;
  /** ID of the simulator input, such as a typed command, that caused the container to be created. */
  readonly cause: number;
}

export type Origins = (container: string) => Origin | undefined;

/** The environment of a freshly opened shell. */
const ENVIRONMENT = { HOME: '/root' };
const UNSET = /^The "(.*)" variable is not set/;
const HYPHEN = { separator: '-' } as const;
const SHARED = ['network_mode', 'ipc', 'pid'] as const;

export function* previewProject(
  place: ProjectLocation,
  origins: Origins,
): Sys<Omit<ProjectXray, 'isWorking' | 'containers' | 'records'>> {
  const unset = new Set<string>();
  const about = { name: place.name, folder: place.folder, files: place.files };
  try {
    const all = yield* projectContainers(place.name, { all: true });
    const project = yield* load(place, all, (text) => {
      const name = UNSET.exec(text)?.[1];
      if (name !== undefined) unset.add(name);
    });
    // The containers were listed under the project name assumed before loading. If the Compose file sets a
    // different name, list them again under that name.
    const containers =
      project.name === place.name ? all : yield* projectContainers(project.name, { all: true });
    const preview = yield* new Preview(project, containers, origins, place.envFiles).run();
    const { name, composeFiles: files } = project;
    return { ...about, name, files, unset: [...unset], ...preview };
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    return { ...about, error: error.message, unset: [...unset], services: [], resources: [] };
  }
}

function* load(
  { name, folder, files, envFiles, containers }: ProjectLocation,
  present: readonly Container[],
  warn: (text: string) => void,
): Sys<Project> {
  const options = {
    ...(containers > 0 ? { name } : {}),
    files,
    envFiles,
    directory: folder,
    env: { ...ENVIRONMENT, PWD: folder },
  };
  const project = yield* readProject({ ...options, profiles: [] }, warn);
  // If a container exists for a service that belongs to a profile, assume that the user will enable that
  // profile again.
  const profiles = present.flatMap(
    (container) => project.disabledServices[serviceOf(container)]?.profiles ?? [],
  );
  if (profiles.length === 0) return project;
  return yield* readProject({ ...options, profiles: [...project.profiles, ...profiles] }, warn);
}

type Found = Pick<ProjectXray, 'services' | 'resources'>;

class Preview {
  private readonly project: Project;
  private readonly origins: Origins;
  private readonly byService = new Map<string, Container[]>();
  private readonly networks: Record<string, string> = {};
  private readonly volumes: Record<string, string> = {};
  private readonly resources: ProjectXray['resources'][number][] = [];
  /** Networks that will be recreated. Their containers are stopped first and then restarted. */
  private readonly changedNetworks = new Set<string>();
  private readonly recreated = new Set<string>();
  private readonly places: SettingLines;

  constructor(
    project: Project,
    containers: readonly Container[],
    origins: Origins,
    envFiles: readonly string[],
  ) {
    this.project = project;
    this.origins = origins;
    for (const container of containers.filter((c) => !isOneOff(c))) {
      const service = serviceOf(container);
      this.byService.set(service, [...(this.byService.get(service) ?? []), container]);
    }
    const usual = [joinPath(project.workingDir, '.env')];
    this.places = new SettingLines(envFiles.length > 0 ? envFiles : usual);
  }

  *run(): Sys<Found> {
    const { services } = this.project;
    yield* this.places.read(this.project.composeFiles);
    yield* this.findNetworks();
    yield* this.findVolumes();
    const previews: ServicePreview[] = [];
    for (const name of inOrder(services)) previews.push(yield* this.service(services[name]!));
    const gone = [...this.byService.keys()].filter((name) => !services[name]);
    return {
      services: [...this.withRestarts(previews), ...gone.map((name) => this.orphan(name))],
      resources: this.resources,
    };
  }

  private *findNetworks(): Sys<void> {
    for (const [key, network] of Object.entries(this.project.networks)) {
      const name = network.name ?? key;
      const found = yield* inspectNetwork(name);
      this.networks[key] = found?.Id ?? 'none';
      if (network.external) continue;
      const before = found?.Labels?.[LABEL.configHash] ?? '';
      if (!found) this.resources.push({ kind: 'network', name, step: 'create' });
      else if (before !== '' && before !== networkHash(network)) {
        this.resources.push({ kind: 'network', name, step: 'recreate' });
        this.changedNetworks.add(key);
      }
    }
  }

  private *findVolumes(): Sys<void> {
    for (const [key, volume] of Object.entries(this.project.volumes)) {
      const name = volume.name ?? key;
      this.volumes[key] = name;
      if (volume.external) continue;
      const found = yield* inspectVolume(name);
      const before = found?.Labels?.[LABEL.configHash];
      if (!found) this.resources.push({ kind: 'volume', name, step: 'create' });
      else if (before !== undefined && before !== volumeHash(volume))
        this.resources.push({ kind: 'volume', name, step: 'recreate' });
    }
  }

  private orphan(name: string): ServicePreview {
    const containers = this.byService.get(name)!;
    return {
      name,
      image: containers[0]!.Image,
      needs: [],
      newer: [],
      missing: 0,
      isGone: true,
      containers: containers.map(({ Id: id }) => ({ id, step: 'keep', changes: [] })),
    };
  }

  private *service(declared: ServiceConfig): Sys<ServicePreview> {
    const { name, build, depends_on: needs = {} } = declared;
    const image = imageOf(declared, this.project, HYPHEN);
    const local = yield* inspectImage(image);
    const containers = yield* this.containers(declared, local && contentId(local));
    const place = yield* this.places.find(name, []);
    const kept = containers.filter(({ step }) => step !== 'remove').length;
    return {
      name,
      image,
      containers,
      missing: Math.max(0, scaleOf(declared) - kept),
      ...(place ? { place: { file: place.file, line: place.line } } : {}),
      needs: Object.entries(needs).map(([service, { condition, required }]) => ({
        service,
        condition,
        required,
      })),
      ...(local ? {} : { fetches: build ? 'build' : 'pull' }),
      newer: yield* this.newer(declared, local?.Metadata?.LastTagTime),
    };
  }

  private *newer({ build }: ServiceConfig, taggedAt: string | undefined): Sys<readonly string[]> {
    const taggedMs = parseDate(taggedAt ?? '');
    if (!build?.context?.startsWith('/') || Number.isNaN(taggedMs)) return [];
    const { composeFiles } = this.project;
    return yield* newerFiles(build.context, taggedMs * 1000, (path) => composeFiles.includes(path));
  }

  private *containers(
    declared: ServiceConfig,
    image: string | undefined,
  ): Sys<readonly ContainerPreview[]> {
    const found = this.byService.get(declared.name) ?? [];
    if (found.length === 0) return [];
    const service = this.resolved(declared);
    const present = { image, networks: this.networks, volumes: this.volumes };
    const isShared = SHARED.some((key) => {
      const other = /^service:(.*)$/.exec(declared[key] ?? '')?.[1];
      return other !== undefined && this.recreated.has(other);
    });
    const whyOf = (c: Container) =>
      divergence(service, c, present) ?? (isShared ? 'shared' : undefined);
    const ranked = found
      .map((container) => ({ container, why: whyOf(container) }))
      .toSorted(
        (a, b) =>
          Number(a.why !== undefined) - Number(b.why !== undefined) ||
          numberOf(a.container) - numberOf(b.container),
      );
    const previews: ContainerPreview[] = [];
    for (const [at, { container, why }] of ranked.entries()) {
      const { Id: id, State } = container;
      const made = yield* this.madeOf(declared.name, id);
      const base = { id, changes: [], ...(made ? { made } : {}) };
      if (at >= scaleOf(declared)) previews.push({ ...base, step: 'remove' });
      else if (why === undefined || (why === 'network' && this.isMoved(declared)))
        previews.push({ ...base, step: this.stepOf(declared, State) });
      else {
        this.recreated.add(declared.name);
        const before = readOrigin(this.origins(id)?.settings);
        const now = { image: '', service: settingsOf(service) };
        const changes =
          why === 'settings' ? yield* this.changes(declared.name, before, now) : base.changes;
        previews.push({ ...base, step: 'recreate', why, changes });
      }
    }
    return previews;
  }

  /**
   * Replaces `service:NAME` references in the service's settings with the containers they refer to, if those
   * exist.
   */
  private resolved(declared: ServiceConfig): ServiceConfig {
    try {
      return withReferences(declared, this.byService);
    } catch (error) {
      if (error instanceof CliError) return declared;
      throw error;
    }
  }

  private isMoved({ networks = {} }: ServiceConfig): boolean {
    return Object.keys(networks).some((key) => this.changedNetworks.has(key));
  }

  private stepOf(service: ServiceConfig, state: string): ContainerPreview['step'] {
    if (state !== 'running') return 'start';
    return this.isMoved(service) ? 'restart' : 'keep';
  }

  /**
   * Returns the setting or image changes that caused Compose to create this container as a replacement for an
   * earlier one.
   */
  private *madeOf(service: string, id: string): Sys<ContainerPreview['made']> {
    const origin = this.origins(id);
    const before = readOrigin(origin?.settingsBefore);
    const now = readOrigin(origin?.settings);
    if (!origin || !before || !now) return undefined;
    const changes = yield* this.changes(service, before, now);
    const newImage = changes.length === 0 && before.image !== now.image;
    return { changes, newImage, cause: origin.cause };
  }

  private *changes(
    service: string,
    before: Settings | undefined,
    now: Settings,
  ): Sys<SettingChange[]> {
    if (!before) return [];
    const changes: SettingChange[] = [];
    for (const { path, ...texts } of differences(before.service, now.service)) {
      const found = yield* this.places.find(service, path);
      const variables = found ? yield* this.places.variablesIn(found) : [];
      const key = path.filter((part) => !part.startsWith('#')).join('.');
      changes.push({
        key,
        ...texts,
        ...(found ? { place: { file: found.file, line: found.line } } : {}),
        ...(variables.length > 0 ? { variables } : {}),
      });
    }
    return changes;
  }

  /** Marks the services that restart when a dependency is recreated. */
  private withRestarts(previews: readonly ServicePreview[]): ServicePreview[] {
    const restarts = ({ name }: ServicePreview) =>
      Object.entries(this.project.services[name]!.depends_on ?? {}).some(
        ([other, { restart }]) => restart && this.recreated.has(other),
      );
    const restarted = (container: ContainerPreview): ContainerPreview =>
      container.step === 'keep' ? { ...container, step: 'restart' } : container;
    return previews.map((preview) =>
      restarts(preview) ? { ...preview, containers: preview.containers.map(restarted) } : preview,
    );
  }
}

/** Sorts services after their dependencies. Cycles were rejected during loading. */
function inOrder(services: Project['services']): readonly string[] {
  const names = new Set<string>();
  const pending = Object.keys(services).reverse();
  while (pending.length > 0) {
    const name = pending.at(-1)!;
    const missing = Object.keys(services[name]!.depends_on ?? {}).filter(
      (other) => services[other] && !names.has(other),
    );
    if (missing.length > 0 && !names.has(name)) pending.push(...missing);
    else names.add(pending.pop()!);
  }
  return [...names];
}
