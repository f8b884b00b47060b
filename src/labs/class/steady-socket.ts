/** A WebSocket for JSON messages that reconnects until the server refuses it. */
import { REFUSED } from './protocol.ts';

export interface SocketHandlers<In> {
  opened(): void;
  received(message: In): void;
  /**
   * Called when the connection closes. If the server refused it, `refusal` is the reason, and there is no retry.
   * `hasOpened` is false if the connection was never established.
   */
  closed(refusal: string | undefined, hasOpened: boolean): void;
}

export type OpenSocket = () => Pick<
  WebSocket,
  'readyState' | 'send' | 'close' | 'onopen' | 'onmessage' | 'onclose' | 'onerror'
>;

const OPEN = 1;
const FIRST_RETRY_MS = 500;
const LONGEST_RETRY_MS = 5000;
/** Some proxies neither pass a WebSocket on nor refuse it. */
const OPENING_MS = 20_000;

export class SteadySocket<In, Out> {
  private readonly open: OpenSocket;
  private readonly handlers: SocketHandlers<In>;
  private socket: ReturnType<OpenSocket> | undefined;
  private retry: ReturnType<typeof setTimeout> | undefined;
  private retryMs = FIRST_RETRY_MS;
  private hasOpened = false;

  constructor(open: OpenSocket, handlers: SocketHandlers<In>) {
    this.open = open;
    this.handlers = handlers;
    this.connect();
  }

  /** Returns false if there is no connection. */
  send(message: Out): boolean {
    if (this.socket?.readyState !== OPEN) return false;
    this.socket.send(JSON.stringify(message));
    return true;
  }

  /** Replaces a connection that no longer answers. A browser can take minutes to notice that by itself. */
  reconnect(): void {
    this.close();
    // The random part keeps a whole class from reconnecting at the same instant.
    this.retry = setTimeout(() => this.connect(), this.retryMs * (0.5 + Math.random()));
    this.retryMs = Math.min(LONGEST_RETRY_MS, 2 * this.retryMs);
    this.handlers.closed(undefined, this.hasOpened);
  }

  close(): void {
    clearTimeout(this.retry);
    const { socket } = this;
    this.socket = undefined;
    socket?.close();
  }

  private connect(): void {
    const socket = this.open();
    this.socket = socket;
    socket.onerror = () => undefined;
    this.hasOpened = false;
    this.retry = setTimeout(() => this.reconnect(), OPENING_MS);
    socket.onopen = () => {
      clearTimeout(this.retry);
      this.hasOpened = true;
      this.handlers.opened();
    };
    socket.onmessage = ({ data }) => {
      if (socket !== this.socket) return;
      this.retryMs = FIRST_RETRY_MS;
      this.handlers.received(JSON.parse(data as string) as In);
    };
    socket.onclose = ({ code, reason }) => {
      if (socket !== this.socket) return;
      if (code === REFUSED) this.handlers.closed(reason, true);
      else this.reconnect();
    };
  }
}
