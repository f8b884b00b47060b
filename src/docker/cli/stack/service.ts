/** Conversion of a Compose service to a service spec (docker/cli: cli/compose/convert/service.go). */
import { STACKS_HAVE_JOBS, CHECKS_STACK_RESTART } from '../../../api/versions/index.ts';
import type {
  ContainerSpec,
  FileReference,
  HealthConfig,
  NetworkAttachmentConfig,
  PortConfig,
  RestartPolicy,
  ServiceMode,
  ServiceSpec,
  TaskSpec,
  UpdateConfig,
} from '../../../api/index.ts';
import { compareText, parseDuration, parseRamSize, goQuote } from '../../../lib/go-compat/index.ts';
import { RefusalError, CliError } from '../errors.ts';
import { inRelease } from '../release.ts';
import { changeCapabilities } from '../values/capabilities.ts';
import { parseCpus } from '../values/cpus.ts';
import { isDict, type Dict } from './document.ts';
import { longPorts } from './decode.ts';
import { environmentOf } from './environment.ts';
import type { Compose, Environment } from './load.ts';
import { hostsOf, labelsOf, strings, words } from './values.ts';
import type { Namespace } from './namespace.ts';
import { mountsOf } from './volumes.ts';

export const LABEL_IMAGE = 'com.docker.stack.image';

/** Inputs to the conversion other than the service itself. */
export interface ServiceContext {
  readonly compose: Compose;
  readonly namespace: Namespace;
  readonly env: Environment;
  /** Variables of the services' env files, by path. */
  readonly envFiles: ReadonlyMap<string, readonly string[]>;
  /** IDs of the stack's own and external secrets and configs, by their names in the swarm. */
  readonly secretIds: ReadonlyMap<string, string>;
  readonly configIds: ReadonlyMap<string, string>;
}

const dict = (value: unknown): Dict => (isDict(value) ? value : {});
const text = (value: unknown): string => (typeof value === 'string' ? value : '');
const defined = <T extends object>(fields: T): T => {
  for (const key of Object.keys(fields) as (keyof T)[])
    if (fields[key] === undefined) delete fields[key];
  return fields;
};
const some = <T>(items: readonly T[]): T[] | undefined =>
  items.length > 0 ? [...items] : undefined;

function duration(value: unknown): number | undefined {
  if (value === undefined) return undefined;
  const parsed = parseDuration(typeof value === 'string' ? value : JSON.stringify(value));
  return typeof parsed === 'number' ? parsed : undefined;
}

export function serviceSpec(name: string, service: Dict, context: ServiceContext): ServiceSpec {
  const { namespace } = context;
  const deploy = dict(service['deploy']);
  const mode = serviceMode(deploy);
  const placement = dict(deploy['placement']);
  const ports = portsOf(service['ports']);
  const endpointMode = text(deploy['endpoint_mode']);
  const task: TaskSpec = defined({
    ContainerSpec: containerSpec(name, service, context),
    Resources: resources(dict(deploy['resources'])),
    RestartPolicy: restartPolicy(text(service['restart']), deploy['restart_policy']),
    Placement: defined({
      Constraints: some(strings(placement['constraints'])),
      Preferences: some(
        ((placement['preferences'] as Dict[] | undefined) ?? []).map((item) => ({
          Spread: { SpreadDescriptor: text(item['spread']) },
        })),
      ),
      MaxReplicas: placement['max_replicas_per_node'] as number | undefined,
    }),
    Networks: networksOf(name, service['networks'], context),
    LogDriver: logDriver(service['logging']),
    ForceUpdate: 0,
  } as TaskSpec);
  return defined({
    Name: namespace.scope(name),
    Labels: namespace.labels({
      ...labelsOf(deploy['labels']),
      [LABEL_IMAGE]: text(service['image']),
    }),
    TaskTemplate: task,
    Mode: mode,
    UpdateConfig: updateConfig(deploy['update_config']),
    RollbackConfig: updateConfig(deploy['rollback_config']),
    EndpointSpec: defined({
      Mode: endpointMode === '' ? undefined : endpointMode,
      Ports: some(ports),
    }),
  } as ServiceSpec);
}

function containerSpec(name: string, service: Dict, context: ServiceContext): ContainerSpec {
  const { namespace } = context;
  const dns = strings(service['dns']);
  const search = strings(service['dns_search']);
  const sysctls = labelsOf(service['sysctls']);
  const capabilities = changeCapabilities(
    {},
    strings(service['cap_add']),
    strings(service['cap_drop']),
  );
  return defined({
    Image: text(service['image']),
    Labels: namespace.labels(labelsOf(service['labels'])),
    Command: some(words(service['entrypoint'])),
    Args: some(words(service['command'])),
    Hostname: service['hostname'],
    Env: some(variablesOf(service, context)),
    Dir: service['working_dir'],
    User: service['user'],
    Privileges: privileges(service),
    TTY: service['tty'] || undefined,
    OpenStdin: service['stdin_open'] || undefined,
    ReadOnly: service['read_only'] || undefined,
    Mounts: some(mountsOf(service, context)),
    StopSignal: service['stop_signal'],
    StopGracePeriod: duration(service['stop_grace_period']),
    Healthcheck: healthcheck(service['healthcheck']),
    Hosts: some(
      hostsOf(service['extra_hosts']).map((item) => item.replace(/^([^:]*):(.*)/s, '$2 $1')),
    ),
    DNSConfig:
      dns.length + search.length > 0
        ? defined({ Nameservers: some(dns), Search: some(search) })
        : undefined,
    Secrets: some(filesOf(name, service['secrets'], 'secret', context)),
    Configs: some(filesOf(name, service['configs'], 'config', context)),
    Isolation: service['isolation'],
    Init: service['init'],
    Sysctls: Object.keys(sysctls).length > 0 ? sysctls : undefined,
    CapabilityAdd: some(capabilities.CapabilityAdd),
    CapabilityDrop: some(capabilities.CapabilityDrop),
    Ulimits: some(ulimits(dict(service['ulimits']))),
  } as unknown as ContainerSpec);
}

/** Builds a service's privileges. The real client always sends them, even when they are empty. */
function privileges(service: Dict): Record<string, unknown> {
  const { file, registry, config } = dict(service['credential_spec']);
  const given = { Config: text(config), File: text(file), Registry: text(registry) };
  const isGiven = Object.values(given).some((value) => value !== '');
  return { CredentialSpec: isGiven ? given : null, SELinuxContext: null };
}

function ulimits(given: Dict): { Name: string; Soft: number; Hard: number }[] {
  return Object.keys(given)
    .sort(compareText)
    .map((name) => {
      const value = given[name];
      if (!isDict(value)) return { Name: name, Soft: Number(value), Hard: Number(value) };
      return { Name: name, Soft: Number(value['soft']), Hard: Number(value['hard']) };
    });
}

function variablesOf(service: Dict, { compose, env, envFiles }: ServiceContext): string[] {
  return Object.entries(environmentOf(service, compose.folder, env, envFiles))
    .map(([key, value]) => (value === null ? key : `${key}=${value}`))
    .sort(compareText);
}

function serviceMode(deploy: Dict): ServiceMode {
  const mode = text(deploy['mode']);
  const replicas = deploy['replicas'] as number | undefined;
  const hasJobs = inRelease(STACKS_HAVE_JOBS);
  if (hasJobs && mode === 'replicated-job')
    return {
      ReplicatedJob:
        replicas === undefined ? {} : { MaxConcurrent: replicas, TotalCompletions: replicas },
    };
  if (mode === 'global' || (hasJobs && mode === 'global-job')) {
    if (replicas !== undefined)
      throw new CliError(
        `replicas can only be used with replicated ${hasJobs ? 'or replicated-job ' : ''}mode`,
      );
    return mode === 'global' ? { Global: {} } : { GlobalJob: {} };
  }
  if (mode !== '' && mode !== 'replicated') throw new CliError(`Unknown mode: ${mode}`);
  return { Replicated: replicas === undefined ? {} : { Replicas: replicas } };
}

function updateConfig(value: unknown): UpdateConfig | undefined {
  if (!isDict(value)) return undefined;
  return defined({
    Parallelism: (value['parallelism'] as number | undefined) ?? 1,
    Delay: duration(value['delay']),
    FailureAction: value['failure_action'] as UpdateConfig['FailureAction'],
    Monitor: duration(value['monitor']),
    MaxFailureRatio: (value['max_failure_ratio'] as number | undefined) ?? 0,
    Order: value['order'] as UpdateConfig['Order'],
  } as UpdateConfig);
}

function restartPolicy(restart: string, value: unknown): RestartPolicy | undefined {
  if (isDict(value))
    return defined({
      Condition: value['condition'],
      Delay: duration(value['delay']),
      MaxAttempts: value['max_attempts'],
      Window: duration(value['window']),
    } as RestartPolicy);
  const [policy = '', attempts] = restart.split(':');
  if (inRelease(CHECKS_STACK_RESTART)) return checkedRestart(policy, Number(attempts ?? 0));
  if (policy === 'always' || policy === 'unless-stopped') return { Condition: 'any' };
  if (policy !== 'on-failure') return undefined;
  return { Condition: 'on-failure', MaxAttempts: Number(attempts ?? 0) };
}

function checkedRestart(policy: string, attempts: number): RestartPolicy | undefined {
  if (attempts < 0)
    throw new CliError('invalid restart policy: maximum retry count cannot be negative');
  if (policy === '' || policy === 'no') return undefined;
  if (!['always', 'on-failure', 'unless-stopped'].includes(policy)) {
    const known = "'no', 'always', 'on-failure', or 'unless-stopped'";
    throw new CliError(
      `invalid restart policy: unknown policy '${policy}' (must be one of ${known})`,
    );
  }
  const Condition = policy === 'on-failure' ? policy : 'any';
  return { Condition, ...(attempts > 0 && { MaxAttempts: attempts }) };
}

function resources(given: Dict): TaskSpec['Resources'] {
  const part = (value: unknown) => {
    if (!isDict(value)) return undefined;
    const bytes = value['memory'] === undefined ? undefined : parseRamSize(text(value['memory']));
    const cpus = value['cpus'];
    return defined({
      NanoCPUs: cpus === undefined ? undefined : parseCpus(text(cpus)),
      MemoryBytes: typeof bytes === 'number' ? bytes : undefined,
      Pids: value['pids'] as number | undefined,
      GenericResources: (value['generic_resources'] as Dict[] | undefined)?.map((item) => {
        const { kind, value: count = 0 } = dict(item['discrete_resource_spec']);
        return { DiscreteResourceSpec: { Kind: text(kind), Value: Number(count) } };
      }),
    });
  };
  return defined({
    Limits: part(given['limits']),
    Reservations: part(given['reservations']),
  }) as TaskSpec['Resources'];
}

function logDriver(value: unknown): TaskSpec['LogDriver'] {
  if (!isDict(value)) return undefined;
  return { Name: text(value['driver']), Options: labelsOf(value['options']) };
}

function healthcheck(value: unknown): HealthConfig | undefined {
  if (!isDict(value)) return undefined;
  const { test } = value;
  if (value['disable'] === true) {
    if (test !== undefined) throw new CliError("test and disable can't be set at the same time");
    return { Test: ['NONE'] };
  }
  const command = typeof test === 'string' ? ['CMD-SHELL', test] : strings(test);
  return defined({
    Test: some(command),
    Interval: duration(value['interval']),
    Timeout: duration(value['timeout']),
    StartPeriod: duration(value['start_period']),
    StartInterval: duration(value['start_interval']),
    Retries: value['retries'] === undefined ? undefined : Math.trunc(Number(value['retries'])),
  } as HealthConfig);
}

function portsOf(value: unknown): PortConfig[] {
  const ports = (Array.isArray(value) ? value : []).flatMap(longPorts).map((item) =>
    defined({
      Protocol: item['protocol'] ?? 'tcp',
      TargetPort: item['target'],
      PublishedPort: item['published'],
      PublishMode: item['mode'] ?? 'ingress',
    } as PortConfig),
  );
  return ports.toSorted((a, b) => (a.PublishedPort ?? 0) - (b.PublishedPort ?? 0));
}

function networksOf(
  name: string,
  value: unknown,
  { compose, namespace }: ServiceContext,
): NetworkAttachmentConfig[] {
  const given: Dict = Array.isArray(value)
    ? Object.fromEntries((value as string[]).map((item) => [item, null]))
    : dict(value);
  const wanted = Object.keys(given).length > 0 ? given : { default: null };
  const attached = Object.entries(wanted).map(([network, settings]) => {
    const entry = compose.networks[network];
    if (!entry && network !== 'default')
      throw new CliError(`undefined network ${goQuote(network)}`);
    const target = namespace.nameOf(network, entry);
    const aliases = [
      ...strings(dict(settings)['aliases']),
      ...(isUserDefined(target) ? [name] : []),
    ];
    const options = dict(settings)['driver_opts'];
    return {
      Target: target,
      Aliases: aliases,
      ...(options ? { DriverOpts: labelsOf(options) } : {}),
    };
  });
  return attached.toSorted((a, b) => compareText(a.Target, b.Target));
}

/** False for the network modes that every node has (`NetworkMode.IsUserDefined`). */
export function isUserDefined(network: string): boolean {
  return !/^(default|bridge|host|none|container:.*)$/.test(network);
}

function filesOf(
  _service: string,
  value: unknown,
  kind: 'secret' | 'config',
  context: ServiceContext,
): FileReference[] {
  const section = kind === 'secret' ? context.compose.secrets : context.compose.configs;
  const ids = kind === 'secret' ? context.secretIds : context.configIds;
  const references: FileReference[] = [];
  for (const item of Array.isArray(value) ? (value as unknown[]) : []) {
    const given: Dict = isDict(item) ? item : { source: item };
    const source = text(given['source']);
    const entry = section[source];
    if (!entry) throw new CliError(`undefined ${kind} ${goQuote(source)}`);
    const name = context.namespace.nameOf(source, entry);
    const id = ids.get(name);
    if (id === undefined) throw new RefusalError({ rule: 'reference-missing', kind, name });
    const file = {
      Name: text(given['target']) || source,
      UID: text(given['uid']) || '0',
      GID: text(given['gid']) || '0',
      Mode: (given['mode'] as number | undefined) ?? 0o444,
    };
    references.push(
      kind === 'secret'
        ? { File: file, SecretID: id, SecretName: name }
        : { File: file, ConfigID: id, ConfigName: name },
    );
  }
  const nameOf = (item: FileReference) => item.SecretName ?? item.ConfigName ?? '';
  return references.toSorted((a, b) => compareText(nameOf(a), nameOf(b)));
}
