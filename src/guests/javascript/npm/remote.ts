/**
 * Registries outside the simulation, named by `registry` or `@scope:registry` in a flag, a variable or an .npmrc.
 * They are asked for the packages that are not here, if whoever runs the cluster allows it.
 *
 * Knowingly different: no credentials are sent, and a failed request is not retried.
 */
import { reasonPhrase, type FetchedFile } from '../../../api/index.ts';
import { recordOf, toBase64 } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import {
  NO_LOGIN,
  fetchOutside,
  registryUrl,
  textIn,
  withVariables,
} from '../../interpreter/registries.ts';
import { jsonComplaint } from '../builtins/json.ts';
import { NpmError, noVersion, notFound } from '../npm-errors.ts';
import { aboutOf } from './local.ts';
import { compareVersions, satisfies } from './ranges.ts';
import type { Package } from './registry.ts';

/** The short form of what registries know of a package. */
const ACCEPT = 'application/vnd.npm.install-v1+json; q=1.0, application/json; q=0.8, */*';

/** npm's error for a response other than 200. */
export function httpError({ status }: FetchedFile, url: string): NpmError {
  if (status === 0)
    return new NpmError(['code ECONNREFUSED', `request to ${url} failed, reason: no response`]);
  const lines = [`${status} ${reasonPhrase(status)} - GET ${url}`];
  if (status === 403)
    lines.push(
      'In most cases, you or one of your dependencies are requesting',
      'a package version that is forbidden by your security policy, or',
      'on a server you do not have access to.',
    );
  const prefix = status === 403 || status === 404 ? `${status} ` : '';
  const note = status === 401 || status === 403 ? [NO_LOGIN] : [];
  return new NpmError([`code E${status}`, ...lines.map((line) => prefix + line), ...note]);
}

/** What a registry tells of one package. */
interface Told {
  readonly tags: Readonly<Record<string, unknown>>;
  readonly versions: Readonly<Record<string, unknown>>;
}

export class Remote {
  private readonly registries: ReadonlyMap<string, string>;
  private readonly known = new Map<string, Told | 'not found' | undefined>();
  /** Registries that do not answer or were not allowed: packages come as if they were not named. */
  private readonly silent = new Set<string>();

  /** URLs by their settings: `registry`, `@scope:registry`. */
  constructor(registries: ReadonlyMap<string, string>) {
    this.registries = registries;
  }

  /**
   * The version that a lock has, or the best of a range; undefined if no registry could be asked. With
   * `hasSubstitute`, a package or version that the registry lacks is undefined too, and otherwise an error.
   */
  *find(
    name: string,
    range: string,
    locked?: string,
    hasSubstitute = false,
  ): Sys<Package | undefined> {
    const registry =
      this.registries.get(`${name.split('/')[0]!}:registry`) ?? this.registries.get('registry');
    if (registry === undefined) return undefined;
    if (!this.known.has(name)) this.known.set(name, yield* this.ask(registry, name));
    const told = this.known.get(name);
    if (told === undefined) return undefined;
    const version = told === 'not found' ? undefined : (locked ?? bestOf(told, range));
    const about = told === 'not found' ? {} : recordOf(told.versions[version ?? '']);
    const { tarball } = about;
    if (version === undefined || typeof tarball !== 'string') {
      if (hasSubstitute) return undefined;
      const wanted = locked ?? (range || '*');
      throw told === 'not found' ? notFound(name, wanted, registry) : noVersion(name, wanted);
    }
    return {
      ...aboutOf(JSON.stringify({ ...about, name, version }), name),
      ...(typeof about['deprecated'] === 'string' && { deprecated: about['deprecated'] }),
      from: {
        kind: 'archive',
        spec: tarball,
        integrity: integrityOf(about) ?? tarball,
        entries: [],
      },
    };
  }

  private *ask(registry: string, name: string): Sys<Told | 'not found' | undefined> {
    if (this.silent.has(registry)) return undefined;
    const url = `${registry}/${name.replace('/', '%2f')}`;
    const answer = yield* fetchOutside({ fetch: [url], accept: ACCEPT, as: 'text' });
    if (typeof answer === 'string' || answer[0]!.status === 0) {
      this.silent.add(registry);
      const why = typeof answer === 'string' ? answer : `${url}: no response`;
      yield* sys.write(2, `npm WARN registry ${why}\n`);
      return undefined;
    }
    const response = answer[0]!;
    const from = response.url ?? url;
    if (response.status === 404) return 'not found';
    if (response.status !== 200) throw httpError(response, from);
    const complaint = jsonComplaint(textIn(response));
    if (complaint !== undefined)
      throw new NpmError([
        'code FETCH_ERROR',
        'errno FETCH_ERROR',
        `invalid json response body at ${from} reason: ${complaint}`,
      ]);
    const about = recordOf(JSON.parse(textIn(response)));
    return { tags: recordOf(about['dist-tags']), versions: recordOf(about['versions']) };
  }
}

/** Older registries have only a SHA-1 in hex. */
function integrityOf({ integrity, shasum }: Readonly<Record<string, unknown>>): string | undefined {
  if (typeof integrity === 'string') return integrity;
  if (typeof shasum !== 'string') return undefined;
  return `sha1-${toBase64(Uint8Array.from(shasum.match(/../g) ?? [], (hex) => parseInt(hex, 16)))}`;
}

function bestOf({ tags, versions }: Told, range: string): string | undefined {
  const tagged = tags[range === '' ? 'latest' : range];
  if (typeof tagged === 'string') return tagged;
  const fitting = Object.keys(versions).filter((each) => satisfies(each, range));
  const { latest } = tags;
  if (typeof latest === 'string' && fitting.includes(latest)) return latest;
  return fitting.sort(compareVersions).at(-1);
}

const settingsOf = (text: string): ReadonlyMap<string, string> =>
  new Map(
    [...text.matchAll(/^\s*([^#;=\s]+)[ \t]*=[ \t]*(.*?)\s*$/gm)].map(
      ([, key = '', value = '']) => [
        key,
        value.replace(/\s[#;].*/, '').replace(/^(["'])(.*)\1$/, '$2'),
      ],
    ),
  );

function* readSettings(path: string): Sys<ReadonlyMap<string, string>> {
  return (yield* sys.exists(path)) ? settingsOf(yield* sys.readText(path)) : new Map();
}

type Env = Readonly<Record<string, string>>;
const userFile = (env: Env) => `${env['HOME'] ?? '/root'}/.npmrc`;

/** The settings of files, variables and flags; later ones win. */
export function* configOf(flags: readonly string[], env: Env, folder: string) {
  const settings = new Map<string, string>();
  for (const file of ['/usr/local/etc/npmrc', userFile(env), `${folder}/.npmrc`])
    for (const [key, value] of yield* readSettings(file))
      settings.set(key, withVariables(value, env));
  for (const [name, value] of Object.entries(env))
    if (/^npm_config_/i.test(name) && value !== '')
      settings.set(name.slice('npm_config_'.length).toLowerCase(), value);
  for (const flag of flags) {
    const [, key, value = ''] = /^--([^=]+)=(.*)$/s.exec(flag) ?? [];
    if (key !== undefined) settings.set(key, value);
  }
  return settings;
}

/** The registries that the settings name. */
export function* remoteOf(flags: readonly string[], env: Env, folder: string): Sys<Remote> {
  const registries = new Map<string, string>();
  for (const [key, value] of yield* configOf(flags, env, folder)) {
    if (!/^(?:@[^:]+:)?registry$/.test(key)) continue;
    const url = registryUrl(value);
    if (url !== undefined) registries.set(key, url);
    else
      yield* sys.write(
        2,
        `npm WARN invalid config Must be full url with "http://": ${key}="${value}"\n`,
      );
  }
  return new Remote(registries);
}

/**
 * `npm config set KEY VALUE`, `get`, `delete`, `list`: what is to be printed; undefined for what it does not know.
 */
export function* configure(args: readonly string[], env: Env): Sys<string | undefined> {
  const words = args.filter((arg) => !arg.startsWith('-'));
  const [verb = '', first = '', second = ''] = words;
  const [key = '', value = second] = first.split(/=(.*)/s);
  const file = userFile(env);
  const settings = new Map(yield* readSettings(file));
  if (verb === 'get') return settings.get(key) ?? 'undefined';
  if (verb === 'list' || verb === 'ls')
    return [...settings].map(([name, its]) => `${name} = ${JSON.stringify(its)}`).join('\n');
  if (verb === 'set' && key !== '') settings.set(key, value);
  else if (verb === 'delete' || verb === 'rm') settings.delete(key);
  else return undefined;
  const text = [...settings].map((entry) => `${entry.join('=')}\n`).join('');
  yield* sys.writeFile(file, text, 0o600);
  return '';
}
