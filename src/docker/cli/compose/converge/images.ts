/** Service images: pulled if missing, or built (docker/compose: pkg/compose/pull.go, build.go). */
import type { ImageSummary } from '../../../../api/index.ts';
import { parseDate, wordTable } from '../../../../lib/base/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceConfig } from '../index.ts';
import { encodeFilters, remove, get } from '../../client.ts';
import { ifPossible, CliError } from '../../errors.ts';
import { buildServices, type BuildOptions } from './build.ts';
import { imageOf } from './names.ts';
import { pullImage } from './pull-image.ts';
import type { Session } from './session.ts';
import { COMPOSE } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';
import { projectFilter } from './containers.ts';

/** Image IDs, keyed by the image name in the Compose file. */
export type ImageIds = Readonly<Record<string, string>>;

interface Inspected {
  readonly Id: string;
  readonly Manifests?: readonly {
    readonly ID: string;
    readonly Kind: string;
    readonly Available: boolean;
    readonly ImageData?: { readonly Platform: { readonly architecture: string } };
  }[];
  readonly Metadata?: { readonly LastTagTime?: string };
}

/** A local image and the time it was last tagged. */
export interface LocalImage {
  readonly id: string;
  readonly taggedUs: number;
}

export type LocalImages = Readonly<Record<string, LocalImage>>;

export function* inspectImage(name: string): Sys<Inspected | undefined> {
  try {
    const query = inRelease(COMPOSE).comparesManifests ? { manifests: 1 } : {};
    return yield* get<Inspected>(`/images/${name}/json`, { query });
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    if (error.status === 404) return undefined;
    throw new CliError(`unable to get image '${name}': ${error.message}`);
  }
}

/** The digest that tells Compose whether a container's image has changed. */
export function contentId({ Id, Manifests = [] }: Inspected): string {
  const present = Manifests.filter(({ Kind, Available }) => Kind === 'image' && Available);
  if (present.length === 1) return present[0]!.ID;
  return present.find(({ ImageData }) => ImageData?.Platform.architecture === 'amd64')?.ID ?? Id;
}

/** The images of a service's `pre_start` hooks, apart from its own. */
export const hookImages = ({ pre_start = [], image: own }: ServiceConfig): string[] =>
  pre_start.flatMap(({ image }) => (image && image !== own ? [image] : []));

/** The images that a service mounts as volumes. */
const volumeImages = ({ volumes = [] }: ServiceConfig) =>
  volumes.flatMap(({ type, source }) => (type === 'image' && source ? [source] : []));

export function* localImages(session: Session, project: Project): Sys<Record<string, LocalImage>> {
  const names = new Set(
    Object.values(project.services).flatMap((service) => [
      imageOf(service, project, session),
      ...volumeImages(service),
      ...hookImages(service),
    ]),
  );
  const found: Record<string, LocalImage> = {};
  yield* session.together([...names], function* (name) {
    const image = yield* inspectImage(name);
    if (!image) return;
    const taggedUs = parseDate(image.Metadata?.LastTagTime ?? '') * 1000 || 0;
    found[name] = { id: contentId(image), taggedUs };
  });
  return found;
}

export function* ensureImages(
  session: Session,
  project: Project,
  build: BuildOptions | undefined,
  quietPull: boolean,
): Sys<ImageIds> {
  for (const { name, image, build: recipe, provider } of Object.values(project.services))
    if (!provider && !image && !recipe)
      throw new CliError(`invalid service "${name}". Must specify either image or build`);
  const images = yield* localImages(session, project);
  yield* pullMissing(session, project, images, quietPull);
  const ids = Object.fromEntries(Object.entries(images).map(([name, { id }]) => [name, id]));
  if (build) Object.assign(ids, yield* buildServices(session, project, build, images));
  if (session.compose.comparesManifests && !session.isDryRun)
    for (const [name, { id }] of Object.entries(yield* localImages(session, project)))
      ids[name] = id;
  // Simulated hosts do not have the Docker Model plugin.
  if (Object.keys(project.models).length > 0)
    throw new CliError("'models' support requires Docker Model plugin");
  return ids;
}

const UNIT_US: Readonly<Record<string, number>> = wordTable({
  w: 604_800e6,
  d: 86_400e6,
  h: 3_600e6,
  m: 60e6,
  s: 1e6,
});

/** The pull policy's refresh interval; undefined if the image is not pulled periodically. */
function refreshUs(policy: string): number | undefined {
  if (policy === 'daily') return UNIT_US['d'];
  if (policy === 'weekly') return UNIT_US['w'];
  if (!policy.startsWith('every_')) return undefined;
  const parts = [...policy.slice('every_'.length).matchAll(/(\d+)([wdhms])/g)];
  return parts.reduce((sum, [, count, unit]) => sum + Number(count) * UNIT_US[unit!]!, 0);
}

function isPulled(service: ServiceConfig, images: LocalImages, nowUs: number): boolean {
  const { provider, image, pull_policy: policy = '' } = service;
  if (provider || !image || policy === 'never' || policy === 'build') return false;
  const local = images[image];
  if (policy === 'always' || !local) return true;
  const refresh = refreshUs(policy);
  return refresh !== undefined && nowUs > local.taggedUs + refresh;
}

function* pullMissing(
  session: Session,
  project: Project,
  images: Record<string, LocalImage>,
  quiet: boolean,
): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const wanted: ServiceConfig[] = [];
  for (const service of Object.values(project.services)) {
    if (isPulled(service, images, unixUs)) wanted.push(service);
    for (const [at, image] of volumeImages(service).entries())
      if (!images[image]) wanted.push({ name: `${service.name}:volume ${at}`, image });
    for (const image of hookImages(service))
      if (
        isPulled({ name: service.name, image }, images, unixUs) &&
        service.pull_policy !== 'never'
      )
        wanted.push({ name: service.name, image });
  }
  if (wanted.length === 0) return;
  const isBuilt = ({ image, build }: ServiceConfig) =>
    build !== undefined ||
    Object.values(project.services).some((other) => other.image === image && other.build);
  yield* session.shown(
    'up',
    session.together(wanted, function* (service) {
      try {
        const id = yield* pullImage(session, project, service, quiet);
        images[service.image!] = { id, taggedUs: unixUs };
      } catch (error) {
        if (!(error instanceof CliError) || !isBuilt(service)) throw error;
      }
    }),
  );
}

/** Removes a project's untagged images, except those that were just built. */
export function* pruneImages(project: string, built: readonly string[]): Sys<void> {
  const filters = encodeFilters([['dangling', 'true'], projectFilter(project)]);
  for (const { Id } of yield* get<ImageSummary[]>('/images/json', { query: { filters } }))
    if (!built.includes(Id)) yield* ifPossible(remove(`/images/${Id}`));
}
