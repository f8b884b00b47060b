/**
 * Loading of Compose files into one configuration (docker/cli: cli/compose/loader). Later files are merged
 * over earlier ones, short syntax is expanded, and paths and the environment are resolved.
 */
import { goQuote, joinPath } from '../../../lib/go-compat/index.ts';
import { valueOf } from '../env-file.ts';
import { CliError } from '../errors.ts';
import { splitCommand } from '../values/words.ts';
import { checkService } from './decode.ts';
import { isDict, setField, type Dict } from './document.ts';
import { interpolate } from './interpolate.ts';
import { refuseForbidden } from './properties.ts';
import { validate, versionOf } from './validate.ts';

export interface ComposeFile {
  /** Base directory for relative paths. */
  readonly folder: string;
  readonly config: Dict;
}
export interface Compose {
  readonly folder: string;
  readonly services: Record<string, Dict>;
  readonly networks: Record<string, Dict>;
  readonly volumes: Record<string, Dict>;
  readonly secrets: Record<string, Dict>;
  readonly configs: Record<string, Dict>;
}
export type Environment = Readonly<Record<string, string>>;

const SECTIONS = ['services', 'networks', 'volumes', 'secrets', 'configs'] as const;
/** Keys of a service for which a later file's list is appended to the earlier list instead of replacing it. */
const BY_TARGET = ['ports', 'volumes', 'secrets', 'configs'];

export function loadCompose(
  files: readonly ComposeFile[],
  env: Environment,
  interpolates = true,
  unset?: Set<string>,
): Compose {
  const lookup = (name: string) => {
    const value = valueOf(env, name);
    if (value === undefined) unset?.add(name);
    return value;
  };
  const first = versionOf(files[0]!.config);
  const compose: Compose = {
    folder: files[0]!.folder,
    services: {},
    networks: {},
    volumes: {},
    secrets: {},
    configs: {},
  };
  for (const { config } of files) {
    const version = versionOf(config);
    if (version !== first)
      throw new CliError(`version mismatched between two composefiles : ${first} and ${version}`);
    refuseForbidden(config);
    const filled = interpolates ? interpolate(config, lookup) : config;
    validate(filled, first);
    for (const section of SECTIONS) {
      const entries = filled[section];
      if (!isDict(entries)) continue;
      for (const [name, value] of Object.entries(entries)) {
        const entry = isDict(value) ? value : {};
        if (section === 'services') checkService(entry);
        const known = Object.hasOwn(compose[section], name) && compose[section][name];
        setField(compose[section], name, known ? merge(known, entry) : entry);
      }
    }
  }
  for (const section of SECTIONS.slice(1))
    for (const [name, entry] of Object.entries(compose[section]))
      checkExternal(section, name, entry);
  return compose;
}

function merge(base: Dict, over: Dict): Dict {
  const out: Dict = { ...base };
  for (const [key, value] of Object.entries(over)) {
    const before = out[key];
    if (isDict(before) && isDict(value)) out[key] = merge(before, value);
    else if (key === 'environment' || key === 'labels' || key === 'extra_hosts')
      out[key] = { ...pairs(before), ...pairs(value) };
    else if (Array.isArray(before) && Array.isArray(value) && BY_TARGET.includes(key))
      out[key] = [...(before as unknown[]), ...(value as unknown[])];
    else out[key] = value;
  }
  return out;
}

function checkExternal(section: string, name: string, entry: Dict): void {
  if (!entry['external'] || section === 'networks') return;
  const kind = section.slice(0, -1);
  for (const field of ['driver', 'driver_opts', 'labels']) {
    if (entry[field] === undefined) continue;
    const text = `conflicting parameters "external" and ${goQuote(field)} specified for`;
    throw new CliError(`${text} ${kind} ${goQuote(name)}`);
  }
}

/** Converts a mapping or a KEY=VALUE list to a mapping, with null for missing values. */
export function pairs(value: unknown, separator = '='): Record<string, string | null> {
  const out: Record<string, string | null> = {};
  if (Array.isArray(value)) {
    for (const item of value as unknown[]) {
      const text = String(item);
      const mark = text.indexOf(separator);
      if (mark < 0) out[text] = null;
      else out[text.slice(0, mark)] = text.slice(mark + 1);
    }
  } else if (isDict(value)) {
    for (const [key, item] of Object.entries(value))
      out[key] = item === null || item === undefined ? null : scalar(item);
  }
  return out;
}

/** Converts labels, given as a mapping or a `KEY=VALUE` list, to an object. A missing value becomes ''. */
export function labelsOf(value: unknown): Record<string, string> {
  const out: Record<string, string> = {};
  for (const [key, item] of Object.entries(pairs(value))) out[key] = item ?? '';
  return out;
}

function scalar(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}

export function strings(value: unknown): string[] {
  if (Array.isArray(value)) return (value as unknown[]).map(scalar);
  return value === undefined || value === null ? [] : [scalar(value)];
}

/** Splits a command string as a shell would (google/shlex). */
export function words(value: unknown): string[] {
  if (typeof value !== 'string') return strings(value);
  const split = splitCommand(value);
  return typeof split === 'string' ? [] : [...split];
}

/** Resolves relative paths against the Compose file's directory. Other paths are left as written. */
export function absolute(folder: string, path: string, home: string): string {
  if (path.startsWith('~')) return home + path.slice(1);
  return path.startsWith('/') ? path : joinPath(folder, path);
}
