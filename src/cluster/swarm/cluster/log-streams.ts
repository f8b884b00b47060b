/**
 * Service log subscriptions from any manager (the control side of swarmkit's log broker, proxied to the
 * leader like everything else). On the leader they reach the 'logbroker' component directly. On a follower
 * the lines are sent over the 'control' channel.
 */
import type { LogBroker, LogRequest, LogSink } from '../leader.ts';
import type { LogStream } from '../control/index.ts';
import type { LogLine } from '../seams.ts';
import type { LifeParts } from './node-life.ts';
import { hostOf, type Manager } from './manager.ts'; // deferred

/**
 * Messages between two managers for a service log subscription. `id` is the ID that the subscriber gave the
 * subscription.
 */
type LogWire =
  | { readonly logs: 'open'; readonly id: string; readonly request: LogRequest }
  | { readonly logs: 'close'; readonly id: string }
  | {
      readonly logs: 'lines';
      readonly id: string;
      readonly from: LogFrom;
      readonly lines: readonly LogLine[];
    }
  | { readonly logs: 'end'; readonly id: string; readonly error: string };

interface LogFrom {
  readonly nodeId: string;
  readonly serviceId: string;
  readonly taskId: string;
}

export interface LogStreamsOwner {
  readonly life: { readonly manager: Manager | undefined } | undefined;
}

const LEADER_GONE = 'rpc error: code = Unavailable desc = transport is closing';

export class LogStreams {
  private readonly parts: LifeParts;
  private readonly owner: LogStreamsOwner;
  /** Log subscriptions that this manager has opened on the leader, when the leader is another manager. */
  private readonly remote = new Map<string, { sink: LogSink; leader: string }>();
  /**
   * Log subscriptions that other managers opened on this one. Maps "address/id" to the subscription's ID in
   * the log broker.
   */
  private readonly served = new Map<string, string>();
  private nextId = 1;

  constructor(parts: LifeParts, owner: LogStreamsOwner) {
    this.parts = parts;
    this.owner = owner;
  }

  open(request: LogRequest, sink: LogSink): LogStream {
    const manager = this.owner.life?.manager;
    const place = manager?.leaderPlace();
    if (place === 'self') {
      const broker = this.broker();
      if (!broker) return endNow(sink, 'rpc error: code = Unavailable desc = no log broker');
      return new LocalStream(broker, broker.subscribeLogs(request, sink));
    }
    if (place === undefined) return endNow(sink, LEADER_GONE);
    const id = `${this.parts.runtime.now}-${this.nextId++}`;
    const leader = hostOf(place);
    this.remote.set(id, { sink, leader });
    this.send(leader, { logs: 'open', id, request });
    return new RemoteStream(this, id, leader);
  }

  closeRemote(id: string, leader: string): void {
    if (this.remote.delete(id)) this.send(leader, { logs: 'close', id });
  }

  /**
   * Handles a message from another manager. Returns true if it belongs to a log subscription, and false
   * otherwise.
   */
  receive(from: string, message: unknown): boolean {
    const wire = message as LogWire;
    if (wire.logs === undefined) return false;
    if (wire.logs === 'open') this.serve(from, wire.id, wire.request);
    else if (wire.logs === 'close') this.unserve(`${from}/${wire.id}`);
    else {
      const held = this.remote.get(wire.id);
      if (wire.logs === 'lines') held?.sink.lines(wire.from, wire.lines);
      else {
        this.remote.delete(wire.id);
        held?.sink.end(wire.error);
      }
    }
    return true;
  }

  reset(from: string): void {
    for (const [id, { sink, leader }] of Array.from(this.remote)) {
      if (leader !== from) continue;
      this.remote.delete(id);
      sink.end(LEADER_GONE);
    }
    for (const key of Array.from(this.served.keys()))
      if (key.startsWith(`${from}/`)) this.unserve(key);
  }

  send(address: string, wire: LogWire): void {
    this.parts.transport.send(address, 'control', `logs ${wire.logs}`, wire);
  }

  private broker(): LogBroker | undefined {
    return this.owner.life?.manager?.part('logbroker') as LogBroker | undefined;
  }

  private serve(from: string, id: string, request: LogRequest): void {
    const broker = this.broker();
    if (!broker) return this.send(from, { logs: 'end', id, error: LEADER_GONE });
    const sink = new WireSink(this, from, id);
    this.served.set(`${from}/${id}`, broker.subscribeLogs(request, sink));
  }

  private unserve(key: string): void {
    const subscription = this.served.get(key);
    this.served.delete(key);
    if (subscription !== undefined) this.broker()?.unsubscribeLogs(subscription);
  }

  ended(from: string, id: string): void {
    this.served.delete(`${from}/${id}`);
  }
}

class WireSink implements LogSink {
  private readonly streams: LogStreams;
  private readonly address: string;
  private readonly id: string;

  constructor(streams: LogStreams, address: string, id: string) {
    this.streams = streams;
    this.address = address;
    this.id = id;
  }
  lines(from: LogFrom, lines: readonly LogLine[]): void {
    this.streams.send(this.address, { logs: 'lines', id: this.id, from, lines });
  }
  end(error: string): void {
    this.streams.ended(this.address, this.id);
    this.streams.send(this.address, { logs: 'end', id: this.id, error });
  }
}

class LocalStream implements LogStream {
  private readonly broker: LogBroker;
  private readonly id: string;

  constructor(broker: LogBroker, id: string) {
    this.broker = broker;
    this.id = id;
  }
  close(): void {
    this.broker.unsubscribeLogs(this.id);
  }
}

class RemoteStream implements LogStream {
  private readonly streams: LogStreams;
  private readonly id: string;
  private readonly leader: string;

  constructor(streams: LogStreams, id: string, leader: string) {
    this.streams = streams;
    this.id = id;
    this.leader = leader;
  }
  close(): void {
    this.streams.closeRemote(this.id, this.leader);
  }
}

class ClosedStream implements LogStream {
  close(): void {}
}

function endNow(sink: LogSink, error: string): LogStream {
  sink.end(error);
  return new ClosedStream();
}
