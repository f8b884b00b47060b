/**
 * Registry credentials, both as `docker login` stores them in the client's config file and as the header that
 * the engine forwards (docker/cli: cli/config/configfile, cli/command/registry.go).
 */
import { decodeUtf8, encodeUtf8, fromBase64, toBase64 } from '../../lib/base/index.ts';
import { compareText } from '../../lib/go-compat/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import { get } from './client.ts';
import { readConfig, writeConfig, type Environment } from './config-file.ts';

export const HUB = 'https://index.docker.io/v1/';

export interface StoredLogin {
  readonly username: string;
  readonly password: string;
  readonly serveraddress: string;
}

/**
 * Normalizes a server name. `index.docker.io` and its variants share one key; for other servers, the scheme
 * and path are dropped.
 */
export function serverKey(server: string): string {
  if (server === '' || /^(https?:\/\/)?(index\.)?docker\.io(\/|$)/.test(server)) return HUB;
  return server.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
}

/** Looks up the stored credentials for a server. */
export function* storedLogin(env: Environment, server: string): Sys<StoredLogin | undefined> {
  const { auths = {} } = yield* readConfig(env);
  const key = serverKey(server);
  const name = Object.keys(auths).find((other) => serverKey(other) === key);
  const bytes = fromBase64((name === undefined ? undefined : auths[name]?.auth) ?? '');
  const [, username, password] = /^([^:]*):([^]*)$/.exec(bytes ? decodeUtf8(bytes) : '') ?? [];
  if (username === undefined || password === undefined || username === '') return undefined;
  return { username, password, serveraddress: name! };
}

export function* keepLogin(env: Environment, login: StoredLogin): Sys<void> {
  const config = yield* readConfig(env);
  const auth = toBase64(encodeUtf8(`${login.username}:${login.password}`));
  const auths = { ...config.auths, [serverKey(login.serveraddress)]: { auth } };
  const sorted = Object.fromEntries(Object.entries(auths).sort(([a], [b]) => compareText(a, b)));
  yield* writeConfig(env, { ...config, auths: sorted });
}

export function* forgetLogin(env: Environment, server: string): Sys<void> {
  const config = yield* readConfig(env);
  const key = serverKey(server);
  const names = Object.keys(config.auths ?? {}).filter((name) => serverKey(name) === key);
  if (names.length === 0) return;
  const auths = { ...config.auths };
  for (const name of names) delete auths[name];
  yield* writeConfig(env, { ...config, auths });
}

/** The registry part of an image name. */
function registryOf(image: string): string {
  const first = image.split('/')[0]!;
  if (!image.includes('/')) return HUB;
  return first.includes('.') || first.includes(':') || first === 'localhost' ? first : HUB;
}

/**
 * Returns the auth header for an image's registry. Like the real client, it asks the daemon for the default
 * registry before it looks up credentials.
 */
export function* registryAuth(env: Environment, image = ''): Sys<Readonly<Record<string, string>>> {
  yield* get('/info');
  return authHeader(yield* storedLogin(env, registryOf(image)));
}

/** Encodes registry credentials as an `X-Registry-Auth` header. Without credentials, it encodes `{}`. */
function authHeader(login: StoredLogin | undefined): Readonly<Record<string, string>> {
  const text = toBase64(encodeUtf8(JSON.stringify(login ?? {})));
  return { 'x-registry-auth': text.replaceAll('+', '-').replaceAll('/', '_') };
}
