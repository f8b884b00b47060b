/**
 * Drives a real cluster as the conformance runners drive a simulated one: one command at a time, each to
 * completion. It runs on its own thread (replay-thread.ts) and blocks while the cluster's thread handles its
 * requests; the cluster's thread must keep running, because it serves the Hub.
 */
import { receiveMessageOnPort, type MessagePort } from 'node:worker_threads';
import type { ExecOptions, ExecResult } from '../conformance/driver.ts';
import type { ReplayDriver } from '../conformance/run-transcript.ts';

type Power = Parameters<ReplayDriver['power']>[1];

/** A request to the cluster's thread. */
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
  private readonly port: MessagePort;
  private readonly bell: Int32Array;

  /** `bell` is a shared flag that becomes 1 once the response to the last request can be read from `port`. */
  constructor(port: MessagePort, bell: Int32Array) {
    this.port = port;
    this.bell = bell;
  }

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
