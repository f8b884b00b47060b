/**
 * `chaos traffic` on a real cluster. The command, the load balancer and the counters are shared with the
 * simulator. Requests are sent from the cluster's LAN, which has no route out, and go only to the cluster's
 * own nodes.
 */
import { SECOND_US } from '../../lib/base/index.ts';
import { waitingAmong } from '../../api/index.ts';
import type { InFlightReport, NodeScreen, RequestReport, SentRequest } from '../../api/index.ts';
import {
  CHECK_EVERY_US,
  Tally,
  balancerOf,
  entryNodes,
  retryDelayUs,
  type ChaosNode,
  type TrafficPlan,
  type TrafficSource,
} from '../../sim/loop/index.ts';
import type { ConnectionTables } from '../engine/cluster.ts';
import { logFault, logged } from '../faults.ts';
import { atRate } from './at-rate.ts';
import { HttpClient, type HttpResult } from './client.ts';
import { Servers, routesIn, type FinishedRequest } from './servers.ts';

/** The maximum requests per second, kept low because all students of a class share one host. */
const MAX_RATE = 20;
/**
 * The interval at which finished requests are counted. They are batched because tracing them runs a program on
 * every node.
 */
const COUNT_MS = 1000;

export interface TrafficNode extends ChaosNode {
  readonly config: { readonly name: string; readonly address: string };
}

export interface TrafficTarget {
  readonly nodes: readonly TrafficNode[];
  screens(): readonly NodeScreen[];
  connections(): Promise<ReadonlyMap<string, ConnectionTables>>;
  /** Returns the command line that runs a script with Node.js on the cluster's LAN. */
  scriptCommand(script: string): readonly string[];
}

interface Attempt {
  readonly plan: TrafficPlan;
  /** 1 for the first attempt at a request. */
  readonly number: number;
  readonly firstSentAt: number;
  readonly sentAt: number;
  /**
   * The success and failure counters that were in use when the request was sent. Its result is added to
   * them.
   */
  readonly tally: Tally;
}

interface Uncounted extends FinishedRequest, Attempt {
  /** False if the request is retried. */
  readonly isLast: boolean;
}

/** Times in the report are microseconds since the Unix epoch. */
const nowUs = () => Date.now() * 1000;

export class RealTraffic implements TrafficSource {
  private readonly target: TrafficTarget;
  readonly maxRate = MAX_RATE;
  plan: TrafficPlan | undefined;
  private tally = new Tally();
  private servers = new Servers(0);
  private readonly passedAt = new Map<TrafficNode, number>();
  /** The attempts that have no result yet, each with the node that it was sent to. */
  private readonly open = new Map<Attempt, string>();
  private uncounted: Uncounted[] = [];
  private client: HttpClient | undefined;
  private timers: NodeJS.Timeout[] = [];
  /** The failed attempts that wait for their retry. */
  private readonly waiting = new Map<Uncounted, NodeJS.Timeout>();
  private countTimer: NodeJS.Timeout | undefined;
  private sent = 0;

  constructor(target: TrafficTarget) {
    this.target = target;
  }

  /** Starts traffic with new settings. The request counts are kept if the port is unchanged. */
  start(plan: TrafficPlan): void {
    if (plan.port !== this.plan?.port) {
      this.reset();
      this.passedAt.clear();
      this.servers = new Servers(plan.port);
    }
    this.plan = plan;
    this.client ??= this.startClient();
    this.check();
    this.timers.forEach(clearInterval);
    this.timers = [
      atRate(plan.rate, () => this.request(plan)),
      setInterval(() => this.check(), CHECK_EVERY_US / 1000),
    ];
  }

  setRate(rate: number): void {
    this.start({ ...this.plan!, rate });
  }

  /** Stops sending requests. Those already in flight still finish and are counted, but aren't retried. */
  stop(): void {
    this.plan &&= { ...this.plan, rate: 0 };
    this.timers.forEach(clearInterval);
    for (const [attempt, timer] of this.waiting) {
      clearTimeout(timer);
      this.countSoon({ ...attempt, isLast: true });
    }
    this.waiting.clear();
    this.client?.close();
    this.client = undefined;
  }

  reset(): void {
    this.tally = new Tally();
  }

  report(): RequestReport | undefined {
    return this.plan && this.tally.report(this.plan, MAX_RATE);
  }

  /** Where a request waits beyond its entry node is known only afterward. Times are relative to `origin`. */
  inFlight(origin: number): InFlightReport | undefined {
    if (!this.plan) return undefined;
    const now = nowUs();
    const open = Array.from(this.open, ([{ sentAt: at, plan }, entry]): SentRequest => {
      const sentAt = at - origin;
      const deadline = sentAt + plan.timeoutUs;
      return { id: `${entry} ${at}`, sentAt, deadline, entry, spot: { node: entry } };
    }).filter(({ deadline }) => deadline! > now - origin);
    return {
      waiting: waitingAmong(open, now - origin),
      ...balancerOf(this.plan, this.passedAt, now),
    };
  }

  private startClient(): HttpClient {
    const client = new HttpClient(
      (script) => this.target.scriptCommand(script),
      () => {
        if (this.client !== client) return;
        logFault('chaos traffic', new Error('the HTTP client exited'));
        this.stop();
      },
    );
    return client;
  }

  /** Runs the load balancer's health check. A node passes if it is running and publishes the port. */
  private check(): void {
    const screens = this.target.screens();
    const now = nowUs();
    this.servers.update(screens, now);
    for (const node of this.target.nodes) {
      const screen = screens.find(({ name }) => name === node.config.name);
      if (node.power === 'on' && !node.frozen && screen && this.servers.isPublishedOn(screen))
        this.passedAt.set(node, now);
    }
  }

  private request(plan: TrafficPlan): void {
    const sentAt = nowUs();
    this.send({ plan, number: 1, firstSentAt: sentAt, sentAt, tally: this.tally });
  }

  private send(attempt: Attempt): void {
    const { plan, sentAt } = attempt;
    const entries = entryNodes(plan, this.target.nodes, this.passedAt, sentAt);
    const node = entries[this.sent++ % entries.length];
    if (!node) return this.stop();
    if (this.client) this.open.set(attempt, node.config.name);
    this.client?.get(node.config.address, plan, (result) => this.finish(node, attempt, result));
  }

  private finish(node: TrafficNode, attempt: Attempt, result: HttpResult): void {
    const { plan, number, firstSentAt, tally } = attempt;
    this.open.delete(attempt);
    if (plan.port !== this.plan?.port) return;
    const finishedAt = nowUs();
    // Any response also counts as a passed load balancer health check. `check` looks only for published
    // ports, so it misses a server on the host network.
    if (!result.reason) this.passedAt.set(node, finishedAt);
    const entry = { entry: node.config.name, isEntryDown: node.power === 'off' };
    const delayUs = this.client && result.reason && retryDelayUs(plan, number, result.reason);
    const ended = { ...result, ...entry, ...attempt, finishedAt, isLast: delayUs === undefined };
    if (delayUs === undefined) return this.countSoon(ended);
    const retry = () => {
      this.waiting.delete(ended);
      this.countSoon(ended);
      this.send({ plan, number: number + 1, firstSentAt, sentAt: nowUs(), tally });
    };
    this.waiting.set(ended, setTimeout(retry, delayUs / 1000));
  }

  private countSoon(...attempts: Uncounted[]): void {
    this.uncounted.push(...attempts);
    this.countTimer ??= setTimeout(() => {
      void this.count()
        .catch(logged('chaos traffic'))
        .finally(() => {
          this.countTimer = undefined;
          if (this.uncounted.length > 0) this.countSoon();
        });
    }, COUNT_MS);
  }

  private async count(): Promise<void> {
    const { servers, target } = this;
    const batch = this.uncounted;
    this.uncounted = [];
    servers.update(target.screens(), nowUs());
    const tables = servers.isInMesh ? await target.connections().catch(() => undefined) : undefined;
    const routes = routesIn(tables ?? new Map(), servers.port);
    // The page animates each request at its timestamp. Shift the timestamps so that the batch plays from now on.
    const delay = nowUs() - batch[0]!.finishedAt;
    for (const request of batch) {
      const { path, outcome } = servers.follow(request, routes);
      const { tally, firstSentAt, finishedAt, number } = request;
      tally.addAttempt(request.sentAt, request.plan.timeoutUs, number > 1);
      if (request.isLast) tally.add(firstSentAt, finishedAt, outcome, number);
      tally.addPath({ ...path, at: path.at + delay });
    }
  }
}

/** Makes the times in a report relative to `origin`, given in microseconds since the Unix epoch. */
export function relativeTo(report: RequestReport, origin: number): RequestReport {
  const seconds = report.seconds.map(({ firstFailure: failure, ...entry }) => ({
    ...entry,
    second: entry.second - Math.round(origin / SECOND_US),
    ...(failure && { firstFailure: { ...failure, at: failure.at - origin } }),
  }));
  const recent = (report.recent ?? []).map((path) => ({ ...path, at: path.at - origin }));
  const streaks = (report.streaks ?? []).map((streak) => ({
    ...streak,
    last: { ...streak.last, at: streak.last.at - origin },
  }));
  return { ...report, seconds, recent, streaks };
}
