/**
 * Credentials for registries: in the client's own configuration file, as a `docker login` leaves them,
 * and as the header that the engine passes on (docker/cli: cli/config/configfile, cli/command/registry.go).
 */
import { decodeUtf8, encodeUtf8, fromBase64, toBase64 } from '../../lib/base';
import { compareText } from '../../lib/go-compat';
import type { Sys } from '../../linux/kernel';
import { get } from './client';
import { readConfig, writeConfig, type Environment } from './config-file';

export const HUB = 'https://index.docker.io/v1/';

export interface StoredLogin {
  readonly username: string;
  readonly password: string;
  readonly serveraddress: string;
}

/** `index.docker.io` and its kin are one; of others scheme and path do not count. */
export function serverKey(server: string): string {
  if (server === '' || /^(https?:\/\/)?(index\.)?docker\.io(\/|$)/.test(server)) return HUB;
  return server.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
}

/** What a login to that server has left. */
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

/** Registry of an image's name. */
function registryOf(image: string): string {
  const first = image.split('/')[0]!;
  if (!image.includes('/')) return HUB;
  return first.includes('.') || first.includes(':') || first === 'localhost' ? first : HUB;
}

/**
 * Asks which registry is the default one, as the real client does before it looks for credentials,
 * and answers the header with those for an image's registry.
 */
export function* registryAuth(env: Environment, image = ''): Sys<Readonly<Record<string, string>>> {
  yield* get('/info');
  return authHeader(yield* storedLogin(env, registryOf(image)));
}

/** Base64 for URLs of `{}` where nobody has logged in. */
function authHeader(login: StoredLogin | undefined): Readonly<Record<string, string>> {
  const text = toBase64(encodeUtf8(JSON.stringify(login ?? {})));
  return { 'x-registry-auth': text.replaceAll('+', '-').replaceAll('/', '_') };
}
