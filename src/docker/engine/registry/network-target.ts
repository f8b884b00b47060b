/**
 * A registry on the network as a push target, using the HEAD, mount, POST, PATCH and PUT requests of its API.
 */
import { encodeUtf8 } from '../../../lib/base/index.ts';
import type { ApiError } from '../../../api/index.ts';
import { describe } from '../containerd/content.ts';
import { RegistrySession, errorText, type BasicAuth, type RegistryHost } from './session.ts';
import type { HttpAnswer } from './http-exchange.ts';
import type { Offered, PushSink, PushTarget } from './pusher.ts';

interface Offer {
  readonly bytes: Uint8Array;
  /** Repositories to mount the blob from that have not been tried yet. */
  readonly sources: string[];
  mounting: string | undefined;
}

/** Maximum attempts to mount a blob (moby: maxMountAttempts for small layers). */
const MOUNTS_MAX = 4;

export class NetworkTarget extends RegistrySession implements PushTarget {
  private readonly path: string;
  private sink: PushSink | undefined;
  private readonly offers = new Map<string, Offer>();

  constructor(host: RegistryHost, domain: string, path: string, auth: BasicAuth) {
    super(host, domain, auth);
    this.path = path;
  }

  open(sink: PushSink): void {
    this.sink = sink;
    this.begin();
  }

  offer(digest: string, bytes: Uint8Array, mayExist: boolean, sources: readonly string[]): void {
    const tried = sources.toReversed().slice(0, MOUNTS_MAX);
    this.offers.set(digest, { bytes, sources: tried, mounting: undefined });
    if (mayExist) this.askBlob('first', digest);
    else this.mountNext(digest);
  }

  putManifest(text: string, tag: string): void {
    this.ask('manifest', {
      method: 'PUT',
      path: `/v2/${this.path}/manifests/${tag}`,
      headers: { 'Content-Type': describe(text).mediaType },
      body: encodeUtf8(text),
    });
  }

  protected reached(): void {
    this.sink!.pushReached();
  }

  protected failed(error: ApiError): void {
    this.sink!.pushFailed(error);
  }

  protected answered(tag: string, answer: HttpAnswer): void {
    const [kind = '', digest = ''] = tag.split(' ');
    if (kind === 'manifest') {
      if (answer.status === 201) this.sink!.pushStored();
      else this.refused(answer);
    } else if (kind === 'first' || kind === 'last') this.looked(kind, digest, answer);
    else if (kind === 'mount') this.mounted(digest, answer);
    else if (kind === 'post') this.uploadTo(digest, answer);
    else if (kind === 'patch') this.finishUpload(digest, answer);
    else if (answer.status === 201) this.done(digest, 'uploaded');
    else this.refused(answer);
  }

  private askBlob(kind: 'first' | 'last', digest: string): void {
    const path = `/v2/${this.path}/blobs/${digest}`;
    this.ask(`${kind} ${digest}`, { method: 'HEAD', path });
  }

  private looked(kind: 'first' | 'last', digest: string, answer: HttpAnswer): void {
    if (answer.status === 200) this.done(digest, 'exists');
    else if (kind === 'first') this.mountNext(digest);
    else this.startUpload(digest);
  }

  private mountNext(digest: string): void {
    const offer = this.offers.get(digest)!;
    const from = offer.sources.shift();
    if (from === undefined) return this.askBlob('last', digest);
    offer.mounting = from;
    const query = `from=${encodeURIComponent(from)}&mount=${encodeURIComponent(digest)}`;
    const path = `/v2/${this.path}/blobs/uploads/?${query}`;
    this.ask(`mount ${digest}`, { method: 'POST', path });
  }

  /** Handles the response to a blob mount request. A registry that can't mount the blob starts an upload. */
  private mounted(digest: string, answer: HttpAnswer): void {
    const { mounting = '' } = this.offers.get(digest)!;
    if (answer.status === 201) this.done(digest, { mountedFrom: mounting });
    else if (answer.status === 202) this.uploadTo(digest, answer);
    else this.refused(answer);
  }

  private startUpload(digest: string): void {
    this.ask(`post ${digest}`, { method: 'POST', path: `/v2/${this.path}/blobs/uploads/` });
  }

  private uploadTo(digest: string, answer: HttpAnswer): void {
    const path = locationPath(answer);
    if (answer.status !== 202 || path === undefined) return this.refused(answer);
    const { bytes: body } = this.offers.get(digest)!;
    const headers = { 'Content-Type': 'application/octet-stream' };
    this.ask(`patch ${digest}`, { method: 'PATCH', path, headers, body });
  }

  private finishUpload(digest: string, answer: HttpAnswer): void {
    const path = locationPath(answer);
    if (answer.status !== 202 || path === undefined) return this.refused(answer);
    const mark = path.includes('?') ? '&' : '?';
    const full = `${path}${mark}digest=${encodeURIComponent(digest)}`;
    this.ask(`put ${digest}`, { method: 'PUT', path: full, body: new Uint8Array(0) });
  }

  private done(digest: string, offered: Offered): void {
    this.offers.delete(digest);
    this.sink!.pushOffered(digest, offered);
  }

  private refused(answer: HttpAnswer): void {
    this.failed({ status: 500, message: errorText(answer) });
  }
}

function locationPath(answer: HttpAnswer): string | undefined {
  return answer.headers['location']?.replace(/^https?:\/\/[^/]*/, '');
}
