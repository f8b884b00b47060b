/** The process that sends the requests of `chaos traffic` to real nodes (sender.cjs). */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { FailureReason } from '../../api/index.ts';
import type { TrafficPlan } from '../../sim/loop/index.ts';
import { DETACHED } from '../cluster/command.ts';

const PROGRAM = readFileSync(fileURLToPath(new URL('sender.cjs', import.meta.url)), 'utf8');
/** The limit on open connections, since all students of a class share one host. */
const PENDING_MAX = 1300;

export interface HttpResult {
  /** The reason that the request failed; absent if it was answered. */
  readonly reason?: FailureReason;
  readonly status?: number;
  /** The client's TCP port, which identifies the connection in the nodes' connection tracking tables. */
  readonly localPort?: number;
  readonly isConnected: boolean;
}

export class HttpClient {
  private readonly child;
  private readonly pending = new Map<number, (result: HttpResult) => void>();
  private lastId = 0;

  /** `commandFor` returns the command line that runs a script with Node.js on the cluster's LAN. */
  constructor(commandFor: (script: string) => readonly string[], onExit: () => void) {
    const [program, ...args] = commandFor(PROGRAM);
    this.child = spawn(program!, args, { stdio: ['pipe', 'pipe', 'ignore'], ...DETACHED });
    for (const source of [this.child, this.child.stdin]) source.on('error', () => undefined);
    this.child.once('close', onExit);
    createInterface({ input: this.child.stdout }).on('line', (line) => {
      // Skip lines that aren't JSON: with the Docker driver, `docker exec` may print an error message to
      // stdout.
      if (!/^\{.*\}$/.test(line)) return;
      const { id, ...result } = JSON.parse(line) as HttpResult & { readonly id: number };
      this.pending.get(id)?.(result);
      this.pending.delete(id);
    });
  }

  get(address: string, plan: TrafficPlan, done: (result: HttpResult) => void): void {
    if (this.pending.size >= PENDING_MAX) return done({ reason: 'refused', isConnected: false });
    const { port, path, timeoutUs } = plan;
    const id = ++this.lastId;
    this.pending.set(id, done);
    const request = { id, address, port, path: escapePath(path), timeoutMs: timeoutUs / 1000 };
    this.child.stdin.write(`${JSON.stringify(request)}\n`);
  }

  /** Tells the process to exit after the pending requests have finished. */
  close(): void {
    this.child.stdin.end();
  }
}

function escapePath(path: string): string {
  return path.replace(/[^!-~]+/g, (text) =>
    Buffer.from(text).toString('hex').replace(/../g, '%$&'),
  );
}
