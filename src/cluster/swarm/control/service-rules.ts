/**
 * The leader's validation of a service spec (swarmkit `manager/controlapi/service.go` validateServiceSpec).
 * The checks run in swarmkit's order, because the first error is the response.
 */
import {
  isReferenceError,
  parseReference,
  type ContainerSpec,
  type FileReference,
  type PortConfig,
  type Resources,
  type RestartPolicy,
  type ServiceSpec,
  type TaskSpec,
  type UpdateConfig,
} from '../../../api/index.ts';
import { TemplateError } from '../../../lib/go-compat/index.ts';
import { parseConstraints } from '../scheduler/index.ts';
import {
  invalidArgument,
  rpcInvalid,
  rpcRefusal,
  type RpcRefusal,
  type ReadView,
  type StoredService,
  type StoredTask,
} from '../store/index.ts';
import { expandContainer } from '../template.ts';

const DNS_NAME = /^[a-zA-Z0-9](?:[-_]*[A-Za-z0-9]+)*$/;
const MIN_MEMORY_BYTES = 4 * 1024 * 1024;
const MIN_NANO_CPUS = 1e6;
const MILLISECOND_NS = 1_000_000;

export function serviceSpecError(spec: ServiceSpec): RpcRefusal | undefined {
  return (
    nameError(spec.Name ?? '') ??
    taskSpecError(spec.TaskTemplate) ??
    modeError(spec) ??
    updateError(spec.UpdateConfig) ??
    updateError(spec.RollbackConfig) ??
    endpointError(spec) ??
    referencesError('secret', spec.TaskTemplate.ContainerSpec?.Secrets) ??
    referencesError('config', spec.TaskTemplate.ContainerSpec?.Configs)
  );
}

function nameError(name: string): RpcRefusal | undefined {
  if (name === '') return rpcInvalid('meta: name must be provided');
  if (!DNS_NAME.test(name)) return invalidArgument({ rule: 'not-dns-name' });
  if (name.length > 63) return invalidArgument({ rule: 'name-too-long' });
  return undefined;
}

function taskSpecError(task: TaskSpec): RpcRefusal | undefined {
  return (
    resourcesError(task.Resources?.Limits) ??
    resourcesError(task.Resources?.Reservations) ??
    restartError(task.RestartPolicy) ??
    placementError(task) ??
    containerError(task)
  );
}

function resourcesError(resources: Resources | undefined): RpcRefusal | undefined {
  const { NanoCPUs = 0, MemoryBytes = 0 } = resources ?? {};
  if (NanoCPUs !== 0 && NanoCPUs < MIN_NANO_CPUS)
    return rpcInvalid(`invalid cpu value ${goFloat(NanoCPUs / 1e9)}: Must be at least 0.001`);
  if (MemoryBytes !== 0 && MemoryBytes < MIN_MEMORY_BYTES)
    return invalidArgument({ rule: 'memory-too-small', bytes: String(MemoryBytes) });
  return undefined;
}

/** Formats a number like Go's `%g`. */
function goFloat(value: number): string {
  if (value !== 0 && Math.abs(value) < 1e-4) {
    const [digits, exponent] = value.toExponential().split('e') as [string, string];
    return `${digits}e-${exponent.slice(1).padStart(2, '0')}`;
  }
  return String(value);
}

function restartError(policy: RestartPolicy | undefined): RpcRefusal | undefined {
  if ((policy?.Delay ?? 0) < 0) return rpcInvalid('TaskSpec: restart-delay cannot be negative');
  if ((policy?.Window ?? 0) < 0) return rpcInvalid('TaskSpec: restart-window cannot be negative');
  return undefined;
}

function placementError(task: TaskSpec): RpcRefusal | undefined {
  const constraints = task.Placement?.Constraints ?? [];
  const parsed = parseConstraints(constraints);
  // swarmkit returns a plain Go error here, so the gRPC status code is Unknown.
  return 'error' in parsed
    ? rpcRefusal('Unknown', { rule: 'bad-constraint', problem: parsed.error })
    : undefined;
}

export function dummyTask(task: TaskSpec): StoredTask {
  const at = '';
  return {
    ID: 'taskid',
    Version: { Index: 0 },
    CreatedAt: at,
    UpdatedAt: at,
    Labels: {},
    ServiceID: 'serviceid',
    ServiceAnnotations: { Name: 'servicename', Labels: {} },
    NodeID: 'nodeid',
    Slot: 1,
    Spec: task,
    Status: { Timestamp: at, State: 'new', Message: '', PortStatus: {} },
    DesiredState: 'running',
  };
}

/** Validates the Go templates in a task spec, such as `{{.Node.Hostname}}`, by expanding them for a dummy task. */
function expanded(task: TaskSpec): ContainerSpec | string {
  const node = { hostname: 'nodeHostname', architecture: 'architecture', os: 'os' };
  try {
    return expandContainer(dummyTask(task), node);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    return error.message;
  }
}

function containerError(task: TaskSpec): RpcRefusal | undefined {
  if (!task.ContainerSpec) return rpcInvalid('ContainerSpec: missing in service spec');
  const container = expanded(task);
  if (typeof container === 'string')
    return invalidArgument({ rule: 'bad-template', problem: container });
  const image = container.Image ?? '';
  if (image === '') return rpcInvalid('ContainerSpec: image reference must be provided');
  if (isReferenceError(parseReference(image)))
    return rpcInvalid(`ContainerSpec: ${JSON.stringify(image)} is not a valid repository/tag`);
  const targets = new Set<string>();
  for (const mount of container.Mounts ?? []) {
    const target = mount.Target ?? '';
    if (targets.has(target)) return invalidArgument({ rule: 'mount-twice', path: target });
    targets.add(target);
  }
  const check = container.Healthcheck;
  if (!check) return undefined;
  for (const [name, value] of [
    ['Interval', check.Interval],
    ['Timeout', check.Timeout],
    ['StartPeriod', check.StartPeriod],
    ['StartInterval', check.StartInterval],
  ] as const)
    if (value !== undefined && value !== 0 && value < MILLISECOND_NS)
      return rpcInvalid(`ContainerSpec: ${name} in HealthConfig cannot be less than 1ms`);
  if ((check.Retries ?? 0) < 0)
    return rpcInvalid('ContainerSpec: Retries in HealthConfig cannot be negative');
  return undefined;
}

export function isJob(spec: ServiceSpec): boolean {
  return spec.Mode.ReplicatedJob !== undefined || spec.Mode.GlobalJob !== undefined;
}

function modeError(spec: ServiceSpec): RpcRefusal | undefined {
  if (!isJob(spec)) return undefined;
  if (spec.UpdateConfig) return rpcInvalid('Jobs may not have an update config');
  if (spec.RollbackConfig) return rpcInvalid('Jobs may not have an update config');
  return undefined;
}

function updateError(config: UpdateConfig | undefined): RpcRefusal | undefined {
  if (!config) return undefined;
  if ((config.Delay ?? 0) < 0) return rpcInvalid('TaskSpec: update-delay cannot be negative');
  if ((config.Monitor ?? 0) < 0) return rpcInvalid('TaskSpec: update-monitor cannot be negative');
  if (config.MaxFailureRatio < 0 || config.MaxFailureRatio > 1)
    return rpcInvalid('TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1');
  return undefined;
}

function endpointError(spec: ServiceSpec): RpcRefusal | undefined {
  const endpoint = spec.EndpointSpec;
  const seen = new Set<string>();
  for (const port of endpoint?.Ports ?? []) {
    if (endpoint?.Mode === 'dnsrr' && port.PublishMode !== 'host')
      return invalidArgument({ rule: 'port-needs-vip' });
    if (!port.PublishedPort) continue;
    const key = `${port.PublishedPort}/${port.Protocol}`;
    if (seen.has(key)) return invalidArgument({ rule: 'port-twice' });
    seen.add(key);
  }
  return undefined;
}

function referencesError(
  kind: 'secret' | 'config',
  references: readonly FileReference[] | undefined,
): RpcRefusal | undefined {
  const targets = new Map<string, string>();
  for (const reference of references ?? []) {
    const id = kind === 'secret' ? reference.SecretID : reference.ConfigID;
    const name = (kind === 'secret' ? reference.SecretName : reference.ConfigName) ?? '';
    if (!id || name === '') return rpcInvalid(`malformed ${kind} reference`);
    const file = reference.File;
    if (!file && kind === 'config') continue;
    if (!file) return rpcInvalid('malformed secret reference, no target provided');
    if (file.Name === '')
      return rpcInvalid(`malformed file ${kind} reference, no target file name provided`);
    const other = targets.get(file.Name);
    if (other !== undefined)
      return invalidArgument({
        rule: 'target-twice',
        kind,
        first: other,
        second: name,
        path: file.Name,
      });
    targets.set(file.Name, name);
  }
  return undefined;
}

/** Rejects networks that a service may not use (`validateNetworks`). */
export function networksError(view: ReadView, spec: ServiceSpec): RpcRefusal | undefined {
  for (const { Target } of [...(spec.TaskTemplate.Networks ?? []), ...(spec.Networks ?? [])]) {
    const network = view.get('network', Target ?? '');
    if (!network) continue;
    if (network.Spec.Ingress)
      return invalidArgument({ rule: 'ingress-attached', name: network.Spec.Name });
  }
  return undefined;
}

/**
 * Returns an error if the service needs the ingress network (`IsIngressNetworkNeeded`) but an operator has
 * removed it.
 */
export function ingressMissing(view: ReadView, spec: ServiceSpec): RpcRefusal | undefined {
  const ports = spec.EndpointSpec?.Ports ?? [];
  if (!ports.some(({ PublishMode }) => (PublishMode ?? 'ingress') === 'ingress')) return undefined;
  if (view.all('network').some(({ Spec }) => Spec.Ingress)) return undefined;
  return rpcRefusal('FailedPrecondition', { rule: 'ingress-missing' });
}

/**
 * The error if another service holds the port, in the routing mesh or on hosts (swarmkit's `checkPortConflicts`).
 */
export function portConflict(
  view: ReadView,
  spec: ServiceSpec,
  ownId: string,
): RpcRefusal | undefined {
  const wanted = new Map<string, 'ingress' | 'host'>();
  for (const port of spec.EndpointSpec?.Ports ?? [])
    if (port.PublishedPort) wanted.set(portKey(port), port.PublishMode ?? 'ingress');
  if (wanted.size === 0) return undefined;
  for (const service of view.all('service')) {
    if (service.ID === ownId) continue;
    const error = conflictWith(service, wanted);
    if (error) return error;
  }
  return undefined;
}

function portKey(port: PortConfig): string {
  return `${port.PublishedPort}/${port.Protocol}`;
}

function conflictWith(
  service: StoredService,
  wanted: ReadonlyMap<string, 'ingress' | 'host'>,
): RpcRefusal | undefined {
  const held = [...(service.Spec.EndpointSpec?.Ports ?? []), ...(service.Endpoint.Ports ?? [])];
  for (const port of held) {
    if (!port.PublishedPort) continue;
    const mode = wanted.get(portKey(port));
    // Two services may both request the same host port. The scheduler places them on different nodes.
    if (mode === undefined || (mode === 'host' && port.PublishMode === 'host')) continue;
    return invalidArgument({
      rule: 'port-taken',
      port: String(port.PublishedPort),
      service: service.Spec.Name ?? '',
      id: service.ID,
      mode: port.PublishMode === 'host' ? 'a host-published' : 'an ingress',
    });
  }
  return undefined;
}

/** Returns an error if the spec references a secret or config that doesn't exist (`checkSecretExistence`). */
export function missingReferences(view: ReadView, spec: ServiceSpec): RpcRefusal | undefined {
  const container = spec.TaskTemplate.ContainerSpec;
  const secrets = (container?.Secrets ?? [])
    .filter((each) => !view.get('secret', each.SecretID ?? ''))
    .map((each) => each.SecretName ?? '');
  if (secrets.length > 0) return missing('secret', secrets);
  const configs = (container?.Configs ?? [])
    .filter((each) => !view.get('config', each.ConfigID ?? ''))
    .map((each) => each.ConfigName ?? '');
  return configs.length > 0 ? missing('config', configs) : undefined;
}

function missing(kind: string, names: readonly string[]): RpcRefusal {
  return invalidArgument({
    rule: 'reference-missing',
    kind: names.length > 1 ? `${kind}s` : kind,
    name: names.join(', '),
  });
}
