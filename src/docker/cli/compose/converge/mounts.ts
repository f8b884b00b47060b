/** Mounts of a service's container (docker/compose: pkg/compose/create.go, buildContainerVolumes). */
import { NOTICES } from '../../../../api/index.ts';
import { sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { FileObjectConfig, Project, ServiceConfig, ServiceVolumeConfig } from '../index.ts';
import { get } from '../../client.ts';
import { CliError } from '../../errors.ts';
import { API_SOCKET, RECURSIVE } from '../../values/mount.ts';
import { warn } from '../../invocation.ts';
import type { Container } from './containers.ts';

export interface Mount {
  readonly Type: string;
  readonly Source?: string | undefined;
  readonly Target: string;
  readonly ReadOnly?: true | undefined;
  readonly Consistency?: string | undefined;
  readonly BindOptions?: object | undefined;
  readonly VolumeOptions?: object | undefined;
  readonly TmpfsOptions?: object | undefined;
  readonly ImageOptions?: object | undefined;
}

export function* containerMounts(
  project: Project,
  service: ServiceConfig,
  kept: readonly Mount[],
): Sys<{ readonly binds: readonly string[]; readonly mounts: readonly Mount[] }> {
  const all = new Map(kept.map((mount) => [mount.Target, mount]));
  const volumes = (service.volumes ?? []).filter(
    ({ target, source }) => source || !all.has(target),
  );
  for (const volume of volumes) {
    const mount = mountOf(project, volume);
    all.set(mount.Target, mount);
  }
  for (const mount of [
    ...(yield* fileMounts('secret', project, service)),
    ...(yield* fileMounts('config', project, service)),
  ])
    if (!all.has(mount.Target)) all.set(mount.Target, mount);
  const binds: string[] = [];
  const mounts: Mount[] = [];
  const named = new Set(Object.values(project.volumes).map(({ name }) => name));
  for (const mount of all.values()) {
    const volume = service.volumes?.find(({ target }) => target === mount.Target);
    // Prefer the legacy `Binds` syntax, because only that syntax creates a missing directory on the host.
    const isPlain =
      volume !== undefined &&
      (mount.Type === 'bind'
        ? !needsMount(volume)
        : mount.Type === 'volume' && named.has(mount.Source) && !needsVolumeMount(volume));
    if (isPlain) binds.push(bindText(mount.Source ?? '', volume));
    else mounts.push(mount);
  }
  if (service.use_api_socket) {
    mounts.push(API_SOCKET);
    yield* sys.notice('use_api_socket', NOTICES.apiSocket);
  }
  return { binds, mounts };
}

/** Anonymous volumes that the replacement container inherits. */
export function* inheritedMounts(
  image: string,
  container: Container,
  { volumes = [] }: ServiceConfig,
): Sys<Mount[]> {
  const found = container.Mounts.filter(({ Type }) => Type !== 'tmpfs');
  if (found.length === 0) return [];
  const { Config } = yield* get<{ Config: { Volumes?: Record<string, object> | null } | null }>(
    `/images/${image}/json`,
  );
  const ofImage = Config?.Volumes ?? {};
  const isAnonymous = (target: string) =>
    target in ofImage || volumes.some((volume) => volume.target === target && !volume.source);
  return found
    .filter(({ Destination }) => isAnonymous(Destination))
    .map(({ Type, Name, Source, Destination, RW }) => ({
      Type,
      Source: Type === 'volume' ? (Name ?? '') : Source,
      Target: Destination,
      ReadOnly: RW ? undefined : true,
    }));
}

function needsMount({ bind }: ServiceVolumeConfig): boolean {
  return bind !== undefined && (!bind.create_host_path || !!bind.propagation || !!bind.recursive);
}

function needsVolumeMount({ volume }: ServiceVolumeConfig): boolean {
  if (!volume) return false;
  return Object.keys(volume.labels ?? {}).length > 0 || !!volume.subpath || !!volume.nocopy;
}

function bindText(
  source: string,
  { target, read_only, bind, volume }: ServiceVolumeConfig,
): string {
  const options = [read_only ? 'ro' : 'rw'];
  if (bind?.selinux) options.push(bind.selinux);
  if (bind?.propagation) options.push(bind.propagation);
  if (volume?.nocopy) options.push('nocopy');
  return `${source}:${target}:${options.join(',')}`;
}

function mountOf(project: Project, config: ServiceVolumeConfig): Mount {
  const { type, source = '', target, read_only = false, consistency } = config;
  const { bind, volume, tmpfs, image } = config;
  return {
    Type: type,
    Source:
      (type === 'volume' ? project.volumes[source]?.name : undefined) ?? (source || undefined),
    Target: target,
    ReadOnly: read_only || undefined,
    Consistency: consistency,
    BindOptions:
      type === 'bind' && bind
        ? {
            Propagation: bind.propagation,
            CreateMountpoint: bind.create_host_path,
            ...RECURSIVE[bind.recursive ?? ''],
          }
        : undefined,
    VolumeOptions:
      type === 'volume' && volume
        ? { NoCopy: volume.nocopy, Subpath: volume.subpath, Labels: volume.labels }
        : undefined,
    TmpfsOptions:
      type === 'tmpfs' && tmpfs ? { SizeBytes: tmpfs.size, Mode: tmpfs.mode } : undefined,
    ImageOptions: type === 'image' && image ? { Subpath: image.subpath } : undefined,
  };
}

export type FileKind = 'secret' | 'config';

/** File-based secrets and configs are mounted. The others are written into the container before it starts. */
function* fileMounts(kind: FileKind, project: Project, service: ServiceConfig): Sys<Mount[]> {
  const isSecret = kind === 'secret';
  const mounts = new Map<string, Mount>();
  const root = isSecret ? '/run/secrets/' : '/';
  for (const use of (isSecret ? service.secrets : service.configs) ?? []) {
    const { source = '', target = source } = use;
    const defined = (isSecret ? project.secrets : project.configs)[source] ?? {};
    refuseForeign(kind, defined);
    if (defined.environment || defined.content) continue;
    if (use.uid || use.gid || use.mode !== undefined)
      yield* warn(
        `${isSecret ? 'secrets' : 'config'} \`uid\`, \`gid\` and \`mode\` are not supported, they will be ignored`,
      );
    const file = defined.file ?? '';
    if (isSecret && !(yield* sys.exists(file)))
      yield* warn(`secret file ${defined.name ?? ''} does not exist`);
    const path = target.startsWith('/') ? target : root + target;
    mounts.set(path, {
      Type: 'bind',
      Source: file,
      Target: path,
      ReadOnly: true,
      ...(isSecret ? { BindOptions: {} } : {}),
    });
  }
  return [...mounts.values()];
}

function refuseForeign(kind: FileKind, defined: FileObjectConfig): void {
  if (defined.external) throw new CliError(`unsupported external ${kind} ${defined.name ?? ''}`);
  for (const key of ['driver', 'template_driver'] as const)
    if (defined[key]) throw new CliError(`Docker Compose does not support ${kind}s.*.${key}`);
}
