/**
 * A student's connection to a live class. It resends the student's latest progress (status) until the server
 * confirms that it has been saved.
 */
import type { FaultOutcome, FromStudent, Status, ToStudent } from './protocol.ts';
import { SteadySocket, type OpenSocket, type SocketHandlers } from './steady-socket.ts';

/**
 * The message with which a student enters a live class. It has the join code the first time, and a token
 * after that.
 */
export type Entry = Extract<FromStudent, { type: 'join' | 'resume' }>;

export type LinkHandlers = Omit<SocketHandlers<ToStudent>, 'opened'>;

/** The minimum time between two status messages, which keeps a student far below the server's rate limit. */
const PAUSE_MS = 500;
const ANSWER_MS = 10_000;

export class StudentLink {
  private entry: Entry;
  private readonly socket: SteadySocket<ToStudent, FromStudent>;
  /** The latest status in each assignment, oldest first, until the server has stored it. */
  private unsaved: { readonly number: number; readonly status: Status }[] = [];
  private number = 0;
  /** `busy` begins when a status message is sent, and ends `PAUSE_MS` after the server acknowledges it. */
  private state: 'away' | 'idle' | 'busy' = 'away';
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(open: OpenSocket, entry: Entry, handlers: LinkHandlers) {
    this.entry = entry;
    this.socket = new SteadySocket(open, {
      opened: () => this.request(this.entry),
      received: (message) => {
        this.take(message);
        handlers.received(message);
      },
      closed: (refusal, hasOpened) => {
        clearTimeout(this.timer);
        this.state = 'away';
        handlers.closed(refusal, hasOpened);
      },
    });
  }

  /** Whether the server has stored the latest status. */
  get isSaved(): boolean {
    return this.unsaved.length === 0;
  }

  report(status: Status): void {
    const others = this.unsaved.filter((each) => each.status.assignment !== status.assignment);
    this.unsaved = [...others, { number: ++this.number, status }];
    this.flush();
  }

  /** Refuses the teacher's request to show the cluster. */
  decline(): void {
    this.socket.send({ type: 'decline' });
  }

  /** Tells the teacher what the fault in this notice did. */
  answerFault(notice: number, outcome: FaultOutcome): void {
    this.socket.send({ type: 'outcome', notice, outcome });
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
      this.unsaved = this.unsaved.filter(({ number }) => number !== message.number);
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
    if (this.state !== 'idle' || this.isSaved) return;
    this.state = 'busy';
    this.request({ type: 'status', ...this.unsaved[0]! });
  }

  private request(message: FromStudent): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.socket.reconnect(), ANSWER_MS);
    this.socket.send(message);
  }
}
