/** The body of `POST /containers/create` for a container of a service (docker/compose: pkg/compose/create.go). */
import { compareText, goQuote } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import type { Mapping, Project, ServiceConfig } from '../index.ts';
import { CliError } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { nameOf, projectContainers, type Container } from './containers.ts';
import { endpointSettings, networksByPriority, type EndpointChoice } from './endpoints.ts';
import { serviceHash } from '../index.ts';
import { LABEL } from './labels.ts';
import { containerMounts, inheritedMounts, type Mount } from './mounts.ts';
import { apiVersion, imageOf, isAtLeast } from './names.ts';
import { orNull, resourcesOf } from './resources.ts';
import { restartPolicy } from './restart-policy.ts';
import type { Session } from './session.ts';

export interface CreateOptions {
  readonly autoRemove?: boolean;
  readonly attachStdin?: boolean;
  readonly useAliases: boolean;
  readonly labels: Mapping;
  /** ID of the container that the new one replaces. */
  readonly replaces?: string;
}

export interface CreateRequest {
  readonly body: Readonly<Record<string, unknown>>;
  /**
   * The container's networks other than the first. With older engines, each needs its own connect request after
   * the container is created.
   */
  readonly later: readonly (readonly [network: string, settings: object])[];
}

function dependenciesText({ depends_on = {} }: ServiceConfig): string {
  return Object.entries(depends_on)
    .map(([name, { condition, restart = false }]) => `${name}:${condition}:${restart}`)
    .join(',');
}

export function* createRequest(
  session: Session,
  project: Project,
  service: ServiceConfig,
  number: number,
  inherit: Container | undefined,
  options: CreateOptions,
): Sys<CreateRequest> {
  const labels: Record<string, string> = {
    ...options.labels,
    [LABEL.configHash]: serviceHash(service),
    [LABEL.dependsOn]: dependenciesText(service),
    ...(number > 0 ? { [LABEL.number]: String(number) } : {}),
  };
  const version = yield* apiVersion();
  const links = yield* linksOf(session, project, service, number);
  const choice = { session, project, service, number, links, useAliases: options.useAliases };
  const kept = inherit
    ? yield* inheritedMounts(imageOf(service, project, session), inherit, service)
    : [];
  return yield* requestWith(choice, version, kept, { ...options, labels });
}

/** The request, once nothing more has to be asked of the engine. */
export function* requestWith(
  choice: EndpointChoice,
  version: string,
  kept: readonly Mount[],
  options: CreateOptions,
): Sys<CreateRequest> {
  const { session, project, service, links } = choice;
  const { mode, endpoints, later } = networkSettings(choice, version);
  const { binds, mounts } = yield* containerMounts(project, service, kept);
  const security = yield* securityOptions(project, service);
  const ports = portsOf(service, session.compose.expandsPorts);
  const isOpen = service.stdin_open ?? false;
  const body = {
    Hostname: service.hostname ?? '',
    Domainname: service.domainname ?? '',
    User: service.user ?? '',
    AttachStdin: options.attachStdin ?? false,
    AttachStdout: true,
    AttachStderr: true,
    ExposedPorts: ports.exposed,
    Tty: service.tty ?? false,
    OpenStdin: isOpen,
    StdinOnce: (options.attachStdin ?? false) && isOpen,
    Env: environmentOf(service),
    Cmd: service.command ?? null,
    Healthcheck: healthcheckOf(service),
    Image: imageOf(service, project, session),
    Volumes: null,
    WorkingDir: service.working_dir ?? '',
    Entrypoint: service.entrypoint ?? null,
    ...(isAtLeast(version, '1.44') ? {} : { MacAddress: service.mac_address }),
    OnBuild: null,
    Labels: options.labels,
    StopSignal: service.stop_signal,
    StopTimeout:
      service.stop_grace_period === undefined
        ? undefined
        : Math.trunc(service.stop_grace_period / 1e9),
    HostConfig: {
      ...hostConfig(service, options, security),
      NetworkMode: mode,
      Links: orNull(links),
      Binds: orNull(binds),
      Mounts: orNull(mounts),
      PortBindings: ports.bindings,
    },
    ...(endpoints ? { NetworkingConfig: { EndpointsConfig: endpoints } } : {}),
  };
  return { body, later };
}

/** Normalizes capabilities as the client does (moby: client/container_create.go, normalizeCapabilities). */
function capabilities(names: readonly string[] = []): readonly string[] | null {
  const whole = names.map((name) => {
    const upper = name.toUpperCase();
    return upper === 'ALL' || upper.startsWith('CAP_') ? upper : `CAP_${upper}`;
  });
  return orNull([...new Set(whole)].sort(compareText));
}

function hostConfig(service: ServiceConfig, options: CreateOptions, security: Security) {
  return {
    ...resourcesOf(service),
    AutoRemove: options.autoRemove ?? false,
    Annotations: service.annotations,
    CapAdd: capabilities(service.cap_add),
    CapDrop: capabilities(service.cap_drop),
    Init: service.init,
    IpcMode: service.ipc ?? '',
    CgroupnsMode: service.cgroup ?? '',
    ReadonlyRootfs: service.read_only ?? false,
    RestartPolicy: restartPolicy(service),
    ShmSize: service.shm_size ?? 0,
    Sysctls: service.sysctls,
    VolumeDriver: service.volume_driver ?? '',
    VolumesFrom: service.volumes_from ?? null,
    Dns: service.dns ?? null,
    DnsSearch: service.dns_search ?? null,
    DnsOptions: service.dns_opt ?? null,
    ExtraHosts: Object.entries(service.extra_hosts ?? {}).flatMap(([host, addresses]) =>
      addresses.map((address) => `${host}:${address}`),
    ),
    SecurityOpt: orNull(security.options),
    StorageOpt: service.storage_opt,
    UsernsMode: service.userns_mode ?? '',
    UTSMode: service.uts ?? '',
    Privileged: service.privileged ?? false,
    PidMode: service.pid ?? '',
    Tmpfs: tmpfsOf(service),
    Isolation: service.isolation ?? '',
    Runtime: service.runtime,
    LogConfig: { Type: service.logging?.driver ?? '', Config: service.logging?.options ?? {} },
    GroupAdd: service.group_add ?? null,
    OomScoreAdj: service.oom_score_adj ?? 0,
    ...(security.isUnconfined ? { MaskedPaths: [], ReadonlyPaths: [] } : {}),
  };
}

export function environmentOf({ environment = {} }: Pick<ServiceConfig, 'environment'>): string[] {
  return Object.entries(environment)
    .map(([name, value]) => (value === null ? name : `${name}=${value}`))
    .sort(compareText);
}

function healthcheckOf({ healthcheck }: ServiceConfig): object | undefined {
  if (!healthcheck) return undefined;
  const { test = [], disable } = healthcheck;
  return {
    Test: disable ? ['NONE'] : test,
    Interval: healthcheck.interval,
    Timeout: healthcheck.timeout,
    StartPeriod: healthcheck.start_period,
    StartInterval: healthcheck.start_interval,
    Retries: healthcheck.retries,
  };
}

function tmpfsOf({ tmpfs = [] }: ServiceConfig): Record<string, string> {
  return Object.fromEntries(
    tmpfs.map((text) => {
      const mark = text.indexOf(':');
      return mark < 0 ? [text, ''] : [text.slice(0, mark), text.slice(mark + 1)];
    }),
  );
}

/** Expands `80-81` to `80/tcp` and `81/tcp`. An invalid range is left for the engine to refuse. */
function singlePorts(range: string): string[] {
  const [, first, last = first, protocol = 'tcp'] =
    /^(\d{1,5})(?:-(\d{1,5}))?(?:\/(\w+))?$/.exec(range) ?? [];
  const length = Number(last) - Number(first) + 1;
  if (!(length > 0)) return [range];
  return Array.from({ length }, (_, at) => `${Number(first) + at}/${protocol.toLowerCase()}`);
}

function portsOf({ ports = [], expose = [] }: ServiceConfig, expands: boolean) {
  const exposed: Record<string, object> = {};
  const bindings: Record<string, { HostIp: string; HostPort: string }[]> = {};
  for (const port of expands ? expose.flatMap(singlePorts) : expose) exposed[port] = {};
  for (const { target, protocol = 'tcp', host_ip = '', published = '' } of ports) {
    const key = `${target}/${protocol}`;
    exposed[key] = {};
    (bindings[key] ??= []).push({ HostIp: host_ip, HostPort: published });
  }
  return { exposed, bindings };
}

/** The networks a container is connected to at creation, and those that older engines connect afterward. */
export function networkSettings(choice: EndpointChoice, version: string) {
  const { project, service } = choice;
  if (service.network_mode) return { mode: service.network_mode, endpoints: undefined, later: [] };
  if (Object.keys(project.networks).length === 0)
    return { mode: 'none', endpoints: undefined, later: [] };
  const [first = 'default', ...others] = networksByPriority(service);
  const nameIn = (key: string) => project.networks[key]?.name ?? key;
  const settings = (key: string) => [nameIn(key), endpointSettings(choice, key)] as const;
  const [mode, primary] = settings(first);
  const isNew = isAtLeast(version, '1.44');
  if (isNew && !primary.MacAddress && service.mac_address)
    Object.assign(primary, { MacAddress: service.mac_address });
  const rest = others.map(settings);
  const endpoints = Object.fromEntries([...(isNew ? rest : []), [mode, primary] as const]);
  return { mode, endpoints, later: isNew ? [] : rest };
}

/**
 * Returns the container's links to other containers, with the aliases that Compose v1 assigned (`getLinks`).
 */
function* linksOf(
  session: Session,
  project: Project,
  service: ServiceConfig,
  number: number,
): Sys<string[]> {
  const links: string[] = [];
  const { separator } = session;
  const running = (name: string) =>
    projectContainers(project.name, { all: true, services: [name] });
  for (const link of service.links ?? []) {
    const [target = '', alias = target] = link.split(':');
    for (const container of yield* running(target)) {
      const name = nameOf(container);
      links.push(`${name}:${alias}`, `${name}:${target}${separator}${number}`);
      links.push(`${name}:${[project.name, target, number].join(separator)}`);
    }
  }
  if (service.labels?.[LABEL.oneOff] === 'True')
    for (const container of yield* running(service.name)) {
      const name = nameOf(container);
      const short = name.startsWith(project.name + separator)
        ? name.slice(project.name.length + 1)
        : name;
      links.push(`${name}:${service.name}`, `${name}:${short}`, `${name}:${name}`);
    }
  for (const link of service.external_links ?? []) {
    const [target = '', alias = target] = link.split(':');
    links.push(`${target}:${alias}`);
  }
  return links;
}

interface Security {
  readonly options: readonly string[];
  /** True for `systempaths=unconfined`, which leaves all paths in /proc and /sys unmasked. */
  readonly isUnconfined: boolean;
}

function* securityOptions(project: Project, { security_opt = [] }: ServiceConfig): Sys<Security> {
  const options: string[] = [];
  let isUnconfined = false;
  for (const option of security_opt) {
    if (option === 'systempaths=unconfined') {
      isUnconfined = true;
      continue;
    }
    const mark = option.search(/[=:]/);
    if (mark < 0 && option !== 'no-new-privileges')
      throw new CliError(`invalid security-opt: ${goQuote(option)}`);
    const value = option.slice(mark + 1);
    const isFile = option.startsWith('seccomp') && !['unconfined', 'builtin'].includes(value);
    options.push(isFile ? `seccomp=${yield* seccompProfile(project, value)}` : option);
  }
  return { options, isUnconfined };
}

function* seccompProfile(project: Project, path: string): Sys<string> {
  const full = path.startsWith('/') ? path : `${project.workingDir}/${path}`;
  const text = yield* sys.attempt(sys.readText(full));
  if (!(text instanceof SysError)) return text;
  const why = `open ${full}: ${errnoText(text)}`;
  throw new CliError(`opening seccomp profile (${path}) failed: ${why}`);
}
