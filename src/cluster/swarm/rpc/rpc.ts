/**
 * RPC between daemons, modeling gRPC on port 2377. A call ends with exactly one response or one failure. It
 * fails automatically on a timeout or a connection reset.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { type ApiRefusal, isApiError, type ApiError } from '../../../api/index.ts';
import type { Runtime, TimerHandle } from '../../../lib/base/index.ts';
import { rpcRefusal, rpcText, type RpcError } from '../store/index.ts';

/** A call's error: a gRPC status, or an error message from the daemon itself. */
export type Failure = RpcError | ApiError;

export type FailureCause = 'answer' | 'timeout' | 'connection';

/** The caller's callbacks, which receive the response or the failure. */
export interface RpcReply {
  answered(value: unknown): void;
  failed(error: Failure, why: FailureCause): void;
}

/** The server side of a call. Any response after the first `answer` or `fail` is ignored. */
export interface RpcResponder<Reason extends Failure = Failure> {
  answer(value: unknown): void;
  fail(error: Reason): void;
}

export interface RpcHandler {
  /** Whether the port is open: only managers listen. */
  readonly listening: boolean;
  /** The port that the server listens on. */
  readonly port: string;
  serve(service: string, fromAddress: string, body: unknown, responder: RpcResponder): void;
}

export const ERR_DEADLINE: RpcError = rpcRefusal('DeadlineExceeded', { rule: 'deadline' });

export function refusedConnection(address: string, reason = 'connection refused'): RpcError {
  return rpcRefusal('Unavailable', { rule: 'no-connection', address, reason });
}

/** HTTP status of a gRPC code (moby `api/server/httpstatus`). */
const STATUS: Readonly<Record<string, number>> = Object.freeze(
  wordTable({
    InvalidArgument: 400,
    FailedPrecondition: 400,
    NotFound: 404,
    AlreadyExists: 409,
    PermissionDenied: 403,
    Unavailable: 503,
    Unimplemented: 501,
  }),
);

/** Only the daemons' own calls fail without a rule, and such a failure means that the component can't work. */
export function toApiError(failure: Failure): ApiRefusal {
  const { status, message } = isApiError(failure)
    ? failure
    : { status: STATUS[failure.code] ?? 500, message: rpcText(failure) };
  return { status, message, refusal: failure.refusal ?? { rule: 'swarm-error', error: message } };
}

const DEFAULT_PORT = '2377';

/** The "connection refused" message: nothing listens on this port. */
export const PORT_CLOSED: WireMessage = Object.freeze({ rpc: 'closed' });

type WireMessage =
  | { readonly rpc: 'closed' }
  | {
      readonly rpc: 'request';
      readonly id: number;
      /** The destination port; omitted for the default port. */
      readonly port?: string;
      readonly service: string;
      readonly body: unknown;
    }
  | { readonly rpc: 'answer'; readonly id: number; readonly value: unknown }
  | { readonly rpc: 'failure'; readonly id: number; readonly error: Failure };

interface Outstanding {
  readonly reply: RpcReply;
  readonly address: string;
  readonly port: string;
  timer: TimerHandle | undefined;
}

/** Sends one message to the daemon at a LAN address. */
export interface RpcSender {
  sendRpc(address: string, label: string, message: unknown): void;
}

export class RpcHub {
  private readonly runtime: Runtime;
  private readonly sender: RpcSender;
  private readonly handler: RpcHandler;
  /** Our own LAN address. Calls to it never leave the host. */
  private readonly ownAddress: string;
  private readonly outstanding = new Map<number, Outstanding>();
  private nextId: number;

  constructor(runtime: Runtime, sender: RpcSender, handler: RpcHandler, ownAddress: string) {
    this.runtime = runtime;
    this.sender = sender;
    this.handler = handler;
    this.ownAddress = ownAddress;
    // Start at a random ID so that responses to calls from before a daemon restart are not mistaken for ours.
    this.nextId = runtime.random('rpc').below(0x40000000) * 1024;
  }

  /** Sends an RPC request to `remote`, which is "address:port" or just an address. */
  call(
    remote: string,
    service: string,
    body: unknown,
    timeoutUs: number,
    reply: RpcReply,
    isOwn = false,
  ): number {
    const [address, port] = splitHostPort(remote);
    const id = this.nextId++;
    const entry: Outstanding = { reply, address, port, timer: undefined };
    this.outstanding.set(id, entry);
    entry.timer = this.runtime.setTimer(timeoutUs, this, 'deadline', id);
    if (isOwn || address === this.ownAddress) {
      if (isOwn || this.handler.listening)
        this.handler.serve(service, this.ownAddress, body, new LocalResponder(this, id));
      else this.settleFailure(id, refusedConnection(`${address}:${port}`), 'connection');
      return id;
    }
    const other = port === DEFAULT_PORT ? {} : { port };
    const message: WireMessage = { rpc: 'request', id, ...other, service, body };
    this.sender.sendRpc(address, service, message);
    return id;
  }

  /** Cancels a call. Neither a response nor a failure is delivered. */
  cancel(id: number): void {
    this.runtime.cancelTimer(this.outstanding.get(id)?.timer);
    this.outstanding.delete(id);
  }

  receive(fromAddress: string, message: unknown): void {
    const wire = message as WireMessage;
    if (wire.rpc === 'request') {
      if (!this.handler.listening) return this.send(fromAddress, 'refused', PORT_CLOSED);
      const { port = DEFAULT_PORT, id } = wire;
      if (port !== this.handler.port) {
        const error = refusedConnection(`${this.ownAddress}:${port}`);
        return this.send(fromAddress, 'refused', { rpc: 'failure', id, error });
      }
      const responder = new RemoteResponder(this, fromAddress, wire.id, wire.service);
      this.handler.serve(wire.service, fromAddress, wire.body, responder);
      return;
    }
    if (wire.rpc === 'answer') this.settle(wire.id, wire.value);
    else if (wire.rpc === 'failure') this.settleFailure(wire.id, wire.error, 'answer');
  }

  /** Fails all pending calls to the Docker daemon at that address, because its connections were reset. */
  reset(fromAddress: string): void {
    for (const [id, entry] of Array.from(this.outstanding))
      if (entry.address === fromAddress)
        this.settleFailure(id, refusedConnection(`${entry.address}:${entry.port}`), 'connection');
  }

  wake(_tag: string, id: unknown): void {
    this.settleFailure(id as number, ERR_DEADLINE, 'timeout');
  }

  settle(id: number, value: unknown): void {
    const entry = this.outstanding.get(id);
    if (!entry) return;
    this.cancel(id);
    entry.reply.answered(value);
  }

  settleFailure(id: number, error: Failure, why: FailureCause): void {
    const entry = this.outstanding.get(id);
    if (!entry) return;
    this.cancel(id);
    entry.reply.failed(error, why);
  }

  send(address: string, label: string, message: WireMessage): void {
    this.sender.sendRpc(address, label, message);
  }
}

class LocalResponder implements RpcResponder {
  private readonly hub: RpcHub;
  private readonly id: number;

  constructor(hub: RpcHub, id: number) {
    this.hub = hub;
    this.id = id;
  }
  answer(value: unknown): void {
    this.hub.settle(this.id, value);
  }
  fail(error: Failure): void {
    this.hub.settleFailure(this.id, error, 'answer');
  }
}

class RemoteResponder implements RpcResponder {
  private readonly hub: RpcHub;
  private readonly address: string;
  private readonly id: number;
  private readonly service: string;
  private done = false;
  constructor(hub: RpcHub, address: string, id: number, service: string) {
    this.hub = hub;
    this.address = address;
    this.id = id;
    this.service = service;
  }
  answer(value: unknown): void {
    if (this.done) return;
    this.done = true;
    this.hub.send(this.address, `${this.service} ok`, { rpc: 'answer', id: this.id, value });
  }
  fail(error: Failure): void {
    if (this.done) return;
    this.done = true;
    this.hub.send(this.address, `${this.service} error`, { rpc: 'failure', id: this.id, error });
  }
}

/** Forwards a response to the original caller. */
export class RelayReply implements RpcReply {
  private readonly responder: RpcResponder;

  constructor(responder: RpcResponder) {
    this.responder = responder;
  }
  answered(value: unknown): void {
    this.responder.answer(value);
  }
  failed(error: Failure): void {
    this.responder.fail(error);
  }
}

/** True if the message means that its sender refused the connection. */
export function isPortClosed(message: unknown): boolean {
  return (message as WireMessage).rpc === 'closed';
}

export function splitHostPort(remote: string): [string, string] {
  const mark = remote.lastIndexOf(':');
  return mark < 0 ? [remote, '2377'] : [remote.slice(0, mark), remote.slice(mark + 1)];
}

/** The reply to a message that a firewall rejected on its way to `address`. */
export function rejection(message: unknown, address: string, reason: string): WireMessage {
  const wire = message as WireMessage;
  if (wire.rpc !== 'request') return PORT_CLOSED;
  return { rpc: 'failure', id: wire.id, error: refusedConnection(address, reason) };
}
