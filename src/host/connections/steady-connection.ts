/**
 * A connection to real engines that survives interruptions: a Wi-Fi dropout, a page restored from browser
 * history, or a backend restart. The cluster survives but its shells don't, so terminals get new ones.
 */
import type { ClusterControl, FromCluster, ToCluster } from '../protocol/messages.ts';
import type { Connect, Connection } from '../protocol/connection.ts';
import { LOST } from './socket-connection.ts';
import { english } from '../../lib/base/index.ts';

/** Reconnection is attempted once a second for one minute. */
const TRIES = 60;
const TRY_MS = 1000;
const NEW_SHELL = '\r\n\x1b[2mReconnected. This is a new shell.\x1b[0m\r\n';

type Receive = Parameters<Connect>[0];
type Call = (...args: readonly unknown[]) => Promise<unknown>;

class Steady {
  private readonly connect: Connect;
  private readonly receive: Receive;
  private readonly broke: (message: string) => void;
  private current: Connection | undefined;
  private readonly terminals = new Map<string, ToCluster & { kind: 'terminal-open' }>();
  private readonly exchanges = new Set<string>();
  /** Messages to the backend that are queued while the connection is down. */
  private held: ToCluster[] = [];
  private plan: readonly unknown[] | undefined;
  private isClosed = false;
  /** The backend's latest notice during an interruption; undefined while connected. */
  private pendingNotice: string | undefined;

  constructor(connect: Connect, receive: Receive, broke: (message: string) => void) {
    this.connect = connect;
    this.receive = receive;
    this.broke = broke;
  }

  async open(): Promise<Connection> {
    this.current = await this.reach();
    const control = new Proxy({} as ClusterControl, {
      get: (_target, name) =>
        name === 'then' ? undefined : (...args: unknown[]) => this.call(String(name), args),
    });
    return { control, post: (batch) => this.post(batch), close: () => this.close() };
  }

  private reach(): Promise<Connection> {
    return this.connect(
      (batch) => {
        for (const message of batch) {
          if (message.kind === 'terminal-closed') this.terminals.delete(message.terminal);
          // The cluster has ended, so don't reconnect: that would start a different cluster.
          if (message.kind === 'failure') this.plan = undefined;
          if (message.kind === 'api-end') this.exchanges.delete(message.call);
        }
        this.receive(this.pendingNotice === undefined ? batch : batch.map((m) => this.inGap(m)));
      },
      (message) => {
        // Reconnect only if the cluster has started; before that, there is nothing to resume.
        const canGoOn = message === LOST && this.current && this.plan && !this.isClosed;
        if (canGoOn) void this.again();
        else if (this.current) this.broke(message);
      },
    );
  }

  /**
   * Handles a message during an interruption. The backend may answer before the cluster is back, for example
   * with a position on the waiting list.
   */
  private inGap(message: FromCluster): FromCluster {
    if (message.kind !== 'notice') return message;
    this.pendingNotice = message.text;
    return { ...message, offline: true };
  }

  private async call(name: string, args: readonly unknown[]): Promise<unknown> {
    if (!this.current && name === 'stop') return undefined;
    if (!this.current) throw new Error(LOST);
    const answer = await callOf(this.current, name)(...args);
    if (name === 'start') this.plan = args;
    return answer;
  }

  private post(batch: readonly ToCluster[]): void {
    for (const message of batch) {
      if (message.kind === 'terminal-open') this.terminals.set(message.terminal, message);
      if (message.kind === 'api-request') this.exchanges.add(message.call);
    }
    if (this.current) this.current.post(batch);
    // Drop keystrokes, so that a new shell doesn't receive half a command.
    else this.held.push(...batch.filter(({ kind }) => kind !== 'terminal-data'));
  }

  private close(): void {
    this.isClosed = true;
    this.current?.close();
  }

  private async again(): Promise<void> {
    this.current = undefined;
    this.pendingNotice = '';
    const lost = [...this.terminals.values()];
    this.receive([
      {
        kind: 'notice',
        text: english`The connection to the backend was lost. Reconnecting…`,
        offline: true,
      },
      ...[...this.exchanges].map((call) => ({ kind: 'api-end', call }) as const),
    ]);
    this.exchanges.clear();
    for (let tries = 0; tries < TRIES && !this.isClosed; tries++) {
      try {
        const next = await this.reach();
        if (!this.isClosed) await callOf(next, 'start')(...this.plan!);
        return this.goOn(next, lost);
      } catch (error) {
        const message = error instanceof Error ? error.message : LOST;
        if (message !== LOST) return this.broke(message);
      }
      await new Promise((resolve) => setTimeout(resolve, TRY_MS));
    }
    if (!this.isClosed) this.broke(LOST);
  }

  private goOn(next: Connection, lost: readonly (ToCluster & { kind: 'terminal-open' })[]): void {
    if (this.isClosed) return next.close();
    this.current = next;
    const text = this.pendingNotice ?? '';
    this.pendingNotice = undefined;
    this.receive([
      { kind: 'notice', text },
      ...lost.map(({ terminal }) => ({ kind: 'terminal', terminal, data: NEW_SHELL }) as const),
    ]);
    const batch = [...lost, ...this.held.splice(0)];
    if (batch.length > 0) next.post(batch);
  }
}

function callOf({ control }: Connection, name: string): Call {
  return (control as unknown as Readonly<Record<string, Call>>)[name]!;
}

export function keepConnected(connect: Connect): Connect {
  return (receive, broke) => new Steady(connect, receive, broke).open();
}
