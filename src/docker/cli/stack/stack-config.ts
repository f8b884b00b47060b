/** Output of `docker stack config` (docker/cli: cli/command/stack/config.go, cli/compose/loader). */
import { marshalYaml, newDict, type GoOutput } from '../../../lib/go-compat/index.ts';
import { CliError } from '../errors.ts';
import { isDict, type Dict } from './document.ts';
import { absolute, type Compose, type Environment } from './load.ts';
import { EXTENSIONS } from '../compose/model/extensions.ts';
import type { Tree, TreeDict } from '../compose/model/tree.ts';
import { STACK_SECTIONS } from './stack-structs.ts';
import type { Flaws } from '../compose/typed/codec.ts';
import { environmentOf } from './environment.ts';

export interface StackConfigOptions {
  readonly version: string;
  readonly env: Environment;
  /** The variables of every `env_file`, by path. */
  readonly envFiles: ReadonlyMap<string, readonly string[]>;
}

export function stackConfigText(compose: Compose, request: StackConfigOptions): string {
  const out = new Map<string, GoOutput>([['version', request.version]]);
  const flaws: Flaws = { found: [], warn: () => undefined };
  for (const [name, codec] of Object.entries(STACK_SECTIONS)) {
    const entries = Object.entries(compose[name as Exclude<keyof Compose, 'folder'>]);
    if (entries.length === 0 && name !== 'services') continue;
    const section = newDict();
    for (const [key, entry] of entries)
      section[key] = withExtensions(
        name === 'services'
          ? completeService(entry, compose, request)
          : complete(name, key, entry, compose, request),
      );
    const value = codec.decode(section, name, flaws);
    out.set(name, value === undefined ? new Map() : codec.yaml(value as never));
  }
  if (flaws.found.length > 0) throw new CliError(flaws.found.join('\n'));
  return marshalYaml(out);
}

/** Separates out the extension keys (`x-...`), so that they are printed last. */
function withExtensions(entry: Dict): TreeDict {
  const tree = newDict();
  const extensions = newDict();
  for (const [key, value] of Object.entries(entry))
    (key.startsWith('x-') ? extensions : tree)[key] = value as Tree;
  if (Object.keys(extensions).length > 0) tree[EXTENSIONS] = extensions;
  return tree;
}

/** Merges env files into the service's environment. Missing values come from the client's environment. */
function completeService(
  service: Dict,
  compose: Compose,
  { env, envFiles }: StackConfigOptions,
): Dict {
  const home = env['HOME'] ?? '';
  const environment = environmentOf(service, compose.folder, env, envFiles);
  const volumes = service['volumes'];
  return {
    ...service,
    environment,
    ...(Array.isArray(volumes)
      ? { volumes: volumes.map((volume: unknown) => withPath(volume, compose.folder, home)) }
      : {}),
  };
}

function withPath(volume: unknown, folder: string, home: string): unknown {
  if (typeof volume === 'string') {
    const [, source = '', rest = ''] = /^([./~][^:]*)(:.*)$/.exec(volume) ?? [];
    return source === '' ? volume : absolute(folder, source, home) + rest;
  }
  if (!isDict(volume) || volume['type'] !== 'bind') return volume;
  return { ...volume, source: absolute(folder, String(volume['source']), home) };
}

/** Fills in the names of external objects and the absolute paths of files. */
function complete(
  section: string,
  key: string,
  entry: Dict,
  { folder }: Compose,
  { env }: StackConfigOptions,
): Dict {
  const { external, name, driver, file = '' } = entry;
  if (external) {
    const given = isDict(external) ? external['name'] : undefined;
    return { ...entry, external: true, name: given ?? name ?? key };
  }
  if (!['secrets', 'configs'].includes(section) || driver) return entry;
  return { ...entry, file: absolute(folder, String(file), env['HOME'] ?? '') };
}
