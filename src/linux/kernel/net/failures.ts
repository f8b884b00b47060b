/** The network stack's evidence: failed requests, and where they went wrong. Nothing here affects a run. */
import { recordEvidence } from '../../../api/index.ts';
import type {
  Dial,
  DropCause,
  FailedRequest,
  Listening,
  RequestOutcome,
  SandboxXray,
  Stop,
} from '../../../api/index.ts';
import { decodeUtf8, oncePer, type Runtime, type Witness } from '../../../lib/base/index.ts';
import type { LoadMeter } from '../load-meter.ts';
import type { Process } from '../process.ts';
import { originOf, takeRequest, type CallOrigin } from '../strands.ts';
import type { Errno } from '../syscalls.ts';
import { reasonOf, type CommandCalls } from './command-calls.ts';
import { nameOfCall, statusOf } from './call-labels.ts'; // deferred
import type { CallLog, Served } from './call-log.ts';
import { CallRecorder } from './call-recorder.ts'; // deferred
import type { ListenSocket } from './listen-socket.ts';
import type { NetNamespace } from './namespace.ts';
import { GIVE_UP_US } from './pending-connect.ts'; // deferred
import type { Packet } from './segment.ts';
import type { Track } from './track.ts';

const MAX_REMEMBERED = 32;

/** A namespace's recent past, as far as later evidence needs it. */
export class NamespaceHistory {
  since = 0;
  /** Set by `chaos hang`. */
  hungContainer: string | undefined;
  addresses: readonly string[] = [];
  /** The name that each address was last looked up by. */
  names: Map<string, string> | undefined;
  /** The latest failure for each host and port, until a connection succeeds. */
  failing: Map<string, FailedRequest> | undefined;

  /** The sockets that have listened, by port. They are all closed by the time the namespace is deleted. */
  listened: Map<string, SandboxXray['listening'][number]> | undefined;

  opened(socket: ListenSocket): void {
    if (socket.protocol === 'tcp')
      remember((this.listened ??= new Map()), String(socket.port), datedListening(socket));
  }

  resolved(name: string, addresses: readonly string[]): void {
    for (const address of addresses) remember((this.names ??= new Map()), address, name);
  }
}

function remember<T>(map: Map<string, T>, key: string, value: T): void {
  map.delete(key);
  if (map.set(key, value).size > MAX_REMEMBERED) map.delete(map.keys().next().value!);
}

export function listeningOf({ address, port, owner }: ListenSocket): Listening {
  return { address, port, program: owner?.program ?? '', container: owner?.container };
}

const datedListening = (socket: ListenSocket) => ({ ...listeningOf(socket), since: socket.since });

export const tcpListeners = (ns: NetNamespace): ListenSocket[] =>
  Array.from(ns.listeners)
    .filter(({ protocol }) => protocol === 'tcp')
    .slice(0, MAX_REMEMBERED);

export function sandboxXray(ns: NetNamespace, until?: number): SandboxXray {
  const { since, addresses } = ns.history;
  const listening =
    until === undefined
      ? tcpListeners(ns).map(datedListening)
      : Array.from(ns.history.listened?.values() ?? []);
  return { container: ns.container, name: ns.label, addresses, since, until, listening };
}

export type Traced = Pick<Packet, 'flow' | 'dial'>;

export function recordStop(runtime: Runtime, { flow, dial }: Traced, stop: Stop): void {
  recordEvidence(runtime, { kind: 'request-stopped', dial, stop }, { flow });
}

/** An observer of one end of a connection. */
export interface SocketWatcher {
  sent(data: Uint8Array, caller: Process | undefined): void;
  /** A process takes data that has arrived. */
  readBy?(caller: Process): void;
  received(data: Uint8Array): void;
  shutDown?(): void;
  closed?(byPeer: boolean): void;
  /** The connection was reset or timed out. */
  broken?(): void;
  /** No process has the socket open, or will accept it. */
  released?(): void;
}

const OUTCOMES: Readonly<Partial<Record<Errno, RequestOutcome>>> = {
  ECONNREFUSED: 'refused',
  ETIMEDOUT: 'timeout',
};

const TLS_HANDSHAKE = 0x16;

/** The status of a response that starts with these bytes, if it is 4xx or 5xx. */
export function errorStatus(data: Uint8Array): number | undefined {
  return data[9] === 0x34 || data[9] === 0x35 ? statusOf(data) : undefined;
}

/** The path of an HTTP request, without its query. */
const pathOf = (data: Uint8Array | undefined) =>
  data && /^[A-Z]+ (\/[^\s?]*)\S* HTTP\//.exec(decodeUtf8(data.subarray(0, 300)))?.[1];

/** One lookup, ping or connection, on the client's side. */
export class ClientWatcher implements SocketWatcher {
  private readonly runtime: Runtime;
  private readonly history: NamespaceHistory;
  private readonly witness: Witness;
  readonly flow: string;
  readonly dial: Dial;
  /** The start of the request that awaits a response. */
  private asked: Uint8Array | undefined;
  private isAnswered = false;
  /** When the client closed its sending side without a request, to see whether the server reacts. */
  private probedAt = Infinity;
  /** docker-proxy accepted the connection, but no server is behind it. */
  isForsaken = false;
  /** Set for a connection of a user's command. */
  calls: CommandCalls | undefined;
  /** Undefined for Docker's own connections, health checks, pings and UDP. */
  recorder: CallRecorder | undefined;
  private readonly cause: number;

  constructor(
    runtime: Runtime,
    history: NamespaceHistory,
    witness: Witness,
    flow: string,
    { host, address = '', port = 0 }: Partial<Dial>,
  ) {
    this.runtime = runtime;
    this.history = history;
    this.witness = witness;
    this.flow = flow;
    this.cause = runtime.cause;
    this.dial = {
      node: runtime.name,
      container: witness.container,
      host: host ?? history.names?.get(address) ?? address,
      address,
      port,
    };
  }

  record(log: CallLog, flow: string, origin: CallOrigin): void {
    const { runtime, dial, witness } = this;
    if (origin !== 'probe' && (witness.container || witness.isByCommand))
      this.recorder = new CallRecorder(log, runtime, dial, witness, flow, origin);
  }

  failed(outcome: RequestOutcome, status?: number): void {
    const { dial, runtime } = this;
    this.calls?.ended(this.flow, runtime.now, reasonOf(outcome, status));
    const path = pathOf(this.asked);
    const fact: FailedRequest = { kind: 'request-failed', dial, outcome, status, path };
    this.recorder?.blame(fact);
    remember((this.history.failing ??= new Map()), `${dial.host}:${dial.port}`, fact);
    runtime.evidence.add(fact, { ...this.witness, flow: this.flow }, runtime.now, this.cause);
  }

  failedWith(errno: Errno): void {
    // Only a lookup has no address.
    const lookup = errno === 'ENOTFOUND' ? 'unknown-name' : 'no-dns';
    const outcome = this.dial.address === '' ? lookup : (OUTCOMES[errno] ?? 'unreachable');
    this.failed(outcome);
    this.recorder?.end(outcome);
  }

  succeeded(): void {
    this.calls?.ended(this.flow, this.runtime.now);
    const { dial } = this;
    const { failing } = this.history;
    if (!failing?.size) return;
    const wasFailing = [dial.port, 0].map((port) => failing.delete(`${dial.host}:${port}`));
    if (wasFailing.includes(true))
      recordEvidence(this.runtime, { kind: 'request-recovered', dial }, this.witness);
  }

  sent(data: Uint8Array, caller: Process | undefined): void {
    if (this.calls && !this.isAnswered && !this.asked && pathOf(data)) this.calls.waits(this.flow);
    this.asked ??= data;
    this.recorder?.sent(data, caller && originOf(caller));
  }

  received(data: Uint8Array): void {
    const status = this.asked && errorStatus(data);
    if (!this.isAnswered && this.asked?.[0] === TLS_HANDSHAKE && statusOf(data))
      this.failed('not-tls');
    else if (status) this.failed('http', status);
    this.calls?.ended(this.flow, this.runtime.now);
    this.recorder?.received(data);
    this.isAnswered = true;
    this.asked = undefined;
  }

  shutDown(): void {
    if (!this.asked) this.probedAt = this.runtime.now;
    this.recorder?.shutDown();
  }

  closed(byPeer: boolean): void {
    if (!byPeer && !this.isAnswered && this.runtime.now - this.probedAt >= GIVE_UP_US)
      this.failed('silent');
    this.probedAt = Infinity;
    // Only HTTP is known to answer every request.
    if (this.isForsaken || (this.asked && (pathOf(this.asked) || (byPeer && !this.isAnswered))))
      this.failed(byPeer ? 'closed' : 'silent');
    this.recorder?.closed(byPeer);
    this.isForsaken = false;
    this.asked = undefined;
  }
}

/** A container's requests to itself, such as its health checks, aren't its load. */
const meterFor = ({ protocol, owner }: ListenSocket, client: string): LoadMeter | undefined =>
  protocol === 'tcp' && !client.startsWith('127.') && client !== '::1' ? owner?.meter : undefined;

/** Records a first packet that found the backlog full. However often it is repeated, it is one request. */
export function recordOverflow(
  { runtime, calls }: { readonly runtime: Runtime; readonly calls: CallLog },
  listener: ListenSocket,
  { packet, hasOverflowed }: Track,
): DropCause {
  const container = listener.owner?.container;
  const drop = { by: 'backlog', limit: listener.limit, container } as const;
  const isHung = container && container === listener.namespace.history.hungContainer;
  recordStop(runtime, packet, isHung ? { why: 'hung', container } : { why: 'dropped', drop });
  if (!hasOverflowed) meterFor(listener, packet.src)?.arrive(runtime.now);
  const by = listener.owner?.meter?.isStopped ? 'stop' : 'backlog';
  if (container) calls.addHold({ flow: packet.flow, startedAt: runtime.now, by, container }, by);
  return drop;
}

/** Steady traffic sends the same array for every request. */
const nameOfTraffic = oncePer((data: Uint8Array) => nameOfCall(data));

/** One connection on the server's side. */
export class ServerWatcher implements SocketWatcher {
  private readonly runtime: Runtime;
  private readonly log: CallLog;
  private readonly listener: ListenSocket;
  private request: 'waiting' | 'abandoned' | undefined;
  /** The call that awaits its answer. */
  private call: Served | undefined;
  private receivedBytes = 0;
  private readonly packet: Traced & Pick<Packet, 'src'>;
  private readonly isProbe: boolean;
  /** The first request was counted when it found the backlog full. */
  private isCounted: boolean;

  constructor(
    runtime: Runtime,
    log: CallLog,
    listener: ListenSocket,
    { packet, client, hasOverflowed = false }: Track,
  ) {
    this.runtime = runtime;
    this.log = log;
    this.listener = listener;
    this.packet = packet;
    this.isCounted = hasOverflowed;
    this.isProbe = client.kind === 'pending' && client.pending.request.origin === 'probe';
    this.noteHung();
  }

  private noteHung(): void {
    const container = this.listener.namespace.history.hungContainer;
    if (container && container === this.listener.owner?.container)
      recordStop(this.runtime, this.packet, { why: 'hung', container });
  }

  private beginCall(data: Uint8Array, container: string): void {
    const { flow, dial } = this.packet;
    this.call = {
      id: `${flow}@${this.receivedBytes}`,
      container,
      caller: dial?.container,
      label: (dial ? nameOfCall(data) : nameOfTraffic(data)).label,
      startedAt: this.runtime.now,
      readAt: undefined,
      isBusy: false,
      stop: undefined,
      abandonedAt: undefined,
      endedAt: undefined,
      isAnswered: false,
      status: undefined,
      isProbe: this.isProbe,
      upstream: undefined,
    };
    this.log.beginServing(this.call, this.listener.owner?.meter);
  }

  private endCall(answer?: Uint8Array): void {
    const { call } = this;
    if (!call) return;
    this.call = undefined;
    call.endedAt = this.runtime.now;
    call.isAnswered = answer !== undefined;
    call.status = answer && statusOf(answer);
    this.log.endServing(call);
  }

  readBy(caller: Process): void {
    if (!this.call) return;
    this.call.readAt ??= this.runtime.now;
    this.log.revision++;
    takeRequest(caller, this.call);
  }

  received(data: Uint8Array): void {
    const { now } = this.runtime;
    const { protocol, owner } = this.listener;
    if (!this.call && owner?.container && protocol === 'tcp') this.beginCall(data, owner.container);
    this.receivedBytes += data.length;
    this.noteHung();
    const meter = !this.request && meterFor(this.listener, this.packet.src);
    if (!meter) return;
    if (!this.isCounted) meter.arrive(now);
    this.isCounted = false;
    meter.enqueue(now);
    this.request = 'waiting';
  }

  closed(byPeer: boolean): void {
    if (this.call && byPeer) this.call.abandonedAt ??= this.runtime.now;
  }

  broken(): void {
    if (this.request !== 'waiting') return;
    const meter = this.listener.owner!.meter!;
    meter.abandoned++;
    meter.listener.noteWait();
    this.request = 'abandoned';
  }

  released(): void {
    this.endCall();
    this.finish(this.request === 'abandoned' ? 'wasted' : 'dropped');
  }

  private finish(how: Parameters<LoadMeter['finish']>[1]): void {
    if (this.request) this.listener.owner!.meter!.finish(this.runtime.now, how);
    this.request = undefined;
  }

  sent(data: Uint8Array): void {
    const upstream = this.call?.upstream;
    this.endCall(data);
    this.finish('answered');
    const status = errorStatus(data);
    if (!status) return;
    const container = this.listener.owner?.container;
    recordStop(this.runtime, this.packet, { why: 'http', container, status, upstream });
  }
}
