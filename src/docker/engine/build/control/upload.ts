/**
 * A context that buildx read from stdin. buildx passes a session URL instead of a directory, and sends the
 * archive on request (buildkit `session/upload`).
 */
import { concatBytes } from '../../../../lib/base/index.ts';
import { UPLOAD, readProto, type GrpcStatus } from '../../../../api/index.ts';
import type { SessionCaller, SessionWaiter, Sessions } from '../buildkit/client-sessions.ts';

const ADDRESS = 'http://buildkit-session/';

export interface UploadTaker {
  uploaded(archive: Uint8Array): void;
  uploadFailed(message: string): void;
}

export function isUpload(context: string | undefined): context is string {
  return context?.startsWith(ADDRESS) ?? false;
}

export class Upload implements SessionCaller, SessionWaiter {
  private readonly sessions: Sessions;
  private readonly session: string;
  private readonly address: string;
  private readonly taker: UploadTaker;
  private readonly parts: Uint8Array[] = [];

  constructor(sessions: Sessions, session: string, address: string, taker: UploadTaker) {
    this.sessions = sessions;
    this.session = session;
    this.address = address;
    this.taker = taker;
  }

  begin(): void {
    if (this.sessions.find(this.session)) this.sessionOpened();
    else this.sessions.await(this.session, this);
  }

  sessionOpened(): void {
    const session = this.sessions.find(this.session);
    const path = this.address.slice(ADDRESS.length - 1);
    session?.call(
      UPLOAD,
      [
        ['urlpath', path],
        ['urlhost', 'buildkit-session'],
      ],
      this,
    );
  }

  answered(_stream: number, data: Uint8Array): void {
    for (const { field, bytes } of readProto(data) ?? []) if (field === 1) this.parts.push(bytes);
  }

  ended(_stream: number, { code, message }: GrpcStatus): void {
    if (code === 0) this.taker.uploaded(concatBytes(this.parts));
    else this.taker.uploadFailed(message);
  }
}
