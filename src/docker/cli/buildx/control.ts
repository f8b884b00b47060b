/**
 * Client for BuildKit's control service, which the daemon serves at `POST /grpc` (docker/buildx
 * `driver/docker`, buildkit `client`).
 */
import {
  GRPC_OK,
  GRPC_UNKNOWN,
  GrpcConnection,
  readErrorDetails,
  type GrpcEvent,
  type GrpcStatus,
  type Header,
  type SourceLocation,
} from '../../../api/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { open } from '../client.ts';
import { CliError } from '../errors.ts';

export const CONTROL = '/moby.buildkit.v1.Control/';
export const GATEWAY = '/moby.buildkit.v1.frontend.LLBBridge/';

/** `google.golang.org/grpc/codes` by number. */
const CODES = [
  'OK',
  'Canceled',
  'Unknown',
  'InvalidArgument',
  'DeadlineExceeded',
  'NotFound',
  'AlreadyExists',
  'PermissionDenied',
  'ResourceExhausted',
  'FailedPrecondition',
  'Aborted',
  'OutOfRange',
  'Unimplemented',
  'Internal',
  'Unavailable',
  'DataLoss',
  'Unauthenticated',
];

/** A BuildKit error and the Dockerfile locations it refers to. */
export class ControlError extends CliError {
  readonly places: readonly SourceLocation[];

  constructor(message: string, places: readonly SourceLocation[]) {
    super(message);
    this.places = places;
  }
}

export function errorOf({ code, message, details }: GrpcStatus): ControlError {
  const words = code === GRPC_UNKNOWN ? message : `${CODES[code] ?? code}: ${message}`;
  return new ControlError(words, details ? readErrorDetails(details) : []);
}

export class ControlClient {
  readonly fd: number;
  private readonly grpc = new GrpcConnection('client');
  constructor(fd: number) {
    this.fd = fd;
  }

  /** Starts a gRPC call, sends its one request message and closes the sending side. Returns the stream ID. */
  *ask(method: string, message: Uint8Array, metadata: readonly Header[] = []): Sys<number> {
    // Reads and writes share one API route, so the kernel can't tell them apart.
    if (/\/(Solve|Prune)$/.test(method)) yield* sys.record({ kind: 'change', of: 'engine' });
    const stream = this.grpc.call(method, metadata);
    this.grpc.message(stream, message);
    this.grpc.halfClose(stream);
    yield* this.flush();
    return stream;
  }

  /**
   * Reads from the connection and returns the gRPC events received. After a `lost` event (the connection
   * closed), no more events follow.
   */
  *receive(): Sys<readonly GrpcEvent[]> {
    const bytes = yield* sys.read(this.fd);
    if (bytes.length === 0) return [{ kind: 'lost' }];
    const events = this.grpc.receive(bytes);
    yield* this.flush();
    return events;
  }

  private *flush(): Sys<void> {
    const bytes = this.grpc.takeOutput();
    if (bytes.length > 0) yield* sys.attempt(sys.write(this.fd, bytes));
  }
}

export function* openControl(): Sys<ControlClient> {
  const headers = { connection: 'Upgrade', upgrade: 'h2c' };
  const { fd } = yield* open('POST', '/grpc', { headers, stream: true });
  return new ControlClient(fd);
}

/** Makes one call and returns all its response messages. */
export function* askControl(method: string, message: Uint8Array): Sys<Uint8Array[]> {
  const client = yield* openControl();
  const answers: Uint8Array[] = [];
  try {
    yield* client.ask(`${CONTROL}${method}`, message);
    for (;;) {
      for (const event of yield* client.receive()) {
        if (event.kind === 'message') answers.push(event.data);
        if (event.kind === 'lost') throw new CliError('Unavailable: connection closed');
        if (event.kind !== 'status') continue;
        if (event.status.code !== GRPC_OK) throw errorOf(event.status);
        return answers;
      }
    }
  } finally {
    yield* sys.close(client.fd);
  }
}
