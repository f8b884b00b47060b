/**
 * Loads the files and configuration of an image for `linuxkit build`. Differences: real linuxkit has its own
 * cache and contacts registries itself; here the node's engine pulls the image and removes it afterward.
 * Registry errors use the engine's wording.
 */
import { jsonRequest, type ApiRequest } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import { readTar, type ReadEntry } from '../../../lib/go-compat/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { BuildError } from './config.ts';

export interface ImageConfig {
  readonly Entrypoint?: readonly string[] | null;
  readonly Cmd?: readonly string[] | null;
  readonly Env?: readonly string[] | null;
  readonly WorkingDir?: string;
  readonly Labels?: Readonly<Record<string, string>> | null;
}
export interface ImageSource {
  readonly config: ImageConfig;
  readonly entries: readonly ReadEntry[];
}
interface ImageRecord {
  readonly Config: ImageConfig;
  readonly RepoDigests: readonly string[] | null;
  readonly GraphDriver?: object;
  readonly Identity?: { readonly Pull?: readonly object[] };
}

/** In Docker 29's containerd image store, which has no graph driver, a built image has digests too. */
const isFromRegistry = ({ GraphDriver, RepoDigests, Identity }: ImageRecord) =>
  Boolean((GraphDriver ? RepoDigests : Identity?.Pull)?.length);

/** Expands an image reference to include its registry and tag. */
export function expanded(image: string): string {
  const [first = '', ...rest] = image.split('/');
  const isOfHub = rest.length === 1 && !/[.:]|^localhost$/.test(first);
  const name =
    rest.length === 0 ? `docker.io/library/${image}` : isOfHub ? `docker.io/${image}` : image;
  return name.includes(':') ? name : `${name}:latest`;
}

function* ask(request: ApiRequest): Sys<{ status: number; body: Uint8Array }> {
  const opened = yield* sys.attempt(sys.api(request));
  if (opened instanceof SysError)
    throw new BuildError('not simulated: linuxkit without a running Docker engine');
  const body = yield* sys.readAll(opened.fd);
  yield* sys.close(opened.fd);
  return { status: opened.status, body };
}

const parsed = <T>(body: Uint8Array) => JSON.parse(decodeUtf8(body)) as T;

function* inspect(name: string): Sys<ImageRecord | undefined> {
  const { status, body } = yield* ask(jsonRequest('GET', `/images/${name}/json`));
  return status === 200 ? parsed<ImageRecord>(body) : undefined;
}

/**
 * Returns an image's configuration and files. An image that was built on this node is used only if
 * `withDocker` is set.
 */
export function* imageSource(image: string, withDocker: boolean): Sys<ImageSource> {
  const name = expanded(image);
  const refused = (why: string) =>
    new BuildError(
      `could not pull image ${name}: error getting manifest for image ${name}: ${why}`,
    );
  const had = yield* inspect(name);
  if (had && (withDocker || isFromRegistry(had)))
    return { config: had.Config, entries: yield* filesOf(name) };
  const known = yield* ask(jsonRequest('GET', `/distribution/${name}/json`));
  if (known.status !== 200)
    throw refused(parsed<{ message: string }>(known.body).message.replace(/\s+/g, ' ').trim());
  if (had)
    throw new BuildError(
      `not simulated: linuxkit pulling ${name} while Docker has another image of that name`,
    );
  yield* ask(jsonRequest('POST', `/images/create?fromImage=${encodeURIComponent(name)}`));
  const pulled = yield* inspect(name);
  if (!pulled) throw refused('the download failed');
  const entries = yield* filesOf(name);
  yield* ask(jsonRequest('DELETE', `/images/${name}`));
  return { config: pulled.Config, entries };
}

/** Returns the image's flattened layers, taken from a container that is never started. */
function* filesOf(name: string): Sys<ReadEntry[]> {
  const made = yield* ask(
    jsonRequest('POST', '/containers/create', { Image: name, Cmd: ['/dev/null'] }),
  );
  const { Id, message } = parsed<{ Id?: string; message?: string }>(made.body);
  if (Id === undefined) throw new BuildError(`could not unpack image ${name}: ${message}`);
  const { body } = yield* ask(jsonRequest('GET', `/containers/${Id}/export`));
  yield* ask(jsonRequest('DELETE', `/containers/${Id}?v=1`));
  return readTar(body);
}
