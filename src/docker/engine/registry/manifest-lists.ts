/**
 * Registry operations for `docker manifest` (docker/cli cli/registry/client): reading manifests with their
 * images' platforms, and storing manifests whose blobs are mounted from other repositories.
 *
 * Known difference: the real client talks to registries directly. Here the daemon does so on its behalf,
 * through two routes that the real daemon doesn't have.
 */
import { decodeUtf8, encodeUtf8, decodeGoJson, recordOf } from '../../../lib/base/index.ts';
import {
  fullName,
  isApiError,
  isReferenceError,
  parseReference,
  route,
  type ApiCall,
  type ApiError,
  type ImageReference,
  type Router,
  type RouteParams,
} from '../../../api/index.ts';
import { shapeValue, type Shape } from '../../../lib/go-compat/index.ts';
import { manifestText } from '../../hub/index.ts';
import { digestOf, LIST_TYPE, type Manifest } from '../../content/index.ts';
import type { EngineCore } from '../core.ts';
import { isHubName } from '../images/store.ts';
import { RegistrySession, errorText } from './session.ts';
import { basicAuth, credentialsOf } from './credentials.ts';
import { refusalOf } from './hub-target.ts';
import type { HttpAnswer } from './http-exchange.ts';
import { OCI_INDEX, OCI_MANIFEST, textIn } from '../containerd/content.ts';

/** A single-image manifest, or a manifest list entry with the platform that the list gives it. */
interface Found {
  readonly text: string;
  readonly platform: unknown;
}

interface Order {
  readonly isInsecure: boolean;
  readonly text: string;
  /** The blobs that the target repository needs, each with a repository that already has it. */
  readonly blobs: readonly { readonly digest: string; readonly from: string }[];
}

const isLoopback = (domain: string) => /^(localhost|127\.[\d.]+)(:|$)/.test(domain);
const PLAIN = 'server gave HTTP response to HTTPS client';

function shown(reference: ImageReference): string {
  const { tag, digest } = reference;
  return `${fullName(reference)}${tag === undefined ? '' : `:${tag}`}${digest === undefined ? '' : `@${digest}`}`;
}

const noSuch = (reference: ImageReference) => `no such manifest: ${shown(reference)}`;

/**
 * A session with a registry on the network, opened for one Engine API call. It ends the first time that a
 * ping to the registry fails.
 */
abstract class ClientSession extends RegistrySession {
  protected readonly call: ApiCall;
  protected readonly reference: ImageReference;
  private readonly isPlainAllowed: boolean;

  constructor(core: EngineCore, call: ApiCall, reference: ImageReference, isPlainAllowed: boolean) {
    const { domain } = reference;
    const host = { kernel: core.kernel, stack: core.stack, insecureRegistries: [domain] };
    super(host, domain, basicAuth(credentialsOf(call)));
    this.call = call;
    this.reference = reference;
    this.isPlainAllowed = isPlainAllowed;
  }

  protected abstract begun(): void;
  protected abstract onlyPlain(message: string): void;

  protected reached(): void {
    if (this.target.secure || this.isPlainAllowed) return this.begun();
    const url = `https://${this.domain}/v2/`;
    this.onlyPlain(`${PING}Get "${url}": http: ${PLAIN}`);
  }

  protected override pingFailed(message: string, goesOn: boolean): void {
    if (message.includes(PLAIN)) super.pingFailed(message, goesOn);
    else this.say(`${PING}${message}`);
  }

  protected failed(error: ApiError): void {
    this.say(error.message);
  }

  protected say(message: string): void {
    this.call.json(200, { message });
  }
}

const PING = 'failed to configure transport: error pinging v2 registry: ';

class ManifestFetch extends ClientSession {
  private readonly found: Found[] = [];
  private entries: { readonly digest: string; readonly platform: unknown }[] | undefined;
  private text = '';
  /** The manifest list; undefined for a single image. */
  private list: string | undefined;

  protected begun(): void {
    this.askManifest(this.reference.digest ?? this.reference.tag ?? 'latest');
  }

  protected onlyPlain(): void {
    this.say(noSuch(this.reference));
  }

  private askManifest(name: string): void {
    const path = `/v2/${this.reference.path}/manifests/${name}`;
    this.ask('manifest', { method: 'GET', path, headers: { Accept: ACCEPTED } });
  }

  protected answered(tag: string, answer: HttpAnswer): void {
    if (answer.status === 404) return this.say(noSuch(this.reference));
    if (answer.status !== 200) return this.say(errorText(answer));
    const text = decodeUtf8(answer.body);
    const value = recordOf(decodeGoJson(text));
    if (tag === 'config') return this.take(value);
    const entries = entriesOf(text);
    if (entries) {
      this.entries = [...entries];
      this.list = text;
      return this.next();
    }
    this.text = text;
    const path = `/v2/${this.reference.path}/blobs/${String(recordOf(value['config'])['digest'])}`;
    this.ask('config', { method: 'GET', path });
  }

  private take(config: Readonly<Record<string, unknown>>): void {
    const platform = this.entries?.[this.found.length]?.platform ?? config;
    this.found.push({ text: this.text, platform });
    this.next();
  }

  private next(): void {
    const entry = this.entries?.[this.found.length];
    if (entry) this.askManifest(entry.digest);
    else {
      const { list, found: manifests } = this;
      this.call.json(200, { isList: this.entries !== undefined, manifests, list });
    }
  }
}

const ACCEPTED = `application/vnd.docker.distribution.manifest.v2+json, ${LIST_TYPE}, ${OCI_MANIFEST}, ${OCI_INDEX}`;

/** The entries of a manifest list; undefined for any other manifest. */
function entriesOf(text: string): { digest: string; platform: unknown }[] | undefined {
  const { manifests } = recordOf(decodeGoJson(text));
  if (!Array.isArray(manifests)) return undefined;
  return (manifests as unknown[]).map((entry) => {
    const { digest, platform } = recordOf(entry);
    return { digest: String(digest), platform };
  });
}

class ManifestStore extends ClientSession {
  private blobs: Order['blobs'] = [];
  private text = '';

  store({ text, blobs }: Order): void {
    this.text = text;
    this.blobs = blobs;
    this.begin();
  }

  protected begun(): void {
    const [blob] = this.blobs;
    if (blob) {
      const query = `from=${encodeURIComponent(blob.from)}&mount=${encodeURIComponent(blob.digest)}`;
      const path = `/v2/${this.reference.path}/blobs/uploads/?${query}`;
      return this.ask('mount', { method: 'POST', path });
    }
    const { digest, tag = 'latest', path } = this.reference;
    this.ask('manifest', {
      method: 'PUT',
      path: `/v2/${path}/manifests/${digest ?? tag}`,
      headers: { 'Content-Type': String(recordOf(decodeGoJson(this.text))['mediaType']) },
      body: encodeUtf8(this.text),
    });
  }

  protected onlyPlain(message: string): void {
    this.say(message);
  }

  protected answered(tag: string, answer: HttpAnswer): void {
    if (answer.status !== 201) {
      const { digest = '', from = '' } = this.blobs[0] ?? {};
      const mount = `error mounting ${this.domain}/${from}@${digest} to ${shown(this.reference)}`;
      if (tag === 'mount' && answer.status === 202) return this.say(mount);
      return this.say(`failed to put manifest ${shown(this.reference)}: ${errorText(answer)}`);
    }
    if (tag === 'manifest') return this.call.json(200, { digest: digestOf(this.text) });
    this.blobs = this.blobs.slice(1);
    this.begun();
  }
}

// --- the simulated Hub

function hubManifests(core: EngineCore, reference: ImageReference): object {
  const top = core.puller.lookUp(reference);
  if (isApiError(top)) return { message: hubRefusal(top, reference) };
  const { list } = top;
  if (list === undefined) return { isList: false, manifests: [foundOf(top)] };
  const manifests = entriesOf(list)!.flatMap(({ digest, platform }) => {
    const attestation = top.index && textIn(top.index, digest);
    if (attestation) return [{ text: attestation, platform }];
    const entry = core.puller.lookUp({ ...reference, tag: undefined, digest });
    return isApiError(entry) ? [] : [{ ...foundOf(entry), platform }];
  });
  return { isList: true, manifests, list };
}

function foundOf({ image }: Manifest): Found {
  const { architecture, os } = image;
  return { text: manifestText(image), platform: { architecture, os } };
}

function hubRefusal({ message }: ApiError, reference: ImageReference): string {
  if (message.startsWith('manifest for')) return noSuch(reference);
  if (!message.startsWith('pull access denied')) return `${PING}${message}`;
  const denied = 'denied: requested access to the resource is denied';
  return `errors:\n${denied}\nunauthorized: authentication required\n`;
}

/**
 * Stores a pushed manifest or manifest list on the simulated Hub. A list is represented by the image that
 * this node would pull from it.
 */
function storeOnHub(core: EngineCore, call: ApiCall, target: ImageReference, order: Order): object {
  const { text, blobs } = order;
  const digest = digestOf(text);
  const entries = entriesOf(text);
  const isOurs = (platform: unknown) => recordOf(platform)['architecture'] === 'amd64';
  const chosen = entries?.find((entry) => isOurs(entry.platform)) ?? entries?.[0];
  const path = blobs[0]?.from ?? target.path;
  const wanted = { ...target, path, tag: undefined, digest: chosen?.digest ?? digest };
  const found = core.puller.lookUp(wanted);
  const refusal =
    refusalOf(core, target, credentialsOf(call)) ??
    (isApiError(found) ? 'manifest blob unknown: blob unknown to registry' : undefined);
  if (refusal !== undefined || isApiError(found))
    return { message: `failed to put manifest ${shown(target)}: errors:\n${refusal}\n` };
  const list = { ...found, digest, size: text.length, mediaType: LIST_TYPE, list: text };
  const manifest = entries ? list : found;
  core.publish({ kind: 'image', path: target.path, tag: target.tag, manifest });
  return { digest };
}

// --- routes

/** An image that is built from its source on first use exists only after that build. */
class HubFetch {
  private readonly core: EngineCore;
  private readonly call: ApiCall;
  private readonly reference: ImageReference;

  constructor(core: EngineCore, call: ApiCall, reference: ImageReference) {
    this.core = core;
    this.call = call;
    this.reference = reference;
  }

  imagePrepared(): void {
    if (!this.call.ended) this.call.json(200, hubManifests(this.core, this.reference));
  }
}

function fetch(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  const reference = parseReference(name, call);
  if (isReferenceError(reference))
    return call.fail({ status: 400, message: reference.referenceError });
  if (core.puller.isData(reference)) {
    const answer = new HubFetch(core, call, reference);
    return core.puller.preparer?.prepareImage(reference, answer)
      ? undefined
      : answer.imagePrepared();
  }
  const insecure = call.query.get('insecure');
  const isInsecure = insecure === '1' || (insecure === 'loopback' && isLoopback(reference.domain));
  new ManifestFetch(core, call, reference, isInsecure).begin();
}

const ORDER: Shape = {
  struct: 'manifest.Order',
  fields: {
    isInsecure: 'bool',
    text: 'string',
    blobs: { list: { struct: 'manifest.Blob', fields: { digest: 'string', from: 'string' } } },
  },
};

/** A request body before validation, so any field may be missing. */
interface Sent extends Partial<Omit<Order, 'blobs'>> {
  readonly blobs?: readonly Partial<Order['blobs'][number]>[];
}

function readOrder(call: ApiCall): Order | ApiError {
  const order = shapeValue(decodeGoJson(decodeUtf8(call.body)) ?? {}, ORDER);
  if ('mismatch' in order) return { status: 400, message: order.mismatch };
  const { isInsecure = false, text = '', blobs = [] } = (order.value ?? {}) as Sent;
  const whole = blobs.map(({ digest = '', from = '' }) => ({ digest, from }));
  return { isInsecure, text, blobs: whole };
}

function store(core: EngineCore, call: ApiCall, { name = '' }: RouteParams): void {
  const reference = parseReference(name, call);
  if (isReferenceError(reference))
    return call.fail({ status: 400, message: reference.referenceError });
  const order = readOrder(call);
  if (isApiError(order)) return call.fail(order);
  if (isHubName(reference)) return call.json(200, storeOnHub(core, call, reference, order));
  const isPlainAllowed = order.isInsecure || isLoopback(reference.domain);
  new ManifestStore(core, call, reference, isPlainAllowed).store(order);
}

export const MANIFEST_ROUTES: Router<EngineCore> = [
  route('GET /simulated/manifests/{name:.*}', fetch),
  route('POST /simulated/manifests/{name:.*}', store),
];
