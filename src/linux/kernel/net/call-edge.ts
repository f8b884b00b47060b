/** The totals of the calls from one container to one name and port. Its size doesn't depend on their number. */
import { BADGE_US, HANDFUL, TRAVEL_US, WAITING_US, isFailedCall } from '../../../api/index.ts';
import type { CallEdge, CallFailures, CallLife, CallRecord, Dial } from '../../../api/index.ts';
import { MILLISECOND_US, SECOND_US } from '../../../lib/base/index.ts';

/** The number of whole seconds that the rate is taken over. */
const SECONDS = 4;
const SAMPLE_US = 100 * MILLISECOND_US;
const SAMPLES = TRAVEL_US / SAMPLE_US + 1;

interface Second {
  readonly second: number;
  started: number;
  answered: number;
  answerUs: number;
}

const lifeOf = ({ id, startedAt, endedAt, outcome }: CallRecord): CallLife => ({
  id,
  startedAt,
  endedAt,
  outcome,
});

export class EdgeMeter {
  public dial: Dial;
  lastAt = 0;
  /** The open calls, oldest first. */
  readonly open = new Set<CallRecord>();
  private readonly seconds: Second[] = [];
  private readonly samples: CallRecord[] = [];
  private failures: readonly CallFailures[] = [];
  private lastAnswerUs: number | undefined;
  private lastOutcome: CallRecord['outcome'];

  constructor(dial: Dial) {
    this.dial = dial;
  }

  countStart(now: number): void {
    this.at(now).started++;
  }

  end(call: CallRecord, now: number): void {
    const { id, outcome, status, kind } = call;
    const second = this.at(now);
    if (isFailedCall(outcome)) {
      const same = this.failures.find((each) => each.outcome === outcome);
      const count = same && now - same.lastAt < BADGE_US ? same.count + 1 : 1;
      const others = this.failures.filter((each) => each !== same);
      this.failures = [...others, { outcome, status, count, lastAt: now, id }];
    } else if (outcome === 'ended' || kind === 'setup') return;
    else if (kind !== 'blocking') {
      second.answered++;
      second.answerUs += this.lastAnswerUs = now - call.startedAt;
    }
    const last = this.samples.at(-1);
    const isDue = !last || now - last.endedAt! >= SAMPLE_US || outcome !== this.lastOutcome;
    if (isDue && this.samples.push(call) > SAMPLES) this.samples.shift();
    this.lastOutcome = outcome;
  }

  /** Whether reading the edge again would give the same result. */
  isQuiet(now: number): boolean {
    return this.open.size === 0 && now - this.lastAt > BADGE_US + SECOND_US;
  }

  read(now: number): CallEdge {
    const { container, host, address, port } = this.dial;
    const current = Math.floor(now / SECOND_US);
    const recent = this.seconds.filter(({ second }) => second >= current - SECONDS);
    const sum = (field: keyof Second, list = recent) =>
      list.reduce((total, each) => total + each[field], 0);
    const whole = recent.filter(({ second }) => second < current);
    const open = [...this.open].filter(({ kind }) => kind === 'request' || kind === 'setup');
    const waiting = open.filter(({ startedAt }) => now - startedAt >= WAITING_US);
    const lives = [
      ...waiting.slice(0, HANDFUL),
      ...open.slice(waiting.length).slice(0, HANDFUL),
      ...this.samples.filter(({ endedAt }) => now - endedAt! < TRAVEL_US),
    ];
    return {
      container,
      host,
      address,
      port,
      lastAt: this.lastAt,
      rate: sum('started', whole) / SECONDS,
      answered: sum('answered'),
      answerUs: sum('answerUs'),
      lastAnswerUs: this.lastAnswerUs,
      lastOutcome: this.lastOutcome,
      waiting: waiting.length,
      lives: lives.map(lifeOf),
      failures: this.failures.filter(({ lastAt }) => now - lastAt < BADGE_US),
    };
  }

  private at(now: number): Second {
    const { seconds } = this;
    const last = seconds[seconds.length - 1];
    this.lastAt = now;
    if (last && now < (last.second + 1) * SECOND_US) return last;
    const fresh = { second: Math.floor(now / SECOND_US), started: 0, answered: 0, answerUs: 0 };
    if (seconds.push(fresh) > SECONDS + 1) seconds.shift();
    return fresh;
  }
}
