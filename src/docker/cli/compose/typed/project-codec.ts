/** Decoding and printing of a whole project, and the digests that detect out-of-date containers. */
import { sha256 } from '@noble/hashes/sha2.js';
import { encodeUtf8, toHex } from '../../../../lib/base/index.ts';
import {
  marshalJson,
  marshalYaml,
  newDict,
  sortedAsYaml,
  sortedByBytes,
  type GoOutput,
} from '../../../../lib/go-compat/index.ts';
import { CliError } from '../../errors.ts';
import { SECRET_VALUE } from '../model/environment.ts';
import { EXTENSIONS, separateExtensions } from '../model/extensions.ts';
import { dictOf, isDict, type TreeDict } from '../model/tree.ts';
import type { NetworkConfig, Project, ServiceConfig, VolumeConfig } from '../project.ts';
import type { Flaws } from './codec.ts';
import { anyOutput } from './collections.ts';
import { SECTIONS, network, service, volume } from './structs.ts';
import { COMPOSE_LOADER } from '../../../../api/versions/index.ts';
import { inRelease } from '../../release.ts';

type Loaded = Omit<Project, 'profiles' | 'disabledServices' | 'composeFiles'>;

/** Moves each secret's value from the `SECRET_VALUE` key, where the loader kept it hidden, to `content`. */
function revealSecrets({ secrets }: TreeDict): void {
  for (const secret of isDict(secrets) ? Object.values(secrets) : []) {
    const extensions = isDict(secret) && secret[EXTENSIONS];
    if (!isDict(secret) || !isDict(extensions) || !(SECRET_VALUE in extensions)) continue;
    secret['content'] = extensions[SECRET_VALUE]!;
    delete extensions[SECRET_VALUE];
    if (Object.keys(extensions).length === 0) delete secret[EXTENSIONS];
  }
}

export function projectOf(
  dict: TreeDict,
  about: Pick<Project, 'name' | 'workingDir' | 'environment'>,
  warn: Flaws['warn'],
): Loaded {
  separateExtensions(dict);
  revealSecrets(dict);
  const flaws: Flaws = { found: [], warn };
  const sections = Object.fromEntries(
    Object.entries(SECTIONS).map(([key, codec]) => {
      const value = dict[key] ?? null;
      return [key, value === null ? newDict() : (codec.decode(value, key, flaws) ?? newDict())];
    }),
  ) as unknown as Pick<Project, keyof typeof SECTIONS>;
  if (flaws.found.length > 0)
    throw new CliError(
      `decoding failed due to the following error(s):\n\n${flaws.found.join('\n')}`,
    );
  const services = Object.fromEntries(
    Object.entries(sections.services).map(([name, own]) => [name, { ...own, name }]),
  );
  const extensions = dict[EXTENSIONS];
  return {
    ...about,
    ...sections,
    services,
    ...(isDict(extensions) ? { extensions } : {}),
  };
}

const extensionsOf = ({ extensions }: Project) =>
  dictOf((extensions ?? {}) as Parameters<typeof dictOf>[0]);

export function projectYaml(project: Project): string {
  const out = new Map<string, GoOutput>();
  if (project.name !== '') out.set('name', project.name);
  for (const [key, codec] of Object.entries(SECTIONS)) {
    const value = project[key as keyof typeof SECTIONS];
    if (key === 'services' || Object.keys(value).length > 0)
      out.set(key, codec.yaml(value as never));
  }
  const extensions = anyOutput(extensionsOf(project), sortedAsYaml);
  for (const [key, item] of extensions as ReadonlyMap<string, GoOutput>) out.set(key, item);
  return marshalYaml(out, 2, inRelease(COMPOSE_LOADER).yaml);
}

/** Returns the project as JSON, without a trailing newline. */
export function projectJson(project: Project): string {
  const entries: [string, GoOutput][] = [['name', project.name]];
  for (const [key, codec] of Object.entries(SECTIONS)) {
    const value = project[key as keyof typeof SECTIONS];
    const isShown = key === 'services' || (key !== 'models' && Object.keys(value).length > 0);
    if (isShown) entries.push([key, codec.json(value as never)]);
  }
  for (const [key, item] of Object.entries(extensionsOf(project)))
    entries.push([key, anyOutput(item, sortedByBytes)]);
  return marshalJson(sortedByBytes(entries), '  ');
}

const digestOf = (text: string): string => toHex(sha256(encodeUtf8(text)));
const digest = (value: GoOutput): string => digestOf(marshalJson(value));

/** The settings that force a service's containers to be recreated when they change, as JSON. */
export function serviceSettings(config: ServiceConfig): string {
  const {
    build: _build,
    pull_policy: _policy,
    scale: _scale,
    depends_on: _needs,
    profiles: _profiles,
    deploy,
    ...rest
  } = config;
  if (!deploy) return marshalJson(service.json(rest));
  const { replicas: _replicas, ...other } = deploy;
  return marshalJson(service.json({ ...rest, deploy: other }));
}

export const serviceHash = (config: ServiceConfig): string => digestOf(serviceSettings(config));

export const networkHash = (config: NetworkConfig): string => digest(network.json(config));
export const volumeHash = (config: VolumeConfig): string =>
  digest(volume.json({ ...config, driver: config.driver || 'local' }));
