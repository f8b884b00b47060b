/** The client's own configuration, `~/.docker/config.json` (docker/cli: cli/config). */
import { decodeFirstJson, isJsonFailure } from '../../lib/go-compat/index.ts';
import { encodeUtf8, english } from '../../lib/base/index.ts';
import { errnoText, SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import { err } from './invocation.ts';

export type Environment = Readonly<Record<string, string>>;

export interface ConfigFile {
  auths?: Record<string, { auth?: string }>;
  currentContext?: string;
  [key: string]: unknown;
}

export function configFolder(env: Environment): string {
  return env['DOCKER_CONFIG'] ?? `${env['HOME'] ?? '/root'}/.docker`;
}

export function configPath(env: Environment): string {
  return `${configFolder(env)}/config.json`;
}

function* load(env: Environment): Sys<ConfigFile | { readonly complaint: string }> {
  const text = yield* sys.attempt(sys.readText(configPath(env)));
  if (text instanceof SysError) {
    if (text.errno === 'ENOENT') return {};
    return { complaint: `open ${configPath(env)}: ${errnoText(text.errno).toLowerCase()}` };
  }
  const parsed = decodeFirstJson(text);
  if (isJsonFailure(parsed)) return { complaint: parsed.message };
  const { value } = parsed;
  if (typeof value === 'object' && !Array.isArray(value)) return (value ?? {}) as ConfigFile;
  const kind = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  return {
    complaint: `json: cannot unmarshal ${kind} into Go value of type configfile.ConfigFile`,
  };
}

/**
 * Reads the client's config file. Returns an empty config if the file is unreadable; the client has already
 * warned about that at startup.
 */
export function* readConfig(env: Environment): Sys<ConfigFile> {
  const loaded = yield* load(env);
  return 'complaint' in loaded ? {} : loaded;
}

/**
 * Loads the client's config file for the first time in a command. If the file is invalid, prints a warning
 * and returns an empty config.
 */
export function* loadConfig(env: Environment): Sys<ConfigFile> {
  const loaded = yield* load(env);
  for (const key of ['credsStore', 'credHelpers'])
    if (key in loaded)
      yield* sys.notice(
        `config.json ${key}`,
        english`Credential helpers aren't run. On a real host, a missing helper makes logins and builds fail.`,
      );
  if (!('complaint' in loaded)) return loaded;
  const why = `${configPath(env)}: ${String(loaded.complaint)}`;
  yield* err(`WARNING: Error loading config file: ${why}\n`);
  return {};
}

export function* writeConfig(env: Environment, config: ConfigFile): Sys<void> {
  yield* sys.attempt(sys.mkdir(configFolder(env), 0o700), 'EEXIST');
  const whole = { auths: {}, ...config };
  const text = JSON.stringify(whole, undefined, '\t');
  yield* sys.writeFile(configPath(env), encodeUtf8(text), 0o600);
}
