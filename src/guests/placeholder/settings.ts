/**
 * The settings of the app that a placeholder replaces: its configuration files, environment variables and
 * flags. Every key is spelled like an environment variable, so `server.port` becomes `SERVER_PORT`.
 */
import type { ReplacedApp } from '../../api/index.ts';
import type { ProcessStart, Sys } from '../../linux/kernel/index.ts';
import { filesBelow, readIfThere } from '../builders/stand-in.ts';

export type Settings = ReadonlyMap<string, string>;

const MAX_SOURCE_FILES = 60;
const MAX_FILE_LENGTH = 50_000;

const keyOf = (name: string) => name.toUpperCase().replace(/[^A-Z0-9]+/g, '_');

/** Reads the scalar values of a properties, .env, YAML or indented JSON file. */
function entriesOf(text: string): [string, string][] {
  const entries: [string, string][] = [];
  let parents: { indent: number; name: string }[] = [];
  for (const line of text.slice(0, MAX_FILE_LENGTH).split('\n')) {
    const [, space = '', name, rest = ''] =
      /^(\s*)(?:export )?"?([\w.-]+)"?\s*[=:](.*)/.exec(line) ?? [];
    if (name === undefined) continue;
    parents = parents.filter(({ indent }) => indent < space.length);
    parents.push({ indent: space.length, name });
    const value = /^\s*(["'])(.*)\1/.exec(rest)?.[2] ?? rest.replace(/ #.*|,\s*$/, '').trim();
    if (value !== '' && value !== '{')
      entries.push([keyOf(parents.map((each) => each.name).join('_')), value]);
  }
  return entries;
}

/** Spring Boot's settings for the active profiles, lowest precedence first. */
function* springSettings(app: ReplacedApp, given: Settings): Sys<[string, string][]> {
  const entries: [string, string][] = [];
  const profiles = () => {
    const all = new Map([...entries, ...given]);
    return expand(all.get('SPRING_PROFILES_ACTIVE') ?? 'default', all).split(/, */);
  };
  const read = function* (base: string): Sys<void> {
    for (const name of ['yaml', 'yml', 'properties'].map((ending) => `${base}.${ending}`)) {
      const texts = [
        app.files?.[name],
        yield* readIfThere(name),
        yield* readIfThere(`config/${name}`),
      ];
      for (const document of texts.flatMap((text) => text?.split(/^#?---/m) ?? [])) {
        const own = new Map(entriesOf(document));
        const only = own.get('SPRING_CONFIG_ACTIVATE_ON_PROFILE') ?? own.get('SPRING_PROFILES');
        if (only === undefined || profiles().includes(only)) entries.push(...own);
      }
    }
  };
  yield* read('application');
  for (const profile of profiles()) yield* read(`application-${profile}`);
  return entries;
}

/** Expands `${NAME}` and `${NAME:default}`. */
const expand = (value: string, settings: Settings) =>
  value.replace(
    /\$\{([\w.-]+)(?::-?([^{}]*))?\}/g,
    (whole, name: string, fallback?: string) => settings.get(keyOf(name)) ?? fallback ?? whole,
  );

export function* readSettings({ argv, env }: ProcessStart, app: ReplacedApp): Sys<Settings> {
  const given = new Map(Object.entries(env).map(([name, value]) => [keyOf(name), value]));
  for (const word of [...(env['JAVA_TOOL_OPTIONS']?.split(' ') ?? []), ...argv]) {
    const [, name, value] = /^-[-D](\w+\.[\w.-]+)=(.*)/.exec(word) ?? [];
    if (name !== undefined) given.set(keyOf(name), value!);
  }
  const entries = yield* springSettings(app, given);
  const environment = env['ASPNETCORE_ENVIRONMENT'] ?? 'Production';
  for (const file of ['.env', 'appsettings.json', `appsettings.${environment}.json`])
    entries.push(...entriesOf((yield* readIfThere(file)) ?? ''));
  const raw = new Map([...entries, ...given]);
  const settings = new Map([...raw].map(([key, value]) => [key, expand(value, raw)]));
  // By convention, NAME_FILE is the path of a secret that holds the value of NAME.
  for (const [key, path] of raw) {
    if (!/(PASS\w*|USER\w*|UR[LI]|DB|NAME)_FILE$/.test(key) && !path.startsWith('/run/secrets/'))
      continue;
    const text = yield* readIfThere(path);
    if (text !== undefined) settings.set(key.replace(/_FILE$/, ''), text.trim());
  }
  return settings;
}

/** The app's source code without comment lines, starting with the files that its command names. */
export function* readSources(argv: readonly string[], cwd: string): Sys<string> {
  const source = /\.([cm]?[jt]s|py|rb)$|\bwww$/;
  const nearby = (yield* filesBelow('.', source, cwd === '/' ? 1 : 3))
    .filter((path) => !/\b(tests?|spec|static|public|migrations|venv)\b/.test(path))
    .toSorted((a, b) => a.split('/').length - b.split('/').length);
  const texts: string[] = [];
  for (const path of [...argv.filter((word) => source.test(word)), ...nearby].slice(
    0,
    MAX_SOURCE_FILES,
  ))
    texts.push((yield* readIfThere(path))?.slice(0, MAX_FILE_LENGTH) ?? '');
  return texts.join('\n').replace(/^[ \t]*(#|\/\/).*/gm, '');
}
