/** The kernel's ring buffer (`printk`). Differs: only LOG rules and the OOM killer write to it. */
import { requireCapability } from './capabilities.ts';
import type { Kernel } from './kernel.ts';
import type { Process } from './process.ts';
import type { Syscall } from './syscalls.ts';

export interface KernelMessage {
  readonly seq: number;
  /** The time since boot. */
  readonly monotonicUs: number;
  /** The syslog priority, from 0 (emerg) to 7 (debug). */
  readonly priority: number;
  readonly text: string;
}

/** About as many firewall messages as fit in Debian's 128 KiB. */
const MESSAGES_MAX = 500;

export class KernelLog {
  private readonly kernel: Kernel;
  messages: KernelMessage[] = [];
  private seq = 0;

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  write(priority: number, text: string): void {
    const { runtime, bootedAt, outside } = this.kernel;
    const monotonicUs = runtime.now - bootedAt;
    const message = Object.freeze({ seq: ++this.seq, monotonicUs, priority, text });
    if (this.messages.push(message) > MESSAGES_MAX) this.messages.shift();
    outside.logKernel?.(message);
  }
}

export function syslog({ log }: Kernel, process: Process, call: Syscall & { call: 'syslog' }) {
  requireCapability(process.credentials, 'SYSLOG');
  const messages = log.messages.filter(({ seq }) => seq > call.after);
  if (call.clears) log.messages = [];
  return messages;
}
