/** The requests to one target of `chaos traffic add`: their content, their schedule and their counts. */
import {
  APP_HEADERS,
  STACK_AGENT,
  type TargetReport,
  type TrafficTarget,
} from '../../../api/index.ts';
import { NO_BYTES, RandomStream, SECOND_US, encodeUtf8 } from '../../../lib/base/index.ts';
import { MAX_RATE, type TrafficPlan } from './balancer.ts';
import type { Exchange, Request } from './request.ts';
import { TIMEOUT_US, clientSettings } from './retries.ts';
import { Tally } from './tally.ts';

const DEFAULT_RATE = 2;

export const rateOf = (target: TrafficTarget): number => target.rate ?? DEFAULT_RATE;

function exchangeOf(target: TrafficTarget): Exchange {
  const { protocol, path = '/', slowUs = 0, keepAlive = false, expect = [200, 399] } = target;
  const lines = [
    `GET ${path} HTTP/1.1`,
    `Host: ${target.host ?? `${target.service ?? 'localhost'}:${target.port}`}`,
    `User-Agent: ${STACK_AGENT}`,
    ...(protocol === 'https' ? [`${APP_HEADERS.tls}: on`] : []),
    ...(slowUs > 0 ? [`${APP_HEADERS.work}: ${slowUs}`] : []),
    ...(keepAlive ? [] : ['Connection: close']),
  ];
  const text = protocol === 'tcp' ? NO_BYTES : encodeUtf8(`${lines.join('\r\n')}\r\n\r\n`);
  return Object.freeze({
    text,
    expect,
    keepAlive,
    timeoutUs: (target.timeoutUs ?? TIMEOUT_US) + slowUs,
  });
}

export class Stream {
  readonly target: TrafficTarget;
  public tally;
  readonly exchange: Exchange;
  /** The rate is 0 once the stream has been stopped. */
  plan: TrafficPlan;
  /** The kept-alive connections that may take another request. */
  readonly idle: Request[] = [];
  /** Counts the connection attempts, to choose nodes round-robin. */
  turn = 0;
  private slot: number;
  private readonly random: RandomStream;

  constructor(target: TrafficTarget, now: number, tally = new Tally()) {
    this.target = target;
    this.tally = tally;
    this.exchange = exchangeOf(target);
    const settings = clientSettings({ ...target, timeoutUs: this.exchange.timeoutUs });
    this.plan = { ...settings, port: target.port, rate: rateOf(target), path: '/', nodes: [] };
    this.slot = Math.ceil((now * rateOf(target)) / SECOND_US);
    this.random = new RandomStream(this.slot, target.name);
  }

  get isStopped(): boolean {
    return this.plan.rate === 0;
  }

  stop(): void {
    this.plan = { ...this.plan, rate: 0 };
  }

  /**
   * Returns the time of the next request, which is random within its share of the second. In a fixed order, two
   * targets behind one round-robin proxy would each keep getting the same replica.
   */
  nextAt(): number {
    return Math.floor(
      (this.slot++ * SECOND_US + this.random.below(SECOND_US)) / rateOf(this.target),
    );
  }

  report(): TargetReport {
    const { target, plan } = this;
    return Object.freeze({
      port: plan.port,
      rate: plan.rate,
      answered: {},
      failed: {},
      seconds: [],
      ...this.tally.report(plan, MAX_RATE),
      target,
    });
  }
}
