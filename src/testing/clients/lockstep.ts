/**
 * Gives a served machine time only while a client waits for it, as `exec` does for our own: what is typed finds
 * the machine at the same instant on every run, and nobody waits for a clock.
 */
import type { Server, ServerResponse } from 'node:http';
import type { SimulatedHost } from '../../host';

/** What a machine may do before the client is looked at again. */
const WINDOW_US = 5_000;
/** The client has answers to read, and may have more to ask: the machine then goes at 20 times the wall clock. */
const BREATH_MS = 1;
const BREATH_US = 20_000;

/** Without a question for so long, a client sleeps: the machine goes on, as it would under a real one. */
const QUIET_MS = 80;
const SLEEP_MS = 5;
const SLEEP_US = 50_000;
/** Whoever asks more often than that for one command waits for something, and sleeps between two looks. */
const MANY_QUESTIONS = 100;

/** For what came over the network: a host that has work does not let go of the thread. */
const turn = () => new Promise<void>((resolve) => setImmediate(resolve));
const pause = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

export class Lockstep {
  private readonly answers = new Set<ServerResponse>();
  private streams = 0;
  private questions = 0;
  private wake: () => void = () => undefined;

  constructor(
    private readonly host: SimulatedHost,
    server: Server,
    /** The client looks again and again, and sleeps in between. */
    private readonly sleeps = false,
  ) {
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

  /** Until the client asks something or ends. */
  private woken(): Promise<void> {
    return new Promise((resolve) => (this.wake = resolve));
  }

  /** The same, or until it has slept for a while. */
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

  /** Until the client has come to its end, or that instant; tells which. */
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
