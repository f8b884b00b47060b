/** One BuildKit build: the session that serves files, the solve call, and the status stream. */
import {
  CHECK_AGENT,
  CREDENTIALS,
  DIFF_COPY,
  GET_SECRET,
  GRPC_OK,
  HEALTH_CHECK,
  ProtoWriter,
  SEND_FILES,
  UPLOAD,
  readBuildStatus,
  readProto,
  textOf,
  type BuildStatus,
  type GrpcStatus,
} from '../../../api/index.ts';
import { toHex, toRadix } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import {
  roundsOfTurn,
  SessionServer,
  type BuildDisplay,
  type SessionOffer,
} from '../buildkit/index.ts';
import { open } from '../client.ts';
import {
  CONTROL,
  GATEWAY,
  ControlClient,
  errorOf,
  openControl,
  type ControlError,
} from './control.ts';

const DISPLAY_TICK_US = 150_000;

type Attributes = ReadonlyMap<string, string>;

export interface Exporter {
  readonly type: string;
  readonly attributes: Attributes;
}

export interface SolveRequest {
  /** Attributes for the Dockerfile frontend. */
  readonly attributes: Attributes;
  readonly exporters: readonly Exporter[];
  readonly offer: SessionOffer;
  /**
   * A key that stays the same across builds of one context, so that the daemon requests only the changed files.
   */
  readonly sharedKey: string;
}

export interface Solved<D extends BuildDisplay = BuildDisplay> {
  /**
   * The display to use from now on. If the simulated host was cloned during the build, this is a copy of the
   * display that was passed in.
   */
  readonly display: D;
  readonly failure: ControlError | undefined;
  /** The build's ref in the builder's history. */
  readonly ref: string;
  /**
   * The exporters' response, or the Dockerfile frontend's response if the request was a query such as
   * `--check`.
   */
  readonly response: Attributes;
}

function writeMap(writer: ProtoWriter, field: number, map: Attributes): ProtoWriter {
  for (const [key, value] of map)
    writer.message(field, new ProtoWriter().text(1, key).text(2, value).finish());
  return writer;
}

function readMap(data: Uint8Array, field: number): Map<string, string> {
  const map = new Map<string, string>();
  for (const entry of readProto(data) ?? []) {
    if (entry.field !== field) continue;
    const parts = readProto(entry.bytes) ?? [];
    const [key, value] = [1, 2].map((n) => parts.find((part) => part.field === n));
    map.set(key ? textOf(key) : '', value ? textOf(value) : '');
  }
  return map;
}

/** Generates an ID as BuildKit does (`identity.NewID`): 25 alphanumeric characters. */
export function* newRef(): Sys<string> {
  const bytes = yield* sys.random(25);
  return [...bytes].map((byte) => toRadix(byte % 36, 36)).join('');
}

export function* solve<D extends BuildDisplay>(request: SolveRequest, display: D): Sys<Solved<D>> {
  const ref = yield* newRef();
  const session = toHex(yield* sys.random(16)).slice(0, 25);
  const sessionFd = yield* openSession(session, request);
  const control = yield* openControl();
  try {
    const solving = new Solving(control, new SessionServer(sessionFd, request.offer), display);
    yield* solving.begin(ref, session, request);
    const { over, response, display: shown } = yield* follow(solving, sessionFd);
    const failure = over && over.code !== GRPC_OK ? errorOf(over) : undefined;
    return { ref, response, failure, display: shown };
  } finally {
    yield* sys.close(control.fd);
    yield* sys.close(sessionFd);
  }
}

function* openSession(id: string, { offer, sharedKey }: SolveRequest): Sys<number> {
  const methods = [CREDENTIALS, HEALTH_CHECK, CHECK_AGENT];
  if (offer.folders.size > 0) methods.push(DIFF_COPY);
  if (offer.target) methods.push(SEND_FILES);
  if (offer.secrets.size > 0) methods.push(GET_SECRET);
  if (offer.upload) methods.push(UPLOAD);
  const { fd } = yield* open('POST', '/session', {
    headers: {
      connection: 'Upgrade',
      upgrade: 'h2c',
      'x-docker-expose-session-uuid': id,
      'x-docker-expose-session-name': '',
      'x-docker-expose-session-sharedkey': sharedKey,
      'x-docker-expose-session-grpc-method': methods.join(', '),
    },
    stream: true,
  });
  return fd;
}

/**
 * The gRPC calls of a running build. Holds only plain data, so that the simulated host can be cloned during
 * the build.
 */
class Solving<D extends BuildDisplay> {
  readonly control: ControlClient;
  readonly session: SessionServer;
  readonly display: D;
  response: Attributes = new Map();
  over: GrpcStatus | undefined;
  sessionIsOpen = true;
  stepsTold = 0;
  private solveCall = 0;
  private statusCall = 0;
  private gatewayCall = 0;

  constructor(control: ControlClient, session: SessionServer, display: D) {
    this.control = control;
    this.session = session;
    this.display = display;
  }

  *begin(ref: string, session: string, request: SolveRequest): Sys<void> {
    const { attributes, exporters } = request;
    const asks = attributes.has('requestid');
    const solve = new ProtoWriter().text(1, ref).text(5, session);
    if (!asks) writeMap(solve.text(6, 'dockerfile.v0'), 7, attributes);
    for (const exporter of exporters) {
      const part = new ProtoWriter().text(1, exporter.type);
      solve.message(13, writeMap(part, 2, exporter.attributes).finish());
    }
    this.solveCall = yield* this.control.ask(`${CONTROL}Solve`, solve.finish());
    const status = new ProtoWriter().text(1, ref).finish();
    this.statusCall = yield* this.control.ask(`${CONTROL}Status`, status);
    if (!asks) return;
    // A query to the Dockerfile frontend, such as `--check`, goes through BuildKit's gateway service, whose
    // response contains the result.
    const question = writeMap(new ProtoWriter().text(2, 'dockerfile.v0'), 3, attributes).finish();
    const build = [['buildkit-controlapi-buildid', ref]] as const;
    this.gatewayCall = yield* this.control.ask(`${GATEWAY}Solve`, question, build);
  }

  *take(): Sys<void> {
    const { unixUs } = yield* sys.clock();
    for (const event of yield* this.control.receive()) {
      if (event.kind === 'lost') this.over = { code: 14, message: 'connection closed' };
      else if (event.kind === 'message') this.takeMessage(event.stream, event.data, unixUs);
      else if (event.kind === 'status') this.ended(event.stream, event.status);
    }
  }

  private takeMessage(stream: number, data: Uint8Array, nowUs: number): void {
    if (stream === this.statusCall) {
      const status: BuildStatus | undefined = readBuildStatus(data);
      this.stepsTold += status?.vertexes.length ?? 0;
      if (status) this.display.update(status, nowUs);
    } else if (stream === this.gatewayCall) {
      const result = (readProto(data) ?? []).find(({ field }) => field === 3);
      if (result) this.response = readMap(result.bytes, 10);
    } else if (stream === this.solveCall && this.response.size === 0)
      this.response = readMap(data, 1);
  }

  private ended(stream: number, status: GrpcStatus): void {
    if (stream === this.solveCall || stream === this.gatewayCall) this.over ??= status;
  }
}

function* follow<D extends BuildDisplay>(begun: Solving<D>, sessionFd: number): Sys<Solving<D>> {
  let solving = begun;
  for (let left = 0; ; left--) {
    if (left === 0) {
      solving = yield* sys.turn('buildx', solving);
      left = roundsOfTurn(solving.stepsTold + solving.session.entries);
    }
    const entries = [{ fd: solving.control.fd, read: true }];
    if (solving.sessionIsOpen) entries.push({ fd: sessionFd, read: true });
    const ready = yield* sys.poll(entries, DISPLAY_TICK_US);
    if (solving.sessionIsOpen && ready.some(({ fd }) => fd === sessionFd)) {
      const bytes = yield* sys.read(sessionFd);
      solving.sessionIsOpen = bytes.length > 0 && (yield* solving.session.receive(bytes));
    }
    if (ready.some(({ fd }) => fd === solving.control.fd)) yield* solving.take();
    if (solving.over) return solving;
    yield* solving.display.show(false);
  }
}
