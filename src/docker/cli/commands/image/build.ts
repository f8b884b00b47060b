/**
 * `docker image build` (docker/cli: cli/command/image/build.go). This is the classic builder's client;
 * BuildKit's is in cli/buildkit.
 */
import { isArchive, withoutEnd } from '../../archive.ts';
import { gzipSync } from 'fflate';
import { NO_BYTES, concatBytes, encodeUtf8, toBase64, toHex } from '../../../../lib/base/index.ts';
import { NOTES_HEADER, refuseGitFetch, NOTICES } from '../../../../api/index.ts';
import {
  type TarEntry,
  goQuote,
  humanSize,
  parseBoolean,
  writeTar,
} from '../../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../../linux/kernel/index.ts';
import { runBuildKit } from '../../buildkit/index.ts';
import { open, pingDaemon, type Query } from '../../client.ts';
import { exactly, type Command } from '../../command.ts';
import { CliError } from '../../errors.ts';
import { isTrustAsked } from '../../content-trust.ts';
import { fetchUrl, type Fetched } from '../../remote/fetch.ts';
import { errnoText } from '../../files.ts';
import type { FlagSet } from '../../flags.ts';
import { removeImageIdFile, writeImageIdFile } from '../../image-id-file.ts';
import { err, out, type Invocation } from '../../invocation.ts';
import {
  MessageDisplay,
  progressText,
  showMessages,
  type Message,
  type MessageSink,
} from '../../message-display.ts';
import { BUILD_FLAGS } from './build-flags.ts';
import { collectEntries, findFolder, readIgnored } from './context-folder.ts';

export const imageBuild: Command = {
  kind: 'command',
  name: 'build',
  usage: '[OPTIONS] PATH | URL | -',
  summary: 'Build an image from a Dockerfile',
  flags: BUILD_FLAGS,
  args: exactly(1),
  completes: ['file'],
  *run(c) {
    const { flags } = c;
    yield* sys.evidence({
      kind: 'build-started',
      tags: flags.list('tag'),
      context: c.name,
      dockerfile: flags.text('file'),
    });
    if (yield* wantsBuildKit(c.env['DOCKER_BUILDKIT'] ?? '')) {
      yield* runBuildKit(c, (dockerfile) => buildQuery(flags, dockerfile, c.env));
      return;
    }
    if (isTrustAsked(c.env, flags)) yield* sys.notice('Content trust', NOTICES.contentTrust);
    if (!/^(linux)?\/?(amd64)?$/.test(flags.text('platform')))
      yield* sys.notice('build --platform', NOTICES.classicPlatform);
    if (flags.bool('stream')) yield* err(STREAM_IS_GONE);
    const file = flags.text('iidfile');
    if (file !== '') yield* removeImageIdFile(file, 'Removing');
    const context = compressed(yield* readContext(c), flags.bool('compress'));
    const quiet = flags.bool('quiet');
    if (!quiet && context.announced !== true)
      yield* out(`Sending build context to Docker daemon ${size(context.archive)}\r\r\n`);
    const imageId = yield* send(c, context);
    // In quiet mode, the real client includes a trailing newline in the `--iidfile` file.
    if (file !== '') yield* writeIdFile(file, quiet ? `${imageId}\n` : imageId);
  },
};

const STREAM_IS_GONE = `DEPRECATED: The experimental --stream flag has been removed and the build context
            will be sent non-streaming. Enable BuildKit instead with DOCKER_BUILDKIT=1
            to stream build context, see https://docs.docker.com/go/buildkit/

`;

/** Applies `--compress`, unless the user supplied the context as an archive. */
function compressed(context: Context, wanted: boolean): Context {
  if (!wanted || context.asGiven === true) return context;
  return { ...context, archive: gzipSync(context.archive, { mtime: 0 }) };
}

/** If DOCKER_BUILDKIT is unset, use the daemon's preferred builder. */
function* wantsBuildKit(text: string): Sys<boolean> {
  if (text === '') return (yield* pingDaemon())['Builder-Version'] === '2';
  const wanted = parseBoolean(text);
  if (typeof wanted === 'boolean') return wanted;
  const reason = wanted.message;
  throw new CliError(`DOCKER_BUILDKIT environment variable expects boolean value: ${reason}`);
}

const size = (bytes: Uint8Array) => humanSize(bytes.length).padStart(8);

interface Context {
  readonly archive: Uint8Array;
  /** True if the context was supplied as a ready-made archive, which is sent unchanged. */
  readonly asGiven?: true;
  /**
   * True if the context's download progress was shown, in which case the "Sending build context" line is not
   * printed.
   */
  readonly announced?: boolean;
  readonly dockerfile: string;
}

function* readContext({ name, flags }: Invocation): Sys<Context> {
  const dockerfile = flags.text('file');
  if (name === '-') {
    if (dockerfile === '-') {
      const what = "can't use stdin for both build context and dockerfile";
      throw new CliError(`invalid argument: ${what}`);
    }
    return yield* prepared(contextOf(yield* sys.readAll(0), dockerfile));
  }
  if (yield* sys.exists(name)) return yield* folderContext(name, dockerfile);
  if (/^(git:\/\/|github\.com\/|git@)/.test(name) || /^https?:\/\/.*\.git(#.*)?$/.test(name))
    throw new CliError(
      "unable to prepare context: unable to 'git clone' to temporary context directory: " +
        `error fetching: ${refuseGitFetch(name).words}: exit status 128`,
    );
  if (/^https?:\/\//.test(name)) return yield* prepared(remoteContext(name, dockerfile));
  throw new CliError(`unable to prepare context: path ${goQuote(name)} not found`);
}

/** Runs `work` and prefixes any error with "unable to prepare context". */
function* prepared<T>(work: Sys<T>): Sys<T> {
  try {
    return yield* work;
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`unable to prepare context: ${error.message}`);
  }
}

/** Creates a build context from `data`, which is either an archive (used as is) or a single Dockerfile. */
function* contextOf(data: Uint8Array, dockerfile: string): Sys<Context> {
  if (isArchive(data)) return { archive: data, dockerfile, asGiven: true };
  const { unixUs } = yield* sys.clock();
  const entry = plainFile('Dockerfile', 0o644, data, unixUs);
  return { archive: writeTar([entry]), dockerfile: 'Dockerfile' };
}

/** Makes a context from an archive or a lone Dockerfile that the client downloads itself. */
function* remoteContext(url: string, dockerfile: string): Sys<Context> {
  let fetched: Fetched;
  try {
    fetched = yield* fetchUrl(url);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    throw new CliError(`unable to download remote context ${url}: ${error.message}`);
  }
  const { body, firstBytes } = fetched;
  const bar = (current: number) => progressText({ current, total: body.length }, 200);
  const what = `Downloading build context from remote url: ${url}`;
  yield* out(`${what} ${bar(firstBytes)}\r${what} ${bar(body.length)}\r`);
  const context = yield* contextOf(body, dockerfile);
  if (context.asGiven !== true) yield* out('\r\n');
  return { ...context, announced: context.asGiven === true };
}

function plainFile(name: string, mode: number, data: Uint8Array, unixUs: number): TarEntry {
  const mtimeSeconds = Math.floor(unixUs / 1e6);
  return { name, type: 'file', mode, data, uid: 0, gid: 0, mtimeSeconds };
}

function* folderContext(path: string, given: string): Sys<Context> {
  const context = yield* prepared(findFolder(path, given));
  const outside = context.dockerfile === '..' || context.dockerfile.startsWith('../');
  let foreign: Uint8Array | undefined;
  if (given === '-') foreign = yield* sys.readAll(0, { isHeld: true });
  else if (outside) foreign = yield* readForeign(given);
  const rules = yield* readIgnored(context, foreign === undefined);
  const entries = yield* collectEntries(context.folder, rules);
  if (foreign === undefined) return { archive: writeTar(entries), dockerfile: context.dockerfile };
  return yield* withDockerfile(entries, foreign);
}

function* readForeign(path: string): Sys<Uint8Array> {
  const result = yield* sys.attempt(sys.readFile(path));
  if (!(result instanceof SysError)) return result;
  const reason = `open ${path}: ${errnoText(result)}`;
  throw new CliError(`unable to open Dockerfile: ${reason}`);
}

/**
 * Adds the Dockerfile to the build context under a random name and lists that name in `.dockerignore`, like
 * docker/cli's `AddDockerfileToBuildContext`.
 */
function* withDockerfile(entries: readonly TarEntry[], data: Uint8Array): Sys<Context> {
  const name = `.dockerfile.${toHex(yield* sys.random(10))}`;
  const { unixUs } = yield* sys.clock();
  const old = entries.find((entry) => entry.name === '.dockerignore');
  const ignore = concatBytes([old?.data ?? encodeUtf8('.dockerignore'), encodeUtf8(`\n${name}\n`)]);
  const kept = entries.map((entry) => (entry === old ? { ...old, data: ignore } : entry));
  const added = [plainFile(name, 0o600, data, unixUs)];
  if (!old) added.push(plainFile('.dockerignore', 0o600, ignore, unixUs));
  // The real client does not close its tar writer here, so the archive has no trailer.
  const archive = writeTar([...kept, ...added]);
  return { archive: withoutEnd(archive, added.at(-1)!.data ?? NO_BYTES), dockerfile: name };
}

// --- the request

function* send(c: Invocation, context: Context): Sys<string> {
  const { flags, env } = c;
  const quiet = flags.bool('quiet');
  const opened = yield* openBuild(context, buildQuery(flags, context.dockerfile, env), quiet);
  let imageId = '';
  const onAux = (aux: unknown) => {
    imageId = (aux as { readonly ID?: string }).ID ?? imageId;
  };
  const display = quiet ? new QuietDisplay() : yield* MessageDisplay.onStdout();
  try {
    yield* showMessages(opened, display, onAux);
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    if (display instanceof QuietDisplay) yield* err(progress(context) + display.text);
    throw new CliError(error.message, error.status ?? 1);
  }
  yield* sys.close(opened);
  if (display instanceof QuietDisplay) {
    yield* out(display.text);
    imageId = display.text.trim();
  }
  return imageId;
}

const progress = (context: Context) =>
  `Sending build context to Docker daemon ${size(context.archive)}\r\r\n`;

function* openBuild(context: Context, query: Query, quiet: boolean): Sys<number> {
  try {
    const opened = yield* open('POST', '/build', {
      query,
      body: context.archive,
      headers: {
        'content-type': 'application/x-tar',
        'x-registry-config': toBase64(encodeUtf8('{}')),
      },
    });
    const notes = opened.headers[NOTES_HEADER];
    if (notes !== undefined) yield* err(decodeURIComponent(notes));
    return opened.fd;
  } catch (error) {
    if (quiet && error instanceof CliError) yield* err(progress(context));
    throw error;
  }
}

/** Buffers the output of a quiet build until it is known whether the build produced an image ID or an error. */
class QuietDisplay implements MessageSink {
  text = '';
  // eslint-disable-next-line require-yield
  *show({ stream, status }: Message): Sys<void> {
    this.text += stream ?? `${status ?? ''}\n`;
  }
}

export function buildQuery(
  flags: FlagSet,
  dockerfile: string,
  env: Readonly<Record<string, string>>,
): Query {
  const one = (name: string) => (flags.bool(name) ? '1' : undefined);
  const some = (text: string) => (text === '' ? undefined : text);
  return {
    t: flags.list('tag'),
    securityopt: flags.words('security-opt'),
    extrahosts: flags.list('add-host'),
    q: one('quiet'),
    nocache: one('no-cache'),
    rm: flags.bool('rm') ? '1' : '0',
    forcerm: one('force-rm'),
    pull: one('pull'),
    networkmode: flags.text('network'),
    isolation: some(flags.text('isolation')),
    cpusetcpus: flags.text('cpuset-cpus'),
    cpusetmems: flags.text('cpuset-mems'),
    cpushares: flags.number('cpu-shares'),
    cpuquota: flags.number('cpu-quota'),
    cpuperiod: flags.number('cpu-period'),
    memory: flags.number('memory'),
    memswap: flags.number('memory-swap'),
    cgroupparent: flags.text('cgroup-parent'),
    shmsize: flags.number('shm-size'),
    dockerfile,
    ulimits: JSON.stringify(flags.list('ulimit')),
    buildargs: JSON.stringify(buildArguments(flags.list('build-arg'), env)),
    labels: JSON.stringify(flags.map('label')),
    cachefrom: JSON.stringify(flags.words('cache-from')),
    target: flags.text('target'),
    platform: some(flags.text('platform').toLowerCase()),
    version: '1',
  };
}

/**
 * Parses `--build-arg` values. A build argument given without a value takes its value from the client's
 * environment, or null if it is not set there.
 */
function buildArguments(
  items: readonly string[],
  env: Readonly<Record<string, string>>,
): Record<string, string | null> {
  const args: Record<string, string | null> = {};
  for (const item of items) {
    const mark = item.indexOf('=');
    if (mark < 0) args[item] = env[item] ?? null;
    else args[item.slice(0, mark)] = item.slice(mark + 1);
  }
  return args;
}

function* writeIdFile(file: string, imageId: string): Sys<void> {
  if (imageId === '')
    throw new CliError(`Server did not provide an image ID. Cannot write ${file}`);
  yield* writeImageIdFile(file, imageId);
}
