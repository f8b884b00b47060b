/** Expansion of every short syntax to its long syntax (compose-go: transform). */
import { cleanPath, goQuote, newDict } from '../../../../lib/go-compat/index.ts';
import { CliError } from '../../errors.ts';
import { ValueError } from '../../value-error.ts';
import { parsePortSpec } from './port-spec.ts';
import {
  type TreePath,
  dictOf,
  goText,
  goType,
  goWord,
  isDict,
  placesOf,
  type Tree,
  type TreeDict,
} from './tree.ts';
import { parseVolumeSpec } from './volume-spec.ts';

interface Context {
  /** True if variables have not been interpolated, in which case short syntax may not be parseable yet. */
  readonly isLenient: boolean;
  warn(text: string): void;
}
type Transform = (value: Tree, path: TreePath<Transform>, context: Context) => Tree;

const refuse = (path: TreePath, value: Tree, what: string) =>
  new CliError(`${path.text}: invalid type ${goType(value)} for ${what}`);

/**
 * Parses a value. A parse failure is an error unless the text may still contain unexpanded variables, in
 * which case the value is returned unchanged.
 */
function parsed<T extends Tree>(parse: () => T, value: Tree, { isLenient }: Context): Tree {
  try {
    return parse();
  } catch (error) {
    if (!(error instanceof ValueError)) throw error;
    if (isLenient) return value;
    throw new CliError(error.message);
  }
}

const list: Transform = (value) => (typeof value === 'string' ? [value] : value);

const text: Transform = (value) => (typeof value === 'string' ? value : goText(value));

const named: Transform = (value) =>
  Array.isArray(value)
    ? dictOf(Object.fromEntries(value.map((name) => [goText(name), null])))
    : value;

const build: Transform = (value, path, context) => {
  if (typeof value === 'string') return dictOf({ context: value });
  if (isDict(value)) return fields(value, path, context);
  throw refuse(path, value, 'build');
};

const pairs: Transform = (value, path, { isLenient }) => {
  if (isDict(value)) return value;
  if (!Array.isArray(value)) throw new CliError(`${path.text}: invalid type ${goType(value)}`);
  const dict = newDict();
  for (const entry of value.map(String)) {
    const mark = entry.indexOf('=');
    if (mark < 0 && isLenient) return value;
    if (mark < 0) throw new CliError(`${path.text}: invalid value ${entry}, expected key=value`);
    dict[entry.slice(0, mark)] = entry.slice(mark + 1);
  }
  return dict;
};

const dependsOn: Transform = (value, path) => {
  const usual = { condition: 'service_started', required: true };
  if (Array.isArray(value))
    return dictOf(Object.fromEntries(value.map((name) => [goText(name), dictOf(usual)])));
  if (!isDict(value)) throw refuse(path, value, 'depend_on');
  for (const [name, entry] of Object.entries(value)) {
    if (!isDict(entry))
      throw new CliError(`${path.at(name).text}: unsupported value ${goWord(value)}`);
    entry['condition'] ??= usual.condition;
    entry['required'] ??= usual.required;
  }
  return value;
};

const envFiles: Transform = (value, path) => {
  const one = (entry: Tree): Tree => {
    if (typeof entry === 'string') return dictOf({ path: entry, required: true });
    if (!isDict(entry)) return null;
    entry['required'] ??= true;
    return entry;
  };
  if (typeof value === 'string') return [one(value)];
  if (Array.isArray(value)) return value.map(one);
  throw refuse(path, value, 'env_file');
};

const extended: Transform = (value, path) => {
  if (typeof value === 'string') return dictOf({ service: value });
  if (isDict(value)) return value;
  throw refuse(path, value, 'extends');
};

const gpus: Transform = (value, path) => {
  if (typeof value === 'string') return [dictOf({ count: 'all' })];
  if (Array.isArray(value)) return value;
  throw refuse(path, value, 'gpus');
};

const volume: Transform = (value, path, context) => {
  if (isDict(value)) return value;
  if (typeof value !== 'string') throw refuse(path, value, 'service volume mount');
  return parsed(
    () => {
      const mount = parseVolumeSpec(value);
      if (mount['target'] !== '') mount['target'] = cleanPath(goText(mount['target']));
      return mount;
    },
    value,
    context,
  );
};

const device: Transform = (value, path, { isLenient }) => {
  if (isDict(value)) return value;
  if (typeof value !== 'string') throw refuse(path, value, 'service volume mount');
  const parts = value.split(':');
  if (parts.length > 3) {
    if (!isLenient)
      throw new CliError(`confusing device mapping, please use long syntax: ${value}`);
    return dictOf({ source: '', target: '', permissions: 'rwm' });
  }
  const [source = '', target, permissions = 'rwm'] = parts;
  return dictOf({ source, target: target || source, permissions });
};

const fileMount: Transform = (value, path) => {
  if (typeof value === 'string') return dictOf({ source: value });
  if (isDict(value)) return value;
  throw new CliError(`${path.text}: unsupported type ${goType(value)}`);
};

const ports: Transform = (value, path, context) => {
  if (!Array.isArray(value)) throw refuse(path, value, 'port');
  return parsed(
    () =>
      value.flatMap((entry): Tree[] => {
        if (isDict(entry)) return [entry];
        if (typeof entry !== 'string' && typeof entry !== 'number')
          throw refuse(path, entry, 'port');
        return parsePortSpec(String(entry));
      }),
    value,
    context,
  );
};

const ssh: Transform = (value, path) => {
  if (isDict(value)) return value;
  if (!Array.isArray(value)) throw refuse(path, value, 'ssh');
  const keys = newDict();
  for (const entry of value.map(String)) {
    const mark = entry.indexOf('=');
    if (mark < 0 && entry !== 'default') throw new CliError(`invalid ssh key ${goQuote(entry)}`);
    keys[mark < 0 ? entry : entry.slice(0, mark)] = mark < 0 ? null : entry.slice(mark + 1);
  }
  return keys;
};

const ulimit: Transform = (value, path) => {
  if (isDict(value) || typeof value === 'number') return value;
  throw refuse(path, value, 'external');
};

const included: Transform = (value, path) => {
  if (typeof value === 'string') return dictOf({ path: value });
  if (isDict(value)) return value;
  throw refuse(path, value, 'external');
};

/** `external: {name: ...}` is the legacy way to set a name. */
const maybeExternal: Transform = (value, path, context) => {
  if (value === null) return value;
  // Real Compose panics if a resource, such as a volume, isn't a mapping. Schema validation normally
  // rejects that first, but it skips resources whose names are invalid.
  if (!isDict(value))
    throw new CliError(
      `panic: interface conversion: interface {} is ${goType(value)}, not map[string]interface {}`,
      2,
    );
  const resource = fields(value, path, context);
  const { external, name } = resource;
  if (!isDict(external)) return resource;
  resource['external'] = true;
  if (external['name'] === undefined) return resource;
  const place = path.text;
  context.warn(`${place}: external.name is deprecated. Please set name and external: true`);
  if (name !== undefined && name !== external['name'])
    throw new CliError(`${place}: name and external.name conflict; only use name`);
  resource['name'] = external['name'];
  return resource;
};

const TOP = placesOf<Transform>({
  'services.*.build.secrets.*': fileMount,
  'services.*.build.provenance': text,
  'services.*.build.sbom': text,
  'services.*.build.additional_contexts': pairs,
  'services.*.depends_on': dependsOn,
  'services.*.env_file': envFiles,
  'services.*.label_file': list,
  'services.*.extends': extended,
  'services.*.gpus': gpus,
  'services.*.networks': named,
  'services.*.models': named,
  'services.*.volumes.*': volume,
  'services.*.dns': list,
  'services.*.devices.*': device,
  'services.*.secrets.*': fileMount,
  'services.*.configs.*': fileMount,
  'services.*.ports': ports,
  'services.*.build': build,
  'services.*.build.ssh': ssh,
  'services.*.ulimits.*': ulimit,
  'services.*.build.ulimits.*': ulimit,
  'services.*.develop.watch.*.ignore': list,
  'services.*.develop.watch.*.include': list,
  'volumes.*': maybeExternal,
  'networks.*': maybeExternal,
  'secrets.*': maybeExternal,
  'configs.*': maybeExternal,
  'include.*': included,
});

function fields(dict: TreeDict, path: TreePath<Transform>, context: Context): TreeDict {
  for (const [key, item] of Object.entries(dict))
    dict[key] = transform(item, path.at(key), context);
  return dict;
}

function transform(value: Tree, path: TreePath<Transform>, context: Context): Tree {
  const own = path.item;
  if (own) return own(value, path, context);
  if (!path.leadsOn) return value;
  if (isDict(value)) return fields(value, path, context);
  return Array.isArray(value)
    ? value.map((item) => transform(item, path.at('[]'), context))
    : value;
}

export function canonical(dict: TreeDict, context: Context): TreeDict {
  return fields(dict, TOP, context);
}

/** Drops empty `dns` entries. */
export function omitEmpty(dict: TreeDict): TreeDict {
  const { services } = dict;
  if (!isDict(services)) return dict;
  for (const service of Object.values(services)) {
    if (!isDict(service) || !Array.isArray(service['dns'])) continue;
    service['dns'] = service['dns'].filter((entry) => entry !== null && entry !== '');
  }
  return dict;
}
