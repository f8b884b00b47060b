/**
 * Loading of Compose files into one configuration (docker/cli: cli/compose/loader). Later files are merged
 * over earlier ones, short syntax is expanded, and paths and the environment are resolved.
 */
import { goQuote, joinPath } from '../../../lib/go-compat/index.ts';
import { valueOf } from '../env-file.ts';
import { CliError } from '../errors.ts';
import { checkService } from './decode.ts';
import { isDict, setField, type Dict } from './document.ts';
import { interpolate } from './interpolate.ts';
import { refuseForbidden } from './properties.ts';
import { validate, versionOf } from './validate.ts';
import { mergeService } from './merge.ts';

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
        // A later network, volume, secret or config replaces the earlier one as a whole.
        const known = section === 'services' && Object.hasOwn(compose.services, name);
        setField(
          compose[section],
          name,
          known ? mergeService(compose.services[name]!, entry) : entry,
        );
      }
    }
  }
  for (const section of SECTIONS.slice(1))
    for (const [name, entry] of Object.entries(compose[section]))
      checkExternal(section, name, entry);
  return compose;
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

/** Resolves relative paths against the Compose file's directory. Other paths are left as written. */
export function absolute(folder: string, path: string, home: string): string {
  if (path.startsWith('~')) return home + path.slice(1);
  return path.startsWith('/') ? path : joinPath(folder, path);
}
