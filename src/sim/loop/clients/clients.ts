/**
 * The clients of `chaos traffic`. They are outside the cluster, behind the LAN's router, so no fault stops them.
 * Their packets take the same path through a node as any other, and their links never fail.
 *
 * By default they reach the cluster through a load balancer, as Docker recommends for the routing mesh. It sends
 * requests round-robin to the nodes that recently passed a health check, and it doesn't retry. The health check
 * only tests whether the node publishes the port; a real load balancer such as HAProxy would connect all the way
 * to a task.
 *
 * The targets of `chaos traffic add` have a perfect load balancer instead, so that every failure is the stack's
 * own. It never uses a node that is down or cut off, and moves on from one that doesn't publish the port.
 */
import {
  MILLISECOND_US,
  SECOND_US,
  TimeQueue,
  encodeUtf8,
  memoized,
  oncePer,
  english,
} from '../../../lib/base/index.ts';
import type {
  HopRecord,
  NetPacket,
  NetPayload,
  RequestReport,
  Segment,
} from '../../../api/index.ts';
import { APP_HEADERS, CLIENT_FLOWS, parseCall, parseHead } from '../../../api/index.ts';
import type {
  FailureReason,
  InFlightReport,
  RequestFailure,
  TrafficTarget,
} from '../../../api/index.ts';
import { ChaosError } from '../chaos/words.ts';
import type { Lan } from '../lan.ts';
import type { NodeOutput } from '../entry.ts';
import type { NodeEntry } from '../node-table.ts';
import { CHECK_EVERY_US, MAX_RATE, balancerOf, entryNodes, type TrafficPlan } from './balancer.ts';
import { ClientLog } from './client-log.ts';
import type { TrafficSource } from './command.ts';
import { Request, type Exchange, type Ticket, type Wire } from './request.ts';
import { clientSettings, retryDelayUs } from './retries.ts';
import { Singles, singleExchange, type SingleOrder } from './singles.ts';
import { Stream, rateOf } from './stream.ts';
import { Tally } from './tally.ts';
import { Trail } from './trail.ts';
import { Whereabouts } from './whereabouts.ts';

/**
 * Delay before the first request, so that the results of the load balancer's first health check arrive first.
 */
const FIRST_REQUEST_US = 10 * MILLISECOND_US;
/** One-way delay between the clients and a node. */
const DELAY_US = 200;
const ROUTER = '192.168.0.1';
/** The simulated clients' IP address, from a range that RFC 5737 reserves for examples. */
const CLIENT_ADDRESS = '203.0.113.10';
const FIRST_PORT = 32768;
const PORTS = 28232;
const CHECKS = `${CLIENT_FLOWS}check/`;
/** The sender number of the simulated clients, used to sort messages that arrive at the same time. */
const SENDER = -1;

/** A reset that arrives this soon means that the server never started on the request. */
const STALE_US = 10 * MILLISECOND_US;
const MAX_TOTAL_RATE = 400;

const plainExchanges = oncePer(({ path, port, timeoutUs }: TrafficPlan) =>
  memoized(64, (address: string): Exchange =>
    Object.freeze({
      text: encodeUtf8(
        `GET ${path} HTTP/1.1\r\nHost: ${address}:${port}\r\nUser-Agent: chaos-traffic\r\nConnection: close\r\n\r\n`,
      ),
      timeoutUs,
      expect: [0, 499] as const,
      keepAlive: false,
    }),
  ),
);

/** A request's attempts up to this one, and the time of the first. */
const progressOf = ({ earlier, sentAt }: Ticket) => ({
  attempts: (earlier?.attempts ?? 0) + 1,
  sentAt: earlier?.sentAt ?? sentAt,
});

type ClientEvent =
  | { readonly kind: 'due'; readonly stream: Stream }
  | { readonly kind: 'retry'; readonly ticket: Ticket; readonly failure: RequestFailure }
  /** The node, or its daemon, has lost the connections that it was forwarding. */
  | { readonly kind: 'restarted'; readonly node: number }
  | { readonly kind: 'down'; readonly node: number }
  | {
      readonly kind: 'segment';
      readonly node: number;
      readonly flow: string;
      readonly segment: Segment;
    };

export class Clients implements Wire, TrafficSource {
  private readonly cluster: { readonly now: number; readonly nodes: readonly NodeEntry[] };
  private readonly lan: Lan;
  readonly maxRate = MAX_RATE;
  /** The most recent traffic settings (port, rate, path). The rate is 0 once traffic has been stopped. */
  plan: TrafficPlan | undefined;
  readonly singles = new Singles();
  private tally = new Tally();
  private readonly open = new Map<string, Request>();
  private readonly whereabouts: Whereabouts;
  private readonly log = new ClientLog();
  private readonly events = new TimeQueue<ClientEvent>();
  /** When each node last passed a health check. */
  private readonly passedAt = new Map<NodeEntry, number>();
  private readonly streams = new Map<string, Stream>();
  private reported: { readonly totals: RequestReport; readonly whole: RequestReport } | undefined;
  /** The earliest time at which an open request must be woken. */
  private wakeAt = Infinity;
  private cause = 0;
  private firstAt = 0;
  private sent = 0;
  /** Counts the attempts, to choose nodes round-robin. */
  private turn = 0;
  private requestAt = Infinity;
  private checkAt = Infinity;
  private lastFlow = 0;
  private lastSeq = 0;

  constructor(cluster: { readonly now: number; readonly nodes: readonly NodeEntry[] }, lan: Lan) {
    this.cluster = cluster;
    this.lan = lan;
    this.whereabouts = new Whereabouts(cluster, lan);
  }

  get now(): number {
    return this.cluster.now;
  }

  // --- starting, stopping and resetting traffic

  /** Starts client traffic with new settings. The request counts are kept if the port is unchanged. */
  start(plan: TrafficPlan, cause: number): void {
    if (plan.port !== this.plan?.port || this.streams.size > 0) {
      this.stop();
      this.streams.clear();
      this.reset();
      this.passedAt.clear();
    }
    this.plan = plan;
    this.cause = cause;
    this.sent = this.turn = 0;
    this.firstAt = this.requestAt = this.now + FIRST_REQUEST_US;
    this.checkAt = plan.nodes.length === 0 ? this.now : Infinity;
  }

  targetNames(): string[] {
    return [...this.streams.keys()];
  }

  setRate(rate: number, cause: number, name?: string): void {
    const stream = this.streams.get(name ?? '');
    if (stream) return this.add({ ...stream.target, rate }, cause, stream.tally);
    const plan = { ...this.plan!, rate };
    if (this.plan!.rate === 0) return this.start(plan, cause);
    this.plan = plan;
    this.sent = 0;
    this.firstAt = Math.min(this.requestAt, this.now + Math.floor(SECOND_US / rate));
    this.requestAt = this.firstAt;
  }

  /**
   * Adds a target, or replaces the one with its name. The first target replaces all earlier traffic, unless it
   * continues the counts in `kept`.
   */
  add(target: TrafficTarget, cause: number, kept?: Tally): void {
    const { streams } = this;
    const others = [...streams.values()].filter(
      (each) => !each.isStopped && each.target.name !== target.name,
    );
    const rate = others.reduce((sum, each) => sum + rateOf(each.target), rateOf(target));
    if (rate > MAX_TOTAL_RATE)
      throw new ChaosError(
        `all targets together can get at most ${MAX_TOTAL_RATE} requests per second`,
        1,
      );
    if (others.length === 0 && !kept) {
      this.stop();
      this.reset();
      streams.clear();
    }
    streams.get(target.name)?.stop();
    const stream = new Stream(target, this.now, kept);
    streams.set(target.name, stream);
    this.events.push(stream.nextAt(), { kind: 'due', stream });
    this.plan = { ...(others[0] ?? stream).plan, rate };
    this.cause = cause;
    this.reported = undefined;
  }

  /** Sends one request straight to a node. */
  sendOne(order: SingleOrder, cause: number): void {
    const { port, path } = order;
    const node = this.cluster.nodes.find(({ config }) => config.name === order.node)!;
    const exchange = singleExchange(order, node.config.address);
    const plan = { port, path, rate: 0, nodes: [], ...clientSettings({}) };
    const ticket = { exchange, plan, sentAt: this.now, tally: this.tally, isSingle: true };
    if (!this.plan) this.cause = cause;
    const request = this.openRequest(node, plan, ticket);
    this.singles.add(request.packet.flow, order, this.now);
    this.wakeAt = Math.min(this.wakeAt, request.dueAt);
  }

  /** Stops sending requests. Those already in flight still finish and are counted, but aren't retried. */
  stop(): void {
    this.plan &&= { ...this.plan, rate: 0 };
    this.requestAt = this.checkAt = Infinity;
    for (const stream of this.streams.values()) stream.stop();
  }

  /** Clears the counts. Requests in flight don't count anymore. */
  reset(): void {
    this.tally = new Tally();
    for (const stream of this.streams.values()) stream.tally = new Tally();
  }

  report(): RequestReport | undefined {
    const totals = this.plan && this.tally.report(this.plan, MAX_RATE);
    if (!totals || this.streams.size === 0) return totals;
    if (this.reported?.totals !== totals) {
      const targets = Array.from(this.streams.values(), (stream) => stream.report());
      this.reported = { totals, whole: Object.freeze({ ...totals, targets }) };
    }
    return this.reported.whole;
  }

  /** The requests that are under way now. With `followed`, also the records of those calls. */
  inFlight(followed?: readonly string[]): InFlightReport | undefined {
    const { plan, streams, now } = this;
    if (!plan && !this.singles.isUsed) return undefined;
    const balancer = plan && streams.size === 0 ? balancerOf(plan, this.passedAt, now) : undefined;
    return {
      misses: {},
      pinned: [],
      ...balancer,
      ...this.whereabouts.report(this.open.values()),
      ...(plan && { path: plan.path }),
      ...(followed && { calls: this.log.report(followed, this.open.values()) }),
    };
  }

  // --- methods that the simulation loop calls

  /** The minimum delay before a packet that a node sends reaches the simulated clients. */
  minDelayUs(): number {
    return this.plan || this.singles.isUsed ? DELAY_US : Infinity;
  }

  nextAt(): number {
    return Math.min(this.events.nextAt(), this.wakeAt, this.requestAt, this.checkAt);
  }

  /** Processes the pending events, health checks and requests that are due at the current virtual time. */
  run(): void {
    while (this.events.nextAt() <= this.now) this.handle(this.events.take()!);
    if (this.checkAt <= this.now) this.check(this.plan!);
    if (this.requestAt <= this.now) this.request(this.plan!);
    this.wakeAt = Infinity;
    for (const request of this.open.values()) {
      if (!request.isClosed && request.dueAt <= this.now) request.wake();
      if (request.isClosed) this.open.delete(request.packet.flow);
      else this.wakeAt = Math.min(this.wakeAt, request.dueAt);
    }
  }

  /**
   * Inspects a node's output for traffic to the `chaos traffic` clients. Returns true if the output is meant
   * only for those clients.
   */
  take(node: NodeEntry, at: number, output: NodeOutput): boolean {
    if (!this.plan && !this.singles.isUsed) return false;
    if (output.kind === 'reset-peer' && !output.daemonOnly && ['', ROUTER].includes(output.to)) {
      this.events.push(at + DELAY_US, { kind: 'down', node: node.index });
    } else if (output.kind === 'reset-peer' && output.to === '' && this.streams.size > 0) {
      this.events.push(at + DELAY_US, { kind: 'restarted', node: node.index });
    } else if (output.kind === 'send' && output.envelope.channel === 'request') {
      const payload = output.envelope.payload as NetPayload;
      if (output.envelope.to !== ROUTER || payload.net !== 'segment') return false;
      const { flow, segment } = payload;
      if (!flow.startsWith(CLIENT_FLOWS)) return false;
      this.events.push(at + DELAY_US, { kind: 'segment', node: node.index, flow, segment });
      return true;
    } else if (output.kind === 'xray' && output.record.kind === 'hop') {
      // Don't report the network hops of this generated traffic to the page: they would crowd out the hops of
      // the user's own requests.
      if (!output.record.flow.startsWith(CLIENT_FLOWS)) return false;
      this.noteHop(node, at, output.record);
      return true;
    }
    return false;
  }

  // --- network access for individual requests (the Wire interface)

  connect(node: number, packet: NetPacket): void {
    this.deliver(node, { net: 'connect', leg: 1, vni: undefined, packet });
  }

  send(node: number, flow: string, segment: Segment): void {
    this.deliver(node, { net: 'segment', flow, leg: 1, toServer: true, segment });
  }

  finished(request: Request, reason: FailureReason | undefined): void {
    const { trail, ticket } = request;
    const { stream } = ticket;
    if (stream && reason && this.redirects(request, stream, reason)) return;
    this.whereabouts.finished(request, reason);
    const failure = reason && this.failureOf(request, reason);
    this.log.finished(request, failure, this.now);
    if (ticket.isSingle) return this.singles.end(request, reason, this.now);
    if (request.isIdle) stream?.idle.push(request);
    this.attempted(ticket, failure ?? trail.image);
    ticket.tally.addPath(trail.path(this.now, reason));
  }

  // --- private helpers

  private talliesOf({ tally, stream }: Ticket): Tally[] {
    if (tally !== this.tally) return [];
    return stream ? [tally, stream.tally] : [tally];
  }

  private attempted(ticket: Ticket, outcome: string | RequestFailure): void {
    const { sentAt, exchange, plan } = ticket;
    const isRetry = progressOf(ticket).attempts > 1;
    for (const tally of this.talliesOf(ticket))
      tally.addAttempt(sentAt, exchange.timeoutUs, isRetry);
    if (typeof outcome === 'string') return this.count(ticket, outcome);
    const delayUs = retryDelayUs(plan, progressOf(ticket).attempts, outcome.reason);
    if (delayUs === undefined || this.plan!.rate === 0) return this.count(ticket, outcome);
    this.events.push(this.now + Math.max(1, delayUs), { kind: 'retry', ticket, failure: outcome });
  }

  private count(ticket: Ticket, outcome: string | RequestFailure): void {
    const { sentAt, attempts } = progressOf(ticket);
    for (const tally of this.talliesOf(ticket)) tally.add(sentAt, this.now, outcome, attempts);
  }

  private retry(failed: Ticket, failure: RequestFailure): void {
    if (this.plan!.rate === 0) return this.count(failed, failure);
    const ticket = { ...failed, sentAt: this.now, skipped: [], earlier: progressOf(failed) };
    if (ticket.stream) this.sendTo(ticket.stream, ticket);
    else if (!this.sendPlain(ticket)) this.count(failed, failure);
  }

  private failureOf(request: Request, reason: FailureReason): RequestFailure {
    const { trail, ticket, node } = request;
    const { head } = request.reader;
    const entry = this.lan.node(node);
    if (reason === 'timeout')
      trail.isEntryDown = !entry || (entry.power === 'off' && !entry.isHostUp);
    const spot = this.whereabouts.spotOf(request);
    const failure = { ...trail.failure(this.now, reason, head?.status), spot, id: request.id };
    if (!ticket.stream) return failure;
    const dependency = parseCall(parseHead(head?.text ?? '').headers[APP_HEADERS.failed] ?? '');
    const why = dependency
      ? english`${failure.why} A call to ${dependency.host}:${dependency.port} failed.`
      : failure.why;
    // A rewind to a timeout should include the servers' reaction to the client's reset.
    const at = this.now + (reason === 'timeout' ? STALE_US : 0);
    return {
      ...failure,
      at,
      why,
      target: ticket.stream.target.name,
      status: head?.status,
      dependency,
    };
  }

  /** The nodes that the perfect load balancer uses. */
  private usableNodes(): readonly NodeEntry[] {
    const { nodes } = this.cluster;
    const up = nodes.filter(({ isHostUp, frozen }) => isHostUp && !frozen);
    const connected = up.filter(({ config: { name } }) =>
      nodes.some(
        ({ config }) => config.name !== name && !this.lan.network.settings(name, config.name).cut,
      ),
    );
    return connected.length > 0 ? connected : up;
  }

  /** Sends an attempt again if its failure wasn't the stack's. */
  private redirects(
    { trail, ticket, node, offset, reader }: Request,
    stream: Stream,
    reason: FailureReason,
  ): boolean {
    if (reader.head) return false;
    const isEntryLost =
      !trail.endsAtEntry &&
      (trail.isEntryDown || !this.usableNodes().some(({ index }) => index === node));
    if (isEntryLost || (reason === 'refused' && !trail.isPublished))
      return this.dispatch(stream, {
        ...ticket,
        sentAt: isEntryLost ? this.now : ticket.sentAt,
        skipped: [...(ticket.skipped ?? []), node],
      });
    // Like a browser, retry if the server closed a kept-alive connection just as it was reused.
    const isStale = offset > 0 && reason === 'reset' && this.now - ticket.sentAt < STALE_US;
    return isStale && this.dispatch(stream, ticket);
  }

  private requestFor(stream: Stream): void {
    if (stream.isStopped) return;
    this.events.push(stream.nextAt(), { kind: 'due', stream });
    const { exchange, plan } = stream;
    this.sendTo(stream, { exchange, plan, sentAt: this.now, tally: this.tally, stream });
  }

  private sendTo(stream: Stream, ticket: Ticket): void {
    for (let kept = stream.idle.pop(); kept; kept = stream.idle.pop())
      if (kept.isIdle && !kept.isClosed && this.usableNodes().includes(this.lan.node(kept.node)!)) {
        this.whereabouts.sent(kept, this.plan!.rate);
        return kept.reuse(ticket);
      }
    if (this.dispatch(stream, ticket)) return;
    const where = this.cluster.nodes[0]?.config.name ?? '';
    this.attempted(ticket, {
      at: this.now,
      reason: 'timeout',
      where,
      spot: { node: where },
      why: english`No node is running.`,
      target: stream.target.name,
    });
  }

  /** Opens a connection to the next node. Returns false if no node is left. */
  private dispatch(stream: Stream, ticket: Ticket): boolean {
    const nodes = this.usableNodes().filter(({ index }) => !ticket.skipped?.includes(index));
    const node = nodes[stream.turn++ % nodes.length];
    if (node) this.openRequest(node, stream.target, ticket);
    return node !== undefined;
  }

  private openRequest(
    node: NodeEntry,
    { port, service }: Pick<TrafficTarget, 'port' | 'service'>,
    ticket: Ticket,
  ): Request {
    const packet = this.packet(CLIENT_FLOWS, node, port, service);
    const { text } = ticket.exchange;
    if (text.length > 0 && !ticket.isSingle && this.lan.network.isIntact()) packet.early = text;
    const trail = new Trail(node.config.name, port, service);
    const request = new Request(this, node.index, packet, trail, ticket);
    this.open.set(packet.flow, request);
    this.whereabouts.sent(request, ticket.isSingle ? 0 : this.plan!.rate);
    return request;
  }

  private handle(event: ClientEvent): void {
    if (event.kind === 'due') return this.requestFor(event.stream);
    if (event.kind === 'retry') return this.retry(event.ticket, event.failure);
    if (event.kind === 'restarted') {
      for (const request of Array.from(this.open.values()))
        if (request.node === event.node && !request.trail.endsAtEntry) request.entryDown();
      return;
    }
    if (event.kind === 'down') {
      for (const [flow, request] of this.open) {
        if (request.node !== event.node) continue;
        request.entryDown();
        this.open.delete(flow);
      }
      return;
    }
    const request = this.open.get(event.flow);
    if (request) request.receive(event.segment);
    else if (event.segment.kind === 'accepted' || event.segment.kind === 'data')
      this.send(event.node, event.flow, { kind: 'reset', refused: false });
    if (request?.isClosed) this.open.delete(event.flow);
  }

  private noteHop(node: NodeEntry, at: number, hop: HopRecord): void {
    if (hop.flow.startsWith(CHECKS)) {
      if (hop.step === 'published-port' || hop.step === 'accept') this.passedAt.set(node, at);
      return;
    }
    const via =
      hop.step === 'vxlan'
        ? this.cluster.nodes.find(({ config }) => config.address === hop.via)
        : undefined;
    this.open.get(hop.flow)?.trail.note(at, node.config.name, hop, via?.config.name);
  }

  /**
   * Probes the port on every node. With a TTL of 1, the probe matches the node's port rules but is not
   * forwarded to any container.
   */
  private check({ port }: TrafficPlan): void {
    this.checkAt += CHECK_EVERY_US;
    for (const node of this.cluster.nodes)
      this.connect(node.index, { ...this.packet(CHECKS, node, port), ttl: 1 });
  }

  private request(plan: TrafficPlan): void {
    this.requestAt = this.firstAt + Math.floor((++this.sent * SECOND_US) / plan.rate);
    if (!this.sendPlain({ plan, sentAt: this.now, tally: this.tally })) this.stop();
  }

  /** Sends an attempt of `chaos traffic PORT RATE` to the next node. Returns false if there is none. */
  private sendPlain(ticket: Omit<Ticket, 'exchange'>): boolean {
    const { plan } = ticket;
    const entries = entryNodes(plan, this.cluster.nodes, this.passedAt, this.now);
    const node = entries[this.turn++ % entries.length];
    if (!node) return false;
    const exchange = plainExchanges(plan)(node.config.address);
    this.openRequest(node, plan, { ...ticket, exchange });
    return true;
  }

  private packet(prefix: string, { config }: NodeEntry, port: number, service?: string): NetPacket {
    const number = ++this.lastFlow;
    return {
      kind: 'connect',
      protocol: 'tcp',
      flow: `${prefix}${number}`,
      src: CLIENT_ADDRESS,
      srcPort: FIRST_PORT + (number % PORTS),
      dst: config.address,
      dstPort: port,
      ttl: 63,
      costUs: 0,
      accepted: false,
      reportsImage: true,
      service,
      early: undefined,
    };
  }

  private deliver(to: number, payload: NetPayload): void {
    const { now, cause } = this;
    const input = { kind: 'message', from: ROUTER, channel: 'request', payload } as const;
    const at = now + DELAY_US;
    const seq = ++this.lastSeq;
    this.lan.deliveries.add({
      sentAt: now,
      from: SENDER,
      seq,
      copy: 0,
      at,
      to,
      input,
      cause,
      flight: 0,
    });
  }
}
