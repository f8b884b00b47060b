/**
 * Converts a task into a container create request (moby `daemon/cluster/executor/container/container.go`,
 * swarmkit `template`): names, labels, mounts, ports and template placeholders.
 */
import { decodeUtf8, encodeUtf8, fromBase64, NO_BYTES } from '../../lib/base/index.ts';
import type { ContainerSpec, Labels, Mount } from '../../api/index.ts';
import type {
  ContainerFile,
  CreateOptions,
  CreateRequest,
  HostConfig,
} from '../../docker/engine/index.ts';
import {
  expandContainer,
  expandPayload,
  taskName,
  type ExecutorFiles,
  type StoredTask,
  type TemplateNode,
} from '../../cluster/swarm/index.ts';
import { isStandIn } from './swarm-networks.ts';

export const TASK_LABEL = 'com.docker.swarm.task.id';

function nodeOf(hostname: string): TemplateNode {
  return { hostname, architecture: 'x86_64', os: 'linux' };
}

export function taskContainer(
  task: StoredTask,
  hostname: string,
): { readonly request: CreateRequest; readonly options: CreateOptions } {
  const spec = expandContainer(task, nodeOf(hostname));
  const command = spec.Command ?? [];
  const [first] = task.NetworksAttachments ?? [];
  const request: CreateRequest = {
    Image: spec.Image ?? '',
    Labels: taskLabels(task),
    Hostname: spec.Hostname ?? '',
    User: spec.User ?? '',
    WorkingDir: spec.Dir ?? '',
    Tty: spec.TTY ?? false,
    OpenStdin: spec.OpenStdin ?? false,
    ...(spec.Env ? { Env: spec.Env } : {}),
    ...(command.length > 0 ? { Entrypoint: command } : {}),
    ...(spec.Args ? { Cmd: spec.Args } : {}),
    ...(spec.StopSignal === undefined ? {} : { StopSignal: spec.StopSignal }),
    ...(spec.Healthcheck ? { Healthcheck: spec.Healthcheck } : {}),
    ExposedPorts: hostPorts(task).exposed,
    HostConfig: {
      ...taskHostConfig(task, spec),
      ...(first && isStandIn(first.Network) && { NetworkMode: first.Network.Spec.Name }),
    },
    NetworkingConfig: { EndpointsConfig: taskEndpoints(task) },
  };
  const options: CreateOptions = {
    name: taskName(task),
    platform: '',
    service: {
      serviceId: task.ServiceID ?? '',
      serviceName: task.ServiceAnnotations.Name,
      aliases: taskAliases(task),
      virtualIps: virtualIps(task),
      ingressPorts: (task.Endpoint?.Ports ?? []).filter((port) => port.PublishMode !== 'host'),
    },
    ...(first ? { networkMode: first.Network.Spec.Name } : {}),
  };
  return { request, options };
}

function taskLabels(task: StoredTask): Labels {
  return {
    ...task.Spec.ContainerSpec?.Labels,
    'com.docker.swarm.node.id': task.NodeID ?? '',
    'com.docker.swarm.service.id': task.ServiceID ?? '',
    'com.docker.swarm.service.name': task.ServiceAnnotations.Name,
    'com.docker.swarm.task': '',
    [TASK_LABEL]: task.ID,
    'com.docker.swarm.task.name': taskName(task),
  };
}

/** A service's swap comes on top of its memory limit, while a container's includes it. */
function swapOf(task: StoredTask): Partial<HostConfig> {
  const { Limits, SwapBytes: swap, MemorySwappiness } = task.Spec.Resources ?? {};
  const memory = Limits?.MemoryBytes ?? 0;
  return {
    ...(swap === undefined || !memory ? {} : { MemorySwap: swap < 0 ? -1 : memory + swap }),
    ...(MemorySwappiness === undefined ? {} : { MemorySwappiness }),
  };
}

interface Privileges {
  readonly SELinuxContext?: Readonly<Record<string, string | boolean>> | null;
  readonly Seccomp?: { readonly Mode?: string; readonly Profile?: string } | null;
  readonly AppArmor?: { readonly Mode?: string } | null;
  readonly NoNewPrivileges?: boolean;
}

/** moby's `applyPrivileges`, without the credentials that only Windows reads. */
function securityOf({ SELinuxContext: label, Seccomp, AppArmor, NoNewPrivileges }: Privileges) {
  const profile = decodeUtf8(fromBase64(Seccomp?.Profile ?? '') ?? NO_BYTES);
  const options = [
    label?.['Disable'] && 'label=disable',
    ...['User', 'Role', 'Level', 'Type'].map(
      (part) => label?.[part] && `label=${part.toLowerCase()}:${label[part]}`,
    ),
    Seccomp?.Mode === 'unconfined' && 'seccomp=unconfined',
    Seccomp?.Mode === 'custom' && `seccomp=${profile}`,
    AppArmor?.Mode === 'disabled' && 'apparmor=unconfined',
    NoNewPrivileges && 'no-new-privileges=true',
  ].filter((option): option is string => Boolean(option));
  return options.length > 0 ? { SecurityOpt: options } : {};
}

/** Only the scheduler reads a task's reservations, so its container has none. */
function taskHostConfig(task: StoredTask, spec: ContainerSpec): Partial<HostConfig> {
  const limits = task.Spec.Resources?.Limits;
  const dns = spec.DNSConfig;
  const log = task.Spec.LogDriver;
  return {
    ReadonlyRootfs: spec.ReadOnly ?? false,
    Mounts: (spec.Mounts ?? []).map((mount) => ({ ...mount })),
    PortBindings: hostPorts(task).bindings,
    // Without ulimits, swarmkit's executor passes an empty list, not nil.
    Ulimits: (spec.Ulimits ?? []).map((limit) => ({ ...limit })),
    ...(spec.Init === undefined ? {} : { Init: spec.Init }),
    Isolation: spec.Isolation ?? '',
    ...securityOf(spec.Privileges ?? {}),
    ...(spec.Sysctls ? { Sysctls: spec.Sysctls } : {}),
    ...(spec.CapabilityAdd ? { CapAdd: spec.CapabilityAdd } : {}),
    ...(spec.CapabilityDrop ? { CapDrop: spec.CapabilityDrop } : {}),
    ...(spec.Hosts ? { ExtraHosts: spec.Hosts.map(extraHost) } : {}),
    ...(spec.OomScoreAdj ? { OomScoreAdj: spec.OomScoreAdj } : {}),
    ...(spec.Groups ? { GroupAdd: spec.Groups } : {}),
    ...(dns?.Nameservers ? { Dns: dns.Nameservers } : {}),
    ...(dns?.Search ? { DnsSearch: dns.Search } : {}),
    ...(dns?.Options ? { DnsOptions: dns.Options } : {}),
    ...(limits?.MemoryBytes === undefined ? {} : { Memory: limits.MemoryBytes }),
    ...swapOf(task),
    ...(limits?.NanoCPUs === undefined ? {} : { NanoCpus: limits.NanoCPUs }),
    ...((limits?.Pids ?? 0) > 0 ? { PidsLimit: limits!.Pids! } : {}),
    ...(log ? { LogConfig: { Type: log.Name ?? '', Config: log.Options ?? {} } } : {}),
  };
}

/** Validates mounts as moby's `executor/container/validate.go` does, and returns its error message, if any. */
export function mountError(mounts: readonly Mount[]): string | undefined {
  for (const { Type: type, Source: source = '', Target: target = '' } of mounts) {
    const isAbsolute = source.startsWith('/');
    if (!target.startsWith('/')) return `invalid mount target, must be an absolute path: ${target}`;
    if (type === 'bind' && !isAbsolute)
      return `invalid bind mount source, must be an absolute path: ${source}`;
    if (type === 'volume' && isAbsolute)
      return `invalid volume mount source, must not be an absolute path: ${source}`;
    if (type === 'tmpfs' && source !== '') return 'invalid tmpfs source, source must be empty';
  }
  return undefined;
}

/** Converts an extra /etc/hosts entry from the service spec's "IP HOST" to the engine's "HOST:IP". */
function extraHost(line: string): string {
  const [address = '', ...names] = line.split(/\s+/);
  return `${names[0] ?? ''}:${address}`;
}

function hostPorts(task: StoredTask) {
  const exposed: Record<string, Record<string, never>> = {};
  const bindings: Record<string, { HostIp: string; HostPort: string }[]> = {};
  for (const port of task.Endpoint?.Ports ?? []) {
    const key = `${port.TargetPort ?? 0}/${port.Protocol ?? 'tcp'}`;
    if (port.PublishMode !== 'host') continue;
    exposed[key] = {};
    const published = port.PublishedPort ? String(port.PublishedPort) : '';
    (bindings[key] ??= []).push({ HostIp: '', HostPort: published });
  }
  return { exposed, bindings };
}

function taskEndpoints(task: StoredTask): Record<string, Record<string, unknown>> {
  const endpoints: Record<string, Record<string, unknown>> = {};
  for (const { Network: network, Addresses: addresses } of task.NetworksAttachments ?? []) {
    const address = addresses?.[0]?.replace(/\/\d+$/, '');
    const ipam = address === undefined ? {} : { IPAMConfig: { IPv4Address: address } };
    const options = task.Spec.Networks?.find(({ Target }) => Target === network.ID)?.DriverOpts;
    endpoints[network.Spec.Name] = {
      NetworkID: network.ID,
      ...ipam,
      ...(options && { DriverOpts: options }),
    };
  }
  return endpoints;
}

function taskAliases(task: StoredTask): Record<string, readonly string[]> {
  const aliases: Record<string, readonly string[]> = {};
  for (const wanted of task.Spec.Networks ?? [])
    if (wanted.Target !== undefined && wanted.Aliases) aliases[wanted.Target] = wanted.Aliases;
  return aliases;
}

function virtualIps(task: StoredTask): Record<string, string> {
  const addresses: Record<string, string> = {};
  for (const { NetworkID: id, Addr: address } of task.Endpoint?.VirtualIPs ?? [])
    if (address !== undefined && address !== '') addresses[id] = address.replace(/\/\d+$/, '');
  return addresses;
}

/** The error for a secret or config that was removed, as after a rollback (moby `setupSecretDir`). */
export function missingFile({ Spec }: StoredTask, files: ExecutorFiles): string | undefined {
  const { Secrets, Configs } = Spec.ContainerSpec ?? {};
  for (const { File, SecretID, ConfigID } of [...(Secrets ?? []), ...(Configs ?? [])]) {
    const [kind, id] = SecretID ? (['secret', SecretID] as const) : (['config', ConfigID] as const);
    if (File && !files[`${kind}s`].some((file) => file.id === id))
      return `unable to get ${kind} from ${kind} store: ${kind} ${id} not found`;
  }
  return undefined;
}

/** Secrets under /run/secrets and configs at their target paths; can throw a TemplateError. */
export function taskFiles(task: StoredTask, files: ExecutorFiles): ContainerFile[] {
  const spec = task.Spec.ContainerSpec ?? {};
  const contentOf = payloads(task, files);
  const out: ContainerFile[] = [];
  for (const { File: file, SecretID: id = '' } of spec.Secrets ?? []) {
    const data = contentOf('secret', id);
    if (!data || !file) continue;
    const target = file.Name.startsWith('/') ? file.Name : `/run/secrets/${file.Name}`;
    // A secret that is mounted at several targets is still one file, so its last reference sets the owner.
    const last = (spec.Secrets ?? []).findLast((other) => other.SecretID === id && other.File);
    out.push(containerFile(target, data, last?.File ?? file));
  }
  for (const { File: file, ConfigID: id = '' } of spec.Configs ?? []) {
    const data = contentOf('config', id);
    if (!data || !file) continue;
    const target = file.Name.startsWith('/') ? file.Name : `/${file.Name}`;
    out.push(containerFile(target, data, file));
  }
  return out;
}

/** The contents of secrets and configs by ID; those with a template driver are expanded. */
function payloads(task: StoredTask, files: ExecutorFiles) {
  const spec = task.Spec.ContainerSpec ?? {};
  const entryOf = (kind: 'secret' | 'config', id: string) =>
    files[`${kind}s`].find((entry) => entry.id === id);
  const textAt = (kind: 'secret' | 'config') => (target: string) => {
    const references = (kind === 'secret' ? spec.Secrets : spec.Configs) ?? [];
    const found = references.find(({ File }) => File?.Name === target);
    const id = kind === 'secret' ? found?.SecretID : found?.ConfigID;
    const entry = entryOf(kind, id ?? '');
    return entry && decodeUtf8(fromBase64(entry.data) ?? NO_BYTES);
  };
  const others = { secret: textAt('secret'), config: textAt('config') };
  return (kind: 'secret' | 'config', id: string): Uint8Array | undefined => {
    const entry = entryOf(kind, id);
    if (!entry) return undefined;
    const data = fromBase64(entry.data) ?? NO_BYTES;
    if (!entry.isTemplate) return data;
    return encodeUtf8(expandPayload(decodeUtf8(data), task, others));
  };
}

function containerFile(
  target: string,
  data: Uint8Array,
  file: { readonly UID: string; readonly GID: string; readonly Mode: number },
): ContainerFile {
  return {
    target,
    data,
    mode: file.Mode & 0o7777,
    uid: Number(file.UID) || 0,
    gid: Number(file.GID) || 0,
  };
}
