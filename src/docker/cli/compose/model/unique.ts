/** List deduplication: a later entry replaces an earlier one with the same key (compose-go: override). */
import { CliError } from '../../errors.ts';
import { ValueError } from '../../value-error.ts';
import { type TreePath, goText, goType, goWord, isDict, placesOf, type Tree } from './tree.ts';
import { parseVolumeSpec } from './volume-spec.ts';

/**
 * Returns the key by which duplicate list entries are detected, such as a variable's name. `path` ends with the
 * entry's index in the list.
 */
type KeyOf = (entry: Tree, path: TreePath) => string;

const variable: KeyOf = (entry, path) => {
  if (typeof entry === 'string') return entry.split('=', 1)[0]!;
  throw new CliError(`${path.text}: unexpected type ${goType(entry)}`);
};

const volume: KeyOf = (entry, path) => {
  if (typeof entry === 'string') return goText(parseVolumeSpec(entry)['target']);
  if (!isDict(entry)) return '';
  if (typeof entry['target'] === 'string') return entry['target'];
  throw new CliError(`service volume ${path.text} is missing a mount target`);
};

const device: KeyOf = (entry, path) => {
  if (typeof entry === 'string') return entry.split(':')[1] ?? entry;
  if (!isDict(entry)) return '';
  if (typeof entry['target'] === 'string') return entry['target'];
  throw new CliError(`service device ${path.text} is missing a mount target`);
};

const port: KeyOf = (entry, path) => {
  if (!isDict(entry)) return typeof entry === 'object' ? '' : String(entry);
  const { target, published, host_ip: host = '0.0.0.0', protocol = 'tcp' } = entry;
  if (target === undefined)
    throw new CliError(`service ports ${path.text} is missing a target port`);
  return `${goText(host)}:${goText(published)}:${goText(target)}/${goText(protocol)}`;
};

const mount =
  (folder: string): KeyOf =>
  (entry, path) => {
    if (typeof entry === 'string') return `${folder}/${entry}`;
    if (isDict(entry)) return goText(entry['target'] ?? `${folder}/${goText(entry['source'])}`);
    throw new CliError(`${path.text}: unsupported expose value ${goWord(entry)}`);
  };

const exposed: KeyOf = (entry, path) => {
  if (typeof entry === 'string' || typeof entry === 'number') return String(entry);
  throw new CliError(`${path.text}: unsupported expose value ${goWord(entry)}`);
};

const envFile: KeyOf = (entry, path) => {
  if (!isDict(entry)) return typeof entry === 'string' ? entry : '';
  if (entry['path'] === undefined)
    throw new CliError(`environment path attribute ${path.text} is missing`);
  return goText(entry['path']);
};

const VARIABLES = [
  'annotations',
  'build.args',
  'build.additional_contexts',
  'build.platform',
  'build.tags',
  'build.labels',
  'cap_add',
  'cap_drop',
  'deploy.labels',
  'dns',
  'dns_opt',
  'dns_search',
  'environment',
  'labels',
  'links',
  'networks.*.aliases',
  'networks.*.link_local_ips',
  'profiles',
  'sysctls',
  'tmpfs',
];
const KEYS = placesOf<KeyOf>({
  'networks.*.labels': variable,
  'networks.*.ipam.options': variable,
  ...Object.fromEntries(VARIABLES.map((key) => [`services.*.${key}`, variable])),
  'services.*.configs': mount(''),
  'services.*.devices': device,
  'services.*.env_file': envFile,
  'services.*.expose': exposed,
  'services.*.ports': port,
  'services.*.secrets': mount('/run/secrets'),
  'services.*.volumes': volume,
});

function unique(entries: readonly Tree[], keyOf: KeyOf, path: TreePath): Tree[] {
  const found = new Map<string, Tree>();
  for (const [at, entry] of entries.entries()) {
    try {
      found.set(keyOf(entry, path.at(`[${at}]`)), entry);
    } catch (error) {
      throw error instanceof ValueError ? new CliError(error.message) : error;
    }
  }
  return [...found.values()];
}

export function enforceUnicity(value: Tree, path: TreePath<KeyOf> = KEYS): Tree {
  if (Array.isArray(value)) {
    const keyOf = path.item;
    return keyOf ? unique(value, keyOf, path) : value;
  }
  if (!isDict(value) || !path.leadsOn) return value;
  for (const [key, item] of Object.entries(value)) value[key] = enforceUnicity(item, path.at(key));
  return value;
}
