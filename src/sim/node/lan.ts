/**
 * A node's LAN connection: everything it sends leaves here as an envelope, and incoming messages are
 * dispatched by channel. Payloads are plain data and are not modified after they are sent.
 */
import type { Envelope } from '../../api/index.ts';
import type { LanPort } from '../../linux/kernel/index.ts';
import type { SwarmTransport } from '../../cluster/swarm/index.ts';
import { kindOf } from './message-kind.ts';
import type { Outbox } from './outbox.ts';
import { SwarmPorts } from './swarm-ports.ts'; // deferred
import type { System } from './system.ts';

/** Size on the wire of a control message (a gRPC frame with a few fields), in bytes. */
const MESSAGE_BYTES = 256;

export class Lan implements LanPort, SwarmTransport {
  private readonly outbox: Outbox;
  private readonly system: System;
  private swarmPorts: SwarmPorts | undefined;

  constructor(outbox: Outbox, system: System) {
    this.outbox = outbox;
    this.system = system;
  }

  get ports(): SwarmPorts {
    return (this.swarmPorts ??= new SwarmPorts(this.system));
  }

  closePorts(): void {
    this.swarmPorts?.close();
  }

  /** Sends connection traffic (kernel/net). */
  send(envelope: Envelope): void;
  /** Sends a message between swarm components. */
  send(address: string, channel: 'dispatcher' | 'control', label: string, message: unknown): void;
  send(
    first: Envelope | string,
    channel?: 'dispatcher' | 'control',
    label?: string,
    message?: unknown,
  ): void {
    if (typeof first !== 'string') this.outbox.put({ kind: 'send', envelope: first });
    else
      this.post({
        to: first,
        channel: channel!,
        label: label!,
        bytes: MESSAGE_BYTES,
        payload: message,
      });
  }

  claim(address: string, held: boolean): void {
    this.outbox.put({ kind: 'address', address, held });
  }

  post({ to, channel, label, content, bytes, payload }: Envelope): void {
    if (!this.ports.passes('OUTPUT', to, channel, payload, bytes)) return;
    const kind = kindOf(channel, payload);
    this.outbox.put({
      kind: 'send',
      envelope: { to, channel, label, kind, content, bytes, payload },
    });
  }
}
