/**
 * The clients of one trial, and the limits within which its copy of the cluster runs.
 * Untranslated: its strings are chaos commands.
 */
import { TRIAL_LIMITS, type Doubt, type StoreRequest, type TrialOrder } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import type { NodeResult } from '../../sim/loop/index.ts';
import type { Copy } from './copy.ts';
import { StoreClient, type Ask } from './store-client.ts';
import { Wiretap } from './wiretap.ts';

/** A trial's work is limited in simulation steps, so that it gets equally far on every computer. */
const MAX_STEPS = 150_000;
const RETRY_US = SECOND_US;

/** Ends a trial that can't have a verdict. */
export class NoVerdict extends Error {
  readonly doubt: Doubt;

  constructor(doubt: Doubt) {
    super(doubt.kind);
    this.doubt = doubt;
  }
}

export class TrialSession {
  private readonly copy: Copy;
  readonly wiretap: Wiretap;
  readonly client: StoreClient;
  readonly startedAt: number;
  private readonly lastStep: number;
  private doubt: Doubt | undefined;

  constructor(copy: Copy, order: TrialOrder, referralUs: number | undefined) {
    this.copy = copy;
    this.client = new StoreClient(copy, order, referralUs);
    this.wiretap = new Wiretap(copy.loop);
    this.startedAt = this.now;
    this.lastStep = this.steps() + MAX_STEPS;
    copy.onWindow = (work, results) => {
      this.wiretap.take(work, results);
      this.watch(results);
    };
  }

  get now(): number {
    return this.copy.loop.edge();
  }

  /** The requests that have ended, in the order of sending. */
  requests(): StoreRequest[] {
    return [...this.client.ended.values()].sort((a, b) => a.sentAt - b.sentAt);
  }

  /** The number of messages that the replicas have sent so far, to each other and to clients. */
  messageCount(): number {
    return this.wiretap.count + this.client.ended.size;
  }

  async chaos(line: string): Promise<void> {
    const { isOk, text } = await this.copy.chaos(line);
    if (!isOk) throw new NoVerdict({ kind: 'not-simulated', node: '', text });
  }

  async runTo(limit: number, stops?: () => boolean): Promise<void> {
    const { client } = this;
    do {
      await client.sendDue((line) => this.chaos(line));
      await this.copy.runTo(limit, () => {
        client.collect();
        if (this.steps() > this.lastStep) this.doubt ??= { kind: 'too-much-work' };
        return this.doubt !== undefined || client.hasDue || stops?.() === true;
      });
      if (this.doubt) throw new NoVerdict(this.doubt);
    } while (client.hasDue);
  }

  /** Sends a request without waiting for it. */
  send(ask: Ask): Promise<void> {
    this.client.add(ask);
    return this.client.sendDue((line) => this.chaos(line));
  }

  /** Runs until every request has ended. */
  drain(): Promise<void> {
    return this.runTo(Infinity, () => this.client.isIdle);
  }

  /** Repeats a request until its answer is good, or the time is up. Returns the most telling attempt. */
  async insist(
    ask: Ask,
    since: number,
    isGood = (request: StoreRequest) => request.isAnswered,
  ): Promise<StoreRequest> {
    let telling: StoreRequest | undefined;
    for (;;) {
      const attempt = { ...ask };
      await this.send(attempt);
      await this.drain();
      const request = this.client.ended.get(attempt)!;
      if (isGood(request)) return request;
      // A replica that crashes on each request mostly refuses connections, which hides the cause.
      if (request.failure !== 'refused') telling = request;
      if (this.now >= since + TRIAL_LIMITS.recoveryUs) return telling ?? request;
      await this.runTo(this.now + RETRY_US);
    }
  }

  private watch(results: readonly NodeResult[]): void {
    for (const { node: index, outputs } of results)
      for (const { output } of outputs) {
        if (output.kind !== 'xray') continue;
        const { record } = output;
        if (record.kind !== 'notice' && record.kind !== 'fault') continue;
        const node = this.copy.loop.lan.node(index)?.config.name ?? '';
        const text =
          record.kind === 'notice'
            ? `${record.subject}: ${record.text}`
            : `${record.where}: ${record.message}`;
        this.doubt ??= { kind: 'not-simulated', node, text };
      }
  }

  private steps(): number {
    return this.copy.loop.nodes.reduce((sum, { steps }) => sum + steps, 0);
  }
}
