/**
 * Drives a real room as the oracle's runners drive a simulated cluster: one command after the other, each to
 * its end. It lives in a thread of its own (replay-thread.ts) and stands still while the room's thread does what
 * it asks for: the room has to go on, for its Hub answers there.
 */
import { receiveMessageOnPort, type MessagePort } from 'node:worker_threads';
import type { ExecOptions, ExecResult } from '../oracle/driver';
import type { ReplayDriver } from '../oracle/run-transcript';

type Power = Parameters<ReplayDriver['power']>[1];

/** What the room's thread is asked for. */
export type Ask =
  | {
      readonly kind: 'exec';
      readonly node: string;
      readonly words: readonly string[];
      readonly stdin: string;
      readonly seconds: number;
    }
  | { readonly kind: 'power'; readonly node: string; readonly what: Power };

const COMMAND_SECONDS = 120;

export class RealDriver implements ReplayDriver {
  /** `bell` is 1 once the answer to the last question stands at the port. */
  constructor(
    private readonly port: MessagePort,
    private readonly bell: Int32Array,
  ) {}

  get nowSeconds(): number {
    return performance.now() / 1000;
  }

  exec(node: string, command: string, options: ExecOptions = {}): ExecResult {
    const { stdin = '', tty = false, timeoutSeconds: seconds = COMMAND_SECONDS } = options;
    const quoted = `'${command.replaceAll("'", "'\\''")}'`;
    const onTerminal = ['script', '-qec', `stty cols 120 rows 40; sh -c ${quoted}`, '/dev/null'];
    const words = tty ? onTerminal : ['sh', '-c', command];
    return this.ask({ kind: 'exec', node, words, stdin, seconds }) as ExecResult;
  }

  writeFile(node: string, path: string, content: string, mode: number): void {
    const line = `mkdir -p "$(dirname "${path}")" && cat >"${path}" && chmod ${mode.toString(8)} "${path}"`;
    this.exec(node, line, { stdin: content });
  }

  power(node: string, what: Power): void {
    this.ask({ kind: 'power', node, what });
  }

  addInterface(node: string, name: string, address: string): void {
    this.exec(node, `ip link add ${name} type dummy || ip link add ${name} type bridge`);
    this.exec(node, `ip addr add ${address} dev ${name}; ip link set ${name} up`);
  }

  runSeconds(seconds: number): void {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, seconds * 1000);
  }

  private ask(ask: Ask): unknown {
    Atomics.store(this.bell, 0, 0);
    this.port.postMessage(ask);
    Atomics.wait(this.bell, 0, 0);
    return (receiveMessageOnPort(this.port) as { readonly message: unknown }).message;
  }
}
