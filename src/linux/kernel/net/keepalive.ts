/** TCP keepalive (`tcp_keepalive_timer`): probes an idle connection, and ends it if the peer stays silent. */
import {
  SECOND_US,
  type Runtime,
  type TimerHandle,
  type Wakeable,
} from '../../../lib/base/index.ts';
import { NETWORK_SETTINGS } from '../proc/network-settings.ts';
import type { StreamSocket } from './stream-socket.ts';

/** A socket's overrides of the `net.ipv4.tcp_keepalive_*` sysctls. Times are in seconds; 0 keeps the sysctl. */
export type KeepaliveOptions = { readonly [name in 'time' | 'intvl' | 'probes']?: number };

export class Keepalive implements Wakeable {
  private readonly runtime: Runtime;
  private readonly socket: StreamSocket;
  private readonly options: KeepaliveOptions;
  private timer: TimerHandle | undefined;
  private heardAt: number;
  private unanswered = 0;

  constructor(runtime: Runtime, socket: StreamSocket, options: KeepaliveOptions) {
    this.runtime = runtime;
    this.socket = socket;
    this.options = options;
    this.heardAt = runtime.now;
    this.wake();
  }

  heard(): void {
    this.heardAt = this.runtime.now;
    this.unanswered = 0;
  }

  stop(): void {
    this.runtime.cancelTimer(this.timer);
  }

  wake(): void {
    let delayUs = this.heardAt + this.setting('time') * SECOND_US - this.runtime.now;
    if (delayUs <= 0) {
      if (this.unanswered++ >= this.setting('probes')) return this.socket.fail('ETIMEDOUT');
      this.socket.probe();
      delayUs = this.setting('intvl') * SECOND_US;
    }
    this.timer = this.runtime.setTimer(delayUs, this, 'keepalive');
  }

  private setting(name: keyof KeepaliveOptions): number {
    const path = `net/ipv4/tcp_keepalive_${name}`;
    const sysctl = this.socket.namespace.settings.get(path) ?? NETWORK_SETTINGS[path];
    return Math.max(1, Math.floor(this.options[name] || Number(sysctl) || 0));
  }
}
