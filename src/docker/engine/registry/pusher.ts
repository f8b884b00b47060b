/**
 * `docker push` (moby distribution/push_v2.go). Pushes layers five at a time: each is found in the
 * repository, mounted from another one, or uploaded. The config and the manifest follow. The containerd image
 * store pushes a whole index in the same way (moby `daemon/containerd/image_push.go`).
 */
import { MILLISECOND_US, decodeUtf8, type Wakeable } from '../../../lib/base/index.ts';
import type { ApiError, CommandReport, ImageReference } from '../../../api/index.ts';
import type { Image, ImageIndex } from '../../content/index.ts';
import { blobsOf, imageBlobs, imageIn, type ContentBlob } from '../containerd/content.ts';
import { shortId } from '../ids.ts';
import { transferWords } from '../images/remote-words.ts';
import { duration, progressLine } from '../images/pulling.ts';
import type { ImageStore } from '../images/store.ts';

/** The maximum number of layers that upload at once (moby's `maxConcurrentUploads`). */
const UPLOADS_MAX = 5;
const UPLOAD_BYTES_PER_SECOND = 12_500_000;
const PROGRESS_US = 100 * MILLISECOND_US;

/** The outcome of pushing a layer. */
export type Offered = 'exists' | 'uploaded' | { readonly mountedFrom: string };

/** The destination of a push: a registry on the network or the simulated Hub. Responses are asynchronous. */
export interface PushTarget {
  open(sink: PushSink): void;
  /** Pushes one blob. `sources` lists repositories of the same registry from which it can be mounted. */
  offer(digest: string, bytes: Uint8Array, mayExist: boolean, sources: readonly string[]): void;
  /** Stores a manifest or index under a tag or digest. An attestation has no image. */
  putManifest(text: string, name: string, image: Image | undefined, index?: ImageIndex): void;
  abandon(): void;
}

export interface PushSink {
  pushReached(): void;
  pushOffered(digest: string, offered: Offered): void;
  pushStored(): void;
  pushFailed(error: ApiError): void;
}

/** Listener for a push. */
export interface PushWatcher {
  pushLine(line: Readonly<Record<string, unknown>>): void;
  pushDone(error: ApiError | undefined): void;
}

interface LayerPush {
  readonly blob: ContentBlob;
  readonly id: string;
  state: 'waiting' | 'offered' | 'uploading' | 'done';
  /** The result of pushing this layer. It is reported once the simulated time for the push has elapsed. */
  outcome: Offered | undefined;
  startedAt: number;
  endsAt: number;
}

export class Push implements PushSink, Wakeable {
  private readonly host: { readonly kernel: { readonly runtime: PushRuntime } };
  private readonly store: ImageStore;
  private readonly image: Image;
  private readonly reference: ImageReference;
  private readonly target: PushTarget;
  private readonly watcher: PushWatcher;
  private readonly index: ImageIndex | undefined;
  private readonly layers: LayerPush[];
  private readonly configs: ContentBlob[];
  /** The manifests to store, last one first. */
  private readonly manifests: ContentBlob[];
  private readonly top: ContentBlob;
  private configSent = false;
  private over = false;
  private readonly cause: number;

  constructor(
    host: { readonly kernel: { readonly runtime: PushRuntime } },
    store: ImageStore,
    image: Image,
    reference: ImageReference,
    target: PushTarget,
    watcher: PushWatcher,
    index?: ImageIndex,
  ) {
    this.host = host;
    this.store = store;
    this.image = image;
    this.reference = reference;
    this.target = target;
    this.watcher = watcher;
    this.index = index;
    const blobs = store.keepsContent ? blobsOf(image, index) : imageBlobs(image);
    const ofKind = (...kinds: ContentBlob['kind'][]) =>
      blobs.filter(({ kind }) => kinds.includes(kind));
    this.cause = this.runtime.cause;
    this.top = blobs[0]!;
    this.configs = ofKind('config');
    this.manifests = ofKind('manifest');
    this.layers = ofKind('layer', 'attestation')
      .reverse()
      .map((blob) => ({
        blob,
        id: shortId(store.keepsContent ? blob.digest : blob.layer!.diffId),
        state: 'waiting',
        outcome: undefined,
        startedAt: 0,
        endsAt: 0,
      }));
  }

  private get runtime(): PushRuntime {
    return this.host.kernel.runtime;
  }

  begin(): void {
    this.target.open(this);
  }

  pushReached(): void {
    const { keepsContent } = this.store;
    if (!keepsContent) for (const { id } of this.layers) this.line('Preparing', id);
    for (const { id } of this.layers.slice(keepsContent ? 0 : UPLOADS_MAX))
      this.line('Waiting', id);
    this.offerMore();
  }

  private offerMore(): void {
    let active = this.layers.filter((l) => l.state === 'offered' || l.state === 'uploading').length;
    for (const push of this.layers) {
      if (active >= UPLOADS_MAX) return;
      if (push.state !== 'waiting') continue;
      push.state = 'offered';
      active++;
      push.startedAt = this.runtime.now;
      const { digest, bytes } = push.blob;
      const { here, others } = this.sourcesOf(digest);
      this.target.offer(
        digest,
        bytes,
        here || (this.store.keepsContent && others.length > 0),
        others,
      );
    }
    if (active === 0) this.sendConfig();
  }

  /**
   * Whether this repository is known to have the blob, and which other repositories in the registry are known
   * to have it.
   */
  private sourcesOf(digest: string): { here: boolean; others: string[] } {
    const { domain, path } = this.reference;
    const all = this.store.sourcesOf(digest).filter((entry) => entry.startsWith(`${domain}/`));
    const paths = all.map((entry) => entry.slice(domain.length + 1));
    return { here: paths.includes(path), others: paths.filter((entry) => entry !== path) };
  }

  pushOffered(digest: string, outcome: Offered): void {
    if (this.over) return;
    if (this.configSent) return this.sendNext();
    const { now } = this.runtime;
    for (const push of this.layers) {
      if (push.state !== 'offered' || push.blob.digest !== digest) continue;
      push.outcome = outcome;
      if (outcome !== 'uploaded') this.finishLayer(push);
      else {
        push.state = 'uploading';
        push.endsAt = push.startedAt + duration(push.blob.size, UPLOAD_BYTES_PER_SECOND);
        const left = Math.min(PROGRESS_US, push.endsAt - now);
        this.runtime.setTimer(Math.max(1, left), this, 'progress', push);
      }
    }
  }

  wake(_tag: string, data: unknown): void {
    const push = data as LayerPush;
    if (this.over) return;
    const { now } = this.runtime;
    const { size } = this.store.keepsContent ? push.blob : push.blob.layer!;
    this.watcher.pushLine(progressLine('Pushing', push.id, size, push, now));
    if (now >= push.endsAt) return this.finishLayer(push);
    const left = Math.min(PROGRESS_US, push.endsAt - now);
    this.runtime.setTimer(left, this, 'progress', push);
  }

  private finishLayer(push: LayerPush): void {
    push.state = 'done';
    const { outcome } = push;
    if (outcome === 'exists')
      this.line(push.blob.layer ? 'Layer already exists' : 'Already exists', push.id);
    else if (outcome === 'uploaded') this.line('Pushed', push.id);
    else this.line(`Mounted from ${outcome!.mountedFrom}`, push.id);
    this.store.noteSource(push.blob.digest, this.reference);
    this.offerMore();
  }

  private sendConfig(): void {
    if (this.configSent) return;
    this.configSent = true;
    this.sendNext();
  }

  private sendNext(): void {
    const { target, index } = this;
    const config = this.configs.pop();
    if (config) return target.offer(config.digest, config.bytes, true, []);
    const { bytes, digest } = this.manifests.pop()!;
    const text = decodeUtf8(bytes);
    if (index && this.manifests.length > 0)
      target.putManifest(text, digest, imageIn(index, digest));
    else target.putManifest(text, this.reference.tag ?? 'latest', this.image, index);
  }

  pushStored(): void {
    if (this.over) return;
    if (this.manifests.length > 0) return this.sendNext();
    this.over = true;
    const { digest, size } = this.top;
    const tag = this.reference.tag ?? 'latest';
    this.store.setDigest(this.reference, digest, this.image.id);
    this.watcher.pushLine({ status: `${tag}: digest: ${digest} size: ${size}` });
    if (this.store.keepsContent) this.store.noteSource(this.image.id, this.reference);
    else
      this.watcher.pushLine({ progressDetail: {}, aux: { Tag: tag, Digest: digest, Size: size } });
    this.reportLayers();
    this.watcher.pushDone(undefined);
  }

  private reportLayers(): void {
    const steps = this.image.history.filter(({ emptyLayer }) => !emptyLayer);
    const hasAttestation = this.layers.some(
      ({ blob, outcome }) => !blob.layer && outcome === 'uploaded',
    );
    const event = {
      kind: 'pushed' as const,
      hasAttestation,
      wasSent: this.image.layers.map(({ diffId }) =>
        this.layers.some(
          ({ blob, outcome }) => blob.layer?.diffId === diffId && outcome === 'uploaded',
        ),
      ),
      uploaded: [] as string[],
      reused: [] as string[],
    };
    for (const { blob, id, outcome } of this.layers) {
      if (!blob.layer) continue;
      const step =
        steps[this.image.layers.findIndex(({ diffId }) => diffId === blob.layer!.diffId)];
      event[outcome === 'uploaded' ? outcome : 'reused'].push(step?.createdBy || id);
    }
    this.runtime.report({ kind: 'command', pid: 0, event }, this.cause);
  }

  pushFailed(error: ApiError): void {
    if (this.over) return;
    this.over = true;
    this.target.abandon();
    if (!this.store.keepsContent) return this.watcher.pushDone(error);
    const path = `${this.reference.path}/blobs/${(this.layers[0]?.blob ?? this.top).digest}`;
    this.watcher.pushDone({
      ...error,
      message: transferWords('push', this.reference, path, error.message),
    });
  }

  private line(status: string, id: string): void {
    this.watcher.pushLine({ status, progressDetail: {}, id });
  }
}

interface PushRuntime {
  readonly now: number;
  readonly cause: number;
  report(record: CommandReport, cause: number): void;
  setTimer(delayUs: number, owner: Wakeable, tag: string, data?: unknown): unknown;
}
