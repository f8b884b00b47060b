/**
 * A student's connection to a live class. It resends the student's latest progress (status) until the server
 * confirms that it has been saved.
 */
import type { FromStudent, Status, ToStudent } from './protocol';
import { SteadySocket, type OpenSocket } from './steady-socket';

/**
 * The message with which a student enters a live class. It has the join code the first time, and a token
 * after that.
 */
export type Entry = Extract<FromStudent, { type: 'join' | 'resume' }>;

export interface LinkHandlers {
  received(message: ToStudent): void;
  closed(refusal: string | undefined): void;
}

/** The minimum time between two status messages, which keeps a student far below the server's rate limit. */
const PAUSE_MS = 500;
const ANSWER_MS = 10_000;

export class StudentLink {
  private readonly socket: SteadySocket<ToStudent, FromStudent>;
  private status: Status | undefined;
  private number = 0;
  private saved = 0;
  /** `busy` begins when a status message is sent, and ends `PAUSE_MS` after the server acknowledges it. */
  private state: 'away' | 'idle' | 'busy' = 'away';
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    open: OpenSocket,
    private entry: Entry,
    handlers: LinkHandlers,
  ) {
    this.socket = new SteadySocket(open, {
      opened: () => this.request(this.entry),
      received: (message) => {
        this.take(message);
        handlers.received(message);
      },
      closed: (refusal) => {
        clearTimeout(this.timer);
        this.state = 'away';
        handlers.closed(refusal);
      },
    });
  }

  /** Whether the server has stored the latest status. */
  get isSaved(): boolean {
    return this.saved === this.number;
  }

  report(status: Status): void {
    this.status = status;
    this.number++;
    this.flush();
  }

  /** Refuses the teacher's request to show the cluster. */
  decline(): void {
    this.socket.send({ type: 'decline' });
  }

  close(): void {
    clearTimeout(this.timer);
    this.socket.close();
  }

  private take(message: ToStudent): void {
    if (message.type === 'notice' && this.entry.type === 'resume')
      this.entry = { ...this.entry, seen: message.notice.id };
    else if (message.type === 'welcome') {
      this.entry = { type: 'resume', token: message.token, seen: message.seen };
      this.restAndFlush(0);
    } else if (message.type === 'saved') {
      this.saved = message.number;
      this.restAndFlush(PAUSE_MS);
    }
  }

  private restAndFlush(ms: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.state = 'idle';
      this.flush();
    }, ms);
  }

  private flush(): void {
    if (this.state !== 'idle' || !this.status || this.isSaved) return;
    this.state = 'busy';
    this.request({ type: 'status', number: this.number, status: this.status });
  }

  private request(message: FromStudent): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.socket.reconnect(), ANSWER_MS);
    this.socket.send(message);
  }
}
