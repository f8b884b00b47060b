/**
 * Event loop yielding: lets pending messages, requests and timers run, without the 4 ms that browsers add to
 * a zero-length timer. Node would process up to a thousand messages from a channel before polling its
 * sockets, so there each yield is one full iteration of the event loop.
 */

/** `setImmediate` is available in Node.js but not in browsers. */
const { setImmediate: nextRound } = globalThis as {
  readonly setImmediate?: (callback: () => void) => unknown;
};

export class TaskTurn {
  private readonly channel = nextRound ? undefined : new MessageChannel();
  private resolve: (() => void) | undefined;

  constructor() {
    if (this.channel) this.channel.port1.onmessage = () => this.release();
  }

  /** Yields for one turn of the event loop. */
  yield(): Promise<void> {
    return new Promise((resolve) => {
      this.resolve = resolve;
      if (this.channel) this.channel.port2.postMessage(0);
      else nextRound!(() => this.release());
    });
  }

  /** Closes the message channel, because open ports would keep Node.js from exiting. */
  close(): void {
    this.channel?.port1.close();
    this.channel?.port2.close();
    this.release();
  }

  private release(): void {
    const { resolve } = this;
    this.resolve = undefined;
    resolve?.();
  }
}
