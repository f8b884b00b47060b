/**
 * `POST /grpc`: BuildKit's own services (`moby.buildkit.v1.Control` and the gateway through which clients run
 * a frontend), which buildx uses over an Engine API connection.
 */
import {
  GRPC_NOT_FOUND,
  GRPC_OK,
  GRPC_UNIMPLEMENTED,
  GrpcConnection,
  type ApiCall,
  type ApiReceiver,
  type GrpcEvent,
  type GrpcStatus,
} from '../../../../api/index.ts';
import { NO_BYTES } from '../../../../lib/base/index.ts';
import type { BuildKit } from '../buildkit/buildkit.ts';
import { readGatewaySolve, readRef, readReturnedError, readSolve, writePong } from './messages.ts';
import { readFilter, writeUsage, writeUsages } from './usage.ts';
import type { OpenAnswer, Solve } from './solve.ts';

const CONTROL = '/moby.buildkit.v1.Control/';
const GATEWAY = '/moby.buildkit.v1.frontend.LLBBridge/';
const BUILD_ID = 'buildkit-controlapi-buildid';
const OK: GrpcStatus = { code: GRPC_OK, message: '' };

/** The capabilities from `frontend/gateway/pb/caps.go` that a Dockerfile build asks for. */
const CAPABILITIES = ['solve.base', 'solve.inlinereturn', 'return', 'returnmap', 'importcaches'];
const ATTESTATIONS = 'exporter.image.attestations';

interface Asked {
  readonly method: string;
  /** The ID of the build (BuildKit "solve") that a call to the gateway API belongs to. */
  readonly build: string;
  message: Uint8Array;
}

export class ControlConnection implements ApiReceiver {
  private readonly buildKit: BuildKit;
  private readonly http: ApiCall;
  private readonly grpc = new GrpcConnection('server');
  private readonly asked = new Map<number, Asked>();
  /** BuildKit `Solve` calls that are still in progress on this connection, by gRPC stream ID. */
  private readonly solving = new Map<number, Solve>();
  private readonly refs = new Set<string>();
  private closed = false;

  constructor(buildKit: BuildKit, http: ApiCall) {
    this.buildKit = buildKit;
    this.http = http;
  }

  begin(): void {
    this.flush();
  }

  receive(bytes: Uint8Array): void {
    for (const event of this.grpc.receive(bytes)) this.take(event);
    this.flush();
  }

  private take(event: GrpcEvent): void {
    if (event.kind === 'call') {
      const build = event.metadata.find(([name]) => name === BUILD_ID)?.[1] ?? '';
      this.asked.set(event.stream, { method: event.method, build, message: NO_BYTES });
    } else if (event.kind === 'message') {
      const asked = this.asked.get(event.stream);
      if (asked) asked.message = event.data;
    } else if (event.kind === 'half-closed') {
      const asked = this.asked.get(event.stream);
      this.asked.delete(event.stream);
      if (asked) this.answer(event.stream, asked);
    } else if (event.kind === 'canceled') {
      this.asked.delete(event.stream);
      this.solving.get(event.stream)?.cancel();
      this.solving.delete(event.stream);
    } else if (event.kind === 'lost') this.lose();
  }

  private answer(stream: number, { method, build, message }: Asked): void {
    const { buildKit } = this;
    const open = new StreamAnswer(this, stream);
    switch (method) {
      case `${CONTROL}ListWorkers`:
        return open.only(buildKit.describeWorkers());
      case `${CONTROL}Info`:
        return open.only(buildKit.describeVersion());
      case `${CONTROL}ListenBuildHistory`:
        for (const event of buildKit.history.events(message)) open.message(event);
        return open.end(OK);
      case `${CONTROL}UpdateBuildHistory`: {
        const ref = readRef(message);
        if (buildKit.history.remove(ref)) return open.only(NO_BYTES);
        return open.end({
          code: GRPC_NOT_FOUND,
          message: `failed to find record ${ref}: not found`,
        });
      }
      case `${CONTROL}Solve`: {
        const request = readSolve(message);
        const solve = buildKit.solveOf(request.ref);
        this.refs.add(request.ref);
        this.solving.set(stream, solve);
        return solve.ask(request, open);
      }
      case `${CONTROL}DiskUsage`:
      case `${CONTROL}Prune`: {
        if (method.endsWith('DiskUsage'))
          return open.only(writeUsages(buildKit.usage().filter(readFilter(message))));
        for (const usage of buildKit.pruneAs(message))
          open.message(writeUsage({ ...usage, Shared: false }));
        return open.end(OK);
      }
      case `${CONTROL}Status`:
        return buildKit.solveOf(readRef(message)).watch(open);
      case `${GATEWAY}Ping`:
        return open.only(
          writePong(
            CAPABILITIES,
            buildKit.solver.core.disk.images.keepsContent ? [ATTESTATIONS] : [],
          ),
        );
      case `${GATEWAY}Solve`:
        return buildKit.solveOf(build).name(readGatewaySolve(message), build, open);
      case `${GATEWAY}Return`:
        buildKit.solveOf(build).returned(readReturnedError(message));
        return open.only(NO_BYTES);
      default: {
        const words = method.slice(1).replace('/', ': ');
        return open.end({ code: GRPC_UNIMPLEMENTED, message: `not simulated: ${words}` });
      }
    }
  }

  /** Sends a gRPC response message if `data` is given, and ends the response if `status` is given. */
  say(stream: number, data: Uint8Array | undefined, status?: GrpcStatus): void {
    if (this.closed) return;
    if (data) this.grpc.message(stream, data);
    if (status) {
      this.grpc.status(stream, status);
      this.solving.delete(stream);
    }
    this.flush();
  }

  private flush(): void {
    const bytes = this.grpc.takeOutput();
    if (bytes.length > 0 && !this.closed) this.http.write(bytes);
  }

  closeInput(): void {
    this.lose();
  }

  hangUp(): void {
    this.lose();
  }

  private lose(): void {
    if (this.closed) return;
    this.closed = true;
    for (const solve of this.solving.values()) solve.cancel();
    for (const ref of this.refs) this.buildKit.forgetSolve(ref);
    this.http.end();
  }
}

class StreamAnswer implements OpenAnswer {
  private readonly connection: ControlConnection;
  private readonly stream: number;

  constructor(connection: ControlConnection, stream: number) {
    this.connection = connection;
    this.stream = stream;
  }

  message(data: Uint8Array): void {
    this.connection.say(this.stream, data);
  }
  end(status: GrpcStatus): void {
    this.connection.say(this.stream, undefined, status);
  }
  only(data: Uint8Array): void {
    this.connection.say(this.stream, data, OK);
  }
}

/**
 * Opens a BuildKit control connection by upgrading the HTTP request to h2c and hijacking it, as is done for a
 * BuildKit session.
 */
export function openControl(buildKit: BuildKit, call: ApiCall): void {
  const protocol = call.headers['upgrade'] ?? '';
  const refuse = (message: string) => call.fail({ status: 400, message });
  if (protocol === '') return refuse('no upgrade proto in request');
  if (protocol !== 'h2c') return refuse(`protocol ${protocol} not supported`);
  const connection = new ControlConnection(buildKit, call);
  call.switchTo(protocol, connection);
  connection.begin();
}
