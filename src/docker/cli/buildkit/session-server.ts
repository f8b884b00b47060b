/**
 * The client side of a session (moby/buildkit `session`). During the build, it serves the daemon's requests
 * for files, secrets and an output destination.
 */
import {
  CHECK_AGENT,
  CREDENTIALS,
  DIFF_COPY,
  GET_SECRET,
  GRPC_NOT_FOUND,
  GRPC_OK,
  GRPC_UNIMPLEMENTED,
  GRPC_UNKNOWN,
  GrpcConnection,
  HEALTH_CHECK,
  ProtoWriter,
  SEND_FILES,
  UPLOAD,
  readPacket,
  readProto,
  textOf,
  writePacket,
  type GrpcEvent,
  type Header,
} from '../../../api/index.ts';
import { NO_BYTES } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { pathErrorText } from '../files.ts';
import { sizeRefusal } from '../size-limit.ts';
import { FileReceiver } from './receive.ts';
import { SendFailure, walkFolder } from './walk.ts';
import { storedLogin } from '../registry-auth.ts';

export interface SessionOffer {
  /** Directories, keyed by the name the daemon uses for them. */
  readonly folders: ReadonlyMap<string, { readonly path: string; readonly resetOwner: boolean }>;
  /** Secret contents by ID. */
  readonly secrets: ReadonlyMap<string, Uint8Array>;
  readonly sshIds?: readonly string[];
  /** The client's environment, which locates its registry credentials. */
  readonly env?: Readonly<Record<string, string>>;
  /** The output destination: a directory, or an open file for an archive. */
  readonly target: { readonly folder: string } | { readonly fd: number } | undefined;
  /** An archive that the daemon requests by URL. */
  readonly upload?: Uint8Array;
}

const PIECE = 32 * 1024;
/**
 * The client stops reading files while this many outgoing messages are waiting for the daemon to accept more
 * data.
 */
const BACKLOG_MAX = 8;

/** A transfer of files to the daemon. */
interface Sending {
  readonly folder: string;
  readonly paths: readonly string[];
  /** The files that the daemon asked for, as indexes into `paths`, and how many of them have been sent. */
  readonly requested: number[];
  done: number;
  /** The file that is being sent. */
  fd: number | undefined;
}

export class SessionServer {
  private readonly fd: number;
  private readonly offer: SessionOffer;
  private readonly grpc = new GrpcConnection('server');
  private readonly methods = new Map<number, string>();
  private readonly sendings = new Map<number, Sending>();
  private readonly receivers = new Map<number, FileReceiver>();

  constructor(fd: number, offer: SessionOffer) {
    this.fd = fd;
    this.offer = offer;
  }

  /** Number of files and messages that the session holds, used to estimate the cost of cloning its state. */
  get entries(): number {
    let count = this.grpc.backlog;
    for (const { paths } of this.sendings.values()) count += paths.length;
    for (const receiver of this.receivers.values()) count += receiver.entries;
    return count;
  }

  /** Handles bytes from the daemon. Returns false once the connection is unusable. */
  *receive(bytes: Uint8Array): Sys<boolean> {
    let alive = true;
    for (const event of this.grpc.receive(bytes)) {
      if (event.kind === 'lost') alive = false;
      else yield* this.take(event);
    }
    for (const [stream, sending] of this.sendings) yield* this.sendFiles(stream, sending);
    yield* this.flush();
    return alive;
  }

  private *flush(): Sys<void> {
    const bytes = this.grpc.takeOutput();
    if (bytes.length === 0) return;
    yield* sys.attempt(sys.write(this.fd, bytes));
  }

  private *take(event: GrpcEvent): Sys<void> {
    if (event.kind === 'call') yield* this.called(event.stream, event.method, event.metadata);
    else if (event.kind === 'message') yield* this.message(event.stream, event.data);
    else if (event.kind === 'half-closed') yield* this.callerDone(event.stream);
    else if (event.kind === 'canceled') yield* this.forget(event.stream);
  }

  private *forget(stream: number): Sys<void> {
    const fd = this.sendings.get(stream)?.fd;
    if (fd !== undefined) yield* sys.close(fd);
    this.methods.delete(stream);
    this.sendings.delete(stream);
    this.receivers.delete(stream);
  }

  private *finish(stream: number, code = GRPC_OK, message = ''): Sys<void> {
    this.grpc.status(stream, { code, message });
    yield* this.forget(stream);
  }

  private *called(stream: number, method: string, metadata: readonly Header[]): Sys<void> {
    this.methods.set(stream, method);
    if (method === DIFF_COPY) yield* this.beginSending(stream, metadata);
    else if (method === SEND_FILES && this.offer.target && 'folder' in this.offer.target)
      this.receivers.set(stream, new FileReceiver(this.offer.target.folder));
    else if (method === UPLOAD) yield* this.sendUpload(stream);
    else if (!ANSWERED.includes(method))
      yield* this.finish(stream, GRPC_UNIMPLEMENTED, `unknown method ${method}`);
  }

  // --- files for the daemon

  private *sendUpload(stream: number): Sys<void> {
    const { upload } = this.offer;
    if (!upload) return yield* this.finish(stream, GRPC_NOT_FOUND, 'no http response from session');
    for (let at = 0; at < upload.length; at += PIECE) {
      const part = new ProtoWriter().bytes(1, upload.subarray(at, at + PIECE)).finish();
      this.grpc.message(stream, part);
    }
    yield* this.finish(stream);
  }

  private *beginSending(stream: number, metadata: readonly Header[]): Sys<void> {
    const all = (name: string) => metadata.filter(([key]) => key === name).map(([, v]) => v);
    const name = all('dir-name')[0] ?? '';
    const folder = this.offer.folders.get(name);
    if (!folder)
      return yield* this.finish(stream, GRPC_NOT_FOUND, `no access allowed to dir "${name}"`);
    try {
      const stats = yield* walkFolder(folder.path, {
        followPaths: all('followpaths'),
        excludes: all('exclude-patterns'),
        resetOwner: folder.resetOwner,
      });
      const bytes = stats.reduce((sum, { size }) => sum + size, 0);
      const refusal = sizeRefusal(bytes);
      if (refusal !== undefined) throw new SendFailure(refusal);
      for (const stat of stats) this.grpc.message(stream, writePacket({ kind: 'stat', stat }));
      this.grpc.message(stream, writePacket({ kind: 'stat', stat: undefined }));
      const paths = Object.freeze(stats.map(({ path }) => path));
      this.sendings.set(stream, {
        folder: folder.path,
        paths,
        requested: [],
        done: 0,
        fd: undefined,
      });
    } catch (error) {
      yield* this.sendError(stream, error);
    }
  }

  private *sendError(stream: number, error: unknown): Sys<void> {
    if (!(error instanceof SendFailure) && !(error instanceof SysError)) throw error;
    const message = error instanceof SysError ? pathErrorText(error) : error.message;
    this.grpc.message(stream, writePacket({ kind: 'error', message }));
    yield* this.finish(stream, GRPC_UNKNOWN, message);
  }

  /** Reads only as fast as the daemon takes the data, so that a large file is never held in memory. */
  private *sendFiles(stream: number, sending: Sending): Sys<void> {
    try {
      while (sending.done < sending.requested.length && this.grpc.backlog < BACKLOG_MAX) {
        const id = sending.requested[sending.done]!;
        sending.fd ??= yield* sys.open(`${sending.folder}/${sending.paths[id]!}`, { read: true });
        const data = yield* sys.read(sending.fd, PIECE);
        this.grpc.message(stream, writePacket({ kind: 'data', id, data }));
        if (data.length > 0) continue;
        yield* sys.close(sending.fd);
        sending.fd = undefined;
        sending.done++;
      }
    } catch (error) {
      yield* this.sendError(stream, error);
    }
  }

  // --- messages

  private *message(stream: number, data: Uint8Array): Sys<void> {
    switch (this.methods.get(stream)) {
      case DIFF_COPY: {
        const packet = readPacket(data);
        const sending = this.sendings.get(stream);
        if (packet?.kind === 'request' && sending?.paths[packet.id] !== undefined)
          sending.requested.push(packet.id);
        else if (packet?.kind === 'fin') {
          this.grpc.message(stream, writePacket({ kind: 'fin' }));
          yield* this.finish(stream);
        }
        return;
      }
      case SEND_FILES:
        return yield* this.takeFiles(stream, data);
      case GET_SECRET:
        return yield* this.answerSecret(stream, data);
      case CHECK_AGENT:
        if (!this.offer.sshIds?.includes(idOf(data) || 'default'))
          return yield* this.finish(stream, GRPC_NOT_FOUND, 'unset ssh forward key');
        this.grpc.message(stream, NO_BYTES);
        return yield* this.finish(stream);
      case CREDENTIALS: {
        const login = this.offer.env && (yield* storedLogin(this.offer.env, idOf(data)));
        const answer = login && new ProtoWriter().text(1, login.username).text(2, login.password);
        this.grpc.message(stream, answer?.finish() ?? NO_BYTES);
        return yield* this.finish(stream);
      }
      case HEALTH_CHECK:
        this.grpc.message(stream, new ProtoWriter().number(1, 1).finish());
        return yield* this.finish(stream);
    }
  }

  private *answerSecret(stream: number, data: Uint8Array): Sys<void> {
    const id = idOf(data);
    const secret = this.offer.secrets.get(id);
    if (!secret) return yield* this.finish(stream, GRPC_NOT_FOUND, `secret ${id} not found`);
    this.grpc.message(stream, new ProtoWriter().bytes(1, secret).finish());
    yield* this.finish(stream);
  }

  private *takeFiles(stream: number, data: Uint8Array): Sys<void> {
    const { target } = this.offer;
    if (target && 'fd' in target) {
      for (const field of readProto(data) ?? [])
        if (field.field === 1) yield* sys.write(target.fd, field.bytes);
      return;
    }
    const receiver = this.receivers.get(stream);
    const packet = readPacket(data);
    if (!receiver || !packet) return;
    for (const answer of yield* receiver.take(packet))
      this.grpc.message(stream, writePacket(answer));
    if (packet.kind === 'fin') yield* this.finish(stream);
  }

  private *callerDone(stream: number): Sys<void> {
    const method = this.methods.get(stream);
    if (method === SEND_FILES || method === DIFF_COPY) yield* this.finish(stream);
  }
}

function idOf(request: Uint8Array): string {
  const field = (readProto(request) ?? []).find(({ field: number }) => number === 1);
  return field ? textOf(field) : '';
}

const ANSWERED = [SEND_FILES, GET_SECRET, CHECK_AGENT, CREDENTIALS, HEALTH_CHECK, DIFF_COPY];
