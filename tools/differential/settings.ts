/** The service settings that the differential fuzzer varies, as flags and as keys of a stack file. */

export type Value = string | number | boolean;

interface Setting {
  /** The dotted path below a service in a stack file. */
  readonly key: string;
  readonly values: readonly Value[];
  /** How often a new service has the setting. */
  readonly percent: number;
  /** A list in a stack file, which `service update` extends with `--NAME-add`. */
  readonly list?: true;
}

export const IMAGE = 'busybox:1.35';
export const SERVER = 'sh -c "trap exit TERM; sleep 9999 & wait"';
/** As PID 1, `sleep` ignores SIGTERM. */
export const SLOW_TO_STOP = 'sleep 9999';
export const EXITING = [
  'sh -c "exit 1"',
  'sh -c "sleep 2; exit 3"',
  'sh -c "sleep 2"',
  'sh -c "sleep 12; exit 4"',
];

const ORDERS = ['start-first', 'stop-first'];

/** By flag name. Durations are seconds apart from the containers' lifetimes, to keep races rare. */
const TABLE = {
  image: { key: 'image', values: ['alpine:3.18', 'busybox:missing'], percent: 5 },
  entrypoint: {
    key: 'entrypoint',
    values: [SERVER, SLOW_TO_STOP, '/missing', ...EXITING],
    percent: 20,
  },
  'health-cmd': { key: 'healthcheck.test', values: ['true', 'false', 'sleep 3'], percent: 15 },
  user: { key: 'user', values: ['nobody', 'missing'], percent: 5 },
  init: { key: 'init', values: [true], percent: 5 },
  env: { key: 'environment', values: ['A=1', 'A=2'], percent: 5, list: true },
  label: { key: 'deploy.labels', values: ['a=1'], percent: 5, list: true },
  'stop-grace-period': { key: 'stop_grace_period', values: ['1s', '4s'], percent: 40 },
  mode: { key: 'deploy.mode', values: ['global'], percent: 20 },
  replicas: { key: 'deploy.replicas', values: [0, 1, 2, 2, 3, 3], percent: 60 },
  'replicas-max-per-node': {
    key: 'deploy.placement.max_replicas_per_node',
    values: [1, 2],
    percent: 15,
  },
  constraint: {
    key: 'deploy.placement.constraints',
    values: ['node.role==worker', 'node.hostname!=node2', 'node.labels.zone==a'],
    percent: 15,
    list: true,
  },
  'reserve-memory': {
    key: 'deploy.resources.reservations.memory',
    values: ['16M', '9000G'],
    percent: 5,
  },
  'restart-condition': {
    key: 'deploy.restart_policy.condition',
    values: ['none', 'on-failure', 'any'],
    percent: 40,
  },
  'restart-delay': { key: 'deploy.restart_policy.delay', values: ['1s', '3s'], percent: 70 },
  // Without a limit, a failing service never settles.
  'restart-max-attempts': {
    key: 'deploy.restart_policy.max_attempts',
    values: [1, 1, 2],
    percent: 100,
  },
  'update-parallelism': { key: 'deploy.update_config.parallelism', values: [0, 2], percent: 40 },
  'update-delay': { key: 'deploy.update_config.delay', values: ['1s', '7s', '10s'], percent: 50 },
  'update-monitor': { key: 'deploy.update_config.monitor', values: ['4s', '8s'], percent: 30 },
  'update-order': { key: 'deploy.update_config.order', values: ORDERS, percent: 40 },
  'update-failure-action': {
    key: 'deploy.update_config.failure_action',
    values: ['rollback', 'rollback', 'pause', 'continue'],
    percent: 60,
  },
  'update-max-failure-ratio': {
    key: 'deploy.update_config.max_failure_ratio',
    values: [0.4, 0.5, 1],
    percent: 15,
  },
  'rollback-parallelism': { key: 'deploy.rollback_config.parallelism', values: [0], percent: 15 },
  'rollback-delay': { key: 'deploy.rollback_config.delay', values: ['1s', '7s'], percent: 10 },
  'rollback-order': { key: 'deploy.rollback_config.order', values: ORDERS, percent: 15 },
  'rollback-failure-action': {
    key: 'deploy.rollback_config.failure_action',
    values: ['pause', 'continue'],
    percent: 10,
  },
} satisfies Record<string, Setting>;

export type SettingName = keyof typeof TABLE;
export type Settings = { readonly [Name in SettingName]?: Value };
export const SETTINGS: Readonly<Record<SettingName, Setting>> = TABLE;

export const namesOf = (settings: Partial<Record<SettingName, unknown>>) =>
  Object.keys(settings) as SettingName[];

/** With Docker's defaults, a container takes 90 s to become unhealthy. */
const HEALTH = { interval: '3s', retries: 1 };

export function flagsOf(settings: Settings, verb: 'create' | 'update'): string[] {
  return namesOf(settings).map((name) => {
    const value = String(settings[name]);
    const suffix = verb === 'update' && SETTINGS[name].list ? '-add' : '';
    const flag = `--${name}${suffix}=${/^[\w./:=-]+$/.test(value) ? value : `'${value}'`}`;
    if (name !== 'health-cmd') return flag;
    return `${flag} --health-interval=${HEALTH.interval} --health-retries=${HEALTH.retries}`;
  });
}

/** A stack file with the service `web`. It is JSON, which is valid YAML and fits on a command line. */
export function stackFileOf(settings: Settings): string {
  const web: Record<string, unknown> = {};
  if ('health-cmd' in settings) web['healthcheck'] = { ...HEALTH };
  for (const name of namesOf(settings)) {
    const { key, list } = SETTINGS[name];
    const path = key.split('.');
    let parent = web;
    for (const part of path.slice(0, -1)) parent = (parent[part] ??= {}) as typeof web;
    parent[path.at(-1)!] = list ? [settings[name]] : settings[name];
  }
  return JSON.stringify({ version: '3.8', services: { web } });
}
