/** Conversion of a file for `docker compose` into one that `docker stack deploy` accepts. */
import { isDict, labelsOf, pairs, strings, type Dict } from '../../docker/cli/stack/loader.ts';
import type { ComposeChange } from './compose-words.ts';
import { editStack, toYaml } from './edit.ts';
import { nodePath, parseStack } from './load.ts';
import type { Conversion, EditValue, StackEdit } from './plan.ts';
import { unique } from './service.ts';
import { dict, environmentOf } from './variables.ts';

/** Settings of a service that Swarm refuses or ignores, and has no equivalent for. */
// untranslated: Compose's keys
const DROPPED = `annotations attach blkio_config cgroup cgroup_parent cpu_count
cpu_percent cpu_period cpu_quota cpu_shares cpuset develop device_cgroup_rules devices dns_opt
external_links gpus group_add ipc mac_address mem_swappiness memswap_limit network_mode
oom_kill_disable pid platform post_start pre_stop privileged pull_policy runtime security_opt
shm_size storage_opt userns_mode uts volume_driver volumes_from deploy.resources.reservations.devices`.split(
  /\s/,
);

const MOVED = {
  mem_limit: 'deploy.resources.limits.memory',
  mem_reservation: 'deploy.resources.reservations.memory',
  cpus: 'deploy.resources.limits.cpus',
  pids_limit: 'deploy.resources.limits.pids',
  scale: 'deploy.replicas',
};

/** One setting's new value, by its dotted path. Undefined removes it. */
type Step = readonly [change: ComposeChange['kind'], path: string, value?: unknown];

const valueAt = (root: unknown, path: string) =>
  path.split('.').reduce((parent, key) => dict(parent)[key], root);
const only = (entry: Dict, keys: readonly string[]) =>
  Object.fromEntries(Object.entries(entry).filter(([key]) => keys.includes(key)));
const mapList = (list: unknown, change: (entry: Dict) => unknown) =>
  Array.isArray(list)
    ? (list as unknown[]).map((item) => (isDict(item) ? change(item) : item))
    : list;
const withoutBooleans = (section: unknown) =>
  isDict(section)
    ? Object.fromEntries(
        Object.entries(section).map(([key, v]) => [key, typeof v === 'boolean' ? String(v) : v]),
      )
    : section;

/** Settings that mean the same in both formats, but that Swarm's schema spells differently. */
const RESPELLED: Readonly<Record<string, (value: unknown) => unknown>> = {
  environment: withoutBooleans,
  labels: withoutBooleans,
  'deploy.labels': withoutBooleans,
  'deploy.resources.limits.cpus': String,
  'deploy.resources.reservations.cpus': String,
  env_file: (list) => mapList(list, (entry) => entry['path']),
  ports: (list) =>
    mapList(list, (entry) => {
      const port = only(entry, ['mode', 'target', 'published', 'protocol']);
      for (const key of ['target', 'published'])
        if (/^\d+$/.test(String(port[key]))) port[key] = Number(port[key]);
      return port;
    }),
  volumes: (list) =>
    mapList(list, (entry) =>
      isDict(entry['bind']) ? { ...entry, bind: only(entry['bind'], ['propagation']) } : entry,
    ),
};

function* serviceSteps(name: string, service: Dict, isJob: boolean): Iterable<Step> {
  const { build, image, depends_on: dependsOn, restart, labels, ports } = service;
  if (build !== undefined)
    yield ['build', 'image', image ?? `registry.example.com/${name.toLowerCase()}:latest`];
  if (isDict(dependsOn)) yield ['depends-on', 'depends_on', Object.keys(dependsOn)];
  if (isJob) yield ['job', 'deploy.mode', 'replicated-job'];
  if (restart !== undefined) {
    yield ['restart', 'restart'];
    const [policy, attempts] = (
      typeof restart === 'string' ? restart : JSON.stringify(restart)
    ).split(':');
    const condition = policy === 'on-failure' ? policy : /^(no|false)$/.test(policy!) && 'none';
    if (condition && !valueAt(service, 'deploy.restart_policy'))
      yield [
        'restart',
        'deploy.restart_policy',
        { condition, ...(attempts && { max_attempts: Number(attempts) }) },
      ];
  }
  const condition = valueAt(service, 'deploy.restart_policy.condition');
  if (condition === 'always' || condition === 'unless-stopped' || condition === 'no')
    yield ['condition', 'deploy.restart_policy.condition', condition === 'no' ? 'none' : 'any'];
  for (const [key, path] of Object.entries(MOVED)) {
    if (service[key] === undefined) continue;
    yield ['moved', key];
    yield ['moved', path, /memory|cpus/.test(path) ? strings(service[key])[0] : service[key]];
  }
  for (const path of DROPPED) if (valueAt(service, path) !== undefined) yield ['dropped', path];
  for (const [path, respell] of Object.entries(RESPELLED)) {
    const value = valueAt(service, path);
    if (value !== undefined && JSON.stringify(respell(value)) !== JSON.stringify(value))
      yield ['respelled', path, respell(value)];
  }
  if (Object.keys(labelsOf(labels)).some((key) => key.startsWith('traefik.'))) {
    yield ['labels', 'labels'];
    yield [
      'labels',
      'deploy.labels',
      { ...labelsOf(labels), ...labelsOf(valueAt(service, 'deploy.labels')) },
    ];
  }
  if (/127\.0\.0\.1|host_ip/.test(JSON.stringify(ports ?? [])))
    yield ['host-address', 'ports', RESPELLED['ports']!(ports)];
}

type Files = ReadonlyMap<string, string>;

/** The copy is one file, so the variables of env files that only Compose reads move into it. */
function* envFileSteps(service: Dict, files: Files): Iterable<Step> {
  const paths = strings(RESPELLED['env_file']!(service['env_file']));
  const texts = paths.flatMap((path) => files.get(nodePath(path)) ?? []);
  if (!texts.some((text) => /^\s*export[ \t]/m.test(text))) return;
  const missing = paths.filter((path) => !files.has(nodePath(path)));
  yield ['env-file', 'env_file', missing.length > 0 ? missing : undefined];
  const sections = [...texts.map(environmentOf), pairs(withoutBooleans(service['environment']))];
  yield ['env-file', 'environment', Object.assign({}, ...sections)];
}

/** Swarm takes a driver and subnets, but no gateways, ranges or options. */
function isSwarmIpam(ipam: Dict): boolean {
  const config = mapList(ipam['config'], (pool) => only(pool, ['subnet']));
  return JSON.stringify({ ...only(ipam, ['driver', 'config']), config }) === JSON.stringify(ipam);
}

function convert(config: Dict, files: Files) {
  const edits: StackEdit[] = [];
  const found = new Map<ComposeChange['kind'], string[]>();
  const add = (kind: ComposeChange['kind'], name: string, path: string[], value?: unknown) => {
    found.set(kind, [...(found.get(kind) ?? []), name]);
    edits.push({ path, value: value as EditValue | undefined });
  };
  const services = Object.entries(dict(config['services'])).map(
    ([name, each]) => [name, dict(each)] as const,
  );
  const jobs = services
    .flatMap(([, service]) => Object.entries(dict(service['depends_on'])))
    .filter(([, each]) => dict(each)['condition'] === 'service_completed_successfully');
  for (const [name, service] of services) {
    if (service['profiles'] !== undefined) {
      add('profiles', name, ['services', name]);
      continue;
    }
    const isJob = jobs.some(([job]) => job === name);
    const steps = [...serviceSteps(name, service, isJob), ...envFileSteps(service, files)];
    for (const [kind, path, value] of steps) {
      const isByKey = kind === 'dropped' || kind === 'respelled' || kind === 'moved';
      add(kind, isByKey ? path : name, ['services', name, ...path.split('.')], value);
    }
  }
  found.set('moved', found.get('moved')?.filter((key) => Object.hasOwn(MOVED, key)) ?? []);
  for (const [name, network] of Object.entries(dict(config['networks']))) {
    const { driver, ipam, enable_ipv6: hasIpv6 } = dict(network);
    if (driver === 'bridge') add('bridge', name, ['networks', name, 'driver'], 'overlay');
    if (!isSwarmIpam(dict(ipam))) add('dropped', 'ipam', ['networks', name, 'ipam']);
    if (hasIpv6 !== undefined) add('dropped', 'enable_ipv6', ['networks', name, 'enable_ipv6']);
  }
  for (const section of ['secrets', 'configs'])
    for (const [name, entry] of Object.entries(dict(config[section])))
      if (dict(entry)['environment'] ?? dict(entry)['content'])
        add('inline', name, [section, name], { external: true });
  for (const key of ['name', 'version']) if (config[key] !== undefined) add('header', key, [key]);
  const changes = [...found]
    .filter(([, names]) => names.length > 0)
    .map(([kind, names]) => ({ kind, names: unique(names) }));
  return { edits, changes };
}

/** Throws `StackRefusal` if the text isn't YAML. `files` are by their paths on a node. */
export function convertCompose(text: string, files: Files = new Map()): Conversion {
  const config = parseStack(text);
  const merged = Object.values(dict(config['services'])).some((each) => dict(each)['extends']);
  if (merged || config['include'])
    return { changes: [{ kind: 'merge', names: [] }], text: undefined };
  const { edits, changes } = convert(config, files);
  // A setting that a service inherits through an anchor can't be changed for that service alone.
  const plain = /[:-] +\*[\w-]+|<<\s*:/.test(text) ? toYaml(config) : text;
  return { changes, text: editStack(plain, edits) };
}
