/**
 * The push of one tag during an export (moby/buildkit `util/push`), with credentials from the client's session.
 */
import {
  ApiCall,
  CREDENTIALS,
  ProtoWriter,
  fullName,
  readProto,
  textOf,
  type ApiSink,
  type ImageReference,
} from '../../../../api/index.ts';
import { NO_BYTES, decodeUtf8, encodeUtf8, toBase64 } from '../../../../lib/base/index.ts';
import { push } from '../../registry/routes.ts';
import type { SessionCaller } from './client-sessions.ts';
import type { Pseudo, RunningBuild } from './running-build.ts';

export interface PushWaiter {
  pushNext(error?: string): void;
}

export class DirectPush implements SessionCaller, ApiSink {
  private readonly job: RunningBuild;
  private readonly step: Pseudo;
  private readonly reference: ImageReference;
  private readonly digest: string;
  private readonly waiter: PushWaiter;
  private readonly login = { username: '', password: '' };
  private readonly startedAt: number;
  private error: string | undefined;

  constructor(
    job: RunningBuild,
    step: Pseudo,
    reference: ImageReference,
    digest: string,
    waiter: PushWaiter,
  ) {
    this.job = job;
    this.step = step;
    this.reference = reference;
    this.digest = digest;
    this.waiter = waiter;
    this.startedAt = job.core.unixUs;
  }

  begin(): void {
    const { job } = this;
    const { session } = job;
    job.status(this.step.digest, 'pushing layers', 0, 0, this.startedAt, false);
    if (!session?.offers(CREDENTIALS)) return this.ended();
    const request = new ProtoWriter().text(1, this.reference.domain).finish();
    session.sendLast(session.call(CREDENTIALS, [], this), request);
  }

  // --- the client's credentials

  answered(_stream: number, message: Uint8Array): void {
    for (const field of readProto(message) ?? [])
      this.login[field.field === 1 ? 'username' : 'password'] = textOf(field);
  }

  ended(): void {
    if (this.job.isOver) return;
    const name = fullName(this.reference);
    const auth = toBase64(encodeUtf8(JSON.stringify(this.login)));
    const headers = { 'x-registry-auth': auth.replaceAll('+', '-').replaceAll('/', '_') };
    const path = `/images/${name}/push?tag=${this.reference.tag ?? ''}`;
    push(this.job.core, new ApiCall({ method: 'POST', path, headers, body: NO_BYTES }, this), {
      name,
    });
  }

  // --- the push's response

  head(): void {}

  data(bytes: Uint8Array): void {
    for (const text of decodeUtf8(bytes).split('\n')) {
      const line = JSON.parse(text.trim() || '{}') as {
        errorDetail?: { message: string };
        message?: string;
      };
      this.error ??= (line.errorDetail ?? line).message;
    }
  }

  end(): void {
    const { job, step, reference, error } = this;
    if (job.isOver) return;
    const name = `${fullName(reference)}:${reference.tag ?? ''}`;
    job.status(step.digest, 'pushing layers', 0, 0, this.startedAt, true);
    if (error !== undefined) return this.waiter.pushNext(`failed to push ${name}: ${error}`);
    job.status(
      step.digest,
      `pushing manifest for ${name}@${this.digest}`,
      0,
      0,
      job.core.unixUs,
      true,
    );
    this.waiter.pushNext();
  }
}
