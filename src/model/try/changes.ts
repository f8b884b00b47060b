/** The small changes to a stack file that may help against each cause, and their edits. */
import { traefikLabelPrefix } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { looksLikeFile } from '../stack/data.ts';
import type { EditValue, PlannedService, StackEdit, StackPlan } from '../stack/plan.ts';
import type { Cause, Change } from './report.ts';
import { healthOf, startUsOf } from './timing.ts';

type Kind = Change['kind'];

/** The changes to combine for each cause. Those that a service already has, or can't have, are left out. */
const REMEDIES: Partial<Record<Cause['kind'], readonly Kind[]>> = {
  'volume-left': ['pin'],
  'no-volume': ['volume', 'pin'],
  'clean-exit': ['restart-always'],
  'not-restarted': ['restart-always'],
  'no-node': ['unpin', 'replicas'],
  'no-quorum': ['replicas', 'unpin'],
  'waits-for-node': ['replicas', 'unpin'],
  'no-image': ['replicas', 'health-check'],
  'only-replica': ['replicas', 'health-check'],
  'same-node': ['unpin', 'spread'],
  'hang-unnoticed': ['health-check'],
  'hang-noticed': ['replicas'],
  'broken-unnoticed': ['health-check', 'rollback', 'start-first'],
  'no-rollback': ['rollback', 'health-check', 'start-first'],
  'update-paused': ['rollback', 'health-check'],
  'rolled-back': ['one-at-a-time', 'start-first', 'health-check', 'replicas'],
  'stopped-first': ['one-at-a-time', 'start-first', 'health-check', 'traefik-vip', 'replicas'],
  'update-stuck': ['stop-first'],
  'not-ready': ['health-check', 'start-first', 'traefik-vip'],
  'still-routed': ['health-check', 'traefik-vip', 'vip'],
  'keeps-failing': ['vip'],
  'task-fails': ['start-period'],
};

export const LABS: Readonly<Record<Kind, string>> = {
  pin: '03-placement',
  unpin: '03-placement',
  spread: '03-placement',
  volume: '04-volumes',
  replicas: '01-swarm-at-work',
  'restart-always': '02-wish',
  'health-check': '07-no-gap',
  'start-period': '07-no-gap',
  'start-first': '07-no-gap',
  'stop-first': '07-no-gap',
  'one-at-a-time': '07-no-gap',
  rollback: '04-stack-rolled-back',
  vip: '13-mesh',
  'traefik-vip': '13-mesh',
};

// untranslated: commands
const STORE_CHECKS: readonly (readonly [image: RegExp, command: string])[] = [
  [/postgres|postgis/, 'pg_isready -h 127.0.0.1'],
  [/redis/, 'redis-cli ping'],
  [/valkey/, 'valkey-cli ping'],
  [/mysql/, 'mysqladmin ping -h 127.0.0.1'],
  [/mariadb/, 'healthcheck.sh --connect'],
  [/mongo/, 'mongosh --quiet --eval "db.adminCommand({ping:1})"'],
  [/rabbitmq/, 'rabbitmq-diagnostics -q ping'],
];

function healthCommand({ role, image, ports, protocol, needs, isPlaceholder }: PlannedService) {
  if (role === 'store') return STORE_CHECKS.find(([pattern]) => pattern.test(image))?.[1];
  if (ports.length === 0 || protocol !== 'http') return undefined;
  // A check that needs other services would restart this one whenever they fail.
  const url = `http://127.0.0.1:${ports[0]}/${isPlaceholder && needs.length > 0 ? 'health' : ''}`;
  return isPlaceholder || image.includes('alpine') ? `wget -qO- ${url}` : `curl -f ${url}`;
}

/** The values to set under a service, by their dotted paths. False if the change doesn't apply. */
type Settings = Readonly<Record<string, EditValue | undefined>> | false;

function settingsFor(
  service: PlannedService,
  node: string,
  hasTraefik: boolean,
): Record<Kind, Settings> {
  const labels = Object.keys(service.spec.Labels ?? {});
  const { Mode, UpdateConfig, TaskTemplate, EndpointSpec } = service.spec;
  const { Constraints = [], MaxReplicas } = TaskTemplate.Placement ?? {};
  const { Condition = 'any', MaxAttempts } = TaskTemplate.RestartPolicy ?? {};
  const replicas = Mode.Replicated ? (Mode.Replicated.Replicas ?? 1) : undefined;
  // Two instances of a database would answer requests, but split or corrupt its data.
  const isStateless = service.role !== 'store' && service.data.every(({ isShared }) => isShared);
  const usesHost = TaskTemplate.ContainerSpec?.Mounts?.some(({ Type }) => Type === 'bind');
  const isStartFirst = UpdateConfig?.Order === 'start-first';
  const hasCheck = healthOf(service.spec) !== undefined;
  const test = healthCommand(service);
  const period = `${Math.max(30, Math.ceil((1.5 * startUsOf(service, 'slow')) / SECOND_US))}s`;
  const when = (applies: unknown, settings: Settings) => Boolean(applies) && settings;
  return {
    pin: when(replicas === 1, {
      'deploy.placement.constraints': [...Constraints, `node.hostname == ${node}`],
    }),
    unpin: when(isStateless && !usesHost && Constraints.length > 0, {
      'deploy.placement.constraints': undefined,
    }),
    spread: when(replicas && !MaxReplicas, { 'deploy.placement.max_replicas_per_node': 1 }),
    // A volume over the folder of a database file could hide the app's code.
    volume: when(
      replicas === 1 && !service.data.some((d) => !d.source && looksLikeFile(d.target)),
      {},
    ),
    replicas: when(isStateless && replicas === 1, { 'deploy.replicas': 2 }),
    'restart-always': when(Condition !== 'any' || MaxAttempts, {
      ...(Condition !== 'any' && { 'deploy.restart_policy.condition': 'any' }),
      ...(Boolean(MaxAttempts) && { 'deploy.restart_policy.max_attempts': undefined }),
    }),
    'health-check': when(test && !hasCheck, {
      healthcheck: { test: test!, interval: '5s', timeout: '3s', start_period: period },
    }),
    'start-period': when(hasCheck, { 'healthcheck.start_period': period }),
    'start-first': when(isStateless && !isStartFirst, {
      'deploy.update_config.order': 'start-first',
    }),
    'stop-first': when(isStartFirst, { 'deploy.update_config.order': 'stop-first' }),
    rollback: when(UpdateConfig?.FailureAction !== 'rollback', {
      'deploy.update_config.failure_action': 'rollback',
    }),
    'one-at-a-time': when(replicas !== 1 && (UpdateConfig?.Parallelism ?? 1) !== 1, {
      'deploy.update_config.parallelism': 1,
    }),
    'traefik-vip': when(hasTraefik && !labels.some((key) => key.endsWith('.lbswarm')), {}),
    vip: when(EndpointSpec?.Mode === 'dnsrr', { 'deploy.endpoint_mode': 'vip' }),
  };
}

function volumeEdits({ name, data }: PlannedService): StackEdit[] {
  return data
    .filter(({ source }) => source === '')
    .flatMap(({ target }, i) => {
      const volume = `${name}-data${i === 0 ? '' : i + 1}`;
      return [
        { path: ['services', name, 'volumes'], value: [`${volume}:${target}`], appends: true },
        { path: ['volumes', volume], value: {} },
      ];
    });
}

export interface Candidate {
  readonly changes: readonly Change[];
  readonly edits: readonly StackEdit[];
}

const MAX_CHANGES = 3;

function optionsFor(plan: StackPlan, cause: Cause, node: string) {
  const { service } = cause;
  const planned = plan.services.find(({ name }) => name === service)!;
  const traefik = plan.services.find(
    ({ name, image }) =>
      image.includes('traefik') &&
      plan.targets.some((t) => t.service === service && t.proxy === name),
  );
  const settings = settingsFor(planned, node, traefik !== undefined);
  const kinds = (REMEDIES[cause.kind] ?? []).filter((kind) => settings[kind]);
  return { planned, traefik, settings, kinds };
}

/** The changes that may help against a cause, most promising first. */
export const remediesFor = (plan: StackPlan, cause: Cause): Kind[] =>
  optionsFor(plan, cause, '').kinds;

/** The combinations to try, smallest first. `node` is where the service runs now. */
export function candidatesFor(plan: StackPlan, cause: Cause, node: string): Candidate[] {
  const { service } = cause;
  const { planned, traefik, settings, kinds } = optionsFor(plan, cause, node);
  if (cause.kind === 'no-volume' && !settings.volume) return [];
  const subsets = kinds.reduce<Kind[][]>(
    (sets, kind) => [...sets, ...sets.map((set) => [...set, kind])],
    [[]],
  );
  const editsOf = (kind: Kind): StackEdit[] => {
    if (kind === 'volume') return volumeEdits(planned);
    if (kind === 'traefik-vip') {
      const version = /:v?(\d[\d.]*)[^/]*$/.exec(traefik!.image)?.[1] ?? '3';
      const prefix = traefikLabelPrefix(planned.spec.Labels ?? {}, { version, isSwarm: true });
      const label = `${prefix}.lbswarm`;
      return [{ path: ['services', service, 'deploy', 'labels', label], value: 'true' }];
    }
    return Object.entries(settings[kind] || {}).map(([path, value]) => ({
      path: ['services', service, ...path.split('.')],
      value,
    }));
  };
  return subsets
    .filter(({ length }) => length > 0 && length <= MAX_CHANGES)
    .sort((a, b) => a.length - b.length)
    .map((set) => ({
      changes: set.map((kind) => (kind === 'pin' ? { kind, service, node } : { kind, service })),
      edits: set.flatMap(editsOf),
    }));
}
