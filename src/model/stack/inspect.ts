/** Conversion of `docker service inspect` output to a stack file, so that advice has a file to edit. */
import {
  withoutDigest,
  type ContainerSpec,
  type FileReference,
  type ServiceSpec,
  type UpdateConfig,
} from '../../api/index.ts';
import { isDict, labelsOf, type Dict } from '../../docker/cli/stack/loader.ts';
import { formatDuration } from '../../lib/go-compat/index.ts';
import { toYaml } from './edit.ts';
import { StackRefusal } from './refusal.ts';

const NAMESPACE = 'com.docker.stack.namespace';

type Sections = Record<'networks' | 'volumes' | 'secrets' | 'configs', Dict>;

const time = (nanoseconds: number | undefined) =>
  nanoseconds === undefined ? undefined : formatDuration(nanoseconds);
const ownLabels = (labels: ServiceSpec['Labels']) =>
  Object.fromEntries(
    Object.entries(labels ?? {}).filter(([key]) => !key.startsWith('com.docker.stack.')),
  );

const updateConfig = (config: UpdateConfig | undefined) =>
  config && {
    parallelism: config.Parallelism,
    delay: time(config.Delay),
    failure_action: config.FailureAction,
    monitor: time(config.Monitor),
    max_failure_ratio: config.MaxFailureRatio || undefined,
    order: config.Order,
  };

const resources = ({ NanoCPUs = 0, MemoryBytes = 0, Pids = 0 } = {}) => ({
  cpus: NanoCPUs ? String(NanoCPUs / 1e9) : undefined,
  memory: MemoryBytes ? `${MemoryBytes / 2 ** 20}M` : undefined,
  pids: Pids || undefined,
});

function deploySettings(spec: ServiceSpec): Dict {
  const { Mode: mode, TaskTemplate: task } = spec;
  const { RestartPolicy: restart, Placement: placement } = task;
  return {
    mode:
      (mode.Global && 'global') ??
      (mode.GlobalJob && 'global-job') ??
      (mode.ReplicatedJob && 'replicated-job'),
    replicas: mode.Replicated?.Replicas ?? mode.ReplicatedJob?.TotalCompletions,
    endpoint_mode: spec.EndpointSpec?.Mode,
    labels: ownLabels(spec.Labels),
    update_config: updateConfig(spec.UpdateConfig),
    rollback_config: updateConfig(spec.RollbackConfig),
    restart_policy: restart && {
      condition: restart.Condition,
      delay: time(restart.Delay),
      max_attempts: restart.MaxAttempts || undefined,
      window: time(restart.Window),
    },
    placement: placement && {
      constraints: placement.Constraints,
      preferences: placement.Preferences?.map(({ Spread }) => ({
        spread: Spread?.SpreadDescriptor,
      })),
      max_replicas_per_node: placement.MaxReplicas || undefined,
    },
    resources: {
      limits: resources(task.Resources?.Limits),
      reservations: resources(task.Resources?.Reservations),
    },
  };
}

/** The spec has lines of /etc/hosts: an address, and then its names. */
function extraHosts(line: string): string[] {
  const [address, ...names] = line.split(/\s+/);
  return names.map((name) => `${name}:${address}`);
}

function containerSettings(container: ContainerSpec, sections: Sections): Dict {
  const { Healthcheck: check } = container;
  const attach =
    (section: Dict) =>
    ({ SecretName, ConfigName: source = SecretName!, File }: FileReference) => {
      section[source] = { external: true };
      return { source, target: File?.Name };
    };
  return {
    image: container.Image && withoutDigest(container.Image),
    entrypoint: container.Command,
    command: container.Args,
    hostname: container.Hostname,
    user: container.User,
    working_dir: container.Dir,
    init: container.Init || undefined,
    read_only: container.ReadOnly,
    tty: container.TTY,
    stdin_open: container.OpenStdin,
    extra_hosts: container.Hosts?.flatMap(extraHosts),
    dns: container.DNSConfig?.Nameservers,
    dns_search: container.DNSConfig?.Search,
    sysctls: container.Sysctls,
    cap_add: container.CapabilityAdd,
    cap_drop: container.CapabilityDrop,
    ulimits: Object.fromEntries(
      (container.Ulimits ?? []).map(({ Name, Soft, Hard }) => [Name, { soft: Soft, hard: Hard }]),
    ),
    environment: labelsOf(container.Env),
    labels: ownLabels(container.Labels),
    stop_signal: container.StopSignal,
    stop_grace_period: time(container.StopGracePeriod),
    healthcheck: check && {
      test: check.Test,
      interval: time(check.Interval),
      timeout: time(check.Timeout),
      retries: check.Retries,
      start_period: time(check.StartPeriod),
      start_interval: time(check.StartInterval),
    },
    secrets: container.Secrets?.map(attach(sections.secrets)),
    configs: container.Configs?.map(attach(sections.configs)),
    volumes: container.Mounts?.map(({ Type, Source, Target, ReadOnly, VolumeOptions }) => {
      const driver = VolumeOptions?.DriverConfig;
      const key = Type === 'volume' ? Source?.replace(/[^\w.-]/g, '') : undefined;
      const isExternal = !driver && !VolumeOptions?.Labels;
      if (key)
        sections.volumes[key] = {
          name: Source,
          external: isExternal || undefined,
          driver: driver?.Name,
          driver_opts: driver?.Options,
        };
      return { type: Type, source: key ?? Source, target: Target, read_only: ReadOnly };
    }),
  };
}

/** Removes empty settings, and escapes dollar signs, which a stack file would interpolate. */
function tidy(value: unknown): unknown {
  if (typeof value === 'string') return value.split('$').join('$$');
  if (Array.isArray(value)) return value.length > 0 ? value.map(tidy) : undefined;
  if (!isDict(value)) return value;
  const entries = Object.entries(value)
    .map(([key, item]) => [key, tidy(item)] as const)
    .filter(([, item]) => item !== undefined);
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

export function stackFileOf(specs: readonly ServiceSpec[]): string {
  const first = specs[0]!.Labels?.[NAMESPACE];
  const stack = specs.every(({ Name }) => Name!.startsWith(`${first}_`)) ? first : undefined;
  const sections: Sections = { networks: {}, volumes: {}, secrets: {}, configs: {} };
  const services = specs.map((spec) => {
    const name = spec.Name!.slice(stack ? stack.length + 1 : 0);
    const networks = (spec.TaskTemplate.Networks ?? spec.Networks ?? []).map(
      ({ Target = '', Aliases = [] }) => {
        sections.networks[Target] = { external: true };
        const aliases = Aliases.filter((alias) => alias !== name);
        return [Target, aliases.length > 0 ? { aliases } : null] as const;
      },
    );
    const ports = spec.EndpointSpec?.Ports?.map((port) => ({
      target: port.TargetPort,
      published: port.PublishedPort,
      protocol: port.Protocol,
      mode: port.PublishMode,
    }));
    const { LogDriver: log } = spec.TaskTemplate;
    const logging = { driver: log?.Name, options: log?.Options };
    const container = containerSettings(spec.TaskTemplate.ContainerSpec!, sections);
    return [
      name,
      {
        ...container,
        ports,
        logging,
        networks: Object.fromEntries(networks),
        deploy: deploySettings(spec),
      },
    ] as const;
  });
  const file = tidy({
    'x-drydock': { name: stack },
    services: Object.fromEntries(services),
    ...sections,
  });
  return toYaml(file);
}

/** Returns undefined for other text. Accepts the output of several commands, with their prompt lines. */
export function inspectToStack(source: string): string | undefined {
  const text = source.replace(/\r\n?/g, '\n').trim();
  if (/^ID:\s+\w{25}\nName:/m.test(text)) throw new StackRefusal({ kind: 'not-inspect' });
  if (!/"TaskTemplate"\s*:/.test(text) || /^services:/m.test(text)) return undefined;
  const json = text
    .replace(/^(?![\s{}\]"]|\[\s*(\{|$)).*/gm, '')
    .replace(/([\]}])\s*\n(?=[[{])/g, '$1,');
  try {
    const items = JSON.parse(
      `[${json}]`,
      (_, value: unknown) => value ?? undefined,
    ) as (ServiceSpec & { Spec?: ServiceSpec })[][];
    return stackFileOf(items.flat().map((item) => item.Spec ?? item));
  } catch {
    // The JSON is cut off or has another shape. Values of a wrong type are left to Docker's loader.
    throw new StackRefusal({ kind: 'not-inspect' });
  }
}
