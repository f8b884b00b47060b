/**
 * Normalizes a client's service spec into the form that the store keeps and the API returns. This mirrors
 * moby's round trip through gRPC (`daemon/cluster/convert/service.go`, `container.go`), including that
 * conversion's errors. Keys follow the order of the Go structs.
 */
import {
  invalidValue,
  type ApiRefusal,
  type ContainerSpec,
  type EndpointSpec,
  type FileReference,
  type Mount,
  type NetworkAttachmentConfig,
  type Placement,
  type PortConfig,
  type Resources,
  type RestartPolicy,
  type ServiceMode,
  type ServiceSpec,
  type TaskSpec,
  type UpdateConfig,
} from '../../../api/index.ts';
import { compact, sortedMap } from './answers.ts';

class SpecError extends Error {}

function reject(message: string): never {
  throw new SpecError(message);
}

/**
 * Normalizes a service spec sent by a client, or returns an error. `privileges` holds the fields that this
 * Docker release always reports in a container's privileges.
 */
export function normaliseServiceSpec(
  sent: ServiceSpec,
  newName: () => string,
  privileges: object = {},
): { readonly spec: ServiceSpec } | ApiRefusal {
  try {
    return { spec: serviceSpec(sent, newName, privileges) };
  } catch (error) {
    if (error instanceof SpecError) return invalidValue(400, error.message);
    throw error;
  }
}

function serviceSpec(sent: ServiceSpec, newName: () => string, privileges: object): ServiceSpec {
  const template: TaskSpec = sent.TaskTemplate ?? { ForceUpdate: 0 };
  const runtime = template.Runtime ?? '';
  if (runtime !== '' && runtime !== 'container') {
    if (runtime === 'plugin')
      reject(
        template.ContainerSpec
          ? 'mismatched Runtime and *Spec fields'
          : 'not simulated: services that run plugins',
      );
    reject('unsupported runtime');
  }
  if (!template.ContainerSpec) reject('mismatched Runtime and *Spec fields');
  const TaskTemplate = taskSpec(template, privileges);
  const update = updateConfig(sent.UpdateConfig);
  const rollback = updateConfig(sent.RollbackConfig);
  const endpoint = endpointSpec(sent.EndpointSpec);
  const Networks = networks(sent.Networks);
  return {
    Name: sent.Name || newName(),
    Labels: sortedMap(sent.Labels),
    TaskTemplate,
    Mode: serviceMode(sent.Mode ?? {}),
    ...(update ? { UpdateConfig: update } : {}),
    ...(rollback ? { RollbackConfig: rollback } : {}),
    ...(Networks.length > 0 ? { Networks } : {}),
    ...(endpoint ? { EndpointSpec: endpoint } : {}),
  };
}

function taskSpec(sent: TaskSpec, privileges: object): TaskSpec {
  const container = containerSpec(sent.ContainerSpec!, privileges);
  const restart = restartPolicy(sent.RestartPolicy);
  const Networks = networks(sent.Networks);
  const { Resources, LogDriver } = sent;
  return {
    ContainerSpec: container,
    ...(Resources ? { Resources: requirements(Resources) } : {}),
    ...(restart ? { RestartPolicy: restart } : {}),
    ...(sent.Placement ? { Placement: placement(sent.Placement) } : {}),
    ...(Networks.length > 0 ? { Networks } : {}),
    ...(LogDriver ? { LogDriver: driver(LogDriver) } : {}),
    ForceUpdate: sent.ForceUpdate ?? 0,
    Runtime: 'container',
  };
}

function driver(sent: { Name?: string; Options?: Record<string, string> }): {
  Name?: string;
  Options?: Record<string, string>;
} {
  const Options = nonEmptyMap(sent.Options);
  return { ...(sent.Name ? { Name: sent.Name } : {}), ...(Options ? { Options } : {}) };
}

function nonEmptyMap(
  map: Readonly<Record<string, string>> | null | undefined,
): Record<string, string> | undefined {
  return map && Object.keys(map).length > 0 ? sortedMap(map) : undefined;
}

function requirements(
  sent: NonNullable<TaskSpec['Resources']>,
): NonNullable<TaskSpec['Resources']> {
  const pick = (resources: Resources): Resources => compact<Resources>({ ...resources });
  const { SwapBytes, MemorySwappiness } = sent;
  if (SwapBytes !== undefined && !sent.Limits?.MemoryBytes)
    reject('memory swap provided, but no memory-limit was set');
  return {
    ...(sent.Limits ? { Limits: pick(sent.Limits) } : {}),
    ...(sent.Reservations ? { Reservations: pick(sent.Reservations) } : {}),
    ...(SwapBytes === undefined ? {} : { SwapBytes }),
    ...(MemorySwappiness === undefined ? {} : { MemorySwappiness }),
  };
}

function restartPolicy(sent: RestartPolicy | undefined): RestartPolicy | undefined {
  if (!sent) return undefined;
  const condition: string = sent.Condition ?? '';
  if (!['', 'none', 'on-failure', 'any'].includes(condition))
    reject(`invalid RestartCondition: ${JSON.stringify(condition)}`);
  return {
    Condition: sent.Condition || 'any',
    ...(sent.Delay === undefined ? {} : { Delay: sent.Delay }),
    MaxAttempts: sent.MaxAttempts ?? 0,
    ...(sent.Window === undefined ? {} : { Window: sent.Window }),
  };
}

function placement(sent: Placement): Placement {
  const Preferences = (sent.Preferences ?? []).filter((each) => each.Spread);
  return compact<Placement>({
    Constraints: sent.Constraints,
    Preferences,
    MaxReplicas: sent.MaxReplicas,
    Platforms: sent.Platforms?.map((platform) => compact({ ...platform })),
  });
}

function networks(
  sent: readonly NetworkAttachmentConfig[] | null | undefined,
): NetworkAttachmentConfig[] {
  return (sent ?? []).map(({ Target, Aliases, DriverOpts }) =>
    compact<NetworkAttachmentConfig>({ Target, Aliases, DriverOpts: nonEmptyMap(DriverOpts) }),
  );
}

function updateConfig(sent: UpdateConfig | undefined): UpdateConfig | undefined {
  if (!sent) return undefined;
  const action: string = sent.FailureAction ?? '';
  if (!['', 'pause', 'continue', 'rollback'].includes(action))
    reject(`unrecognized update failure action ${action}`);
  const order: string = sent.Order ?? '';
  if (!['', 'stop-first', 'start-first'].includes(order))
    reject(`unrecognized update order ${order}`);
  return {
    Parallelism: sent.Parallelism ?? 0,
    ...(sent.Delay ? { Delay: sent.Delay } : {}),
    FailureAction: sent.FailureAction || 'pause',
    ...(sent.Monitor ? { Monitor: sent.Monitor } : {}),
    MaxFailureRatio: sent.MaxFailureRatio ?? 0,
    Order: sent.Order || 'stop-first',
  };
}

function endpointSpec(sent: EndpointSpec | undefined): EndpointSpec | undefined {
  if (!sent) return undefined;
  const mode: string = sent.Mode ?? '';
  if (!['', 'vip', 'dnsrr'].includes(mode))
    reject(`invalid resolution mode: ${JSON.stringify(mode)}`);
  const Ports = (sent.Ports ?? []).map(portConfig);
  return { Mode: sent.Mode || 'vip', ...(Ports.length > 0 ? { Ports } : {}) };
}

function portConfig(sent: PortConfig): PortConfig {
  const protocol = (sent.Protocol ?? '').toLowerCase();
  return compact<PortConfig>({
    Name: sent.Name,
    // An unknown protocol or publish mode falls back to the first value of its enum (tcp, ingress).
    Protocol: protocol === 'udp' || protocol === 'sctp' ? protocol : 'tcp',
    TargetPort: sent.TargetPort,
    PublishedPort: sent.PublishedPort,
    PublishMode: (sent.PublishMode ?? '').toLowerCase() === 'host' ? 'host' : 'ingress',
  });
}

function serviceMode(sent: ServiceMode): ServiceMode {
  const { Global, Replicated, ReplicatedJob, GlobalJob } = sent;
  const count = [Global, Replicated, ReplicatedJob, GlobalJob].filter(Boolean).length;
  if (count > 1) reject('must specify only one service mode');
  if (Global) return { Global: {} };
  if (GlobalJob) return { GlobalJob: {} };
  if (ReplicatedJob) {
    const MaxConcurrent = ReplicatedJob.MaxConcurrent ?? 1;
    const TotalCompletions = ReplicatedJob.TotalCompletions ?? MaxConcurrent;
    return { ReplicatedJob: { MaxConcurrent, TotalCompletions } };
  }
  return { Replicated: { Replicas: Replicated?.Replicas ?? 1 } };
}

function without(fields: Readonly<Record<string, unknown>>, names: readonly string[]): object {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
}

function credentialSpec(sent: unknown): unknown {
  return sent ? { Config: '', File: '', Registry: '', ...sent } : null;
}

function containerSpec(sent: ContainerSpec, privileges: object): ContainerSpec {
  const spec: Record<string, unknown> = compact<ContainerSpec>({
    Image: sent.Image,
    Labels: nonEmptyMap(sent.Labels),
    Command: sent.Command,
    Args: sent.Args,
    Hostname: sent.Hostname,
    Env: sent.Env,
    Dir: sent.Dir,
    User: sent.User,
    Groups: sent.Groups,
    Privileges: sent.Privileges && {
      CredentialSpec: credentialSpec(sent.Privileges['CredentialSpec']),
      SELinuxContext: sent.Privileges['SELinuxContext'] ?? null,
      ...without(sent.Privileges, ['CredentialSpec', 'SELinuxContext', 'NoNewPrivileges']),
      ...privileges,
      ...(sent.Privileges['NoNewPrivileges'] ? { NoNewPrivileges: true } : {}),
    },
  }) as Record<string, unknown>;
  if (sent.Init !== undefined) spec['Init'] = sent.Init;
  Object.assign(
    spec,
    compact<ContainerSpec>({
      StopSignal: sent.StopSignal,
      TTY: sent.TTY,
      OpenStdin: sent.OpenStdin,
      ReadOnly: sent.ReadOnly,
      Mounts: sent.Mounts?.map(mount),
    }),
  );
  if (sent.StopGracePeriod !== undefined) spec['StopGracePeriod'] = sent.StopGracePeriod;
  if (sent.Healthcheck) spec['Healthcheck'] = compact({ ...sent.Healthcheck });
  if (sent.Hosts && sent.Hosts.length > 0) spec['Hosts'] = sent.Hosts;
  if (sent.DNSConfig) spec['DNSConfig'] = compact({ ...sent.DNSConfig });
  Object.assign(
    spec,
    compact<ContainerSpec>({
      Secrets: sent.Secrets?.map(secretReference),
      Configs: sent.Configs?.map(configReference),
      Isolation: isolation(sent.Isolation),
      Sysctls: nonEmptyMap(sent.Sysctls),
      CapabilityAdd: sent.CapabilityAdd,
      CapabilityDrop: sent.CapabilityDrop,
      // Clients omit a soft or hard limit of 0, so fill it in.
      Ulimits: sent.Ulimits?.map(({ Name, Soft, Hard }) => ({
        Name,
        Hard: Hard || 0,
        Soft: Soft || 0,
      })),
      OomScoreAdj: sent.OomScoreAdj || undefined,
    }),
  );
  return spec as ContainerSpec;
}

function isolation(sent: string | undefined): string {
  const mode = (sent ?? '').toLowerCase();
  return mode === 'process' || mode === 'hyperv' ? mode : 'default';
}

const MOUNT_TYPES = ['', 'bind', 'volume', 'tmpfs', 'npipe'];
const PROPAGATIONS = ['', 'rprivate', 'private', 'rshared', 'shared', 'rslave', 'slave'];

function mount(sent: Mount): Mount {
  const type: string = (sent.Type ?? '').toLowerCase();
  if (!MOUNT_TYPES.includes(type)) reject(`invalid MountType: ${JSON.stringify(sent.Type)}`);
  const bind = sent.BindOptions;
  const propagation: string = (bind?.Propagation ?? '').toLowerCase();
  if (!PROPAGATIONS.includes(propagation))
    reject(`invalid MountPropagation: ${JSON.stringify(bind?.Propagation)}`);
  const { VolumeOptions, TmpfsOptions } = sent;
  return {
    // The default mount type is bind, the first value of swarmkit's enum.
    Type: (type || 'bind') as Mount['Type'],
    ...(sent.Source ? { Source: sent.Source } : {}),
    ...(sent.Target ? { Target: sent.Target } : {}),
    ...(sent.ReadOnly ? { ReadOnly: true } : {}),
    ...(bind && (propagation !== '' || bind.NonRecursive)
      ? {
          BindOptions: {
            Propagation: propagation || 'rprivate',
            ...(bind.NonRecursive ? { NonRecursive: true } : {}),
          },
        }
      : {}),
    ...(VolumeOptions ? { VolumeOptions: volumeOptions(VolumeOptions) } : {}),
    ...(TmpfsOptions ? { TmpfsOptions: tmpfsOptions(TmpfsOptions) } : {}),
  } as Mount;
}

function tmpfsOptions({ SizeBytes, Mode, Options }: NonNullable<Mount['TmpfsOptions']>) {
  return compact({ SizeBytes, Mode, Options: Options?.length ? Options : undefined });
}

function volumeOptions(sent: NonNullable<Mount['VolumeOptions']>): Mount['VolumeOptions'] {
  const Labels = nonEmptyMap(sent.Labels);
  return {
    ...(sent.NoCopy ? { NoCopy: true } : {}),
    ...(Labels ? { Labels } : {}),
    ...(sent.Subpath ? { Subpath: sent.Subpath } : {}),
    ...(sent.DriverConfig ? { DriverConfig: driver(sent.DriverConfig) } : {}),
  };
}

function fileTarget(file: FileReference['File']): FileReference['File'] {
  if (!file) return undefined;
  const { Name, UID, GID, Mode } = file;
  return { Name: Name ?? '', UID: UID ?? '', GID: GID ?? '', Mode: Mode ?? 0 };
}

function secretReference(sent: FileReference): FileReference {
  return {
    ...(sent.File ? { File: fileTarget(sent.File)! } : {}),
    SecretID: sent.SecretID ?? '',
    SecretName: sent.SecretName ?? '',
  };
}

function configReference(sent: FileReference): FileReference {
  if (!sent.File && !sent.Runtime) reject('invalid Config: either File or Runtime should be set');
  if (sent.File && sent.Runtime) reject('invalid Config: cannot specify both File and Runtime');
  return {
    ...(sent.Runtime ? { Runtime: {} } : { File: fileTarget(sent.File)! }),
    ConfigID: sent.ConfigID ?? '',
    ConfigName: sent.ConfigName ?? '',
  };
}
