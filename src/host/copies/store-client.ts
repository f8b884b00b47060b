/**
 * The clients of a trial. They follow a replica that redirects them, or that refuses because it isn't the leader.
 * Untranslated: its strings are chaos commands.
 */
import { DEFAULT_STORE_API, type SingleRequest, type StoreApi } from '../../api/index.ts';
import type { StoreRequest, TrialOrder } from '../../api/index.ts';
import { MILLISECOND_US } from '../../lib/base/index.ts';
import type { Copy } from './copy.ts';
import {
  isAcknowledged,
  isRedirect,
  isReferral,
  readOutcome,
  requestWords,
} from './store-answers.ts';

const SLACK_US = 50 * MILLISECOND_US;
const LOCATION = /^(?:(?:https?:)?\/\/)?([^/:]*)[^/]*(\/[!-~]*)?/;

export interface Ask {
  readonly node: string;
  readonly key: string;
  readonly phase: StoreRequest['phase'];
  /** The value to write. A read has none. */
  readonly value?: string | undefined;
}

/** One attempt at a request. */
interface Attempt {
  readonly ask: Ask;
  readonly node: string;
  /** The path of a redirect. */
  readonly path?: string | undefined;
  /** The attempts before it. */
  readonly earlier: readonly SingleRequest[];
}

export class StoreClient {
  private readonly copy: Copy;
  private readonly order: TrialOrder;
  private readonly referralUs: number | undefined;
  /** In the order in which they ended. */
  readonly ended = new Map<Ask, StoreRequest>();
  /** The attempts that wait to be sent. */
  private readonly due: Attempt[] = [];
  private readonly open = new Map<string, Attempt>();
  private readonly api: StoreApi;
  /** The likeliest leader comes first. */
  private candidates: readonly string[];
  /** The time of the quickest referral that led to an answer. */
  quickestReferralUs: number | undefined;

  /**
   * `referralUs` is `quickestReferralUs` of the store without faults. If it referred nobody then, clients stay
   * with their replica.
   */
  constructor(copy: Copy, order: TrialOrder, referralUs: number | undefined) {
    this.copy = copy;
    this.order = order;
    this.referralUs = referralUs;
    this.api = order.api ?? DEFAULT_STORE_API;
    this.candidates = order.replicas;
  }

  get isIdle(): boolean {
    return this.open.size === 0 && !this.hasDue;
  }

  get hasDue(): boolean {
    return this.due.length > 0;
  }

  add(ask: Ask): void {
    this.due.push({ ask, node: ask.node, earlier: [] });
  }

  async sendDue(chaos: (line: string) => Promise<void>): Promise<void> {
    const { api, order } = this;
    for (const attempt of this.due.splice(0)) {
      const { ask, node, path } = attempt;
      const template = ask.value === undefined ? api.read : api.write;
      const words = requestWords(api, path ? { ...template, path } : template, ask.key, ask.value);
      await chaos(`traffic send ${node} ${order.port} ${words}`);
      this.open.set(this.copy.loop.clients.singles.latest, attempt);
    }
  }

  /** Takes the answers that have arrived. */
  collect(): void {
    for (const [flow, attempt] of this.open) {
      const sent = this.copy.loop.clients.singles.get(flow);
      if (sent?.endedAt === undefined) continue;
      this.open.delete(flow);
      const request = this.requestOf(attempt, sent, sent.endedAt);
      const others = this.candidates.filter((node) => node !== sent.node);
      if (!request.isAnswered) this.candidates = [...others, sent.node];
      else if (request.kind === 'write') this.candidates = [sent.node, ...others];
      const next = request.isAnswered ? undefined : this.nextAttempt(attempt, sent);
      if (next) this.due.push({ ...next, ask: attempt.ask, earlier: [...attempt.earlier, sent] });
      else this.ended.set(attempt.ask, request);
      const [first] = attempt.earlier;
      // A store that is still starting may refuse a first read for lack of a leader, and never again.
      if (first && request.isAnswered && (request.kind === 'write' || isRedirect(first)))
        this.quickestReferralUs = Math.min(this.quickestReferralUs ?? Infinity, durationOf(first));
    }
  }

  private requestOf({ ask, earlier }: Attempt, sent: SingleRequest, endedAt: number): StoreRequest {
    const { phase, value, key } = ask;
    const outcome =
      value === undefined
        ? { kind: 'read' as const, ...readOutcome(this.api, sent) }
        : { kind: 'write' as const, value, isAnswered: isAcknowledged(this.api, sent) };
    const attempts = outcome.isAnswered ? earlier : [...earlier, sent];
    const referrals = attempts.filter((each) => this.isReferral(each)).map(({ node }) => node);
    const { sentAt } = earlier[0] ?? sent;
    const request = { ...sent, ...outcome, key, phase, sentAt, endedAt };
    return referrals.length > 0 ? { ...request, referrals } : request;
  }

  private isReferral(sent: SingleRequest): boolean {
    return this.referralUs !== undefined && isReferral(this.api, sent);
  }

  private nextAttempt({ ask, earlier }: Attempt, sent: SingleRequest) {
    if (earlier.length > this.order.replicas.length) return undefined;
    const tried = [...earlier, sent].map(({ node }) => node);
    const untried = this.candidates.filter((node) => !tried.includes(node));
    const another = (node = untried[0]) => (node === undefined ? undefined : { node });
    if (!this.isReferral(sent))
      return sent.failure === 'refused' && earlier.length > 0 ? another() : undefined;
    // A leader that steps down may refuse a write that it has begun. Sending it again could apply it twice.
    const isLate = durationOf(sent) > 2 * this.referralUs! + SLACK_US;
    if (isLate && ask.value !== undefined) return undefined;
    if (!isRedirect(sent)) {
      const words = sent.answer?.split(/[^\w.]+|\.(?!\d)/) ?? [];
      return another(untried.find((node) => words.some((word) => this.names(word, node))));
    }
    const [, host = '', path] = LOCATION.exec(sent.location!)!;
    const node = host ? this.candidates.find((each) => this.names(host, each)) : sent.node;
    return node ? { node, path: path === '/' ? undefined : path } : another();
  }

  private names(word: string, node: string): boolean {
    return word === node || word === this.copy.loop.node(node)?.config.address;
  }
}

const durationOf = ({ sentAt, endedAt = sentAt }: SingleRequest) => endedAt - sentAt;
