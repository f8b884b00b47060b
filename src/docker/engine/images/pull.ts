/**
 * `docker pull` (moby distribution/pull_v2.go), either from the simulated Hub, which is static data, or from
 * a registry on the network. Gets the manifest first, then its layers (pulling.ts).
 */
import { deepFreeze, type Wakeable, english } from '../../../lib/base/index.ts';
import {
  type RegistryFailure,
  recordEvidence,
  familiarName,
  familiarString,
  isAfterClusterDate,
  publicRepository,
  removalOf,
  isApiError,
  NOTES_LABEL,
  notesOf,
  splitVersion,
  unresolvedHost,
  type ApiError,
  type ImageReference,
} from '../../../api/index.ts';
import { readHostFile } from '../registry/host-file.ts';
import {
  findManifest,
  hubTags,
  refusalElsewhere,
  isGone,
  mayLack,
  substituteManifest,
  manifestText,
  type Hub,
} from '../../hub/index.ts';
import { layerCountError, type Image, type Layer, type Manifest } from '../../content/index.ts';
import type { Events } from '../events.ts';
import type { BasicAuth, RegistryHost } from '../registry/session.ts';
import { RegistryReader, type ManifestReader, type ReadManifest } from '../registry/reader.ts'; // deferred
import type { HubContents } from '../registry/hub-contents.ts';
import type { LayerStores } from './disk-space.ts';
import { noSpaceError } from './disk-space.ts'; // deferred
import { TagReader, type TagListener } from '../registry/tag-reader.ts'; // deferred
import { Pull, SMALLEST_STEP_US, type PullPlan, type PullWatcher } from './pulling.ts'; // deferred
import { chainsOfDiffIds, isHubName, type ImageStore } from './store.ts';
import { contentPullError, noPlatform, unresolved } from './remote-words.ts'; // deferred
import { isPublicName, offerPlaceholder } from '../../../linux/kernel/index.ts';
import { HOST_PLATFORM, isFor, withOnly, childrenOf } from '../containerd/content.ts'; // deferred
import { CONTAINERD_ROOT, CONTENT_STORE } from '../containerd/snapshots.ts';

export interface RegistryState {
  /** True while the registry-down fault is active. */
  down: boolean;
  /** True while the registry-limit fault is active, which lets only logged-in users pull. */
  limited: boolean;
}

const TOO_MANY: ApiError = Object.freeze({
  status: 500,
  message:
    'toomanyrequests: You have reached your pull rate limit. You may increase the limit by ' +
    'authenticating and upgrading: https://www.docker.com/increase-rate-limit',
});

const pullFailure = (why: RegistryFailure['why'], reference: ImageReference): RegistryFailure => ({
  kind: 'pull-failed',
  why,
  image: familiarString(reference),
});

export interface ImageWaiter {
  imageBuilding?(): void;
  /** Called when `lookUp` has its final answer. */
  imagePrepared(): void;
}

/** Builds the Hub's images that exist only as source code. */
export interface ImagePreparer {
  /** Returns false, and never calls the waiter, if the image can be looked up right away. */
  prepareImage(reference: ImageReference, waiter: ImageWaiter): boolean;
}

export class Puller implements Wakeable {
  private readonly host: RegistryHost;
  private readonly hub: Hub;
  private readonly disk: LayerStores & { readonly hub: HubContents };
  private readonly events: Events;
  private readonly registry: RegistryState;
  preparer: ImagePreparer | undefined;
  /** The failed builds of a teacher's images, by name. */
  readonly buildErrors = new Map<string, ApiError>();
  private readonly running = new Map<string, Pull>();
  /** The repositories that Compose builds if their pull fails. */
  readonly buildable = new Set<string>();

  constructor(
    host: RegistryHost,
    hub: Hub,
    disk: LayerStores & { readonly hub: HubContents },
    events: Events,
    registry: RegistryState,
  ) {
    this.host = host;
    this.hub = hub;
    this.disk = disk;
    this.events = events;
    this.registry = registry;
  }

  get store(): ImageStore {
    return this.disk.images;
  }

  private get runtime() {
    return this.host.kernel.runtime;
  }

  get now(): number {
    return this.runtime.now;
  }

  /** Starts pulling an image. The result is reported to the watcher's `pullDone`, always asynchronously. */
  pull(
    reference: ImageReference,
    watcher: PullWatcher,
    auth: BasicAuth = '',
    isPart = false,
    platform = HOST_PLATFORM,
  ): void {
    const resolvConf = readHostFile(this.host.kernel, '/etc/resolv.conf');
    if (
      this.isData(reference) &&
      resolvConf !== '' &&
      !resolvConf.includes(NAME_SERVER.split(':')[0]!)
    )
      this.runtime.notice(
        '/etc/resolv.conf',
        english`Pulls from Docker Hub work even if the node's DNS servers don't.`,
      );
    this.noticeLaterRemoval(reference);
    const key = `${familiarString(reference)}${isPart ? ' of all' : ''} ${auth} ${platform}`;
    let pull = this.running.get(key);
    if (!pull) {
      pull = new Pull(this, reference, key, isPart, platform);
      this.running.set(key, pull);
      pull.isKnown = auth !== '';
      if (this.isData(reference)) this.runtime.setTimer(this.hub.resolveUs, this, 'resolve', pull);
      else {
        pull.reader = new RegistryReader(
          this.host,
          reference,
          auth,
          new ReaderOf(this, pull),
          this.store.keepsContent ? platform : undefined,
        );
        pull.reader.begin();
      }
    } else {
      for (const line of pull.lines) watcher.pullLine(line);
    }
    pull.watchers.add(watcher);
  }

  /** Removes a watcher, and abandons its pull if nobody else is waiting for it. */
  cancel(watcher: PullWatcher): void {
    for (const pull of this.running.values())
      if (pull.watchers.delete(watcher) && pull.watchers.size === 0)
        this.finish(pull, { status: 500, message: 'context canceled' });
  }

  /** Pulls every tag of a repository in sequence. */
  pullAll(repository: ImageReference, watcher: PullWatcher, auth: BasicAuth): void {
    const all = new AllTags(this, repository, watcher, auth);
    if (!this.isData(repository)) return new TagReader(this.host, repository, auth, all).begin();
    this.runtime.setTimer(this.hub.resolveUs, this, 'tags', all);
  }

  /**
   * Whether the image's registry is served from the simulator's static data, as Docker Hub is. All other
   * registries are reached over the simulated network.
   */
  isData({ domain }: ImageReference): boolean {
    return this.hasEveryImage || this.hub.isRegistry(domain);
  }

  /** Whether the image's registry is one on the internet of which Drydock has no data. */
  isOffline(reference: ImageReference): boolean {
    const name = reference.domain.replace(/:\d+$/, '');
    if (!this.hub.isPartial || this.isData(reference) || !isPublicName(name)) return false;
    return !readHostFile(this.host.kernel, '/etc/hosts').split(/\s+/).includes(name);
  }

  /** After `chaos placeholder apps`, private registries and images exist too. */
  private get hasEveryImage(): boolean {
    return this.host.kernel.placeholders.apps !== undefined;
  }

  private hubTagsOf(repository: ImageReference): readonly string[] | ApiError {
    const found = this.validated({ ...repository, tag: 'latest' });
    if (isApiError(found) && !found.message.endsWith(': manifest unknown')) return found;
    const pushed = isHubName(repository) ? this.disk.hub.tagsOf(repository) : [];
    return [...hubTags(this.hub, repository), ...pushed].sort();
  }

  /** Rejects the reserved name scratch before contacting any registry (`ValidateRepoName`). */
  private validated(reference: ImageReference): Manifest | ApiError {
    if (familiarName(reference) !== 'scratch') return this.lookUp(reference);
    return { status: 400, message: "'scratch' is a reserved name" };
  }

  /** Whether Drydock lacks an image that may be public, as opposed to one of the user's own images. */
  lacks(reference: ImageReference): boolean {
    const mayExist = this.hasEveryImage
      ? !isGone(this.hub, reference)
      : mayLack(this.hub, reference) || this.isOffline(reference);
    if (!mayExist || this.buildable.has(familiarName(reference))) return false;
    if (this.fromSource(reference)) return false;
    if (isHubName(reference) && this.registry.down) return false;
    const owner = { username: reference.path.split('/')[0]!, password: '' };
    if (
      this.disk.hub.account(owner) !== 'unknown' ||
      typeof findManifest(this.hub, reference) === 'object'
    )
      return false;
    const local = this.store.find(familiarString(reference));
    return (
      isApiError(local) ||
      local.config.Labels?.[NOTES_LABEL]?.includes(familiarName(reference)) === true
    );
  }

  /**
   * Raises a notice if a pull failed only because Drydock lacks the image. The registry's error alone would
   * suggest that the image doesn't exist.
   */
  explain(reference: ImageReference): void {
    // A placeholder that acts as an app raises its own notice.
    if (this.hasEveryImage || !this.lacks(reference)) return;
    const name = familiarString({ ...reference, digest: undefined });
    const reason = this.isOffline(reference)
      ? english`Simulated nodes have no internet access, and Drydock doesn't have this image.`
      : english`Drydock doesn't have this image, but the real registry may. Check the spelling.`;
    if (offerPlaceholder(this.host.kernel, name, reason))
      this.runtime.notice(
        name,
        english`The image is ${notesOf(substituteManifest(reference).image.config).join('; ')}.`,
      );
  }

  private noticeLaterRemoval(reference: ImageReference): void {
    const removal = removalOf(publicRepository(reference), reference.tag ?? 'latest');
    if (removal && isAfterClusterDate(removal))
      this.runtime.notice(
        familiarString(reference),
        english`This image still exists on the cluster's simulated date, but its publisher has since deleted it. Use ${removal.replacement} instead.`,
      );
  }

  /** The result of building an image from source code, unless a push has replaced the image. */
  private fromSource(reference: ImageReference): Manifest | ApiError | undefined {
    const { hub } = this.disk;
    if (isHubName(reference) && typeof hub.find(reference) === 'object') return undefined;
    return hub.findBuilt(reference) ?? this.buildErrors.get(familiarString(reference));
  }

  /** Looks up a reference; failures use the registry's own error messages. */
  lookUp(reference: ImageReference): Manifest | ApiError {
    if (!this.isData(reference))
      return this.unreached(reference, unreachableRegistry(reference.domain));
    if (this.registry.down && (this.hasEveryImage || isHubName(reference)))
      return {
        status: 500,
        message: isHubName(reference) ? HUB_UNREACHABLE : timedOut(reference.domain),
        evidence: pullFailure('hub-down', reference),
      };
    const built = this.fromSource(reference);
    if (built) return built;
    const { base: tag, version } = splitVersion(reference.tag ?? '');
    if (version && this.hasEveryImage) {
      const base = this.lookUp({ ...reference, tag });
      return isApiError(base) ? substituteManifest(reference) : base;
    }
    if (this.host.kernel.placeholders.allowed && this.lacks(reference))
      return substituteManifest(reference);
    const missing = (message: string, isDenied: boolean): ApiError => {
      const why = isDenied ? 'no-repository' : 'no-tag';
      return {
        status: 404,
        message,
        evidence: { ...pullFailure(why, reference), mayExist: this.lacks(reference) },
      };
    };
    if (!isHubName(reference)) {
      const found = findManifest(this.hub, reference);
      if (typeof found === 'object') return found;
      return missing(refusalElsewhere(reference, found !== 'denied'), found === 'denied');
    }
    const found = this.disk.hub.find(reference) ?? findManifest(this.hub, reference);
    if (typeof found === 'object') return found;
    if (found === 'denied') {
      const reason = 'denied: requested access to the resource is denied';
      const hint = `repository does not exist or may require 'docker login': ${reason}`;
      return missing(`pull access denied for ${familiarName(reference)}, ${hint}`, true);
    }
    const message = `manifest for ${familiarString(reference)} not found: manifest unknown: manifest unknown`;
    return missing(message, false);
  }

  /** The placeholder for an image on the internet, if those are allowed, or else the error. */
  private unreached(reference: ImageReference, error: ApiError): Manifest | ApiError {
    if (!this.isOffline(reference)) return error;
    if (this.host.kernel.placeholders.allowed && this.lacks(reference))
      return substituteManifest(reference);
    return { ...error, evidence: pullFailure('no-internet', reference) };
  }

  /** Called when a pull over the network gets no manifest. */
  refused(pull: Pull, error: ApiError): void {
    if (!unresolvedHost(error.message)) return this.fail(pull, error);
    const result = this.unreached(pull.reference, error);
    if (!isApiError(result)) return this.resolve(pull);
    this.explain(pull.reference);
    this.fail(pull, result);
  }

  wake(tag: string, data: unknown): void {
    if (tag === 'tags') {
      const all = data as AllTags;
      return all.tagsRead(this.hubTagsOf(all.repository));
    }
    const pull = data as Pull;
    if (this.running.get(pull.key) !== pull) return;
    if (tag === 'resolve') this.resolve(pull);
    else pull.advance();
  }

  private resolve(pull: Pull): void {
    if (this.preparer?.prepareImage(pull.reference, new WaitingPull(this, pull))) return;
    this.explain(pull.reference);
    const manifest = this.validated(pull.reference);
    if (isApiError(manifest)) return this.fail(pull, manifest);
    if (this.registry.limited && !pull.isKnown)
      return this.fail(pull, { ...TOO_MANY, evidence: pullFailure('rate-limit', pull.reference) });
    const { digest } = manifest;
    const image = this.platformIn(manifest, pull);
    if (!image) return this.fail(pull, noPlatform(pull.reference, pull.platform));
    const index = manifest.index
      ? withOnly(manifest.index, [image])
      : manifest.list
        ? { text: manifest.list, blobs: [] }
        : undefined;
    const layers = image.layers.map(({ diffId, blobDigest, blobSize }) => ({
      diffId,
      digest: blobDigest,
      size: blobSize,
    }));
    this.begin(pull, {
      digest,
      imageId: image.id,
      layers,
      index,
      source: { manifest: { ...manifest, image } },
    });
  }

  /** The requested platform's image, if the simulated Hub has a list of them. */
  private platformIn(
    { image, index, list }: Manifest,
    { reference, platform }: Pull,
  ): Image | undefined {
    if (index) return index.images.find((one) => isFor(one, platform));
    if (!list || !this.store.keepsContent) return image;
    const entry = childrenOf(list).find((one) => one.platform && isFor(one.platform, platform));
    const found = entry && this.lookUp({ ...reference, tag: undefined, digest: entry.digest });
    return found && !isApiError(found) ? found.image : undefined;
  }

  /** Called when a registry on the network returns the manifest. */
  found(pull: Pull, read: ReadManifest): void {
    const { diffIds } = read.image;
    const layers = read.layers.map((layer, i) => ({ ...layer, diffId: diffIds[i]! }));
    const { digest } = read;
    this.begin(pull, {
      digest,
      imageId: read.config.digest,
      layers,
      index: read.index,
      source: { read },
    });
  }

  private begin(pull: Pull, plan: PullPlan): void {
    const tooMany = layerCountError(plan.layers, this.store.keepsManifests);
    if (tooMany)
      return this.fail(pull, { status: 500, message: `failed to register layer: ${tooMany}` });
    const present = this.store.chainIds();
    const chains = chainsOfDiffIds(plan.layers.map(({ diffId }) => diffId));
    const missing = plan.layers.filter((_, i) => !present.has(chains[i]!));
    if (Math.max(0, ...missing.map(({ size }) => size)) > this.host.kernel.disk.freeBytes) {
      const write = this.store.keepsContent
        ? `failed to copy: write ${CONTAINERD_ROOT}/${CONTENT_STORE}/ingest/${plan.imageId.slice('sha256:'.length)}/data`
        : `write /var/lib/docker/tmp/GetImageBlob${this.now % 2 ** 32}`;
      return this.fail(pull, { status: 500, message: `${write}: no space left on device` });
    }
    pull.begin(plan, this.store);
    this.step(pull, SMALLEST_STEP_US);
  }

  step(pull: Pull, delayUs: number): void {
    this.runtime.setTimer(Math.max(1, delayUs), this, 'step', pull);
  }

  noSpaceError(layers: readonly Layer[]): string | undefined {
    return noSpaceError({ kernel: this.host.kernel, disk: this.disk }, [{ layers }]);
  }

  /** Tags the image once all layers have arrived. */
  complete(pull: Pull, plan: PullPlan, layers: readonly Layer[]): void {
    const { reference } = pull;
    const { keepsContent } = this.store;
    const before = this.store.find(familiarString(reference));
    const image = keepsContent
      ? this.addContent(reference, plan, layers)
      : this.store.add(this.store.images.get(plan.imageId) ?? imageOf(plan, layers), plan.digest);
    const byDigest: ImageReference = { ...reference, tag: undefined, digest: plan.digest };
    const name = reference.digest === undefined ? reference : byDigest;
    const fresh = keepsContent
      ? isApiError(before) || before.id !== image.id
      : this.store.resolveName(name) !== image.id;
    this.store.setDigest(reference, plan.digest, image.id);
    this.store.setName(name, image.id);
    for (const { digest } of plan.layers) this.store.noteSource(digest, reference);
    pull.emit({ status: `Digest: ${plan.digest}` });
    const shown = familiarString(reference);
    const text = fresh ? 'Downloaded newer image for' : 'Image is up to date for';
    if (!pull.isPart || keepsContent) pull.emit({ status: `Status: ${text} ${shown}` });
    const attributes = { ...image.config.Labels, name: familiarName(reference) };
    this.events.publish('image', 'pull', shown, attributes);
    this.finish(pull, image);
  }

  private addContent(reference: ImageReference, plan: PullPlan, layers: readonly Layer[]): Image {
    const { store } = this;
    const plain = imageOf(plan, layers);
    const pulled = {
      ...plain,
      manifestText: 'read' in plan.source ? plan.source.read.text : manifestText(plain),
    };
    const image = store.add(pulled, plan.digest, plan.index && { ...plan.index, images: [pulled] });
    store.unpack(pulled);
    store.noteTagged(image.id, this.host.kernel.wallClock.now());
    for (const { digest } of store.blobsOf(image)) store.noteSource(digest, reference);
    return image;
  }

  fail(pull: Pull, error: ApiError): void {
    const { reference } = pull;
    const isLocal = error.message.endsWith('no space left on device');
    const evidence = isLocal ? pullFailure('disk-full', reference) : error.evidence;
    if (evidence) recordEvidence(this.runtime, evidence);
    const reword = this.store.keepsContent ? contentPullError : unresolved;
    this.finish(pull, this.store.keepsManifests && !isLocal ? reword(reference, error) : error);
  }

  private finish(pull: Pull, result: Image | ApiError): void {
    if (this.running.get(pull.key) !== pull) return;
    this.running.delete(pull.key);
    pull.reader?.abandon();
    for (const watcher of pull.watchers) watcher.pullDone(result);
  }
}

class WaitingPull implements ImageWaiter {
  private readonly puller: Puller;
  private readonly pull: Pull;

  constructor(puller: Puller, pull: Pull) {
    this.puller = puller;
    this.pull = pull;
  }

  imageBuilding(): void {
    this.pull.emit({
      status: `Drydock is building ${familiarString(this.pull.reference)} from the course's files`,
    });
  }

  imagePrepared(): void {
    this.puller.wake('resolve', this.pull);
  }
}

/** Runs pulls in sequence and stops at the first failure. */
class AllTags implements PullWatcher, TagListener {
  private readonly puller: Puller;
  readonly repository: ImageReference;
  private readonly watcher: PullWatcher;
  private readonly auth: BasicAuth;
  private pending: string[] = [];
  private fresh = false;

  constructor(puller: Puller, repository: ImageReference, watcher: PullWatcher, auth: BasicAuth) {
    this.puller = puller;
    this.repository = repository;
    this.watcher = watcher;
    this.auth = auth;
  }

  tagsRead(tags: readonly string[] | ApiError): void {
    if (isApiError(tags)) return this.watcher.pullDone(tags);
    this.pending = [...tags];
    this.next(undefined);
  }

  private next(last: Image | undefined): void {
    const tag = this.pending.shift();
    if (tag !== undefined)
      return this.puller.pull({ ...this.repository, tag }, this, this.auth, true);
    const text = this.fresh ? 'Downloaded newer image for' : 'Image is up to date for';
    if (!this.puller.store.keepsContent)
      this.watcher.pullLine({ status: `Status: ${text} ${familiarName(this.repository)}` });
    if (last) this.watcher.pullDone(last);
    else this.watcher.pullDone({ status: 404, message: 'no tags' });
  }

  pullLine(line: Readonly<Record<string, unknown>>): void {
    this.fresh ||= line['status'] === 'Pull complete';
    this.watcher.pullLine(line);
  }

  pullDone(result: Image | ApiError): void {
    if (isApiError(result)) this.watcher.pullDone(result);
    else this.next(result);
  }
}

/** Forwards a registry's responses to the pull that requested them. */
class ReaderOf implements ManifestReader {
  private readonly puller: Puller;
  private readonly pull: Pull;

  constructor(puller: Puller, pull: Pull) {
    this.puller = puller;
    this.pull = pull;
  }

  manifestRead(result: ReadManifest | ApiError): void {
    if (isApiError(result)) this.puller.refused(this.pull, result);
    else this.puller.found(this.pull, result);
  }

  blobRead(digest: string, result: Uint8Array | ApiError): void {
    if (isApiError(result)) this.puller.fail(this.pull, result);
    else this.pull.arrived(digest, result);
  }
}

function imageOf({ source }: PullPlan, layers: readonly Layer[]): Image {
  if ('manifest' in source) return source.manifest.image;
  const { read } = source;
  const { digest: id } = read.config;
  return deepFreeze({ ...read.image.image, id, layers: [...layers], configText: read.configText });
}

const timedOut = (domain: string) =>
  `Get "https://${domain}/v2/": net/http: request canceled while waiting for ` +
  'connection (Client.Timeout exceeded while awaiting headers)';

export const HUB_UNREACHABLE = timedOut('registry-1.docker.io');

/** The LAN's DNS server, as listed in the host's /etc/resolv.conf. */
const NAME_SERVER = '192.168.0.100:53';

/** The error for a registry that doesn't exist on this LAN. */
export function unreachableRegistry(domain: string): ApiError {
  const insecure = /^(127\.|192\.168\.0\.|localhost(:|$))/.test(domain);
  const url = `${insecure ? 'http' : 'https'}://${domain}/v2/`;
  const host = domain.replace(/:\d+$/, '');
  const port = /:(\d+)$/.exec(domain)?.[1] ?? (insecure ? '80' : '443');
  const numeric = /^[\d.]+$/.test(host);
  const reason =
    host === 'localhost'
      ? `dial tcp [::1]:${port}: connect: connection refused`
      : numeric
        ? `dial tcp ${host}:${port}: connect: connection refused`
        : `dial tcp: lookup ${host} on ${NAME_SERVER}: no such host`;
  return { status: 500, message: `Get "${url}": ${reason}` };
}
