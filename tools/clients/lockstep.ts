/**
 * Advances a simulated node's clock only while a real Docker client is waiting for the node. Each command
 * therefore reaches the node at the same virtual time on every run, and nothing waits for the wall clock.
 */
import type { Server, ServerResponse } from 'node:http';
import type { SimulatedHost } from '../../src/host/index.ts';

/** How much virtual time the simulated node may run before we check on the real client again. */
const WINDOW_US = 5_000;
/**
 * While the client has responses to read and may send more requests, the node runs at 20 times wall-clock
 * speed.
 */
const BREATH_MS = 1;
const BREATH_US = 20_000;

/**
 * A polling client that sends no request for this long is assumed to be sleeping between polls. The node's clock
 * then advances, as a real node's would.
 */
const QUIET_MS = 80;
const SLEEP_MS = 5;
const SLEEP_US = 50_000;
/** A client that sends more requests than this for one command is polling, and sleeps between polls. */
const MANY_QUESTIONS = 100;

/** Yields to the event loop so that network input is handled; a busy simulator never yields on its own. */
const turn = () => new Promise<void>((resolve) => setImmediate(resolve));
const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

export class Lockstep {
  private readonly host: SimulatedHost;
  /** Whether the client is known to poll the engine, sleeping between polls. */
  private readonly sleeps: boolean;
  private readonly answers = new Set<ServerResponse>();
  private streams = 0;
  private questions = 0;
  private wake: () => void = () => undefined;

  constructor(host: SimulatedHost, server: Server, sleeps = false) {
    this.host = host;
    this.sleeps = sleeps;
    server.on('request', (_request, response: ServerResponse) => {
      this.answers.add(response);
      this.questions += 1;
      response.on('close', () => this.answers.delete(response));
      this.wake();
    });
    server.on('upgrade', (_request, socket) => {
      this.streams += 1;
      socket.on('close', () => (this.streams -= 1));
      this.wake();
    });
  }

  /** Waits until the client sends a request or exits. */
  private woken(): Promise<void> {
    return new Promise((resolve) => (this.wake = resolve));
  }

  /** Waits until the client sends a request, exits, or has slept for a while. */
  private async wokenOrAsleep(): Promise<void> {
    const asked = this.questions;
    for (let patience = QUIET_MS; ; patience = SLEEP_MS) {
      let isAwake = false;
      const woken = this.woken().then(() => (isAwake = true));
      await Promise.race([woken, pause(patience)]);
      if (isAwake || this.questions > asked) return;
      await this.host.runTo((await this.host.clock()).now + SLEEP_US);
    }
  }

  /**
   * Advances the node's clock until the client exits (returns true) or the instant `until` is reached
   * (returns false).
   */
  async drive(ended: Promise<unknown>, until: number): Promise<boolean> {
    let isOver = false;
    const before = this.questions;
    void ended.then(() => {
      isOver = true;
      this.wake();
    });
    while (!isOver) {
      if (this.answers.size + this.streams === 0) {
        const sleeps = this.sleeps ? this.questions > 0 : this.questions - before > MANY_QUESTIONS;
        await (sleeps ? this.wokenOrAsleep() : this.woken());
        continue;
      }
      const { now } = await this.host.clock();
      if (now >= until) return false;
      const isAwaited = [...this.answers].some(({ headersSent }) => !headersSent);
      await this.host.runTo(now + (isAwaited ? WINDOW_US : BREATH_US));
      await (isAwaited ? turn() : pause(BREATH_MS));
    }
    return true;
  }
}
