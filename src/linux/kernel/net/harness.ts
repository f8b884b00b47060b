/**
 * Test harness: a few network stacks sharing one wire and one clock. Not part of the product, whose LAN is in
 * sim/.
 */
import {
  Runtime,
  decodeUtf8,
  deepClone,
  encodeUtf8,
  type Wakeable,
} from '../../../lib/base/index.ts';
import type { Envelope } from '../../../api/index.ts';
import { attempt } from '../attempt.ts';
import type { OpenFile } from '../open-file.ts';
import type { PendingCall } from '../network-calls.ts';
import type { LanPort } from './connection-host.ts';
import { NetworkStack } from './stack.ts';
import { SysError } from '../syscalls.ts';

/** The latency of the test network that connects the stacks. */
export const WIRE_US = 200;

export class Wire implements Wakeable {
  readonly runtime = new Runtime(1, 'wire');
  readonly stacks = new Map<string, NetworkStack>();
  /** Addresses whose traffic is dropped. */
  readonly cut = new Set<string>();
  /**
   * Addresses of hosts that are up but whose Docker daemon and processes have stopped. Traffic to them gets a
   * connection reset.
   */
  readonly dead = new Set<string>();
  /** Drops every Nth message. */
  loseEvery = 0;
  sent: Envelope[] = [];

  add(name: string, address: string): NetworkStack {
    const stack = new NetworkStack({
      runtime: this.runtime,
      lan: new Port(this, address),
      hostNamespaceId: 4026531840,
      name,
      address: `${address}/24`,
      gateway: '192.168.0.1',
    });
    this.stacks.set(address, stack);
    return stack;
  }

  send(from: string, envelope: Envelope): void {
    this.sent.push(envelope);
    if (this.loseEvery > 0 && this.sent.length % this.loseEvery === 0) return;
    if (this.cut.has(from) || this.cut.has(envelope.to)) return;
    this.runtime.setTimer(WIRE_US, this, 'arrive', { from, envelope });
  }

  wake(_tag: string, data: unknown): void {
    const { from, envelope } = data as { from: string; envelope: Envelope };
    if (this.dead.has(envelope.to)) this.stacks.get(from)?.peerReset(envelope.to);
    else this.stacks.get(envelope.to)?.receive(from, deepClone(envelope.payload));
  }

  /** Advances virtual time. */
  run(us: number): void {
    const end = this.runtime.now + us;
    for (let at = this.runtime.nextAt(); at <= end; at = this.runtime.nextAt()) {
      this.runtime.now = at;
      this.runtime.fireOne();
    }
    this.runtime.now = end;
  }
}

class Port implements LanPort {
  private readonly wire: Wire;
  private readonly address: string;

  constructor(wire: Wire, address: string) {
    this.wire = wire;
    this.address = address;
  }
  send(envelope: Envelope): void {
    this.wire.send(this.address, envelope);
  }
  claim(): void {}
}

export const OWNER = { pid: 100, program: 'test' };
const NOBODY = undefined as never;

/** Returns a pending call's result, its errno name if it failed, or 'pending'. */
export function outcome<R>(pending: PendingCall<R>): R | string {
  const result = attempt(() => pending.result());
  return result instanceof SysError ? result.errno : (result ?? 'pending');
}

export function connectNow(
  wire: Wire,
  stack: NetworkStack,
  address: string,
  port: number,
  ns = stack.host,
): OpenFile {
  const request = { address, port, protocol: 'tcp' as const, timeoutUs: undefined };
  const pending = stack.connect(ns, request, OWNER);
  wire.run(5_000);
  const result = outcome(pending);
  if (typeof result === 'string') throw new Error(result);
  return result;
}

export function readText(file: OpenFile): string | undefined {
  const bytes = attempt(() => file.read(1_000_000, NOBODY));
  if (bytes instanceof SysError) return bytes.errno;
  return bytes === undefined ? undefined : decodeUtf8(bytes);
}

export function writeText(file: OpenFile, text: string): number {
  return file.write(encodeUtf8(text), NOBODY);
}
