/**
 * A node's own certificate: requested with a fresh key, stored on disk, and renewed before it expires
 * (swarmkit `ca/config.go` calculateRandomExpiry, `ca/renewer.go`). A node that was offline for too long
 * finds it expired, and no other node talks to it anymore.
 */
import {
  SECOND_US,
  toBase64,
  type Runtime,
  type TimerHandle,
  type Wakeable,
} from '../../../lib/base/index.ts';
import {
  newKey,
  privatePem,
  publicInfo,
  readCertificates,
  type PrivateKey,
} from '../../../lib/pki/index.ts';
import { issuerOf } from '../ca/index.ts';
import type { RpcError, SwarmClock } from '../store/index.ts';
import type { NodeIdentity } from './identity.ts';
import {
  authoritiesOf,
  chainError,
  handshakeError,
  rootError,
  validityOf,
  type Handshake,
  type Validity,
} from './validity.ts';

const MINUTE_US = 60 * SECOND_US;

export interface RenewerOwner {
  readonly runtime: Runtime;
  readonly clock: SwarmClock;
  readonly identity: NodeIdentity;
  /** Asks a manager for a new certificate. */
  renewCertificate(): void;
  /** Called when the certificate, key or root has changed, so that the disk and the managers can be updated. */
  certificateChanged(): void;
  certificateExpired(): void;
}

export class CertificateRenewer implements Wakeable {
  private readonly owner: RenewerOwner;
  private key: PrivateKey | undefined;
  private renewal: TimerHandle | undefined;
  private expiry: TimerHandle | undefined;
  private read: { readonly pem: string; readonly validity: Validity } | undefined;

  constructor(owner: RenewerOwner) {
    this.owner = owner;
  }

  /** Returns the public key for the next certificate, base64-encoded for the signing request. */
  request(): string {
    this.key ??= newKey(this.owner.runtime.random('ca/key'), 'ec');
    return toBase64(publicInfo(this.key));
  }

  /** Stores a certificate signed by a manager. `root` is the issuer. */
  take(pem: string, root: string): void {
    const { identity } = this.owner;
    const { subject, publicKey } = issuerOf(root);
    identity.certificate = {
      pem,
      keyPem: privatePem(this.key!),
      issuerSubject: subject,
      issuerPublicKey: publicKey,
    };
    this.key = undefined;
    this.owner.certificateChanged();
    this.watch();
  }

  private get validity(): Validity {
    const pem = this.owner.identity.certificate?.pem ?? '';
    if (this.read?.pem !== pem) this.read = { pem, validity: validityOf(pem) };
    return this.read.validity;
  }

  get isExpired(): boolean {
    return this.owner.clock.localUs() > this.validity.notAfter * 1000;
  }

  /** Starts a TLS handshake as the client. */
  handshake(): Required<Handshake> {
    const { clock, identity } = this.owner;
    return {
      unixUs: clock.localUs(),
      validity: this.validity,
      authorities: authoritiesOf(identity),
    };
  }

  /** Completes a TLS handshake as the server. */
  refusal(client: Handshake | undefined): RpcError | undefined {
    return client && handshakeError(client, this.handshake());
  }

  /** The error that a node reports at startup if its certificates aren't valid according to its clock. */
  loadError(): string | undefined {
    const { root, certificate, nodeId } = this.owner.identity;
    const now = this.owner.clock.localUs();
    const own = chainError(certificate?.pem ?? '', nodeId, now);
    const file = '/var/lib/docker/swarm/certificates/swarm-node.crt';
    return (
      rootError(root.CACert, now) ??
      (own && `error while loading TLS certificate in ${file}: ${own}`)
    );
  }

  /** Sets the renewal and expiry timers for the node's current certificate. */
  watch(): void {
    this.stop();
    const { runtime, clock, identity } = this.owner;
    const [certificate] = readCertificates(identity.certificate?.pem ?? '');
    if (!certificate) return;
    const { notBefore, notAfter } = certificate;
    const now = clock.localUs();
    const minutes = Math.floor((notAfter - notBefore) / 60_000);
    const low = Math.floor(minutes / 2);
    const high = Math.floor((minutes * 4) / 5);
    const after = high - low < 1 ? low : low + runtime.random('ca/renewal').below(high - low);
    const renewUs = notBefore * 1000 + after * MINUTE_US - now;
    this.renewal = runtime.setRoutineTimer(Math.max(0, renewUs), this, 'renew');
    this.expiry = runtime.setRoutineTimer(Math.max(0, notAfter * 1000 - now), this, 'expired');
  }

  stop(): void {
    const { runtime } = this.owner;
    runtime.cancelTimer(this.renewal);
    runtime.cancelTimer(this.expiry);
  }

  wake(tag: string): void {
    if (tag !== 'renew') return this.owner.certificateExpired();
    this.owner.runtime.log('info', 'renewing certificate', { module: 'node/tls' });
    this.owner.renewCertificate();
  }
}
