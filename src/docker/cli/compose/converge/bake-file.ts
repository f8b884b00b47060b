/** The bake file that Compose passes to `buildx bake` (docker/compose: pkg/compose/build_bake.go). */
import { compareText, joinPath } from '../../../../lib/go-compat/index.ts';
import type { BuildConfig, Project, ServiceConfig } from '../index.ts';
import type { BuildOptions } from './build.ts';
import { LABEL } from './labels.ts';
import { imageOf } from './names.ts';
import type { Session } from './session.ts';

export interface BakeTarget {
  readonly name: string;
  readonly service: ServiceConfig & { readonly build: BuildConfig };
  readonly image: string;
  readonly args: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  readonly tags: readonly string[];
  readonly dockerfile: string;
  readonly pull: boolean;
  readonly noCache: boolean;
  readonly push: boolean;
  readonly provenance: string;
  readonly secrets: readonly string[];
  readonly ssh: readonly string[];
  readonly ulimits: readonly string[];
  readonly extraHosts: Readonly<Record<string, string>>;
}

export function bakeTargets(
  session: Session,
  project: Project,
  options: BuildOptions,
): Map<string, BakeTarget> {
  const targets = new Map<string, BakeTarget>();
  for (const service of Object.values(project.services)) {
    const { build, name } = service;
    if (!build) continue;
    const image = imageOf(service, project, session);
    const { context = '.', dockerfile = '' } = build;
    const labels = {
      ...build.labels,
      [LABEL.project]: project.name,
      [LABEL.service]: name,
      [LABEL.version]: session.compose.version,
    };
    targets.set(name, {
      name: name.replaceAll('.', '_'),
      service: { ...service, build },
      image,
      args: argumentsOf(project, build, options),
      labels,
      tags: [...(build.tags ?? []), image],
      dockerfile:
        dockerfile === '' || dockerfile.startsWith('/')
          ? dockerfile
          : joinPath(context, dockerfile),
      pull: (build.pull ?? false) || options.pull,
      noCache: (build.no_cache ?? false) || options.noCache,
      push: options.push && Boolean(service.image),
      provenance: options.provenance || (build.provenance ?? ''),
      secrets: secretsOf(project, build),
      ssh: [
        ...(build.ssh ?? []).map(({ id, path = '' }) => `${id}=${path}`),
        ...(options.ssh ? [`${options.ssh}=`] : []),
      ],
      ulimits: Object.entries(build.ulimits ?? {}).map(([limit, { single, soft, hard }]) =>
        single ? `${limit}=${single}` : `${limit}=${soft}:${hard}`,
      ),
      extraHosts: Object.fromEntries(
        Object.entries(build.extra_hosts ?? {}).map(([host, all]) => [host, all.join(',')]),
      ),
    });
  }
  return targets;
}

function secretsOf({ secrets: known }: Project, { secrets = [] }: BuildConfig): string[] {
  return secrets.flatMap(({ source = '', target }) => {
    const { file, environment } = known[source] ?? {};
    const id = target || source;
    if (environment) return [`id=${id},type=env,env=${environment}`];
    return file ? [`id=${id},type=file,src=${file}`] : [];
  });
}

/** Build arguments. Those without a value take it from the project's environment. */
function argumentsOf({ environment }: Project, build: BuildConfig, options: BuildOptions) {
  const args: Record<string, string> = {};
  for (const [name, value] of Object.entries({ ...build.args, ...options.args })) {
    const known = value ?? environment[name];
    if (known !== undefined) args[name] = known;
  }
  return args;
}

/** The bake file, as `--print` shows it and `bake` reads it from stdin. */
export function bakeFile(
  targets: ReadonlyMap<string, BakeTarget>,
  built: readonly string[],
): string {
  const target = Object.fromEntries(
    [...targets.values()].map((one) => [one.name, targetJson(one, targets)]),
  );
  const group = { default: { targets: built.map((service) => targets.get(service)!.name) } };
  return JSON.stringify({ group, target: sorted(target) }, undefined, 2);
}

const sorted = <T>(record: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(Object.entries(record).sort(([a], [b]) => compareText(a, b)));

function targetJson(target: BakeTarget, targets: ReadonlyMap<string, BakeTarget>) {
  const { service, args, labels, tags, dockerfile, pull, noCache } = target;
  const { build } = service;
  const contexts = Object.entries(build.additional_contexts ?? {}).map(([name, path]) => {
    const other = /^service:(.*)$/.exec(path)?.[1];
    return [name, other === undefined ? path : `target:${targets.get(other)?.name ?? ''}`];
  });
  const fields = {
    context: build.context,
    contexts: sorted(Object.fromEntries(contexts) as Record<string, string>),
    dockerfile,
    'dockerfile-inline': build.dockerfile_inline?.replaceAll('${', '$${'),
    args: sorted(
      Object.fromEntries(
        Object.entries(args).map(([key, value]) => [key, value.replaceAll('${', '$${')]),
      ),
    ),
    labels: sorted(labels),
    tags,
    'cache-from': build.cache_from,
    'cache-to': build.cache_to,
    target: build.target,
    secret: target.secrets,
    ssh: target.ssh,
    platforms: build.platforms,
    pull,
    'no-cache': noCache,
    network: build.network,
    'no-cache-filter': build.no_cache_filter,
    'shm-size': build.shm_size ? String(build.shm_size) : '',
    ulimits: target.ulimits,
    entitlements: build.entitlements,
    'extra-hosts': sorted(target.extraHosts),
    output: [outputOf(target)],
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value)));
}

/** The output (exporter) setting for the built image. */
export function outputOf({ service, push }: BakeTarget): string {
  if ((service.build.platforms ?? []).length > 1) return `type=image,push=${push}`;
  return push ? 'type=registry' : 'type=docker';
}

const isEmpty = (value: unknown) =>
  !value || (typeof value === 'object' && Object.keys(value).length === 0);
