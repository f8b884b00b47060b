/**
 * A node's request for its first certificate (swarmkit `node/node.go` loadSecurityConfig, `ca/config.go`). It
 * downloads the cluster's root certificate, checks it against the token, and requests a certificate. Each of
 * the two requests is tried five times, two seconds apart.
 */
import {
  apiRefusal,
  recordEvidence,
  type JoinRefusal,
  type NodeAvailability,
} from '../../../api/index.ts';
import type { Runtime, Wakeable } from '../../../lib/base/index.ts';
import { parseJoinToken, type IssuedCertificate } from '../ca/index.ts';
import type { Failure, RpcHub, RpcReply } from '../rpc/index.ts';
import type { NodeIdentity } from './identity.ts';
import type { SwarmClock } from '../store/index.ts';
import { chainError, rootError } from './validity.ts';

const ATTEMPTS = 5;
const RETRY_US = 2_000_000;
const CALL_TIMEOUT_US = 5_000_000;

export interface JoinOwner {
  readonly clock: SwarmClock;
  joinSucceeded(issued: IssuedCertificate, root: NodeIdentity['root'], address: string): void;
  joinFailed(error: Failure): void;
}

interface RootAnswer {
  readonly root: NodeIdentity['root'];
}

const untimely = (problem: string) => apiRefusal(500, { rule: 'certificate-time', problem });

export class JoinAttempt implements RpcReply, Wakeable {
  private readonly runtime: Runtime;
  private readonly hub: RpcHub;
  private readonly owner: JoinOwner;
  private readonly remotes: readonly string[];
  private readonly token: string;
  private readonly availability: NodeAvailability;
  /** The public key to be certified. */
  private readonly publicKey: string;
  private attempts = 0;
  private root: RootAnswer | undefined;
  private callId: number | undefined;
  private cancelled = false;

  constructor(
    runtime: Runtime,
    hub: RpcHub,
    owner: JoinOwner,
    remotes: readonly string[],
    token: string,
    availability: NodeAvailability,
    publicKey: string,
  ) {
    this.runtime = runtime;
    this.hub = hub;
    this.owner = owner;
    this.remotes = remotes;
    this.token = token;
    this.availability = availability;
    this.publicKey = publicKey;
  }

  private get remote(): string {
    return this.remotes[(this.attempts - 1) % this.remotes.length]!;
  }

  begin(): void {
    this.attempts++;
    const { remote, token, availability, publicKey } = this;
    const tls = { unixUs: this.owner.clock.localUs() };
    this.callId = this.root
      ? this.hub.call(
          remote,
          'ca.issue',
          { token, availability, publicKey, tls },
          CALL_TIMEOUT_US,
          this,
        )
      : this.hub.call(remote, 'ca.root', {}, CALL_TIMEOUT_US, this);
  }

  cancel(): void {
    this.cancelled = true;
    if (this.callId !== undefined) this.hub.cancel(this.callId);
  }

  answered(value: unknown): void {
    if (this.cancelled) return;
    const now = this.owner.clock.localUs();
    if (this.root) {
      const issued = value as IssuedCertificate;
      const message = chainError(issued.certificate, issued.nodeId, now);
      if (message) {
        this.record('clock');
        return this.owner.joinFailed(untimely(message));
      }
      this.owner.joinSucceeded(issued, this.root.root, this.remote);
      return;
    }
    const answer = value as RootAnswer;
    const hash = parseJoinToken(this.token);
    if (this.token !== '' && hash !== answer.root.CACertHash)
      return this.retry(
        apiRefusal(500, { rule: 'token-other-ca', hash: String(hash) }),
        'other-swarm',
      );
    const invalid = rootError(answer.root.CACert, now);
    if (invalid) return this.retry(untimely(invalid), 'clock');
    this.root = answer;
    this.attempts = 0;
    this.begin();
  }

  failed(error: Failure): void {
    const { rule } = error.refusal ?? {};
    if (rule === 'certificate-time') return this.retry(error, 'clock');
    this.retry(error, rule === 'token-refused' ? 'token' : 'no-answer');
  }

  private record(why: JoinRefusal): void {
    recordEvidence(this.runtime, { kind: 'join-failed', why, remote: this.remote });
  }

  private retry(error: Failure, why: JoinRefusal): void {
    if (this.cancelled) return;
    this.record(why);
    this.callId = undefined;
    this.runtime.setTimer(RETRY_US, this, this.attempts < ATTEMPTS ? 'again' : 'give-up', error);
  }

  wake(tag: string, error: unknown): void {
    if (this.cancelled) return;
    if (tag === 'again') this.begin();
    else this.owner.joinFailed(error as Failure);
  }
}
