/**
 * Client sessions (moby/buildkit `session`): connections on which the daemon calls the client for files,
 * secrets and keys. `POST /session` opens one.
 */
import {
  GRPC_UNAVAILABLE,
  GrpcConnection,
  type ApiCall,
  type ApiReceiver,
  type GrpcStatus,
  type Header,
} from '../../../../api/index.ts';

/** The code that made a call to the client and receives the response. */
export interface SessionCaller {
  /** Receives a response message. */
  answered(stream: number, data: Uint8Array): void;
  /** Called when the response on a gRPC stream ends. */
  ended(stream: number, status: GrpcStatus): void;
}

/** A listener that is notified when a client opens its session. */
export interface SessionWaiter {
  sessionOpened(): void;
}

export class BuildSession implements ApiReceiver {
  private readonly sessions: Sessions;
  readonly id: string;
  readonly sharedKey: string;
  private readonly methods: ReadonlySet<string>;
  private readonly http: ApiCall;
  private readonly grpc = new GrpcConnection('client');
  private readonly callers = new Map<number, SessionCaller>();
  closed = false;

  constructor(
    sessions: Sessions,
    id: string,
    sharedKey: string,
    methods: ReadonlySet<string>,
    http: ApiCall,
  ) {
    this.sessions = sessions;
    this.id = id;
    this.sharedKey = sharedKey;
    this.methods = methods;
    this.http = http;
  }

  begin(): void {
    this.flush();
  }

  offers(method: string): boolean {
    return this.methods.has(method);
  }

  call(method: string, metadata: readonly Header[], caller: SessionCaller): number {
    const stream = this.grpc.call(method, metadata);
    this.callers.set(stream, caller);
    this.flush();
    return stream;
  }

  send(stream: number, data: Uint8Array): void {
    this.grpc.message(stream, data);
    this.flush();
  }

  /** Sends a final message on the stream. */
  sendLast(stream: number, data: Uint8Array): void {
    this.grpc.message(stream, data);
    this.grpc.halfClose(stream);
    this.flush();
  }

  halfClose(stream: number): void {
    this.grpc.halfClose(stream);
    this.flush();
  }

  cancel(stream: number): void {
    if (!this.callers.delete(stream)) return;
    this.grpc.cancel(stream);
    this.flush();
  }

  private flush(): void {
    const bytes = this.grpc.takeOutput();
    if (bytes.length > 0 && !this.closed) this.http.write(bytes);
  }

  receive(bytes: Uint8Array): void {
    for (const event of this.grpc.receive(bytes)) {
      if (event.kind === 'lost') this.lose();
      else if (event.kind === 'message')
        this.callers.get(event.stream)?.answered(event.stream, event.data);
      else if (event.kind === 'status') this.end(event.stream, event.status);
      else if (event.kind === 'canceled')
        this.end(event.stream, { code: 1, message: 'context canceled' });
    }
    this.flush();
  }

  private end(stream: number, status: GrpcStatus): void {
    const caller = this.callers.get(stream);
    this.callers.delete(stream);
    caller?.ended(stream, status);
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
    this.sessions.forget(this.id);
    const status = { code: GRPC_UNAVAILABLE, message: 'transport is closing' };
    for (const stream of Array.from(this.callers.keys())) this.end(stream, status);
    this.http.end();
  }
}

export class Sessions {
  private readonly byId = new Map<string, BuildSession>();
  private readonly waiters = new Map<string, SessionWaiter[]>();

  find(id: string): BuildSession | undefined {
    return this.byId.get(id);
  }

  forget(id: string): void {
    this.byId.delete(id);
  }

  await(id: string, waiter: SessionWaiter): void {
    this.waiters.set(id, [...(this.waiters.get(id) ?? []), waiter]);
  }

  open(call: ApiCall): void {
    const header = (name: string) => call.headers[`x-docker-expose-session-${name}`] ?? '';
    const id = header('uuid');
    const protocol = call.headers['upgrade'] ?? '';
    const refuse = (message: string) => call.fail({ status: 400, message });
    if (this.byId.has(id)) return refuse(`session ${id} already exists`);
    if (protocol === '') return refuse('no upgrade proto in request');
    if (protocol !== 'h2c') return refuse(`protocol ${protocol} not supported`);
    const methods = new Set(header('grpc-method').split(/, */));
    const session = new BuildSession(this, id, header('sharedkey'), methods, call);
    this.byId.set(id, session);
    call.switchTo(protocol, session);
    session.begin();
    const waiters = this.waiters.get(id) ?? [];
    this.waiters.delete(id);
    for (const waiter of waiters) waiter.sessionOpened();
  }
}
