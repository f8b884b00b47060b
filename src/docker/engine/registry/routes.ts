/**
 * Registry-related API routes: search, push, distribution and credential checks (moby
 * api/server/router/image, distribution, system).
 */
import { english, MILLISECOND_US, type Wakeable } from '../../../lib/base/index.ts';
import type { Image } from '../../content/index.ts';
import {
  recordEvidence,
  decodeBody,
  familiarString,
  isApiError,
  isFilters,
  isReferenceError,
  isTag,
  queryFilters,
  parseReference,
  route,
  unknownFilter,
  withDefaultTag,
  familiarName,
  isDockerId,
  type ApiCall,
  type ApiError,
  type ImageReference,
  type Router,
  type RouteParams,
} from '../../../api/index.ts';
import { type Shape, parseAtoi } from '../../../lib/go-compat/index.ts';
import {
  PUSH_NEEDS_AUTH,
  SEARCH_LIMIT,
  BACKFILLS_LEGACY_FIELDS,
  DECODES_TYPED_FIELDS,
} from '../../../api/versions/index.ts';
import type { EngineCore } from '../core.ts';
import { HUB_UNREACHABLE, type ImageWaiter } from '../images/pull.ts';
import { isHubName } from '../images/store.ts';
import { RegistrySession } from './session.ts';
import { basicAuth, credentialsOf, type Credentials } from './credentials.ts';
import { secretOf } from './hub-contents.ts';
import { searchHub } from './hub-search.ts';
import { HubTarget } from './hub-target.ts';
import { NetworkTarget } from './network-target.ts';
import { Push, type PushTarget, type PushWatcher } from './pusher.ts';
import { RegistryReader, type ManifestReader, type ReadManifest } from './reader.ts';
import {
  OCI_INDEX,
  childrenOf,
  describe,
  entryBlobs,
  platformOf,
  type Platform,
} from '../containerd/content.ts';
import { findVariant } from '../containerd/platforms.ts';
import { platformDescriptor } from '../images/descriptors.ts';

function search(core: EngineCore, call: ApiCall): void {
  const filters = queryFilters(call);
  if (!isFilters(filters)) return call.fail({ status: 500, message: filters.message });
  const text = call.query.get('limit') ?? '';
  const { isUnsaid, unread } = call.inRelease(SEARCH_LIMIT);
  const number = text === '' ? 25 : parseAtoi(text);
  if (typeof number === 'object') return call.fail(unread(number.message));
  if (number < 0 && isUnsaid(number)) return call.empty(200);
  const limit = isUnsaid(number) ? 25 : number;
  const unknown = unknownFilter(filters, ['is-automated', 'is-official', 'stars']);
  if (unknown) return call.fail(unknown);
  if (limit < 1 || limit > 100) {
    const message = `Limit ${limit} is outside the range of [1, 100]`;
    return call.fail({ status: 400, message });
  }
  const term = call.query.get('term') ?? '';
  const [first = ''] = term.split('/');
  if (term.includes('/') && /[.:]|^localhost$/.test(first) && first !== 'docker.io')
    return call.fail({ status: 501, message: `not simulated: search in ${first}` });
  const found = searchHub(core, term, filters, limit);
  if (isApiError(found)) call.fail(found);
  else call.json(200, found);
}

// --- push

class PushStream implements PushWatcher {
  private readonly call: ApiCall;

  constructor(call: ApiCall) {
    this.call = call;
  }

  pushLine(line: Readonly<Record<string, unknown>>): void {
    this.call.write(`${JSON.stringify(line)}\r\n`);
  }

  pushDone(error: ApiError | undefined): void {
    if (error) {
      const { message } = error;
      this.pushLine({ errorDetail: { message }, error: message });
    }
    this.call.end();
  }
}

export function push(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  const isBare = (call.headers['x-registry-auth'] ?? '') === '' && call.body.length === 0;
  if (isBare && call.inRelease(PUSH_NEEDS_AUTH)) {
    const message = 'Bad parameters and missing X-Registry-Auth: EOF';
    return call.fail({ status: 400, message });
  }
  const reference = parseReference(name, call);
  if (isReferenceError(reference))
    return call.fail({ status: 500, message: reference.referenceError });
  const wanted = call.query.get('tag') ?? '';
  if (wanted !== '' && !isTag(wanted))
    return call.fail({ status: 500, message: 'invalid tag format' });
  call.begin(200, { 'Content-Type': 'application/json' });
  const stream = new PushStream(call);
  const repository = `${reference.domain}/${reference.path}`;
  stream.pushLine({ status: `The push refers to repository [${repository}]` });
  const tags = wanted === '' ? core.disk.images.tagsOf(reference) : [wanted];
  const missing = tags.find((tag) => !core.disk.images.resolveName({ ...reference, tag }));
  if (tags.length === 0 || missing !== undefined) {
    const { images } = core.disk;
    const here = images.tagsOf(reference).length > 0 || (images.keepsManifests && wanted !== '');
    const shown = familiarString({ ...reference, tag: here ? missing : undefined });
    const message = here
      ? `tag does not exist: ${shown}`
      : `An image does not exist locally with the tag: ${shown}`;
    recordEvidence(core.runtime, { kind: 'push-failed', why: 'not-tagged', image: shown });
    return stream.pushDone({ status: 404, message });
  }
  new PushRound(core, call, reference, tags, stream).next(undefined);
}

/** Pushes all tags of a repository in sequence. */
class PushRound implements PushWatcher {
  private readonly core: EngineCore;
  private readonly call: ApiCall;
  private readonly reference: ImageReference;
  private readonly stream: PushStream;
  private readonly pending: string[];
  /** The push in progress. `note` says that only one platform is pushed, because others are missing. */
  private current:
    | { reference: ImageReference; image: Image; note: object | undefined }
    | undefined;

  constructor(
    core: EngineCore,
    call: ApiCall,
    reference: ImageReference,
    tags: readonly string[],
    stream: PushStream,
  ) {
    this.core = core;
    this.call = call;
    this.reference = reference;
    this.stream = stream;
    this.pending = [...tags];
  }

  next(error: ApiError | undefined): void {
    const tag = this.pending.shift();
    if (error || tag === undefined) return this.stream.pushDone(error);
    const { images } = this.core.disk;
    const reference = { ...this.reference, tag };
    const image = findVariant(images, this.call, familiarString(reference));
    if (isApiError(image)) return this.stream.pushDone(image);
    const index =
      images.keepsContent && !this.call.query.get('platform')
        ? images.indexes.get(image.id)
        : undefined;
    const isPartial =
      index && childrenOf(index.text).some((entry) => entryBlobs(index, entry).length === 0);
    const note = isPartial
      ? {
          manifestPushedInsteadOfIndex: true,
          originalIndex: describe(index.text),
          selectedManifest: platformDescriptor(image),
        }
      : undefined;
    this.current = { reference, image, note };
    const target = targetOf(this.core, this.call, reference);
    new Push(
      this.core,
      images,
      image,
      reference,
      target,
      this,
      isPartial ? undefined : index,
    ).begin();
  }

  pushLine(line: Readonly<Record<string, unknown>>): void {
    this.stream.pushLine(line);
  }

  pushDone(error: ApiError | undefined): void {
    const { reference, image, note } = this.current!;
    if (!error && this.core.disk.images.keepsContent) {
      if (note) this.pushLine({ progressDetail: {}, aux: note });
      const attributes = { ...image.config.Labels, name: familiarName(reference) };
      this.core.events.publish('image', 'push', familiarString(reference), attributes);
    }
    this.next(error);
  }
}

function targetOf(core: EngineCore, call: ApiCall, reference: ImageReference): PushTarget {
  const auth = basicAuth(credentialsOf(call));
  if (!isHubName(reference)) return new NetworkTarget(core, reference.domain, reference.path, auth);
  return new HubTarget(core, reference, credentialsOf(call));
}

// --- `GET /distribution/{name}/json`

function platformsOf(image: Platform, index: string | undefined): Platform[] {
  if (!index || describe(index).mediaType !== OCI_INDEX) return [platformOf(image)];
  return childrenOf(index).flatMap(({ platform }) => platform ?? []);
}

class DistributionAnswer implements ManifestReader {
  private readonly call: ApiCall;

  constructor(call: ApiCall) {
    this.call = call;
  }

  manifestRead(result: ReadManifest | ApiError): void {
    if (isApiError(result)) this.call.fail(distributionError(result));
    else {
      const { mediaType, digest, size } = result;
      this.call.json(200, {
        Descriptor: { mediaType, digest, size },
        Platforms: platformsOf(result.image.image, result.index?.text),
      });
    }
  }

  blobRead(): void {}
}

function distribution(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  const parsed = parseReference(name, call);
  if (isReferenceError(parsed)) return call.fail({ status: 400, message: parsed.referenceError });
  const reference = withDefaultTag(parsed);
  if (!core.puller.isData(reference)) {
    const auth = basicAuth(credentialsOf(call));
    return new RegistryReader(core, reference, auth, new DistributionAnswer(call)).begin();
  }
  const answer = new HubDistribution(core, call, reference);
  if (!core.puller.preparer?.prepareImage(reference, answer)) answer.imagePrepared();
}

class HubDistribution implements ImageWaiter {
  private readonly core: EngineCore;
  private readonly call: ApiCall;
  private readonly reference: ImageReference;

  constructor(core: EngineCore, call: ApiCall, reference: ImageReference) {
    this.core = core;
    this.call = call;
    this.reference = reference;
  }

  imagePrepared(): void {
    const { core, call, reference } = this;
    if (call.ended) return;
    const manifest = core.puller.lookUp(reference);
    if (isApiError(manifest)) return call.fail(distributionError(manifest));
    const { mediaType, digest, size, image } = manifest;
    call.json(200, {
      Descriptor: { mediaType, digest, size },
      Platforms: platformsOf(image, manifest.list),
    });
  }
}

/** Converts a pull error into the registry's own message, which is what the `/distribution` route returns. */
function distributionError(error: ApiError): ApiError {
  if (error.message.startsWith('pull access denied')) {
    const lines = [
      'errors:',
      'denied: requested access to the resource is denied',
      'unauthorized: authentication required',
    ];
    return { status: 403, message: `${lines.join('\n')}\n` };
  }
  if (error.message.startsWith('manifest for'))
    return { status: 404, message: error.message.replace(/^manifest for .* not found: /, '') };
  return error;
}

// --- credentials

const AUTH_SHAPE: Shape = {
  struct: 'types.AuthConfig',
  fields: {
    username: 'string',
    password: 'string',
    auth: 'string',
    email: 'string',
    serveraddress: 'string',
    identitytoken: 'string',
    registrytoken: 'string',
  },
};

function loggedIn(call: ApiCall): void {
  const token = call.inRelease(BACKFILLS_LEGACY_FIELDS) ? {} : { IdentityToken: '' };
  call.json(200, { ...token, Status: 'Login Succeeded' });
}

/** Credentials are valid if the registry accepts a ping that carries them. */
class Login extends RegistrySession {
  private readonly call: ApiCall;

  constructor(core: EngineCore, domain: string, auth: string, call: ApiCall) {
    super(core, domain, auth);
    this.call = call;
  }
  protected reached(): void {
    loggedIn(this.call);
  }
  protected answered(): void {}
  protected override unauthorized(): string {
    return `login attempt to ${this.url('/v2/')} failed with status: 401 Unauthorized`;
  }
  protected failed(error: ApiError): void {
    const unauthorized = error.message.endsWith('Unauthorized');
    this.call.fail({ ...error, status: unauthorized ? 401 : 500 });
  }
}

function auth(core: EngineCore, call: ApiCall): void {
  const decoded = decodeBody(call, AUTH_SHAPE, 'auth');
  if ('status' in decoded && decoded.status === 500 && call.inRelease(DECODES_TYPED_FIELDS))
    return call.fail({
      status: 400,
      message: `invalid X-Registry-Auth header: invalid JSON: ${decoded.message}`,
    });
  if ('status' in decoded) return call.fail(decoded);
  const given = (decoded.value ?? {}) as Record<string, string>;
  const server = given['serveraddress'] ?? '';
  const credentials = { username: given['username'] ?? '', password: given['password'] ?? '' };
  const isHub = server === '' || server.includes('docker.io');
  if (!isHub) {
    const host = server.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
    return new Login(core, host, basicAuth(credentials), call).begin();
  }
  if (credentials.username === '' && credentials.password === '') return loggedIn(call);
  core.runtime.setTimer(HUB_LOGIN_US, new HubLogin(core, call, credentials), 'answer');
}

/** Time that a Docker Hub login takes, for the round trips to the Hub and its token server. */
const HUB_LOGIN_US = 340 * MILLISECOND_US;

class HubLogin implements Wakeable {
  private readonly core: EngineCore;
  private readonly call: ApiCall;
  private readonly credentials: Credentials;

  constructor(core: EngineCore, call: ApiCall, credentials: Credentials) {
    this.core = core;
    this.call = call;
    this.credentials = credentials;
  }

  wake(): void {
    const { core, call, credentials } = this;
    if (core.registry.down) return call.fail({ status: 500, message: HUB_UNREACHABLE });
    const known = core.disk.hub.account(credentials);
    const isNew =
      core.hub.takesNewAccounts && isDockerId(credentials.username) && credentials.password !== '';
    if (known === 'unknown' && core.hub.takesNewAccounts && !isDockerId(credentials.username))
      core.runtime.notice(
        'docker login',
        english`The first login creates an account, if its name has 4 to 30 lowercase letters and digits.`,
      );
    if (known === 'wrong' || (known === 'unknown' && !isNew)) {
      const message = 'unauthorized: incorrect username or password';
      const url = 'https://registry-1.docker.io/v2/';
      return call.fail({ status: 401, message: `Get "${url}": ${message}` });
    }
    if (known === 'unknown') {
      const secret = secretOf(credentials);
      core.publish({ kind: 'account', name: credentials.username, secret });
    }
    loggedIn(call);
  }
}

export const REGISTRY_ROUTES: Router<EngineCore> = [
  route('GET /images/search', search),
  route('POST /images/{name:.*}/push', push),
  route('GET /distribution/{name:.*}/json', distribution),
  route('POST /auth', auth),
];
