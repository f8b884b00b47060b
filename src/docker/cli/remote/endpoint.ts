/**
 * Selection of the engine a command talks to: `-H`, DOCKER_HOST, `--context`, DOCKER_CONTEXT, the current
 * context, and the TLS flags (docker/cli: cli/command/cli.go, cli/command/defaultcontextstore.go,
 * cli/flags/common.go).
 */
import { goQuote } from '../../../lib/go-compat/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import type { Sys } from '../../../linux/kernel/index.ts';
import { configFolder, configPath, type ConfigFile, type Environment } from '../config-file.ts';
import { CliError } from '../errors.ts';
import { readUserBytes } from '../files.ts';
import type { FlagSet } from '../flags.ts';
import { statOf } from '../output-file.ts';
import { ContextStore, type TlsMaterial } from './context-store.ts';
import { LOCAL_HOST, parseHost } from './host.ts';

export const DEFAULT_CONTEXT = 'default';

export interface Endpoint {
  readonly host: string;
  readonly skipTlsVerify: boolean;
  /** The endpoint's certificates and key. If undefined, TLS is off unless `skipTlsVerify` is set. */
  readonly tls: TlsMaterial | undefined;
}

export interface Connection extends Endpoint {
  readonly context: string;
}

/** Reads TLS material from files, skipping any empty file name (`context.TLSDataFromFiles`). */
export function* tlsOfFiles(ca: string, cert: string, key: string): Sys<TlsMaterial | undefined> {
  const material: Record<string, string> = {};
  for (const [name, path] of [
    ['ca.pem', ca],
    ['cert.pem', cert],
    ['key.pem', key],
  ] as const)
    if (path !== '') material[name] = decodeUtf8(yield* readUserBytes(path));
  return Object.keys(material).length === 0 ? undefined : material;
}

/** Builds the "default" endpoint, derived from flags and the environment. */
export function* defaultEndpoint(flags: FlagSet, env: Environment): Sys<Endpoint> {
  const verify = flags.changed('tlsverify')
    ? flags.bool('tlsverify')
    : (env['DOCKER_TLS_VERIFY'] ?? '') !== '';
  const secure =
    flags.changed('tlsverify') ||
    verify ||
    (flags.changed('tls') ? flags.bool('tls') : (env['DOCKER_TLS'] ?? '') !== '');
  const hosts = flags.list<string>('host');
  if (hosts.length > 1) throw new CliError('Please specify only one -H');
  const host = parseHost(hosts[0] ?? env['DOCKER_HOST'] ?? '', secure);
  if (!secure) return { host, skipTlsVerify: false, tls: undefined };
  const folder = env['DOCKER_CERT_PATH'] || configFolder(env);
  const own = function* (flag: string, name: string): Sys<string> {
    if (flags.changed(flag)) return flags.text(flag);
    const path = `${folder}/${name}`;
    return (yield* statOf(path)) ? path : '';
  };
  const ca = flags.changed('tlscacert') ? flags.text('tlscacert') : `${folder}/ca.pem`;
  const cert = yield* own('tlscert', 'cert.pem');
  const key = yield* own('tlskey', 'key.pem');
  return { host, skipTlsVerify: !verify, tls: yield* tlsOfFiles(ca, cert, key) };
}

/** Returns the name of the context to use, like docker/cli's `resolveContextName`. */
function* contextName(flags: FlagSet, env: Environment, config: ConfigFile): Sys<string> {
  const hosts = flags.list<string>('host');
  const named = flags.text('context');
  if (named !== '' && hosts.length > 0)
    throw new CliError('Conflicting options: either specify --host or --context, not both');
  if (named !== '') return named;
  if (hosts.length > 0 || env['DOCKER_HOST'] !== undefined) return DEFAULT_CONTEXT;
  if (env['DOCKER_CONTEXT'] !== undefined) return env['DOCKER_CONTEXT'];
  const current = config.currentContext ?? '';
  if (current === '') return DEFAULT_CONTEXT;
  if (!(yield* new ContextStore(env).find(current)))
    throw new CliError(
      `Current context ${goQuote(current)} is not found on the file system, ` +
        `please check your config file at ${configPath(env)}`,
    );
  return current;
}

/** Resolves the endpoint selected by the command line and the environment. */
export function* chooseEndpoint(
  flags: FlagSet,
  env: Environment,
  config: ConfigFile,
): Sys<Connection> {
  const context = yield* contextName(flags, env, config);
  try {
    if (context === DEFAULT_CONTEXT)
      return { ...(yield* defaultEndpoint(flags, env)), context: DEFAULT_CONTEXT };
    const store = new ContextStore(env);
    const { Endpoints } = yield* store.get(context);
    const { Host: host = LOCAL_HOST, SkipTLSVerify: skipTlsVerify = false } =
      Endpoints['docker'] ?? {};
    return { context, host, skipTlsVerify, tls: yield* store.tls(context, 'docker') };
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`unable to resolve docker endpoint: ${error.message}`);
  }
}
