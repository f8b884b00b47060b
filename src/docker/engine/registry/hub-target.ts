/** The simulated Hub as a push target, with realistic latency. */
import { MILLISECOND_US, type Wakeable } from '../../../lib/base/index.ts';
import { familiarString, recordEvidence, type ImageReference } from '../../../api/index.ts';
import { blobOf, configIdOf, type Image, type ImageIndex } from '../../content/index.ts';
import { isHubRepository } from '../../hub/index.ts';
import type { EngineCore } from '../core.ts';
import { HUB_UNREACHABLE } from '../images/pull.ts';
import { NO_PUSH } from '../images/remote-words.ts';
import type { Credentials } from './credentials.ts';
import type { Offered, PushSink, PushTarget } from './pusher.ts';
import { describe } from '../containerd/content.ts';

/** Latency of one request to the Hub. */
const ANSWER_US = 140 * MILLISECOND_US;

/** Returns the reason that a push is denied, if any. An account can write only to its own repositories. */
export function refusalOf(
  core: EngineCore,
  { path }: ImageReference,
  credentials: Credentials,
): string | undefined {
  const { username } = credentials;
  const denied = 'denied: requested access to the resource is denied';
  if (username === '') return denied;
  if (core.disk.hub.account(credentials) !== 'known')
    return 'unauthorized: incorrect username or password';
  return path.startsWith(`${username}/`) ? undefined : denied;
}

/** An image without what only its own node knows. */
export function published(image: Image): Image {
  const layers = image.layers.map((layer) => {
    const { digest: blobDigest, size: blobSize } = blobOf(layer);
    return { ...layer, blobDigest, blobSize };
  });
  return { ...image, id: configIdOf(image), layers, parent: '' };
}

type Later =
  | { readonly kind: 'reached' }
  | { readonly kind: 'stored' }
  | { readonly kind: 'failed'; readonly message: string }
  | { readonly kind: 'offered'; readonly digest: string; readonly offered: Offered };

export class HubTarget implements PushTarget, Wakeable {
  private readonly core: EngineCore;
  private readonly reference: ImageReference;
  private readonly credentials: Credentials;
  private sink: PushSink | undefined;

  constructor(core: EngineCore, reference: ImageReference, credentials: Credentials) {
    this.core = core;
    this.reference = reference;
    this.credentials = credentials;
  }

  open(sink: PushSink): void {
    this.sink = sink;
    if (this.core.registry.down) this.later({ kind: 'failed', message: HUB_UNREACHABLE });
    else this.later({ kind: 'reached' });
  }

  offer(digest: string, _bytes: Uint8Array, mayExist: boolean, sources: readonly string[]): void {
    const refusal = refusalOf(this.core, this.reference, this.credentials);
    if (refusal !== undefined) {
      const isKnown = this.core.disk.hub.account(this.credentials) === 'known';
      const why =
        this.credentials.username === '' ? 'no-login' : isKnown ? 'other-account' : 'wrong-login';
      recordEvidence(this.core.runtime, {
        kind: 'push-failed',
        why,
        image: familiarString(this.reference),
      });
    }
    // Even without push access, layers that were pulled from this repository are reported as existing; the
    // push is denied only at the manifest.
    if (refusal !== undefined && mayExist && isHubRepository(this.core.hub, this.reference.path))
      return this.later({ kind: 'offered', digest, offered: 'exists' });
    if (refusal !== undefined)
      return this.later({ kind: 'failed', message: this.keepsManifests ? NO_PUSH : refusal });
    const { hub } = this.core.disk;
    if (hub.hasBlob(this.reference.path, digest))
      return this.later({ kind: 'offered', digest, offered: 'exists' });
    const from = sources.findLast(
      // A blob that is known to come from a Docker Hub repository is assumed to still be there.
      (path) => isHubRepository(this.core.hub, path) || hub.hasBlob(path, digest),
    );
    const offered = from === undefined ? 'uploaded' : { mountedFrom: from };
    this.later({ kind: 'offered', digest, offered });
  }

  putManifest(text: string, name: string, image: Image | undefined, index?: ImageIndex): void {
    const refusal = refusalOf(this.core, this.reference, this.credentials);
    if (refusal !== undefined) {
      const errors = `errors:\n${refusal}\nunauthorized: authentication required\n`;
      const message = this.keepsManifests ? NO_PUSH : errors;
      return this.later({ kind: 'failed', message });
    }
    if (image) {
      const manifest = {
        ...describe(text),
        image: published(image),
        ...(index && { list: text, index: { ...index, images: index.images.map(published) } }),
      };
      const tag = name === manifest.digest ? undefined : name;
      this.core.publish({ kind: 'image', path: this.reference.path, tag, manifest });
    }
    this.later({ kind: 'stored' });
  }

  abandon(): void {}

  private get keepsManifests(): boolean {
    return this.core.disk.images.keepsManifests;
  }

  private later(data: Later): void {
    this.core.runtime.setTimer(ANSWER_US, this, 'answer', data);
  }

  wake(_tag: string, data: unknown): void {
    const later = data as Later;
    const sink = this.sink!;
    switch (later.kind) {
      case 'reached':
        return sink.pushReached();
      case 'stored':
        return sink.pushStored();
      case 'offered':
        return sink.pushOffered(later.digest, later.offered);
      case 'failed':
        return sink.pushFailed({ status: 403, message: later.message });
    }
  }
}
