/**
 * The interface between the kernel's process side and the network stack (net/). Each call runs in the calling
 * process's network namespace. Calls that take time return a `PendingCall`.
 */
import type { CallLog } from './net/call-log.ts';
import type { CallOrigin } from './strands.ts';
import type { LoadMeter } from './load-meter.ts';
import type { Witness } from '../../lib/base/index.ts';
import type { CaptureRequest } from './net/capture.ts';
import type { FilterChain } from './net/filter-table.ts';
import type { NetFlows } from './net/flows.ts';
import type { OpenFile } from './open-file.ts';
import type { DnsQuery, NetInfo } from './syscalls.ts';
import type { WaitQueue } from './wait-queue.ts';

/** A handle to a network namespace. The network stack holds the rest of the namespace's state. */
export interface NetworkNamespace {
  /** Inode number as in /proc/PID/ns/net. */
  readonly id: number;
  /** The namespace's /proc/sys/net values, keyed by path such as "net/ipv4/ip_forward". */
  readonly settings: Map<string, string>;
  set(name: string, value: string): void;
  readonly traffic: Readonly<Record<`${'rx' | 'tx'}_${'bytes' | 'packets'}`, number>>;
  /** Facts that only explanations use. */
  readonly history?: { hungContainer: string | undefined };
}

/** An operation in progress that a process is waiting for. */
export interface PendingCall<R> {
  /** The processes that wait for the operation. They are woken when `result` is ready. */
  readonly waitQueue: WaitQueue;
  /** Returns the operation's result, or undefined while it is in progress. Throws `SysError` on failure. */
  result(): R | undefined;
  /**
   * Cancels the pending call. Called when the waiting process is killed or interrupted, and so will never ask
   * for the result.
   */
  cancel(): void;
}

/**
 * The process that created a socket, for `ss -p` and the page's inspection views. PIDs are those of the
 * node's root PID namespace.
 */
export interface SocketOwner extends Witness {
  readonly pid: number;
  readonly program: string;
  readonly isByCommand?: boolean;
  /** For a listening socket in a container: the meter that counts its requests. */
  readonly meter?: LoadMeter | undefined;
}

export interface ConnectRequest {
  readonly address: string;
  readonly port: number;
  readonly protocol: 'tcp' | 'udp';
  /** Connection timeout. If undefined, the call waits as long as TCP keeps retrying. */
  readonly timeoutUs: number | undefined;
  readonly origin?: CallOrigin;
}

export interface ResolveRequest {
  readonly origin?: CallOrigin;
  readonly name: string;
  /**
   * The DNS record type, or `host` for the addresses a program should connect to (getaddrinfo), IPv6 first if
   * available.
   */
  readonly type: 'A' | 'AAAA' | 'PTR' | 'host';
  /** Contents of the caller's /etc/hosts and /etc/resolv.conf; '' if the file is missing. */
  readonly hostsFile: string;
  readonly resolvConf: string;
  readonly query?: DnsQuery | undefined;
}

export interface PingRequest {
  readonly address: string;
  readonly bytes: number;
  readonly ttl: number;
  readonly dontFragment?: boolean;
  readonly echo?: { readonly id: number; readonly seq: number } | undefined;
  readonly timeoutUs: number;
}

export interface NetworkCalls {
  readonly calls: CallLog;
  /** Creates an empty network namespace: a loopback device that is down, and no routes. */
  newNamespace(id: number): NetworkNamespace;
  /**
   * Opens a connection; the result is a connected socket. Fails with ECONNREFUSED, ETIMEDOUT, EHOSTUNREACH or
   * ENETUNREACH.
   */
  connect(
    namespace: NetworkNamespace,
    request: ConnectRequest,
    owner: SocketOwner,
  ): PendingCall<OpenFile>;
  /** Creates a listening socket (one that has `accept`). Throws EADDRINUSE or EADDRNOTAVAIL. */
  listen(
    namespace: NetworkNamespace,
    address: string,
    port: number,
    protocol: 'tcp' | 'udp',
    owner: SocketOwner,
    backlog?: number,
  ): OpenFile;
  /** Resolves a name. Fails with ENOTFOUND if the name is unknown. */
  resolve(
    namespace: NetworkNamespace,
    request: ResolveRequest,
    witness?: Witness,
  ): PendingCall<{ readonly addresses: readonly string[]; readonly server: string }>;
  ping(
    namespace: NetworkNamespace,
    request: PingRequest,
    witness?: Witness,
  ): PendingCall<{ readonly roundTripUs: number; readonly ttl: number; readonly from: string }>;
  netinfo(namespace: NetworkNamespace): NetInfo;
  flows(namespace: NetworkNamespace): NetFlows;
  /** Opens a packet socket. Throws ENODEV if the interface doesn't exist. */
  capture(namespace: NetworkNamespace, request: CaptureRequest): OpenFile;
  filterChains(namespace: NetworkNamespace): readonly FilterChain[];
  /** Throws ENXIO if the change names a link that doesn't exist. */
  configure(namespace: NetworkNamespace, change: NetworkChange): void;
}

export type NetworkChange =
  | { readonly link: string; readonly up?: boolean; readonly mtu?: number }
  /** Adds an IPv4 address, such as 10.0.0.5/24, or deletes one that was added. */
  | { readonly link: string; readonly address: string; readonly isAdded: boolean }
  /** Replaces the iptables filter table. */
  | { readonly chains: readonly FilterChain[] }
  /** Replaces the nat table. Only Docker's rules have an effect there. */
  | { readonly natChains: readonly FilterChain[] }
  /** Resets the counters of the IPVS services with these firewall marks. */
  | { readonly zeroIpvs: readonly number[] }
  | { readonly ipvsTimeouts: readonly number[] };
