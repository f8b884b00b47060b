/** Parsing and validation of a LinuxKit YAML file (linuxkit 1.8: moby/config.go, moby/schema.go). */
import { GoFloat, NodeDecoder, YamlDocuments, YamlError } from '../../../lib/go-compat/index.ts';

/** Aborts a build with linuxkit's own error message. */
export class BuildError extends Error {}

/** A container's runtime settings, from its image's label or from the YAML file, which takes precedence. */
export interface Settings {
  readonly command?: readonly string[];
  readonly env?: readonly string[];
  readonly capabilities?: readonly string[];
  readonly 'capabilities.add'?: readonly string[];
  readonly binds?: readonly string[];
  readonly 'binds.add'?: readonly string[];
  readonly tmpfs?: readonly string[];
  readonly cwd?: string;
  readonly hostname?: string;
  readonly net?: string;
  readonly pid?: string;
  readonly ipc?: string;
  readonly uts?: string;
  readonly readonly?: boolean;
  readonly noNewPrivileges?: boolean;
  readonly oomScoreAdj?: number;
}
export interface Container extends Settings {
  readonly name: string;
  readonly image: string;
}
export interface ConfigFile {
  readonly path?: string;
  readonly directory?: boolean;
  readonly symlink?: string;
  readonly contents?: string;
  readonly source?: string;
  readonly metadata?: string;
  readonly optional?: boolean;
  readonly mode?: string;
}
export interface Config {
  readonly kernel: { readonly image?: string; readonly cmdline?: string; readonly tar?: string };
  readonly init: readonly string[];
  readonly onboot: readonly Container[];
  readonly onshutdown: readonly Container[];
  readonly services: readonly Container[];
  readonly files: readonly ConfigFile[];
}

export const NO_CONFIG: Config = {
  kernel: {},
  init: [],
  onboot: [],
  onshutdown: [],
  services: [],
  files: [],
};

type Shape =
  | 'string'
  | 'boolean'
  | 'integer'
  /** A key that linuxkit supports but the simulator does not. */
  | 'left'
  | { readonly items: Shape }
  | { readonly keys: Readonly<Record<string, Shape>>; readonly required?: readonly string[] };

const all = (keys: string, shape: Shape) =>
  Object.fromEntries(keys.split(' ').map((key) => [key, shape]));
const STRINGS: Shape = { items: 'string' };
const CONTAINER: Shape = {
  required: ['name', 'image'],
  keys: {
    ...all('name image cwd hostname net pid ipc uts', 'string'),
    ...all('command env capabilities capabilities.add binds binds.add tmpfs', STRINGS),
    ...all('readonly noNewPrivileges', 'boolean'),
    oomScoreAdj: 'integer',
    ...all(
      'ambient mounts devices userns maskedPaths readonlyPaths uid gid additionalGids',
      'left',
    ),
    ...all(
      'rootfsPropagation cgroupsPath resources sysctl rlimits uidMappings gidMappings',
      'left',
    ),
    ...all('annotations runtime', 'left'),
  },
};
const FILE: Shape = {
  keys: {
    ...all('path symlink contents source metadata mode', 'string'),
    ...all('directory optional', 'boolean'),
    ...all('uid gid', 'left'),
  },
};
const SYSTEM: Shape = {
  keys: {
    kernel: { keys: { ...all('image cmdline tar', 'string'), ...all('binary ucode', 'left') } },
    init: STRINGS,
    ...all('onboot onshutdown services', { items: CONTAINER }),
    files: { items: FILE },
    // The `trust` key appears in older YAML files and is ignored.
    trust: { keys: all('image org', STRINGS) },
    volumes: 'left',
  },
};

export interface Reading {
  readonly config: Config;
  /**
   * Validation errors, worded as linuxkit's schema validator words them. If there are any, `config` is
   * unreliable.
   */
  readonly complaints: string[];
  /** Keys that are not simulated. */
  readonly left: string[];
}

export function readConfig(text: string): Reading {
  const value = valueOf(text);
  const reading = {
    config: { ...NO_CONFIG, ...(value as Partial<Config>) },
    complaints: [],
    left: [],
  };
  check(value, SYSTEM, '', reading);
  return reading;
}

function valueOf(text: string): unknown {
  try {
    const node = new YamlDocuments(text).next();
    if (!node) throw new BuildError('invalid config: EOF');
    const decoder = new NodeDecoder();
    const value = decoder.value(node);
    decoder.finish();
    return value;
  } catch (error) {
    throw error instanceof YamlError ? new BuildError(`invalid config: ${error.text}`) : error;
  }
}

function typeOf(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (value instanceof GoFloat) return 'number';
  return typeof value === 'number' || typeof value === 'bigint' ? 'integer' : typeof value;
}

/** Validates a value, recursing no deeper than the schema. */
function check(value: unknown, shape: Shape, path: string, reading: Reading): void {
  if (shape === 'left') return void reading.left.push(path);
  const complain = (text: string) => void reading.complaints.push(`${path || '(root)'}: ${text}`);
  const expected = typeof shape === 'string' ? shape : 'items' in shape ? 'array' : 'object';
  if (typeOf(value) !== expected)
    return complain(`Invalid type. Expected: ${expected}, given: ${typeOf(value)}`);
  if (typeof shape === 'string') return;
  const entries = value instanceof Map ? [...value] : Object.entries(value as object);
  for (const key of 'keys' in shape ? (shape.required ?? []) : [])
    if (!entries.some(([own]) => own === key)) complain(`${key} is required`);
  for (const [key, item] of entries) {
    const below = path === '' ? String(key) : `${path}.${key}`;
    if ('items' in shape) check(item, shape.items, below, reading);
    else if (Object.hasOwn(shape.keys, key)) check(item, shape.keys[key]!, below, reading);
    else complain(`Additional property ${key} is not allowed`);
  }
}

/** Merges several files into one system: lists are concatenated, and the last kernel wins. */
export function appendConfig(first: Config, next: Config): Config {
  return {
    kernel: { ...first.kernel, ...next.kernel },
    init: [...first.init, ...next.init],
    onboot: [...first.onboot, ...next.onboot],
    onshutdown: [...first.onshutdown, ...next.onshutdown],
    services: [...first.services, ...next.services],
    files: [...first.files, ...next.files],
  };
}

/** Throws if two services have the same name. `context` prefixes the error message. */
export function refuseDuplicates({ services }: Config, context: string): void {
  const names = new Set<string>();
  for (const { name } of services)
    if (names.size === names.add(name).size)
      throw new BuildError(`${context}: duplicate service name: ${name}`);
}
