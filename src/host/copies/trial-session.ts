/**
 * The clients of one trial, and the limits within which its copy of the cluster runs.
 * Untranslated: its strings are chaos commands.
 */
import { TRIAL_LIMITS, type Doubt, type SingleRequest, type StoreRequest } from '../../api';
import { SECOND_US } from '../../lib/base';
import type { NodeResult } from '../../sim/loop';
import type { Copy } from './copy';
import { Wiretap } from './wiretap';

/** A trial's work is limited in simulation steps, so that it gets equally far on every computer. */
const MAX_STEPS = 150_000;
const RETRY_US = SECOND_US;

/** Ends a trial that can't have a verdict. */
export class NoVerdict extends Error {
  constructor(readonly doubt: Doubt) {
    super(doubt.kind);
  }
}

export interface Ask {
  readonly node: string;
  readonly key: string;
  readonly phase: StoreRequest['phase'];
  /** The value to write. A read has none. */
  readonly value?: string | undefined;
}

function storeRequest({ phase, value }: Ask, sent: SingleRequest, endedAt: number): StoreRequest {
  const { status = 0, answer = '' } = sent;
  const isOk = status >= 200 && status < 300;
  const common = { ...sent, phase, endedAt };
  if (value !== undefined) return { ...common, kind: 'write', value, isAnswered: isOk };
  const isAnswered = isOk || status === 404;
  return { ...common, kind: 'read', value: isOk ? answer.trim() : undefined, isAnswered };
}

export class TrialSession {
  readonly wiretap: Wiretap;
  private readonly ended = new Map<string, StoreRequest>();
  private readonly open = new Map<string, Ask>();
  readonly startedAt: number;
  private readonly lastStep: number;
  private doubt: Doubt | undefined;

  constructor(
    private readonly copy: Copy,
    private readonly port: number,
  ) {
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
    return [...this.ended.values()].sort((a, b) => a.sentAt - b.sentAt);
  }

  /** The number of messages that the replicas have sent so far, to each other and to clients. */
  messageCount(): number {
    return this.wiretap.count + this.ended.size;
  }

  async chaos(line: string): Promise<void> {
    const { isOk, text } = await this.copy.chaos(line);
    if (!isOk) throw new NoVerdict({ kind: 'not-simulated', node: '', text });
  }

  async runTo(limit: number, stops?: () => boolean): Promise<void> {
    await this.copy.runTo(limit, () => {
      this.collect();
      if (this.steps() > this.lastStep) this.doubt ??= { kind: 'too-much-work' };
      return this.doubt !== undefined || stops?.() === true;
    });
    if (this.doubt) throw new NoVerdict(this.doubt);
  }

  /** Sends a request without waiting for it, and returns its ID. */
  async send(ask: Ask): Promise<string> {
    const { node, key, value } = ask;
    const request = value === undefined ? `GET /kv/${key}` : `PUT /kv/${key} ${value}`;
    await this.chaos(`traffic send ${node} ${this.port} ${request}`);
    const flow = this.copy.loop.clients.singles.latest;
    this.open.set(flow, ask);
    return flow;
  }

  /** Runs until every request has ended. */
  drain(): Promise<void> {
    return this.runTo(Infinity, () => this.open.size === 0);
  }

  /** Repeats a request until its answer is good, or the time is up. Returns the most telling attempt. */
  async insist(
    ask: Ask,
    since: number,
    isGood = (request: StoreRequest) => request.isAnswered,
  ): Promise<StoreRequest> {
    let telling: StoreRequest | undefined;
    for (;;) {
      const flow = await this.send(ask);
      await this.drain();
      const request = this.ended.get(flow)!;
      if (isGood(request)) return request;
      // A replica that crashes on each request mostly refuses connections, which hides the cause.
      if (request.failure !== 'refused') telling = request;
      if (this.now >= since + TRIAL_LIMITS.recoveryUs) return telling ?? request;
      await this.runTo(this.now + RETRY_US);
    }
  }

  private collect(): void {
    for (const [flow, ask] of this.open) {
      const sent = this.copy.loop.clients.singles.get(flow);
      if (sent?.endedAt === undefined) continue;
      this.ended.set(flow, storeRequest(ask, sent, sent.endedAt));
      this.open.delete(flow);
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
