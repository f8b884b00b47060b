/**
 * Event loop yielding: lets pending messages, requests and timers run. In browsers, a yield waits for a
 * `MessageChannel` message, which avoids the 4 ms delay of a zero-length timer. In Node.js, it uses
 * `setImmediate`, because Node.js would process up to a thousand channel messages before polling its sockets.
 *
 * WebKit routes a worker's channel messages through the page's thread, so they stall while the page is busy. A
 * timer therefore races the message, and ends the yield whenever the channel is slower.
 */

/** `setImmediate` is available in Node.js but not in browsers. */
const scope = globalThis as { readonly setImmediate?: (callback: () => void) => unknown };

export class TaskTurn {
  private readonly nextRound = scope.setImmediate?.bind(scope);
  private readonly channel = this.nextRound ? undefined : new MessageChannel();
  private resolve: (() => void) | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;
  /** Limits the channel to one message at a time, so that a slow channel builds no backlog. */
  private isInFlight = false;

  constructor() {
    if (!this.channel) return;
    this.channel.port1.onmessage = () => {
      this.isInFlight = false;
      this.release();
    };
  }

  /** Yields for one turn of the event loop. */
  yield(): Promise<void> {
    return new Promise((resolve) => {
      this.resolve = resolve;
      if (!this.channel) return void this.nextRound!(() => this.release());
      if (!this.isInFlight) this.channel.port2.postMessage(0);
      this.isInFlight = true;
      this.timer = setTimeout(() => this.release());
    });
  }

  /** Closes the message channel, because open ports would keep Node.js from exiting. */
  close(): void {
    this.channel?.port1.close();
    this.channel?.port2.close();
    this.release();
  }

  private release(): void {
    clearTimeout(this.timer);
    const { resolve } = this;
    this.resolve = undefined;
    resolve?.();
  }
}
