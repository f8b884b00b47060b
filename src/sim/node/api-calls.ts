/**
 * Engine API requests from outside the node (the page, `serve`). Each is an `ApiCall` whose response is
 * streamed.
 */
import { ApiCall, type ApiHead, type ApiRequest, type ApiSink } from '../../api/index.ts';
import { encodeUtf8 } from '../../lib/base/index.ts';
import type { Outbox } from './outbox.ts';

/** The response when no daemon is running, as a client library would report it. */
const NO_DAEMON: ApiHead = Object.freeze({
  status: 503,
  headers: Object.freeze({ 'Content-Type': 'application/json' }),
  hijacked: false,
});

class OutsideSink implements ApiSink {
  private readonly owner: ApiCalls;
  private readonly call: string;
  private readonly outbox: Outbox;

  constructor(owner: ApiCalls, call: string, outbox: Outbox) {
    this.owner = owner;
    this.call = call;
    this.outbox = outbox;
  }

  head(head: ApiHead): void {
    this.outbox.put({ kind: 'api-head', call: this.call, head });
  }
  data(data: Uint8Array): void {
    if (data.length > 0) this.outbox.put({ kind: 'api-data', call: this.call, data });
  }
  end(): void {
    this.outbox.put({ kind: 'api-end', call: this.call });
    this.owner.forget(this.call);
  }
}

/** The handler of API calls: this node's daemon, while it runs. */
export interface Daemon {
  /** Passes a call to the daemon; returns false if no daemon is listening. */
  accept(call: ApiCall): boolean;
  readonly engineVersion: string;
}

export class ApiCalls {
  private readonly daemon: Daemon;
  private readonly outbox: Outbox;
  private readonly calls = new Map<string, ApiCall>();

  constructor(daemon: Daemon, outbox: Outbox) {
    this.daemon = daemon;
    this.outbox = outbox;
  }

  open(id: string, request: ApiRequest): void {
    const sink = new OutsideSink(this, id, this.outbox);
    const call = new ApiCall(request, sink, this.daemon.engineVersion);
    this.calls.set(id, call);
    if (this.daemon.accept(call)) return;
    sink.head(NO_DAEMON);
    sink.data(encodeUtf8('{"message":"Cannot connect to the Docker daemon."}\n'));
    sink.end();
  }

  data(id: string, data: Uint8Array): void {
    this.calls.get(id)?.receive(data);
  }
  closeInput(id: string): void {
    this.calls.get(id)?.closeInput();
  }
  hangUp(id: string): void {
    const call = this.calls.get(id);
    this.calls.delete(id);
    call?.hangUp();
  }
  forget(id: string): void {
    this.calls.delete(id);
  }

  /** Closes all connections when the daemon has stopped. */
  lose(): void {
    for (const id of Array.from(this.calls.keys())) {
      this.outbox.put({ kind: 'api-end', call: id });
      this.hangUp(id);
    }
  }
}
