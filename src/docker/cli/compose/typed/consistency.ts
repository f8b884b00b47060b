/** Consistency checks across a project (compose-go: loader's checkConsistency, graph). */
import { compareText, goQuote } from '../../../../lib/go-compat/index.ts';
import { CliError } from '../../errors.ts';
import type { BuildConfig, Project, ServiceConfig } from '../project.ts';

const SERVICE = /^service:(.*)$/s;

const invalid = (words: string) => new CliError(`${words}: invalid compose project`);

export function checkConsistency(project: Project): void {
  for (const service of Object.values(project.services)) checkService(service, project);
  for (const [name, secret] of Object.entries(project.secrets))
    if (!secret.external && !secret.file && !secret.environment)
      throw invalid(`secret ${goQuote(name)} must declare either \`file\` or \`environment\``);
  checkCycles(project);
}

function checkService(service: ServiceConfig, project: Project): void {
  const { name, build } = service;
  if (!build && !service.image && !service.provider)
    throw invalid(`service ${goQuote(name)} has neither an image nor a build context specified`);
  if (build) checkBuild(service, build, project);
  checkReferences(service, project);
  checkNumbers(service);
  for (const { target, action } of service.develop?.watch ?? [])
    if (!target && action !== 'rebuild' && action !== 'restart')
      throw invalid(`services.${name}.develop.watch: target is required for non-rebuild actions`);
  checkTargets(service);
}

function checkBuild(service: ServiceConfig, build: BuildConfig, project: Project): void {
  const own = `service ${goQuote(service.name)}`;
  if (build.dockerfile_inline && build.dockerfile)
    throw invalid(`${own} declares mutualy exclusive dockerfile and dockerfile_inline`);
  for (const [add, context] of Object.entries(build.additional_contexts ?? {})) {
    const target = SERVICE.exec(context)?.[1];
    if (target === undefined) continue;
    const as = `service ${goQuote(target)} as additional contexts ${add}`;
    const other = serviceIn(project, target);
    if (!other) throw new CliError(`${own} declares unknown ${as}`);
    if (!other.build) throw new CliError(`${own} declares non-buildable ${as}`);
  }
  const { platform } = service;
  const platforms = build.platforms ?? [];
  if (platform && platforms.length > 0 && !platforms.includes(platform))
    throw invalid(`service.build.platforms MUST include service.platform ${goQuote(platform)}`);
}

function serviceIn(project: Project, name: string): ServiceConfig | undefined {
  return Object.hasOwn(project.services, name) ? project.services[name] : undefined;
}

function checkReferences(service: ServiceConfig, project: Project): void {
  const { name, network_mode: mode = '' } = service;
  const own = `service ${goQuote(name)}`;
  const refuse = (what: string, key: string) =>
    invalid(`${own} refers to undefined ${what} ${key}`);
  const networks = Object.keys(service.networks ?? {});
  if (mode !== '' && networks.length > 0)
    throw invalid(`service ${name} declares mutually exclusive \`network_mode\` and \`networks\``);
  for (const key of networks) if (!(key in project.networks)) throw refuse('network', key);
  const [first] = service.healthcheck?.test ?? [];
  if (first !== undefined && !['CMD', 'CMD-SHELL', 'NONE'].includes(first))
    throw new CliError('healthcheck.test must start either by "CMD", "CMD-SHELL" or "NONE"');
  for (const [key, { required }] of Object.entries(service.depends_on ?? {})) {
    const isDisabled = key in project.disabledServices;
    if (!serviceIn(project, key) && !(isDisabled && !required))
      throw invalid(`${own} depends on undefined service ${goQuote(key)}`);
  }
  const shared = SERVICE.exec(mode)?.[1];
  if (shared !== undefined && !serviceIn(project, shared))
    throw new CliError(`service ${goQuote(shared)} not found for network_mode 'service:${shared}'`);
  for (const { type, source } of service.volumes ?? [])
    if (type === 'volume' && source && !(source in project.volumes)) throw refuse('volume', source);
  for (const { source = '' } of service.build?.secrets ?? [])
    if (!(source in project.secrets)) throw refuse('build secret', source);
  for (const { source = '' } of service.configs ?? [])
    if (!(source in project.configs)) throw refuse('config', source);
  for (const key of Object.keys(service.models ?? {}))
    if (!(key in project.models)) throw refuse('model', key);
  for (const { source = '' } of service.secrets ?? [])
    if (!(source in project.secrets)) throw refuse('secret', source);
}

/** The desired number of containers for a service. */
export function scaleOf({ scale, deploy }: ServiceConfig): number {
  return scale ?? deploy?.replicas ?? 1;
}

function checkNumbers(service: ServiceConfig): void {
  const { name, scale, deploy } = service;
  const differ = (own: string, other: string) =>
    invalid(`services.${name}: can't set distinct values on '${own}' and '${other}'`);
  const replicas = deploy?.replicas;
  if (scale !== undefined && replicas !== undefined && scale !== replicas)
    throw differ('scale', 'deploy.replicas');
  const tooFew = (key: string) =>
    new CliError(`services.${name}.${key}: must be greater than or equal to 0`);
  if ((scale ?? 0) < 0) throw tooFew('scale');
  if ((replicas ?? 0) < 0) throw tooFew('deploy.replicas');
  const { limits, reservations } = deploy?.resources ?? {};
  if (service.cpus && limits && (limits.cpus ?? 0) !== service.cpus)
    throw differ('cpus', 'deploy.resources.limits.cpus');
  if (service.mem_limit && limits && (limits.memory ?? 0) !== service.mem_limit)
    throw differ('mem_limit', 'deploy.resources.limits.memory');
  const reserved = service.mem_reservation;
  if (reserved && reservations && (reservations.memory ?? 0) !== reserved)
    throw differ('mem_reservation', 'deploy.resources.reservations.memory');
  if (service.pids_limit && limits && (limits.pids ?? 0) !== service.pids_limit)
    throw differ('pids_limit', 'deploy.resources.limits.pids');
  if (scaleOf(service) > 1 && service.container_name) {
    const key = scale === undefined ? 'deploy.replicas' : 'scale';
    // Real Compose has the same odd word order in this message.
    throw invalid(
      `services.${key}: can't set container_name and ${name} as container name must be unique`,
    );
  }
}

function checkTargets({ name, tmpfs = [], volumes = [] }: ServiceConfig): void {
  const mounts = new Map<string, string>();
  const mount = (target: string, place: string) => {
    const before = mounts.get(target);
    if (before !== undefined)
      throw new CliError(`${place}: target ${target} already mounted as ${before}`);
    mounts.set(target, place);
  };
  for (const [at, entry] of tmpfs.entries())
    mount(entry.split(':', 1)[0]!, `services.${name}.tmpfs[${at}]`);
  for (const [at, { target = '' }] of volumes.entries())
    mount(target, `services.${name}.volumes[${at}]`);
}

function checkCycles(project: Project): void {
  const done = new Set<string>();
  const needs = (name: string) =>
    Object.keys(serviceIn(project, name)?.depends_on ?? {})
      .filter((other) => serviceIn(project, other))
      .toSorted(compareText);
  for (const start of Object.keys(project.services).toSorted(compareText)) {
    // The search uses an explicit stack instead of recursion, because a dependency chain can include every
    // service.
    const path: { readonly name: string; readonly next: string[] }[] = [
      { name: start, next: needs(start) },
    ];
    for (let top = path.at(-1); top; top = path.at(-1)) {
      const name = top.next.shift();
      if (name === undefined) {
        done.add(top.name);
        path.pop();
        continue;
      }
      const at = path.findIndex((step) => step.name === name);
      if (at >= 0) {
        const names = [...path.slice(at).map((step) => step.name), name];
        throw new CliError(`dependency cycle detected: ${names.join(' -> ')}`);
      }
      if (!done.has(name)) path.push({ name, next: needs(name) });
    }
  }
}

export function checkContainerNames({ services }: Project): void {
  const names = new Set<string>();
  for (const [name, { container_name: own }] of Object.entries(services)) {
    if (!own) continue;
    if (names.has(own))
      throw new CliError(
        `services.${name}: container name ${goQuote(own)} is already in use by service {}"`,
      );
    names.add(own);
  }
}
