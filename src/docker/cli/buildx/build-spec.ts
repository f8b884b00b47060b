/**
 * The build spec, whether it comes from flags, a bake file or a Compose file, and its translation to a
 * BuildKit request (docker/buildx `build/opt.go`).
 */
import { rejection, NOTICES, isReferenceError, parseReference } from '../../../api/index.ts';
import { decodeUtf8 } from '../../../lib/base/index.ts';
import {
  parseBoolean,
  cleanPath,
  goQuote,
  joinPath,
  splitCsv,
} from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { isArchive } from '../archive.ts';
import { readSecrets, checkSsh } from '../buildkit/index.ts';
import { CliError, notSimulated } from '../errors.ts';
import { errnoText } from '../files.ts';
import { openOutput, type Output } from './outputs.ts';
import type { Exporter, SolveRequest } from './solve.ts';
import { findWorker } from './workers.ts';
import { BUILDS_INDEXES } from '../../../api/versions/index.ts';
import { inRelease } from '../release.ts';

export interface BuildSpec {
  /** Whether the builder was made by `docker buildx create`. */
  readonly hasOwnBuilder?: boolean;
  /** The build context: a directory, a URL, or `-` for stdin. */
  readonly context: string;
  readonly dockerfile: string;
  /** Contents of an inline Dockerfile. */
  readonly inline: string | undefined;
  readonly contexts: ReadonlyMap<string, string>;
  readonly args: ReadonlyMap<string, string>;
  readonly labels: ReadonlyMap<string, string>;
  readonly tags: readonly string[];
  readonly target: string;
  readonly platforms: readonly string[];
  readonly outputs: readonly Output[];
  readonly cacheFrom: readonly string[];
  readonly cacheTo: readonly string[];
  readonly secrets: readonly string[];
  readonly ssh: readonly string[];
  readonly attests: readonly string[];
  readonly noCache: boolean;
  /** Stages that are built without the cache. */
  readonly uncached: readonly string[];
  readonly pull: boolean;
  readonly network: string;
  readonly extraHosts: readonly string[];
  readonly ulimits: string;
  readonly shmSize: number;
  readonly cgroupParent: string;
  /**
   * The query to run instead of building: `check`, `outline`, `targets` or `subrequests.describe`; '' for a
   * regular build.
   */
  readonly call: string;
}

export const NO_SPEC: BuildSpec = {
  context: '.',
  dockerfile: '',
  inline: undefined,
  contexts: new Map(),
  args: new Map(),
  labels: new Map(),
  tags: [],
  target: '',
  platforms: [],
  outputs: [],
  cacheFrom: [],
  cacheTo: [],
  secrets: [],
  ssh: [],
  attests: [],
  noCache: false,
  uncached: [],
  pull: false,
  network: '',
  extraHosts: [],
  ulimits: '',
  shmSize: 0,
  cgroupParent: '',
  call: '',
};

/** True for a context that BuildKit downloads itself. */
export const isRemoteContext = (context: string): boolean =>
  /^(https?|git|ssh):\/\/|^github\.com\/|^git@/.test(context);

/** A build request and the temporary files created for it. */
export interface PreparedBuild {
  readonly request: SolveRequest;
  /** Temporary paths to delete after the build. Each file is listed before its directory. */
  readonly temporary: readonly string[];
  /** The Dockerfile's name as shown to the user. BuildKit only knows its base name. */
  readonly shownFile: string;
  /** True if the build's output files go to stdout. */
  readonly usesStdout: boolean;
  /** Image names to push after the build. */
  readonly pushed: readonly string[];
}

function* hasContainerdStore(): Sys<boolean> {
  return (yield* findWorker()).labels.some(([name]) => name.endsWith('.snapshotter'));
}

/** The error for a feature that the `docker` driver does not support with this engine's image store. */
function* unsupported(spec: BuildSpec, what: string, page: string): Sys<CliError> {
  if (spec.hasOwnBuilder) return notSimulated(`${what} with the docker-container driver`);
  if (yield* hasContainerdStore()) return notSimulated(`${what} with the containerd image store`);
  return new CliError(`${what} is not supported for the docker driver.
Switch to a different driver, or turn on the containerd image store, and try again.
Learn more at https://docs.docker.com/go/${page}/`);
}

const NO_OUTPUT =
  'WARNING: No output specified with docker-container driver. Build result will only remain in the build cache. ' +
  'To push result image into registry use --push or to load image into docker use --load\n';

export function* prepareBuild(
  spec: BuildSpec,
  env: Readonly<Record<string, string>>,
): Sys<PreparedBuild> {
  const secrets = yield* readSecrets(spec.secrets, env, '');
  const sshIds = yield* checkSsh(spec.ssh, env, '');
  const output = yield* openOutput(spec.outputs);
  const buildsIndex = inRelease(BUILDS_INDEXES) && (yield* hasContainerdStore());
  yield* refuse(spec, buildsIndex);
  for (const key of spec.outputs.flatMap(({ attributes }) => [...attributes.keys()]))
    if (!['name', 'push', 'dest'].includes(key))
      yield* sys.notice(`--output ${key}`, NOTICES.option);
  const { tags, context, dockerfile } = spec;
  yield* sys.evidence({ kind: 'build-started', tags, context, dockerfile });
  const names = spec.tags.map(nameOf);
  const exporters = exportersOf(spec, names);
  if (spec.hasOwnBuilder && spec.outputs.length === 0 && spec.call === '')
    yield* sys.write(2, NO_OUTPUT);
  const attributes = new Map<string, string>();
  const files = yield* findFiles(spec, attributes);
  yield* addContexts(spec.contexts, attributes, files.folders);
  yield* describe(spec, attributes);
  if (buildsIndex) yield* addProvenance(spec, env, attributes);
  const cwd = yield* sys.getcwd();
  const folder = cleanPath(spec.context.startsWith('/') ? spec.context : `${cwd}/${spec.context}`);
  const { target } = output;
  return {
    request: {
      attributes,
      exporters,
      offer: {
        folders: files.folders,
        secrets,
        sshIds,
        target,
        env,
        ...(files.upload ? { upload: files.upload } : {}),
      },
      sharedKey: folder.slice(folder.lastIndexOf('/') + 1),
    },
    temporary: files.temporary,
    shownFile: files.shownFile,
    usesStdout: target !== undefined && 'fd' in target && target.fd === 1,
    pushed:
      !buildsIndex && spec.outputs.some(({ attributes: a }) => a.get('push') === 'true')
        ? names
        : [],
  };
}

const isDisabled = (attest: string) => /(^|,)disabled=true(,|$)/.test(attest);
const isProvenance = (attest: string) => /(^|,)type=provenance(,|$)/.test(attest);

/** buildx asks for minimal provenance unless the user decides otherwise. */
function* addProvenance(
  { attests }: BuildSpec,
  env: Readonly<Record<string, string>>,
  attributes: Map<string, string>,
): Sys<void> {
  const given = attests.findLast(isProvenance);
  const hasDefault = parseBoolean(env['BUILDX_NO_DEFAULT_ATTESTATIONS'] ?? '') !== true;
  if (given === undefined ? !hasDefault : isDisabled(given)) return;
  if (given !== undefined) yield* sys.notice('--provenance', NOTICES.provenance);
  attributes.set('attest:provenance', given ?? 'mode=min,inline-only=true');
}

function* refuse(spec: BuildSpec, buildsIndex: boolean): Sys<void> {
  const { cacheTo, attests, outputs, tags, platforms } = spec;
  for (const text of cacheTo)
    if (!/(^|,)type=inline(,|$)/.test(text))
      throw yield* unsupported(spec, 'Cache export', 'build-cache-backends');
  if (attests.some((text) => !isDisabled(text) && !(buildsIndex && isProvenance(text))))
    throw buildsIndex
      ? notSimulated('SBOM attestations')
      : yield* unsupported(spec, 'Attestation', 'attestations');
  if (tags.length === 0 && outputs.some(({ attributes }) => attributes.get('push') === 'true'))
    throw new CliError('tag is needed when pushing to registry');
  if (outputs.some(({ type }) => type === 'oci'))
    throw yield* unsupported(spec, 'OCI exporter', 'build-exporters');
  if (outputs.some(({ type, dest }) => type === 'docker' && dest !== ''))
    throw yield* unsupported(spec, 'Docker exporter', 'build-exporters');
  if (!buildsIndex && platforms.flatMap((text) => text.split(',')).length > 1)
    throw yield* unsupported(spec, 'Multi-platform build', 'build-multi-platform');
}

/** Validates a `--tag` value and returns it unchanged, because the daemon normalizes image names. */
function nameOf(tag: string): string {
  const reference = parseReference(tag);
  if (!isReferenceError(reference)) return tag;
  const why = reference.referenceError.replace(
    /^invalid reference format: (repository name)/,
    '$1',
  );
  throw new CliError(`invalid tag ${goQuote(tag)}: ${why}`);
}

function exportersOf(
  { outputs, call, hasOwnBuilder }: BuildSpec,
  names: readonly string[],
): Exporter[] {
  if (call !== '' || (hasOwnBuilder && outputs.length === 0)) return [];
  const name = new Map(names.length === 0 ? [] : [['name', names.join(',')]]);
  // By default, export to the daemon's image store.
  if (outputs.length === 0) return [{ type: 'moby', attributes: name }];
  return outputs.flatMap(({ type, attributes }): Exporter[] => {
    if (type === 'cacheonly') return [];
    if (type === 'local' || type === 'tar') return [{ type, attributes }];
    if (type !== 'image' && type !== 'docker') return [{ type, attributes }];
    return [{ type: 'moby', attributes: new Map([...attributes, ...name]) }];
  });
}

function* describe(spec: BuildSpec, attributes: Map<string, string>): Sys<void> {
  for (const [key, value] of spec.args) attributes.set(`build-arg:${key}`, value);
  // All other kinds of cache export have already been rejected.
  if (spec.cacheTo.length > 0) attributes.set('build-arg:BUILDKIT_INLINE_CACHE', '1');
  for (const [key, value] of spec.labels) attributes.set(`label:${key}`, value);
  const set = (key: string, value: string) => {
    if (value !== '') attributes.set(key, value);
  };
  attributes.set('image-resolve-mode', spec.pull ? 'pull' : 'local');
  set('target', spec.target);
  set('no-cache', spec.uncached.join(','));
  if (spec.noCache) attributes.set('no-cache', '');
  set('platform', spec.platforms.join(','));
  set('cgroup-parent', spec.cgroupParent);
  set('ulimit', spec.ulimits);
  if (spec.shmSize > 0) set('shm-size', String(spec.shmSize));
  const hosts: string[] = [];
  for (const host of spec.extraHosts) hosts.push(yield* hostOf(host));
  set('add-hosts', hosts.join(','));
  set('cache-from', spec.cacheFrom.flatMap(cacheSource).join(','));
  if (['host', 'none'].includes(spec.network)) set('force-network-mode', spec.network);
  else if (!['', 'default'].includes(spec.network)) {
    const words = `network mode ${goQuote(spec.network)} not supported by buildkit`;
    const advice = 'you can define a custom network for your builder using the network driver-opt';
    yield* sys.evidence(rejection('build-network', spec.network));
    throw new CliError(`${words} - ${advice} in buildx create`);
  }
  const request = spec.call === 'check' ? 'lint' : spec.call;
  if (request !== '') attributes.set('requestid', `frontend.${request}`);
}

const GATEWAY_LABEL = 'org.mobyproject.buildkit.worker.moby.host-gateway-ip';

function* hostOf(text: string): Sys<string> {
  const [, host = '', address = ''] = /^([^=:]*)[=:](.*)$/.exec(text) ?? [];
  const plain = address.replace(/^\[(.+)\]$/, '$1');
  const isAddress = /^(\d{1,3}(\.\d{1,3}){3}|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*)$/.test(plain);
  if (host === '' || !(isAddress || plain === 'host-gateway'))
    throw new CliError(`invalid host ${text}`);
  if (plain !== 'host-gateway') return `${host}=${plain}`;
  const gateway = new Map((yield* findWorker()).labels).get(GATEWAY_LABEL);
  if (gateway === undefined) throw new CliError('unable to derive the IP value for host-gateway');
  return `${host}=${gateway}`;
}

function cacheSource(text: string): readonly string[] {
  if (!text.includes('=')) return text.split(',');
  const fields = splitCsv(text);
  if (typeof fields === 'string') throw new CliError(fields);
  const find = (name: string) =>
    fields.find((field) => field.startsWith(`${name}=`))?.slice(name.length + 1);
  const type = find('type');
  if (type === undefined) throw new CliError(`type required form> ${goQuote(text)}`);
  if (type !== 'registry') throw notSimulated(`the cache backend ${type}`);
  return [find('ref') ?? ''];
}

// --- files

interface Files {
  readonly folders: Map<string, { readonly path: string; readonly resetOwner: boolean }>;
  readonly upload?: Uint8Array;
  readonly temporary: readonly string[];
  readonly shownFile: string;
}

function* findFiles(spec: BuildSpec, attributes: Map<string, string>): Sys<Files> {
  const { context, dockerfile, inline } = spec;
  const folders: Files['folders'] = new Map();
  let text = inline;
  let shownFile = inline === undefined ? dockerfile : 'inline';
  if (context === '') {
    const example = 'please specify build context (e.g. "." for the current directory)';
    throw new CliError(example);
  }
  const temporary: string[] = [];
  let upload: Uint8Array | undefined;
  let folder = context;
  if (context === '-') {
    const data = yield* readStdin(dockerfile);
    if (isArchive(data)) {
      upload = data;
      attributes.set('context', 'http://buildkit-session/context');
      attributes.set('filename', dockerfile === '' ? 'Dockerfile' : dockerfile);
      return { folders, upload, temporary, shownFile: dockerfile || 'Dockerfile' };
    }
    text = decodeUtf8(data);
    shownFile = '-/Dockerfile';
    folder = yield* makeFolder('empty-dir', temporary);
  } else if (isRemoteContext(context)) {
    attributes.set('context', context);
    attributes.set('filename', dockerfile === '' ? 'Dockerfile' : dockerfile);
    return { folders, temporary, shownFile: dockerfile || 'Dockerfile' };
  } else if (!(yield* isFolder(context))) {
    yield* sys.evidence(rejection('no-context', context));
    throw new CliError(`unable to prepare context: path ${goQuote(context)} not found`);
  } else if (dockerfile === '-') {
    text = decodeUtf8(yield* sys.readAll(0, { isHeld: true }));
    shownFile = 'stdin';
  }
  if (shownFile === '') shownFile = joinPath(context, 'Dockerfile');
  folders.set('context', { path: folder, resetOwner: true });
  const clean = cleanPath(dockerfile);
  let name = dockerfile === '' ? 'Dockerfile' : clean.slice(clean.lastIndexOf('/') + 1);
  let place = dockerfile === '' ? folder : cleanPath(`${clean}/..`);
  if (text !== undefined) {
    place = yield* makeFolder('dockerfile', temporary);
    name = 'Dockerfile';
    yield* sys.writeFile(`${place}/${name}`, text, 0o600);
    temporary.unshift(`${place}/${name}`);
  }
  folders.set('dockerfile', { path: place, resetOwner: false });
  attributes.set('filename', yield* realName(place, name));
  return { folders, temporary, shownFile };
}

function* readStdin(dockerfile: string): Sys<Uint8Array> {
  if (dockerfile === '-') {
    const what = "can't use stdin for both build context and dockerfile";
    throw new CliError(`invalid argument: ${what}`);
  }
  const data = yield* sys.readAll(0);
  if (!isArchive(data) && dockerfile !== '')
    throw new CliError(
      'ambiguous Dockerfile source: both stdin and flag correspond to Dockerfiles',
    );
  return data;
}

/** Falls back to `dockerfile` if there is no `Dockerfile`. */
function* realName(folder: string, name: string): Sys<string> {
  if (name !== 'Dockerfile') return name;
  const entries = yield* sys.attempt(sys.readdir(folder));
  const names = entries instanceof SysError ? [] : entries.map((entry) => entry.name);
  return !names.includes(name) && names.includes('dockerfile') ? 'dockerfile' : name;
}

function* isFolder(path: string): Sys<boolean> {
  const stat = yield* sys.attempt(sys.stat(path));
  return !(stat instanceof SysError) && stat.type === 'dir';
}

function* makeFolder(name: string, temporary: string[]): Sys<string> {
  const random = [...(yield* sys.random(5))].map((byte) => byte % 100).join('');
  const path = `/tmp/${name}${random}`;
  yield* sys.mkdir(path, 0o700);
  temporary.push(path);
  return path;
}

export function* removeTemporary({ temporary }: PreparedBuild): Sys<void> {
  for (const path of temporary) yield* sys.attempt(sys.removeAll(path));
}

function* addContexts(
  contexts: BuildSpec['contexts'],
  attributes: Map<string, string>,
  folders: Files['folders'],
): Sys<void> {
  for (const [name, value] of contexts) {
    if (/^(docker-image|target|https?|git|ssh|oci-layout):|^github\.com\/|^git@/.test(value)) {
      attributes.set(`context:${name}`, value);
      continue;
    }
    const stat = yield* sys.attempt(sys.stat(value));
    if (stat instanceof SysError) {
      const why = `stat ${value}: ${errnoText(stat)}`;
      throw new CliError(`failed to get build context ${name}: ${why}`);
    }
    if (stat.type !== 'dir')
      throw new CliError(`failed to get build context path {${value} <nil>}: not a directory`);
    const local = ['context', 'dockerfile'].includes(name) ? `_${name}` : name;
    folders.set(local, { path: value, resetOwner: true });
    attributes.set(`context:${name}`, `local:${local}`);
  }
}
