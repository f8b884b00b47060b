/**
 * Conversion of one Compose bake target to the build spec that buildx runs (docker/compose:
 * pkg/compose/build_bake.go).
 */
import { joinPath } from '../../../../lib/go-compat/index.ts';
import { NO_SPEC, parseOutput, type BuildSpec } from '../../buildx/index.ts';
import type { Project } from '../index.ts';
import { outputOf, type BakeTarget } from './bake-file.ts';
import { imageOf } from './names.ts';
import type { Session } from './session.ts';

const SERVICE = 'service:';

/** The services whose images this target's build uses. */
export const buildsBefore = ({ service }: BakeTarget): string[] =>
  Object.values(service.build.additional_contexts ?? {}).flatMap((place) =>
    place.startsWith(SERVICE) ? [place.slice(SERVICE.length)] : [],
  );

export function specOfTarget(session: Session, project: Project, target: BakeTarget): BuildSpec {
  const { build } = target.service;
  const { context = '.', platforms = [] } = build;
  // A `service:NAME` build context refers to that service's image. It has already been built, so replace the
  // context with a `docker-image://` reference to it.
  const place = (path: string) =>
    path.startsWith(SERVICE)
      ? `docker-image://${imageOf(project.services[path.slice(SERVICE.length)]!, project, session)}`
      : path;
  return {
    ...NO_SPEC,
    context,
    platforms,
    args: new Map(Object.entries(target.args)),
    dockerfile: target.dockerfile || joinPath(context, 'Dockerfile'),
    inline: build.dockerfile_inline || undefined,
    contexts: new Map(
      Object.entries(build.additional_contexts ?? {}).map(([name, path]) => [name, place(path)]),
    ),
    labels: new Map(Object.entries(target.labels)),
    tags: target.tags,
    target: build.target ?? '',
    outputs: [parseOutput(outputOf(target))],
    cacheFrom: build.cache_from ?? [],
    cacheTo: build.cache_to ?? [],
    secrets: target.secrets,
    ssh: target.ssh.map((text) => text.replace(/=$/, '')),
    noCache: target.noCache,
    attests: target.provenance === 'false' ? ['type=provenance,disabled=true'] : [],
    uncached: build.no_cache_filter ?? [],
    pull: target.pull,
    network: build.network ?? '',
    extraHosts: Object.entries(target.extraHosts).map((pair) => pair.join('=')),
    ulimits: target.ulimits.join(','),
    shmSize: Number(build.shm_size ?? 0),
  };
}
