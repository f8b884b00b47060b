/** Compose files as bake files: one target per service that is built (docker/buildx `bake/compose.go`). */
import { cleanPath } from '../../../lib/go-compat/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { loadProject, sortedServices } from '../compose/index.ts';
import { CliError } from '../errors.ts';
import type { BakeConfig } from './read-hcl.ts';
import { parseEntries, readField, type FieldName, type FieldValue, type Target } from './target.ts';
import type { HclValue } from './hcl/index.ts';

type Project = ReturnType<typeof loadProject> extends Sys<infer T> ? T : never;
type Service = Project['services'][string];
type Build = NonNullable<Service['build']>;

export function* readCompose(
  files: readonly string[],
  env: Readonly<Record<string, string>>,
): Sys<BakeConfig> {
  const options = { files, name: env['COMPOSE_PROJECT_NAME'] || 'bake', envFiles: [], env };
  const steps = { normalizes: false, resolvesPaths: false, checks: false };
  const project = yield* loadProject({ ...options, profiles: ['*'], all: true }, steps);
  const targets = sortedServices(project).flatMap((service) =>
    service.build ? [targetOf(service, service.build, project)] : [],
  );
  const names = targets.map(({ name }) => name);
  if (Object.keys(project.services).length === 0) return { groups: [], targets, variables: [] };
  return { groups: [{ name: 'default', description: '', targets: names }], targets, variables: [] };
}

function targetOf(service: Service, build: Build, project: Project): Target {
  const fields = new Map<FieldName, FieldValue>();
  const set = (name: FieldName, value: FieldValue | undefined) => {
    const isEmpty =
      !value || (typeof value === 'object' && ('size' in value ? value.size : value.length) === 0);
    if (!isEmpty) fields.set(name, value);
  };
  const entries = (name: FieldName, items: readonly string[] = []) =>
    items.flatMap((item) => parseEntries(name, item));
  const map = (given: Readonly<Record<string, string | null>> = {}) =>
    new Map(
      Object.entries(given).flatMap(([key, value]) => (value === null ? [] : [[key, value]])),
    );
  const own = (name: string) => service.environment?.[name] ?? project.environment[name] ?? null;
  const args = Object.entries(build.args ?? {}).map(([key, value]) => [key, value ?? own(key)]);
  const { context = '', dockerfile } = build;
  set('context', /^\w+:\/\//.test(context) ? context : cleanPath(context));
  set('contexts', contextsOf(build.additional_contexts));
  set('dockerfile', dockerfile);
  set('dockerfile-inline', build.dockerfile_inline);
  set('args', map(Object.fromEntries(args) as Record<string, string | null>));
  set('labels', map(build.labels));
  set('tags', build.tags?.length ? build.tags : service.image ? [service.image] : []);
  set('cache-from', entries('cache-from', build.cache_from));
  set('cache-to', entries('cache-to', build.cache_to));
  set('target', build.target);
  set(
    'secret',
    (build.secrets ?? []).map(({ source = '' }) => secretOf(source, project)),
  );
  set(
    'ssh',
    (build.ssh ?? []).map(({ id, path }) => map({ id, paths: path ?? null })),
  );
  set('platforms', build.platforms);
  set('pull', build.pull);
  set('no-cache', build.no_cache);
  set('network', build.network);
  set('shm-size', build.shm_size ? String(build.shm_size) : '');
  const limits = Object.entries(build.ulimits ?? {});
  set(
    'ulimits',
    limits.map(([name, { single, soft = single ?? 0, hard = soft }]) => `${name}=${soft}:${hard}`),
  );
  const hosts = Object.entries(build.extra_hosts ?? {}).map(([host, all]) => [host, all.join(',')]);
  set('extra-hosts', new Map(hosts as [string, string][]));
  const target = { name: service.name.replaceAll('.', '_'), inherits: [], fields };
  return extended(target, build.extensions?.['x-bake']);
}

function contextsOf(contexts: Readonly<Record<string, string>> = {}): Map<string, string> {
  const place = (value: string) =>
    /^\w[\w-]*:/.test(value)
      ? value.replace(
          /^(service|target):(.*)$/,
          (_all, _kind, name: string) => `target:${name.replaceAll('.', '_')}`,
        )
      : cleanPath(value);
  return new Map(Object.entries(contexts).map(([name, value]) => [name, place(value)]));
}

function secretOf(source: string, { secrets }: Project): ReadonlyMap<string, string> {
  const { file, environment, external, name = source } = secrets[source] ?? {};
  if (external) throw new CliError(`unsupported external secret ${name}`);
  const entry = new Map([['id', source]]);
  if (file) entry.set('src', file);
  if (environment) entry.set('env', environment);
  return entry;
}

/**
 * Applies `x-bake`, which holds the settings Compose has no keys for. Lists are appended to existing values.
 */
function extended(target: Target, extension: unknown): Target {
  if (typeof extension !== 'object' || extension === null) return target;
  const fields = new Map(target.fields);
  for (const [key, value] of Object.entries(extension) as [FieldName, HclValue][]) {
    const isWords = typeof value === 'string' && !['pull', 'no-cache', 'contexts'].includes(key);
    const given = isWords ? value.split(/\s+/) : value;
    const read = readField(key, key === 'contexts' ? new Map(Object.entries(given ?? {})) : given);
    if ('expected' in read || read.value === undefined) continue;
    const before = fields.get(key);
    const isList = Array.isArray(before) && Array.isArray(read.value);
    fields.set(key, isList ? ([...before, ...read.value] as FieldValue) : read.value);
  }
  return { ...target, fields };
}
