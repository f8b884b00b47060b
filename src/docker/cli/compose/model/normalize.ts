/** Implicit settings of a Compose file (compose-go: normalize): the default network, names and dependencies. */
import { cleanPath, newDict, parseBoolean } from '../../../../lib/go-compat/index.ts';
import { dictOf, goText, isDict, type Tree, type TreeDict } from './tree.ts';

type Lookup = (name: string) => string | undefined;

const dictIn = (dict: TreeDict, key: string): TreeDict => {
  const value = dict[key];
  return isDict(value) ? value : newDict();
};
const listIn = (dict: TreeDict, key: string): Tree[] => {
  const value = dict[key];
  return Array.isArray(value) ? value : [];
};

/** An init container without an image runs the service's. */
function normalizeHooks(dict: TreeDict): void {
  for (const service of Object.values(dictIn(dict, 'services')).filter(isDict))
    for (const hook of listIn(service, 'pre_start').filter(isDict))
      if (service['image']) hook['image'] ??= service['image'];
}

function normalizeNetworks(dict: TreeDict): void {
  const networks = dictIn(dict, 'networks');
  let isDefaultUsed = false;
  for (const service of Object.values(dictIn(dict, 'services'))) {
    if (!isDict(service) || 'provider' in service || 'network_mode' in service) continue;
    if (Object.keys(dictIn(service, 'networks')).length === 0)
      service['networks'] = dictOf({ default: null });
    if ('default' in dictIn(service, 'networks')) isDefaultUsed = true;
  }
  if (isDefaultUsed && !('default' in networks)) networks['default'] = null;
  if (Object.keys(networks).length > 0) dict['networks'] = networks;
}

/** Looks up variables that are declared without a value in the client's environment, and fills them in. */
function filled(value: Tree, lookup: Lookup, keepsEmpty: boolean): Tree {
  if (Array.isArray(value))
    return value.flatMap((entry): Tree[] => {
      if (typeof entry !== 'string') return [];
      const own = entry.includes('=') ? undefined : lookup(entry);
      if (own !== undefined) return [`${entry}=${own}`];
      return entry.includes('=') || keepsEmpty ? [entry] : [];
    });
  if (!isDict(value)) return value;
  const out = newDict();
  for (const [key, item] of Object.entries(value)) {
    const own = item ?? lookup(key) ?? null;
    if (own !== null || keepsEmpty) out[key] = own;
  }
  return out;
}

function normalizeBuild(build: TreeDict, lookup: Lookup): void {
  build['context'] ??= '.';
  if (build['dockerfile'] === undefined && build['dockerfile_inline'] === undefined)
    build['dockerfile'] = 'Dockerfile';
  if ('args' in build) build['args'] = filled(build['args']!, lookup, false);
}

const NAMESPACES = ['network_mode', 'ipc', 'pid', 'uts', 'cgroup'];

/**
 * Yields the services that a service depends on implicitly: those named in its `links`, its `volumes_from`, or
 * a setting such as `network_mode: service:NAME`.
 */
function* implied(service: TreeDict): Iterable<readonly [name: string, restart: boolean]> {
  for (const link of listIn(service, 'links').map(String)) {
    const parts = link.split(':');
    yield [parts.length === 2 ? parts[0]! : link, true];
  }
  for (const namespace of NAMESPACES) {
    const shared = /^service:(.*)$/s.exec(goText(service[namespace]))?.[1];
    if (shared !== undefined) yield [shared, true];
  }
  for (const from of listIn(service, 'volumes_from').map(String))
    if (!from.startsWith('container:')) yield [from.split(':', 1)[0]!, false];
}

function normalizeService(service: TreeDict, lookup: Lookup): void {
  if (service['pull_policy'] === 'if_not_present') service['pull_policy'] = 'missing';
  if (isDict(service['build'])) normalizeBuild(service['build'], lookup);
  if ('environment' in service)
    service['environment'] = filled(service['environment']!, lookup, true);
  const dependsOn = dictIn(service, 'depends_on');
  for (const [name, restart] of implied(service))
    dependsOn[name] ??= dictOf({ condition: 'service_started', restart, required: true });
  for (const volume of listIn(service, 'volumes'))
    if (isDict(volume)) volume['target'] = cleanPath(goText(volume['target'] ?? ''));
  if (Object.keys(dependsOn).length > 0) service['depends_on'] = dependsOn;
}

function nameResources(dict: TreeDict): void {
  for (const section of ['networks', 'volumes', 'configs', 'secrets']) {
    const resources = dictIn(dict, section);
    for (const [key, value] of Object.entries(resources)) {
      const resource = isDict(value) ? value : newDict();
      const isExternal = parseBoolean(goText(resource['external'])) === true;
      resource['name'] ??= isExternal ? key : `${goText(dict['name'])}_${key}`;
      resources[key] = resource;
    }
  }
}

export function normalize(dict: TreeDict, lookup: Lookup): void {
  normalizeNetworks(dict);
  normalizeHooks(dict);
  for (const service of Object.values(dictIn(dict, 'services')))
    if (isDict(service)) normalizeService(service, lookup);
  nameResources(dict);
}
