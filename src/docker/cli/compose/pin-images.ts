/**
 * `config --resolve-image-digests` and `--lock-image-digests`, for a typed project and for the raw model of
 * `--no-interpolate` (docker/compose: cmd/compose/config.go).
 */
import { COMPOSE_LOADER } from '../../../api/versions/index.ts';
import { goQuote } from '../../../lib/go-compat/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { warn } from '../invocation.ts';
import { inRelease } from '../release.ts';
import { isDict, type Tree, type TreeDict } from './model/tree.ts';
import type { Project, ServiceConfig } from './project.ts';

type Pin = (image: string) => Sys<string>;

const isImageVolume = ({ type }: { readonly type?: unknown }) =>
  type === 'image' && inRelease(COMPOSE_LOADER).pinsVolumes;
const dictsIn = (list: unknown): TreeDict[] =>
  Array.isArray(list) ? (list as Tree[]).filter(isDict) : [];
const servicesIn = ({ services }: TreeDict) =>
  Object.entries(isDict(services) ? services : {}).filter((entry): entry is [string, TreeDict] =>
    isDict(entry[1]),
  );

/** Changes `service` in place. A volume whose source is one of `services` mounts that service's image. */
function* pinService(service: object, services: readonly string[], pin: Pin): Sys<void> {
  const own = service as TreeDict;
  for (const holder of [own, ...dictsIn(own['pre_start'])]) {
    const { image } = holder;
    if (typeof image === 'string' && image !== '') holder['image'] = yield* pin(image);
  }
  for (const volume of dictsIn(own['volumes']).filter(isImageVolume)) {
    const { source } = volume;
    if (typeof source === 'string' && !services.includes(source))
      volume['source'] = yield* pin(source);
  }
}

export function* pinProject(project: Project, pin: Pin): Sys<Project> {
  const names = Object.keys({ ...project.services, ...project.disabledServices });
  const services: Record<string, ServiceConfig> = {};
  for (const [name, { pre_start, volumes, ...rest }] of Object.entries(project.services)) {
    services[name] = {
      ...rest,
      ...(pre_start && { pre_start: pre_start.map((hook) => ({ ...hook })) }),
      ...(volumes && { volumes: volumes.map((volume) => ({ ...volume })) }),
    };
    yield* pinService(services[name], names, pin);
  }
  return { ...project, services };
}

export function* pinModel(tree: TreeDict, pin: Pin): Sys<void> {
  const services = servicesIn(tree);
  const names = services.map(([name]) => name);
  for (const [, service] of services) yield* pinService(service, names, pin);
}

/** Merging files appends hooks, so an override file can't pin their images. */
function* warnOfHooks(
  name: string,
  hooks: readonly { readonly image?: unknown }[] = [],
): Sys<void> {
  if (!hooks.some(({ image }) => image)) return;
  yield* warn(
    `service ${goQuote(name)}: pre_start hook images are not pinned in the override file produced by ` +
      '--lock-image-digests, use the full --resolve-image-digests output to pin them',
  );
}

export function* lockProject(project: Project): Sys<Project> {
  const services: Record<string, ServiceConfig> = {};
  for (const [name, { image, pre_start, volumes = [] }] of Object.entries(project.services)) {
    yield* warnOfHooks(name, pre_start);
    services[name] = { name, ...(image && { image }), volumes: volumes.filter(isImageVolume) };
  }
  const none = { networks: {}, volumes: {}, secrets: {}, configs: {}, models: {} };
  const { extensions: _extensions, ...rest } = project;
  return { ...rest, ...none, name: '', services };
}

export function* lockModel(tree: TreeDict): Sys<void> {
  keepOnly(tree, 'services');
  for (const [name, service] of servicesIn(tree)) {
    yield* warnOfHooks(name, dictsIn(service['pre_start']));
    const volumes = dictsIn(service['volumes']).filter(isImageVolume);
    keepOnly(service, 'image');
    if (volumes.length > 0) service['volumes'] = volumes;
  }
}

function keepOnly(dict: TreeDict, kept: string): void {
  for (const key of Object.keys(dict)) if (key !== kept) delete dict[key];
}
