/** The calls on one connection, or the failure of one lookup, on the client's side. */
import type { CallOutcome, CallRecord, Dial, FailedRequest } from '../../../api/index.ts';
import { MILLISECOND_US, type Runtime, type Witness } from '../../../lib/base/index.ts';
import type { CallOrigin } from '../strands.ts';
import type { EdgeMeter } from './call-edge.ts';
import { nameOfCall, statusOf, type CallName } from './call-labels.ts';
import type { CallLog, Served, Writable } from './call-log.ts';

/** A message that follows this soon on the opening of its connection is the reason for that connection. */
const PROMPT_US = 250 * MILLISECOND_US;
/** A setup message whose connection closes sooner was a goodbye, which gets no answer. */
const GOODBYE_US = 5 * MILLISECOND_US;
/** The ports of protocols in which the server speaks first: MySQL and SMTP. */
const GREETS = [3306, 25];
const CONNECT: CallName = { label: undefined, kind: 'setup' };
const PROBE: CallName = { label: undefined, kind: 'request' };

export class CallRecorder {
  private readonly log: CallLog;
  private readonly runtime: Runtime;
  private readonly dial: Dial;
  private readonly witness: Witness;
  private readonly flow: string;
  /** The request for which the latest call was made. */
  private parent: Served | undefined;
  private readonly edge: EdgeMeter;
  private open: Writable<CallRecord> | undefined;
  private sentBytes = 0;
  private readonly startedAt: number;
  /** When the connection or its latest setup call was done. Undefined from its first other call on. */
  private readyAt: number | undefined;

  constructor(
    log: CallLog,
    runtime: Runtime,
    dial: Dial,
    witness: Witness,
    flow: string,
    parent: Served | undefined,
  ) {
    this.log = log;
    this.runtime = runtime;
    this.dial = dial;
    this.witness = witness;
    this.flow = flow;
    this.edge = log.edgeFor(dial);
    this.parent = parent;
    this.startedAt = this.edge.lastAt = runtime.now;
    this.begin(CONNECT, runtime.now);
  }

  private begin({ label, kind }: CallName, startedAt: number): void {
    const { container, host, address, port } = this.dial;
    const { program = '', isByCommand = false } = this.witness;
    this.open = {
      id: `${this.flow}@${this.sentBytes}`,
      container,
      program,
      isByCommand,
      host,
      address,
      port,
      label,
      kind,
      parent: this.parent?.id,
      startedAt,
      pause: undefined,
      endedAt: undefined,
      outcome: undefined,
      status: undefined,
    };
    this.edge.open.add(this.open);
    this.log.revision++;
    if (kind !== 'setup') this.edge.countStart(this.runtime.now);
  }

  /** Forgets the wait for the connection, which is part of its first call. */
  private drop(): void {
    this.edge.open.delete(this.open!);
    this.open = undefined;
    this.log.revision++;
  }

  end(outcome: CallOutcome, status?: number): void {
    const { open: call, edge } = this;
    if (!call) return;
    const { now } = this.runtime;
    this.drop();
    if (call.kind === 'setup' && outcome === 'answered') this.readyAt = now;
    else if (call.kind === 'setup' && outcome !== 'ended') edge.countStart(now);
    call.endedAt = now;
    call.outcome = outcome;
    call.status = status;
    edge.end(call, now);
    this.log.addMade(call);
  }

  /** Notes a failure at the request that it was for. Without a parent, only a lone request can be that one. */
  blame(fact: FailedRequest): void {
    const served = this.parent ?? this.log.onlyRequestOf(this.dial.container);
    if (served && served.endedAt === undefined) served.upstream = fact;
  }

  connected(): void {
    this.readyAt = this.runtime.now;
    if (!GREETS.includes(this.dial.port)) this.drop();
  }

  sent(data: Uint8Array, origin: CallOrigin): void {
    if (this.open && this.sentBytes === 0) this.drop();
    if (!this.open && origin !== 'probe') this.ask(nameOfCall(data), origin);
    this.sentBytes += data.length;
  }

  private ask(name: CallName, served: Served | undefined): void {
    const { now } = this.runtime;
    const isPrompt = this.readyAt !== undefined && now - this.readyAt <= PROMPT_US;
    // A driver's callbacks log in and send the first query on behalf of whoever opened the connection.
    this.parent =
      served ?? (isPrompt && this.parent?.endedAt === undefined ? this.parent : undefined);
    const isFirst = isPrompt && this.sentBytes === 0;
    this.begin(name, isFirst ? this.startedAt : now);
    if (isFirst) this.open!.pause = { startedAt: this.readyAt!, endedAt: now };
    this.readyAt = undefined;
  }

  received(data: Uint8Array): void {
    if (!this.open) return;
    if (this.sentBytes === 0 && this.open.kind === 'setup') {
      this.readyAt = this.runtime.now;
      return this.drop();
    }
    const status = statusOf(data);
    this.end((status ?? 0) >= 500 ? 'http' : 'answered', status);
  }

  /** A client that closes its side without a request waits for the server to close too. */
  shutDown(): void {
    if (this.sentBytes === 0 && !this.open && this.readyAt !== undefined)
      this.ask(PROBE, undefined);
  }

  closed(byPeer: boolean): void {
    // A connection without any data, such as a port check, is a call by itself.
    if (this.sentBytes === 0 && !this.open && this.readyAt !== undefined) {
      const { readyAt } = this;
      this.ask(PROBE, undefined);
      this.open!.startedAt = this.runtime.now - (readyAt - this.startedAt);
      return this.end('answered');
    }
    const { kind, startedAt = 0 } = this.open ?? {};
    if (kind === 'request' && this.sentBytes === 0) return this.end(byPeer ? 'answered' : 'silent');
    const isOwed =
      kind === 'request' || (kind === 'setup' && this.runtime.now - startedAt > GOODBYE_US);
    this.end(isOwed ? (byPeer ? 'closed' : 'silent') : 'ended');
    this.readyAt = undefined;
  }
}
