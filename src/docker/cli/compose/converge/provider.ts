/**
 * Provider services, which are supplied by a host program instead of a container: `docker-TYPE` among the
 * plugins, or TYPE in the PATH (docker/compose: pkg/compose/plugins.go).
 */
import { decodeUtf8 } from '../../../../lib/base/index.ts';
import { goQuote, joinPath } from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys, type WaitStatus } from '../../../../linux/kernel/index.ts';
import { JsonStream } from '../../client.ts';
import type { Project, ServiceConfig, ServiceProviderConfig } from '../index.ts';
import { CliError } from '../../errors.ts';
import { errnoText } from '../../files.ts';
import { done, failed, working } from '../../progress/index.ts';
import type { Session } from './session.ts';

type Command = 'up' | 'down' | 'stop';
type Variables = Readonly<Record<string, string>>;

const PLUGINS = [
  '/usr/local/lib/docker',
  '/usr/local/libexec/docker',
  '/usr/lib/docker',
  '/usr/libexec/docker',
];
const SHOWN = {
  up: { begun: 'Creating', ended: 'Created', action: 'create' },
  down: { begun: 'Removing', ended: 'Removed', action: 'remove' },
  stop: { begun: 'Stopping', ended: 'Stopped', action: 'stop' },
} as const;

function* isProgram(path: string): Sys<boolean> {
  const stat = yield* sys.attempt(sys.stat(path));
  return !(stat instanceof SysError) && stat.type !== 'dir' && (stat.mode & 0o111) !== 0;
}

function* programOf(type: string, env: Variables): Sys<string> {
  if (type === 'compose') throw new CliError("'compose' is not a valid provider type");
  for (const folder of [joinPath(env['HOME'] ?? '/', '.docker'), ...PLUGINS]) {
    const path = `${folder}/cli-plugins/docker-${type}`;
    if (yield* isProgram(path)) return path;
  }
  if (type.includes('/')) {
    const stat = yield* sys.attempt(sys.stat(type));
    if (stat instanceof SysError)
      throw new CliError(`exec: ${goQuote(type)}: stat ${type}: ${errnoText(stat)}`);
    if (yield* isProgram(type)) return type;
    throw new CliError(`exec: ${goQuote(type)}: permission denied`);
  }
  for (const folder of (env['PATH'] ?? '').split(':')) {
    const path = `${folder || '.'}/${type}`;
    if (yield* isProgram(path)) return path;
  }
  throw new CliError(`exec: ${goQuote(type)}: executable file not found in $PATH`);
}

/** Starts the provider with stdout on a pipe, and stdin and stderr on /dev/null. */
function* start(path: string, words: readonly string[], env: Variables) {
  const [read, write] = yield* sys.pipe();
  const nothing = yield* sys.open('/dev/null', { read: true, write: true });
  const fds = [
    [0, nothing],
    [1, write],
    [2, nothing],
  ] as const;
  const pid = yield* sys.attempt(sys.spawn({ path, argv: [path, ...words], env, fds }));
  yield* sys.close(write);
  yield* sys.close(nothing);
  if (!(pid instanceof SysError)) return { pid, read };
  yield* sys.close(read);
  throw new CliError(`fork/exec ${path}: ${errnoText(pid)}`);
}

interface Parameters {
  readonly parameters?: readonly { readonly name: string; readonly required?: boolean }[] | null;
}
interface Metadata {
  readonly description?: string;
  readonly up?: Parameters;
  readonly down?: Parameters;
  readonly stop?: Parameters | null;
}

/** Asks the provider for metadata about its options. It is empty if the provider reports none. */
function* metadataOf(path: string, env: Variables): Sys<Metadata> {
  try {
    const { pid, read } = yield* start(path, ['compose', 'metadata'], env);
    const text = decodeUtf8(yield* sys.readAll(read));
    yield* sys.close(read);
    if ((yield* sys.waitpid(pid)).exitCode !== 0) return {};
    return (JSON.parse(text) as Metadata | null) ?? {};
  } catch (error) {
    if (error instanceof CliError || error instanceof SyntaxError) return {};
    throw error;
  }
}

/**
 * Returns command-line arguments for the service's provider options. Only options that the provider declares
 * are passed, or all options if it declares none.
 */
function optionWords(
  { type = '', options = {} }: ServiceProviderConfig,
  metadata: Metadata,
  command: Command,
): string[] {
  const isEmpty = !(metadata.description || metadata.up?.parameters || metadata.down?.parameters);
  const known = isEmpty ? [] : (metadata[command]?.parameters ?? []);
  const missing = known.find(({ name, required }) => required && !Object.hasOwn(options, name));
  if (missing)
    throw new CliError(
      `required parameter ${goQuote(missing.name)} is missing from provider ${goQuote(type)} definition`,
    );
  return Object.entries(options).flatMap(([key, values]) =>
    isEmpty || known.some(({ name }) => name === key)
      ? values.map((value) => `--${key}=${value}`)
      : [],
  );
}

interface Message {
  readonly type: string;
  readonly message: string;
}

/** Runs a service's provider. Returns the variables it sets for dependent services. */
export function* runProvider(
  session: Session,
  project: Project,
  service: ServiceConfig,
  command: Command,
): Sys<Variables> {
  const provider = service.provider!;
  const { name } = service;
  const { begun, ended, action } = SHOWN[command];
  const env = project.environment;
  const path = yield* programOf(provider.type ?? '', session.env);
  const metadata = yield* metadataOf(path, env);
  if (command === 'stop' && !metadata.stop) return {};
  const options = optionWords(provider, metadata, command);
  const words = ['compose', `--project-name=${project.name}`, command, ...options, name];

  yield* session.event(working(name, begun));
  const { pid, read } = yield* start(path, words, env);
  const variables: Record<string, string> = {};
  const stream = new JsonStream(read);
  try {
    for (;;) {
      const told = yield* stream.next<Message>();
      if (!told) break;
      const { type, message } = told;
      if (type === 'error') {
        yield* session.event({ id: name, status: 'error', statusText: message });
        throw new CliError(message);
      }
      if (type === 'info') yield* session.event(working(name, message));
      else if (type === 'setenv') {
        const mark = message.indexOf('=');
        if (mark < 0) throw new CliError(`invalid response from plugin: ${message}`);
        variables[message.slice(0, mark)] = message.slice(mark + 1);
      } else if (type !== 'debug') throw new CliError(`invalid response from plugin: ${type}`);
    }
  } finally {
    yield* sys.close(read);
  }
  const why = failureOf(yield* sys.waitpid(pid));
  if (why !== undefined) {
    yield* session.event(failed(name, why));
    throw new CliError(`failed to ${action} service provider: ${why}`);
  }
  yield* session.event(done(name, ended));
  return variables;
}

function failureOf({ exitCode, termSignal }: WaitStatus): string | undefined {
  if (exitCode === 0) return undefined;
  return exitCode === undefined
    ? `signal: ${SIGNALS[termSignal!] ?? termSignal!}`
    : `exit status ${exitCode}`;
}
/** Go's names for signals. */
const SIGNALS: Readonly<Record<string, string>> = {
  KILL: 'killed',
  TERM: 'terminated',
  INT: 'interrupt',
  HUP: 'hangup',
  SEGV: 'segmentation fault',
  ABRT: 'aborted',
  PIPE: 'broken pipe',
};

/** Brings a provider service up, and adds its variables to `provided` for each service that depends on it. */
export function* provide(
  session: Session,
  project: Project,
  service: ServiceConfig,
  provided: Map<string, Variables>,
): Sys<void> {
  const variables = yield* runProvider(session, project, service, 'up');
  const prefix = `${service.name.toUpperCase()}_`;
  const named = Object.entries(variables).map(([key, value]) => [prefix + key, value] as const);
  for (const { name, depends_on = {} } of Object.values(project.services))
    if (Object.hasOwn(depends_on, service.name))
      provided.set(name, { ...provided.get(name), ...Object.fromEntries(named) });
}
