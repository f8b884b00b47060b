/**
 * The parts of the Docker Hub API that an engine uses: the registry (distribution's API v2), the token server
 * and search. Real engines are its clients, and build their messages from these statuses and error codes.
 */
import { familiarImage, type BuiltInReason } from '../../api/index.ts';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { readManifest } from '../online/manifests.ts';
import type { Accounts } from './accounts.ts';
import { PullRecord } from './pull-record.ts';
import {
  CHALLENGE,
  OwnRefusal,
  RegistryRefusal,
  isAbsence,
  noAccess,
  rateLimited,
  unknownBlob,
  unknownManifest,
} from './refusal.ts';
import type { Manifest, Remote, RemoteBlob } from './remote.ts';
import { DIGEST, NAME, StoreFull, TAG, type Store } from './store.ts';

export const HUB_NAMES = ['registry-1.docker.io', 'auth.docker.io', 'index.docker.io'] as const;

const MANIFEST = 'application/vnd.docker.distribution.manifest.v2+json';
const INDEX = 'application/vnd.oci.image.index.v1+json';
const MANIFEST_MAX_BYTES = 4 << 20;
const FOUND_MAX = 100;
/** The namespace of the images that exist only in Drydock. On the real Docker Hub, it is someone else's. */
const OWN_NAMESPACE = 'lab/';
/** Ends a token that was requested for a push. It needs no signature, because it only takes something away. */
const FOR_PUSH = '.push';
/** The labs install Flask in these images. Without the web, only the built-in ones can. */
const FOR_LABS = ['python:3.13-alpine', 'python:3.10.5-alpine'];

const unknownUpload = () =>
  new RegistryRefusal(404, 'BLOB_UPLOAD_UNKNOWN', 'blob upload unknown to registry');
const wrongDigest = () =>
  new RegistryRefusal(400, 'DIGEST_INVALID', 'provided digest did not match uploaded content');

/** A registry API request that concerns one repository. */
interface Ask {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly repository: string;
  /** The path after `blobs/`, `manifests/` or `uploads/`. */
  readonly what: string;
  readonly query: URLSearchParams;
  /** Absent unless this request may go upstream. */
  readonly remote: Remote | undefined;
}

interface Found extends Manifest {
  /** Set if a built-in image takes the place of an official one. */
  readonly builtIn?: BuiltInReason | undefined;
}

export class Answers {
  private readonly store: Store;
  private readonly accounts: Accounts;
  private readonly remote: Remote | undefined;
  /** The images of `--images`, such as `nginx:1.27`. Like the cluster's pushes, they hide upstream's. */
  private readonly loaded: readonly string[];
  readonly pulls = new PullRecord();
  /** If true, pulls without a login are rejected. */
  limited = false;

  constructor(store: Store, accounts: Accounts, remote?: Remote, loaded: readonly string[] = []) {
    this.store = store;
    this.accounts = accounts;
    this.remote = remote;
    this.loaded = loaded;
  }

  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    response.setHeader('Docker-Distribution-Api-Version', 'registry/2.0');
    try {
      const { pathname, searchParams } = new URL(request.url ?? '/', 'https://hub');
      if (pathname === '/token') this.giveToken(request, response, searchParams);
      else if (pathname === '/v1/search') this.search(response, searchParams);
      else await this.registry(request, response, pathname, searchParams);
    } catch (error) {
      if (response.headersSent) response.destroy();
      else refuse(response, error);
    }
    // Drain the request: an unread body would keep the connection busy.
    request.resume();
  }

  private giveToken(
    { headers, method }: IncomingMessage,
    response: ServerResponse,
    query: URLSearchParams,
  ): void {
    // containerd tries OAuth first, with POST. After a 404, it sends the credentials with GET instead.
    if (method === 'POST')
      throw new RegistryRefusal(404, 'UNSUPPORTED', 'The operation is unsupported.');
    const given = /^Basic (.+)$/.exec(headers.authorization ?? '')?.[1];
    const text = Buffer.from(given ?? '', 'base64').toString();
    const [, name = '', password = ''] = /^([^:]*):([^]*)$/.exec(text) ?? [];
    if (given !== undefined && !this.accounts.admit({ name, password })) {
      return json(response, 401, { details: 'incorrect username or password' });
    }
    const issued = this.accounts.tokenFor(name);
    const isPush = query.getAll('scope').some((scope) => /[:,]push\b(?![^ ]*:)/.test(scope));
    json(response, 200, { ...issued, token: issued.token + (isPush ? FOR_PUSH : '') });
  }

  private search(response: ServerResponse, query: URLSearchParams): void {
    const term = familiarImage(query.get('q') ?? '');
    const names = this.store.repositories().map(familiarImage);
    const results = names
      .filter((name) => name.includes(term))
      .slice(0, Math.min(FOUND_MAX, Number(query.get('n') ?? FOUND_MAX)))
      .map((name) => ({
        name,
        description: '',
        star_count: 0,
        is_automated: false,
        is_official: !name.includes('/'),
      }));
    json(response, 200, { num_results: results.length, query: term, results });
  }

  private async registry(
    request: IncomingMessage,
    response: ServerResponse,
    path: string,
    query: URLSearchParams,
  ): Promise<void> {
    const { method = 'GET' } = request;
    const user = this.userOf(request);
    if (path === '/v2/') return json(response, 200, {});
    const match = /^\/v2\/(.+?)\/(blobs\/uploads|blobs|manifests|tags|referrers)\/([^/]*)$/.exec(
      path,
    );
    const [, repository = '', kind, what = ''] = match ?? [];
    if (!NAME.test(repository))
      throw new RegistryRefusal(404, 'NAME_INVALID', 'invalid repository name');
    // A push first asks what the registry has. Upstream's answer would make it skip layers that the store lacks.
    // `docker manifest inspect` has a token for pushing too, but asks with GET.
    const isPush = method !== 'GET' && request.headers.authorization?.endsWith(FOR_PUSH);
    const remote = isPush || repository.startsWith(OWN_NAMESPACE) ? undefined : this.remote;
    const ask = { request, response, repository, what, query, remote };
    const isReading = method === 'GET' || method === 'HEAD';
    if (!isReading && !this.accounts.mayPush(user, repository)) {
      const message = 'requested access to the resource is denied';
      throw new RegistryRefusal(403, 'DENIED', message, { Name: repository });
    }
    if (kind === 'tags') return this.listTags(ask);
    if (kind === 'referrers' && isReading) return this.listReferrers(ask);
    if (kind === 'blobs/uploads') return this.upload(ask, method);
    if (kind === 'manifests' && method === 'PUT') return this.putManifest(ask);
    if (!isReading) throw new RegistryRefusal(405, 'UNSUPPORTED', 'The operation is unsupported.');
    // What a push asks about is expected to be missing.
    const pulls = isPush ? undefined : this.pulls;
    if (kind === 'blobs') return this.pullBlob(ask, pulls);
    return this.pullManifest(ask, user, pulls);
  }

  private async pullBlob(ask: Ask, pulls: PullRecord | undefined): Promise<void> {
    const { request, repository, what } = ask;
    try {
      await this.readBlob(ask);
      if (request.method === 'GET') pulls?.forget(repository, what);
    } catch (error) {
      // The image exists, so a layer that is missing is a fault of upstream.
      if (error instanceof RegistryRefusal)
        pulls?.add(repository, what, { failure: isAbsence(error) ? 'unreachable' : error.reason });
      throw error;
    }
  }

  /**
   * Returns the user named by the request's bearer token, or throws a 401. Even anonymous clients need a
   * token.
   */
  private userOf({ headers }: IncomingMessage): string {
    const token = /^Bearer (.+)$/.exec(headers.authorization ?? '')?.[1] ?? '';
    const user = this.accounts.holder(token);
    if (user !== undefined) return user;
    const challenge = { 'WWW-Authenticate': CHALLENGE };
    throw new RegistryRefusal(401, 'UNAUTHORIZED', 'authentication required', {}, challenge);
  }

  private async listTags({ response, repository: name, remote }: Ask): Promise<void> {
    const own = this.store.tagsOf(name);
    const others = await remote?.tags(name).catch((error: unknown) => {
      if (own.length === 0) throw error;
      return [];
    });
    const tags = [...new Set([...own, ...(others ?? [])])].sort();
    if (tags.length > 0) return json(response, 200, { name, tags });
    throw new RegistryRefusal(404, 'NAME_UNKNOWN', 'repository name not known to registry');
  }

  /**
   * Docker 29 asks for the signatures of each attestation, and any error ends its pull. So upstream is never
   * asked. Clients list the referrers that they push under a tag (OCI distribution, "Referrers tag schema").
   */
  private listReferrers({ response, repository, what }: Ask): void {
    if (!DIGEST.test(what)) throw new RegistryRefusal(400, 'DIGEST_INVALID', 'invalid digest');
    const pushed = this.store.resolve(repository, what.replace(':', '-'));
    const none = JSON.stringify({ schemaVersion: 2, mediaType: INDEX, manifests: [] });
    response.setHeader('Content-Type', INDEX).end(pushed ? this.store.text(pushed) : none);
  }

  private async readBlob(ask: Ask): Promise<void> {
    const { request, response, repository, what: digest, remote } = ask;
    if (!DIGEST.test(digest)) throw unknownBlob();
    const size = this.store.sizeOf(repository, digest);
    if (size === undefined && remote) return sendRemote(ask, await remote.blob(repository, digest));
    if (size === undefined) throw unknownBlob();
    response.writeHead(200, {
      'Content-Type': 'application/octet-stream',
      'Content-Length': size,
      'Docker-Content-Digest': digest,
    });
    if (request.method === 'HEAD') response.end();
    else
      this.store
        .read(digest)
        .once('error', () => response.destroy())
        .pipe(response);
  }

  private async pullManifest(ask: Ask, user: string, pulls: PullRecord | undefined): Promise<void> {
    const { repository, what } = ask;
    if (this.limited && user === '') {
      pulls?.add(repository, what, { failure: 'login-limit' });
      throw rateLimited();
    }
    const found = await this.findManifest(ask).catch((error: unknown) => {
      if (error instanceof RegistryRefusal) pulls?.add(repository, what, { failure: error.reason });
      throw error;
    });
    const { digest, mediaType, bytes, builtIn } = found;
    if (builtIn) pulls?.add(repository, what, { builtIn });
    if (isForeignIndex(bytes)) pulls?.add(repository, what, { failure: 'no-platform' });
    ask.response.writeHead(200, {
      'Content-Type': mediaType,
      'Content-Length': bytes.length,
      'Docker-Content-Digest': digest,
    });
    ask.response.end(ask.request.method === 'HEAD' ? undefined : bytes);
  }

  /** Looks at the cluster's pushes, then at `--images`, then upstream, and then at the built-in images. */
  private async findManifest({ repository, what, remote }: Ask): Promise<Found> {
    const { store } = this;
    const isTag = TAG.test(what);
    const digest = isTag
      ? store.resolve(repository, what)
      : DIGEST.test(what) && store.sizeOf(repository, what) !== undefined && what;
    const isKnown = store.tagsOf(repository).length > 0;
    let builtIn: Found['builtIn'] =
      digest && isTag ? this.builtInReason(repository, what) : undefined;
    if (remote && (digest ? builtIn === 'offline' : isTag || DIGEST.test(what))) {
      try {
        return await remote.manifest(repository, what);
      } catch (error) {
        if (!digest && !(isKnown && isAbsence(error))) throw error;
        builtIn = error instanceof RegistryRefusal ? error.reason : 'unreachable';
      }
    }
    if (!isKnown) throw noAccess();
    if (!digest) throw unknownManifest(what);
    const text = store.text(digest);
    const { mediaType = MANIFEST } = JSON.parse(text) as { readonly mediaType?: string };
    return { digest, mediaType, bytes: Buffer.from(text), builtIn };
  }

  /** Why a stored tag would be served without asking upstream. Undefined unless it replaces an official one. */
  private builtInReason(repository: string, tag: string): 'offline' | 'labs' | undefined {
    const name = familiarImage(`${repository}:${tag}`);
    const isOwn = this.store.isPushed(repository, tag) || this.loaded.includes(name);
    if (isOwn || repository.startsWith(OWN_NAMESPACE)) return undefined;
    return FOR_LABS.includes(name) && this.remote?.hasWeb() === false ? 'labs' : 'offline';
  }

  private async putManifest({ request, response, repository, what }: Ask): Promise<void> {
    const isTag = TAG.test(what);
    if (!isTag && !DIGEST.test(what))
      throw new RegistryRefusal(400, 'TAG_INVALID', 'manifest tag did not match URI');
    const parts: Buffer[] = [];
    let size = 0;
    for await (const part of request as AsyncIterable<Buffer>) {
      size += part.length;
      if (size > MANIFEST_MAX_BYTES)
        throw new RegistryRefusal(413, 'MANIFEST_INVALID', 'manifest invalid');
      parts.push(part);
    }
    const bytes = Buffer.concat(parts);
    for (const digest of digestsIn(bytes)) {
      if (this.store.sizeOf(repository, digest) === undefined) {
        throw new RegistryRefusal(400, 'MANIFEST_BLOB_UNKNOWN', 'blob unknown to registry');
      }
    }
    const digest = this.store.putManifest(repository, isTag ? what : undefined, bytes);
    const location = `/v2/${repository}/manifests/${digest}`;
    response.writeHead(201, { Location: location, 'Docker-Content-Digest': digest }).end();
  }

  private async upload(ask: Ask, method: string): Promise<void> {
    const { request, response, repository, what: id, query } = ask;
    const { store } = this;
    const digest = query.get('digest') ?? '';
    if (method === 'POST' && id === '') {
      const mount = query.get('mount') ?? '';
      const from = query.get('from') ?? '';
      const isThere = DIGEST.test(mount) && NAME.test(from);
      if (isThere && (store.sizeOf(from, mount) !== undefined || this.borrowCached(mount))) {
        store.mark(repository, mount);
        return stored(ask, mount);
      }
      return accepted(ask, store.begin(), 0);
    }
    if (store.cameOf(id) === undefined) throw unknownUpload();
    if (method === 'DELETE') {
      store.drop(id);
      response.writeHead(204).end();
      return;
    }
    for await (const bytes of request as AsyncIterable<Buffer>) store.append(id, bytes);
    if (method !== 'PUT') return accepted(ask, id, store.cameOf(id)!);
    if (!DIGEST.test(digest) || !store.finish(id, repository, digest)) throw wrongDigest();
    stored(ask, digest);
  }

  private borrowCached(digest: string): boolean {
    const file = this.remote?.lend(digest);
    return file !== undefined && this.store.link(file, digest);
  }
}

async function sendRemote({ request, response, what }: Ask, blob: RemoteBlob): Promise<void> {
  const { size } = blob;
  // An engine resumes a download that broke off.
  const asked = Number(/^bytes=(\d+)-$/.exec(request.headers.range ?? '')?.[1]);
  const isPart = size !== undefined && asked < size;
  const start = isPart ? asked : 0;
  response.writeHead(isPart ? 206 : 200, {
    'Content-Type': 'application/octet-stream',
    'Docker-Content-Digest': what,
    ...(size !== undefined && { 'Content-Length': size - start }),
    ...(isPart && { 'Content-Range': `bytes ${start}-${size - 1}/${size}` }),
  });
  if (request.method === 'GET') await blob.send(response, start);
  response.end();
}

/** Whether a manifest is an index without an image that the nodes can run. */
function isForeignIndex(bytes: Buffer): boolean {
  const read = readManifest(bytes);
  return read !== undefined && read.isIndex && read.native.length === 0;
}

/** The digests of the blobs that a manifest requires, or of the manifests in a manifest list. */
function digestsIn(bytes: Buffer): string[] {
  type Part = { readonly digest: string };
  try {
    const { config, layers, manifests } = JSON.parse(bytes.toString()) as {
      readonly config: Part;
      readonly layers: readonly Part[];
      readonly manifests?: readonly Part[];
    };
    const digests = (manifests ?? [config, ...layers]).map(({ digest }) => digest);
    if (digests.every((digest) => DIGEST.test(digest))) return digests;
  } catch {
    // A manifest that can't be parsed is reported as invalid below.
  }
  throw new RegistryRefusal(400, 'MANIFEST_INVALID', 'manifest invalid');
}

function accepted({ response, repository }: Ask, id: string, came: number): void {
  response.writeHead(202, {
    Location: `/v2/${repository}/blobs/uploads/${id}`,
    'Docker-Upload-UUID': id,
    Range: `0-${Math.max(0, came - 1)}`,
    'Content-Length': 0,
  });
  response.end();
}

function stored({ response, repository }: Ask, digest: string): void {
  const location = `/v2/${repository}/blobs/${digest}`;
  response.writeHead(201, {
    Location: location,
    'Docker-Content-Digest': digest,
    'Content-Length': 0,
  });
  response.end();
}

function refuse(response: ServerResponse, error: unknown): void {
  const full = new RegistryRefusal(507, 'DENIED', "this cluster's registry storage is full");
  const failed = new RegistryRefusal(500, 'UNKNOWN', 'unknown error');
  const known =
    error instanceof StoreFull ? full : error instanceof RegistryRefusal ? error : failed;
  for (const [name, value] of Object.entries(known.headers)) response.setHeader(name, value);
  if (known instanceof OwnRefusal) response.statusMessage = known.statusText;
  const { status, code, message, detail } = known;
  json(response, status, { errors: [{ code, message, detail }] });
}

function json(response: ServerResponse, status: number, value: unknown): void {
  response.writeHead(status, { 'Content-Type': 'application/json; charset=utf-8' });
  response.end(JSON.stringify(value));
}
