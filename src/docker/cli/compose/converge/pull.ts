/** `docker compose pull` (docker/compose: pkg/compose/pull.go). */
import type { Sys } from '../../../../linux/kernel/index.ts';
import type { Project, ServiceConfig } from '../index.ts';
import { CliError } from '../../errors.ts';
import { hookImages, localImages } from './images.ts';
import { pullImage } from './pull-image.ts';
import type { Session } from './session.ts';

export interface PullOptions {
  readonly quiet: boolean;
  readonly ignoreFailures: boolean;
  readonly ignoreBuildable: boolean;
}

export function* pullServices(
  session: Session,
  project: Project,
  { quiet, ignoreFailures, ignoreBuildable }: PullOptions,
): Sys<void> {
  const images = yield* localImages(session, project);
  const pulled = new Map<string, string>();
  const mustBuild: string[] = [];
  const errors: string[] = [];
  const group = session.group();
  const services = Object.values(project.services).flatMap((service): ServiceConfig[] => [
    service,
    ...hookImages(service).map((image) => ({ name: service.name, image })),
  ]);
  const { reportsResources } = session.compose;
  for (const service of services) {
    const { name, image, build, pull_policy: policy = '' } = service;
    let why: string | undefined;
    if (!image) why = 'No image to be pulled';
    else if (policy === 'never' || policy === 'build') why = '';
    else if (['missing', 'if_not_present'].includes(policy) && images[image] && !isLatest(image))
      why = 'Image is already present locally';
    else if (build && ignoreBuildable) why = 'Image can be built';
    else if (pulled.has(image) && reportsResources) continue;
    else if (pulled.has(image)) why = `Image is already being pulled by ${pulled.get(image)!}`;
    if (why !== undefined) {
      const skipped = reportsResources
        ? { id: image ? `Image ${image}` : name, text: 'Skipped', statusText: why }
        : { id: name, text: why ? `Skipped - ${why}` : 'Skipped' };
      yield* session.event({ ...skipped, status: 'done' });
      continue;
    }
    pulled.set(image!, name);
    group.go(
      (function* () {
        try {
          yield* pullImage(session, project, service, quiet);
        } catch (error) {
          if (!(error instanceof CliError)) throw error;
          errors.push(error.message);
          if (build) mustBuild.push(name);
          else if (!ignoreFailures) throw error;
        }
      })(),
    );
  }
  try {
    yield* group.wait();
  } finally {
    if (mustBuild.length > 0)
      yield* session.say(
        'WARNING: Some service image(s) must be built from source by running:\n' +
          `    docker compose build ${mustBuild.join(' ')}`,
      );
  }
  if (!ignoreFailures && errors.length > 0) throw new CliError(errors.join('\n'));
}

/** True for the `latest` tag, whose image may have changed since the last pull. */
const isLatest = (image: string) => image.endsWith(':latest') || !/[:@][^/]*$/.test(image);
