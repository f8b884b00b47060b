/** `docker compose down` (docker/compose: pkg/compose/down.go, image_pruner.go). */
import type { ImageSummary } from '../../../../api/index.ts';
import { goQuote } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project } from '../index.ts';
import { encodeFilters, get } from '../../client.ts';
import { inform, warn } from '../../invocation.ts';
import { done, working } from '../../progress/index.ts';
import { isOf, projectContainers, projectFilter } from './containers.ts';
import { isOrphan } from './replicas.ts';
import { inspectImage, pruneImages } from './images.ts';
import { LABEL } from './labels.ts';
import { imageOf } from './names.ts';
import { removeNetwork } from './networks.ts';
import { inReverseOrder, serviceNamed } from './order.ts';
import { runProvider } from './provider.ts';
import { resourcesOfProject } from './resources-of-project.ts';
import type { Session } from './session.ts';
import { stopAndRemove } from './stop.ts';
import { removed, removeVolume } from './volumes.ts';
import { removeHookContainers } from './pre-start.ts';

export interface DownOptions {
  readonly removeOrphans: boolean;
  readonly volumes: boolean;
  /** The value of `--rmi`: '' keeps all images, and `local` removes those without a custom name. */
  readonly images: string;
  readonly services: readonly string[];
  readonly timeout?: number | undefined;
}

export function* takeDown(
  session: Session,
  name: string,
  declared: Project | undefined,
  options: DownOptions,
): Sys<void> {
  const { removeOrphans, volumes, images, services: asked, timeout } = options;
  const oneOff = removeOrphans ? 'include' : 'exclude';
  const containers = yield* projectContainers(name, { all: true, oneOff });
  const project = declared ?? (yield* resourcesOfProject(name));
  if (declared) for (const service of asked) serviceNamed(project, service);
  const services = asked.filter((service) => project.services[service]);
  if (asked.length > 0 && services.length === 0) {
    const names = `[${asked.join(' ')}]`;
    return yield* inform(`Any of the services ${names} not running in project ${goQuote(name)}`);
  }
  yield* inReverseOrder(
    session,
    project,
    function* (service) {
      const known = project.services[service];
      if (known?.provider) {
        yield* runProvider(session, project, known, 'down');
        return;
      }
      yield* session.together(
        containers.filter(isOf([service])),
        (container) => stopAndRemove(session, container, known, timeout, volumes),
        false,
      );
    },
    services,
  );
  if (removeOrphans)
    yield* session.together(
      containers.filter(isOrphan(project)),
      (container) => stopAndRemove(session, container, undefined, timeout, false),
      false,
    );
  for (const service of Object.values(project.services))
    if (service.pre_start && (services.length === 0 || services.includes(service.name)))
      yield* removeHookContainers(name, service.name);
  const work: Sys<void>[] = [];
  for (const [key, network] of Object.entries(project.networks))
    if (!network.external) work.push(removeNetwork(session, name, key, network.name ?? key));
  if (images !== '')
    for (const image of yield* imagesToRemove(session, project, images, removeOrphans))
      work.push(removeImage(session, image));
  if (images !== '' && session.compose.prunesDangling) work.push(removeDangling(session, name));
  if (volumes)
    for (const [key, volume] of Object.entries(project.volumes))
      if (!volume.external) work.push(removeVolume(session, volume.name ?? key));
  if (containers.length === 0 && work.length === 0)
    yield* warn(`Warning: No resource found to remove for project "${name}".`);
  yield* session.together(work, (one) => one, false);
}

function* removeImage(session: Session, image: string): Sys<void> {
  const line = `Image ${image}`;
  yield* session.event(working(line, 'Removing'));
  yield* session.event(yield* removed(line, `/images/${image}`));
}

function* removeDangling(session: Session, project: string): Sys<void> {
  yield* session.event(working('Dangling images', 'Removing'));
  yield* pruneImages(project, []);
  yield* session.event(done('Dangling images', 'Removed'));
}

/** The image name with its tag, as shown in progress events. */
const tagged = (image: string) => (/:[^/]*$/.test(image) ? image : `${image}:latest`);

function* imagesToRemove(
  session: Session,
  project: Project,
  mode: string,
  removeOrphans: boolean,
): Sys<string[]> {
  const services = Object.values(project.services);
  const found = new Set<string>();
  const local = yield* get<ImageSummary[]>('/images/json', {
    query: { filters: encodeFilters([projectFilter(project.name), ['dangling', 'false']]) },
  });
  for (const { RepoTags, Labels } of local) {
    const service = services.find(({ name }) => name === Labels?.[LABEL.service]);
    if (!service && !removeOrphans) continue;
    const [name] = RepoTags ?? [];
    if (name !== undefined) found.add(name);
  }
  for (const service of services) {
    if (mode === 'local' && service.image) continue;
    const image = tagged(imageOf(service, project, session));
    if (yield* inspectImage(image)) found.add(image);
  }
  return [...found].sort();
}
