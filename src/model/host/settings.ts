/** The settings of a container or task that are drawn while they are the subject. None holds a password. */
import type { ContainerDetails, HealthConfig, TaskSpec } from '../../api/index.ts';
import type { ClusterModel, TaskFacts } from '../cluster/facts.ts';
import { isSecretName, replaceByFormat } from '../secrets/index.ts';
import { isNamedIn, type Focus, type Topic } from './topics.ts';

export type Setting =
  /** `isDefault`: the image has the same value. */
  | { readonly kind: 'variable'; readonly text: string; readonly isDefault: boolean }
  | { readonly kind: 'more'; readonly count: number }
  | { readonly kind: 'user'; readonly name: string }
  | { readonly kind: 'cap-add' | 'cap-drop'; readonly names: readonly string[] }
  | { readonly kind: 'memory' | 'reserved-memory'; readonly bytes: number }
  | { readonly kind: 'cpus' | 'reserved-cpus' | 'pids'; readonly count: number }
  | { readonly kind: 'health-check'; readonly seconds: number }
  /** Whether each of the latest checks passed, oldest first. */
  | { readonly kind: 'probes'; readonly results: readonly boolean[] }
  | { readonly kind: 'restart'; readonly policy: string }
  | { readonly kind: 'restarts'; readonly count: number }
  /** `name` is set if the file has another name than the secret. */
  | { readonly kind: 'secret'; readonly path: string; readonly name: string | undefined }
  | { readonly kind: 'no-variables' | 'root' | 'privileged' | 'read-only' }
  | { readonly kind: 'no-limits' | 'no-health-check' };

/** Compose provides a secret as a bind mount in this directory. */
export const SECRETS_DIRECTORY = '/run/secrets/';

type List = readonly string[] | null | undefined;
type ByTopic = Readonly<Record<Exclude<Topic, 'load'>, () => Setting[]>>;

const MAX_VARIABLES = 3;
const NANO = 1e9;
const DEFAULT_INTERVAL = 30 * NANO;
/** Variables that describe how an image was built, and that nobody sets. */
const BUILD_VARIABLE = /^(PATH|LANG|HOME)=|^\w*(VERSION|RELEASE|SHA\d*|URL|GPG_KEYS?|MAJOR)=/;

const when = (condition: unknown, setting: Setting): Setting[] => (condition ? [setting] : []);

function withoutPassword(variable: string): string {
  const [name = ''] = variable.split('=');
  return isSecretName(name) ? `${name}=…` : replaceByFormat(variable, () => '…');
}

/** The container's own variables take the room first, and then those that the image set last. */
function variablesOf(env: List, defaults: List): Setting[] {
  // Without a value, the entry unsets a variable.
  const all = (env ?? []).filter((each) => each.includes('='));
  const own = all.filter((each) => !defaults?.includes(each));
  const inherited = all.filter((each) => !own.includes(each) && !BUILD_VARIABLE.test(each));
  const shown = [...own, ...inherited.toReversed()].slice(0, MAX_VARIABLES).sort();
  return [
    ...when(shown.length === 0, { kind: 'no-variables' }),
    ...shown.map((each): Setting => ({
      kind: 'variable',
      text: withoutPassword(each),
      isDefault: !own.includes(each),
    })),
    ...when(own.length > MAX_VARIABLES, { kind: 'more', count: own.length - MAX_VARIABLES }),
  ];
}

const userOf = (name: string): Setting =>
  /^(|root|0)(:(root|0))?$/.test(name) ? { kind: 'root' } : { kind: 'user', name };

const capabilities = (kind: 'cap-add' | 'cap-drop', names: List) =>
  when(names?.length, { kind, names: (names ?? []).map((name) => name.replace(/^CAP_/, '')) });

function limitsOf(bytes = 0, nanoCpus = 0, pids = 0): Setting[] {
  const limits = [
    ...when(bytes > 0, { kind: 'memory', bytes }),
    ...when(nanoCpus > 0, { kind: 'cpus', count: nanoCpus / NANO }),
    ...when(pids > 0, { kind: 'pids', count: pids }),
  ];
  return limits.length > 0 ? limits : [{ kind: 'no-limits' }];
}

const healthOf = (check: HealthConfig | null | undefined): Setting =>
  !check?.Test?.length || check.Test[0] === 'NONE'
    ? { kind: 'no-health-check' }
    : { kind: 'health-check', seconds: (check.Interval || DEFAULT_INTERVAL) / NANO };

/** A spec says nothing about what a task inherits from its image, so that is left out. */
function ofTask({ ContainerSpec: spec = {}, Resources = {} }: TaskSpec): ByTopic {
  const { Limits: limits, Reservations: { MemoryBytes = 0, NanoCPUs = 0 } = {} } = Resources;
  return {
    variables: () => variablesOf(spec.Env, []),
    user: () => [
      ...when(spec.User, userOf(spec.User ?? '')),
      ...capabilities('cap-drop', spec.CapabilityDrop),
      ...capabilities('cap-add', spec.CapabilityAdd),
      ...when(spec.ReadOnly, { kind: 'read-only' }),
    ],
    limits: () => [
      ...when(MemoryBytes, { kind: 'reserved-memory', bytes: MemoryBytes }),
      ...when(NanoCPUs, { kind: 'reserved-cpus', count: NanoCPUs / NANO }),
      ...limitsOf(limits?.MemoryBytes, limits?.NanoCPUs, limits?.Pids),
    ],
    health: () =>
      when(spec.Healthcheck?.Test?.length && spec.Healthcheck.Interval, healthOf(spec.Healthcheck)),
    // Swarm replaces a task, and never restarts its container.
    restart: () => [],
    secrets: () =>
      (spec.Secrets ?? []).map(({ File, SecretName = '' }) => {
        const file = File?.Name ?? SecretName;
        const path = file.startsWith('/') ? file : SECRETS_DIRECTORY + file;
        return { kind: 'secret', path, name: file === SecretName ? undefined : SecretName };
      }),
  };
}

/** `defaults`: the image's variables, if they are known. `task`: the spec of the container's task. */
export function containerSettings(
  topics: readonly Topic[],
  { Config, HostConfig: host, State, RestartCount, Mounts }: ContainerDetails,
  defaults: List,
  task?: TaskSpec,
): Setting[] {
  const results = (State.Health?.Log ?? []).map(({ ExitCode }) => ExitCode === 0);
  const isTask = Config.Labels?.['com.docker.swarm.task.id'] !== undefined;
  const own: ByTopic = {
    variables: () => variablesOf(Config.Env, defaults),
    user: () => [
      userOf(Config.User ?? ''),
      ...when(host.Privileged, { kind: 'privileged' }),
      ...capabilities('cap-drop', host.CapDrop),
      ...capabilities('cap-add', host.CapAdd),
      ...when(host.ReadonlyRootfs, { kind: 'read-only' }),
    ],
    limits: () =>
      task ? ofTask(task).limits() : limitsOf(host.Memory, host.NanoCpus, host.PidsLimit ?? 0),
    health: () => [
      healthOf(Config.Healthcheck),
      ...when(results.length, { kind: 'probes', results }),
    ],
    restart: () => [
      ...when(!isTask, { kind: 'restart', policy: host.RestartPolicy.Name || 'no' }),
      ...when(RestartCount, { kind: 'restarts', count: RestartCount }),
    ],
    secrets: () =>
      task
        ? ofTask(task).secrets()
        : Mounts.flatMap(({ Destination: path }) =>
            when(path.startsWith(SECRETS_DIRECTORY), { kind: 'secret', path, name: undefined }),
          ),
  };
  return topics.flatMap((topic) => (topic === 'load' ? [] : own[topic]()));
}

/** A task's spec with the placeholders in its variables filled in, as its container has them. */
function expandedSpec({ id, name, node, record }: TaskFacts): TaskSpec {
  const dot = name.lastIndexOf('.');
  // untranslated: Swarm's placeholders
  const fields = new Map([
    ['Service.ID', record.ServiceID],
    ['Service.Name', name.slice(0, dot)],
    ['Node.ID', record.NodeID],
    ['Node.Hostname', node],
    ['Task.ID', id],
    ['Task.Name', `${name}.${id}`],
    ['Task.Slot', name.slice(dot + 1)],
  ]);
  const { ContainerSpec: spec } = record.Spec;
  if (!spec?.Env) return record.Spec;
  const Env = spec.Env.map((variable) =>
    variable.replace(/\{\{\s*\.([\w.]+)\s*\}\}/g, (raw, field: string) => fields.get(field) ?? raw),
  );
  return { ...record.Spec, ContainerSpec: { ...spec, Env } };
}

/** With more tasks than this, none has room for its settings. */
const MAX_TASKS = 12;

/** The settings of the tasks in focus, by task ID. Each has those of its own spec, even during an update. */
export function taskSettings({ services }: ClusterModel, focus: Focus): Record<string, Setting[]> {
  if (focus.topics.length === 0) return {};
  const tasks = services
    .filter((service) => service.tasks.length <= MAX_TASKS)
    .flatMap((service) => service.tasks)
    .filter((task) => isNamedIn(focus, { name: task.name, id: task.container?.id ?? task.id }));
  return Object.fromEntries(
    tasks.map((task) => {
      const own = ofTask(expandedSpec(task));
      return [task.id, focus.topics.flatMap((topic) => (topic === 'load' ? [] : own[topic]()))];
    }),
  );
}
