/**
 * The requests that one page shows. Kernels don't say who opened a connection, so connections are matched with the
 * clients that the page's shells have started. Those of the guide's check scripts are left out.
 */
import { tcpPortsOf, type CommandEvent, type HopRecord, type NodeScreen } from '../../api/index.ts';
import type { XrayEvent } from '../../host/index.ts';
import type { CommandLog } from '../../sim/loop/index.ts';
import type { ConnectionTables } from '../engine/cluster.ts';
import { RequestFinder, type FoundHop } from '../engine/requests.ts';

interface Client {
  /** The ID of its command. */
  readonly id: number;
  readonly at: number;
  readonly node: string;
  readonly program: string;
  readonly isLoopback: boolean;
  readonly port: number;
  endedAt?: number;
}

/** The time to keep polling after someone types. Each poll runs a program on every node. */
const TYPED_US = 15_000_000;
/** The time within which a check script is taken to have sent its requests. */
const CHECK_US = 3_000_000;
const MAX_CLIENTS = 100;
const URL_WORD = /^(?:http:\/\/)?(localhost|node\d+|(?:\d+\.){3}\d+)(?::(\d+))?(?:\/|$)/;
/** curl's exit status when it can't connect. */
const NOT_CONNECTED = 7;

export class RequestWatch {
  private readonly commands: CommandLog;
  private readonly screens: () => readonly NodeScreen[];
  private readonly finder = new RequestFinder();
  private hops: XrayEvent[] = [];
  private clients: Client[] = [];
  /** The latest program, if it is a client. A line's exit status is that of its last program. */
  private last: Client | undefined;
  /** The last press of Enter on each node. Unmatched requests from that node are attributed to it. */
  private readonly returns = new Map<string, number>();
  private readonly checksUntil = new Map<string, number>();
  private dueUntil = 0;
  private polledAt: number | undefined;

  constructor(commands: CommandLog, screens: () => readonly NodeScreen[]) {
    this.commands = commands;
    this.screens = screens;
  }

  noteReturn(node: string, id: number, at: number): void {
    this.returns.set(node, id);
    this.dueUntil = at + TYPED_US;
  }

  noteCheck(node: string, at: number): void {
    this.checksUntil.set(node, at + CHECK_US);
    this.dueUntil = Math.max(this.dueUntil, at + CHECK_US);
  }

  /** Follows a shell's trace. Returns true if a client has just ended, so that a poll would find its request. */
  noteEvent(node: string, id: number, at: number, event: CommandEvent): boolean {
    if (event.kind === 'program') {
      const [program = '', ...args] = event.argv;
      const [, host, port = 80] = args.map((arg) => URL_WORD.exec(arg)).find(Boolean) ?? [];
      const isLoopback = /^(localhost|127\.)/.test(host ?? '');
      const isClient = host !== undefined && (program === 'curl' || program === 'wget');
      this.last = isClient ? { id, at, node, program, isLoopback, port: Number(port) } : undefined;
      if (this.last) this.clients = [...this.clients, this.last].slice(-MAX_CLIENTS);
    }
    if (event.kind !== 'line-end') return false;
    const own = this.clients.filter((client) => client.id === id);
    for (const client of own) client.endedAt = at;
    if (this.last?.id === id && this.last.program === 'curl' && event.status === NOT_CONNECTED)
      this.noteRefusal(this.last);
    return own.length > 0;
  }

  /** The kernel forgets a refused connection at once, so only the client's exit status shows it. */
  private noteRefusal(client: Client): void {
    const { id, node, port, isLoopback } = client;
    const screens = this.screens();
    const containers = screens.find(({ name }) => name === node)?.containers ?? [];
    const services = screens.flatMap(({ cluster }) => cluster?.services ?? []);
    if (!isLoopback || tcpPortsOf(containers, services).includes(port)) return;
    const hop = { kind: 'hop', flow: `refused ${id}`, to: '127.0.0.1', port } as const;
    const records: HopRecord[] = [
      { ...hop, step: 'connect', in: '', program: '' },
      { ...hop, step: 'refused', why: 'no-listener' },
    ];
    this.addOwn(
      client,
      records.map((record) => ({ node, asker: node, record })),
    );
  }

  isDue(at: number): boolean {
    return this.polledAt === undefined || at < this.dueUntil || this.clients.length > 0;
  }

  /** `at` is the time at which the poll began. */
  notePoll(tables: ReadonlyMap<string, ConnectionTables>, at: number): void {
    const found = this.finder.find(tables, this.screens());
    for (const { asker, record: start } of found) {
      if (start.step !== 'connect') continue;
      const hops = found.filter(({ record }) => record.flow === start.flow);
      const client = this.clients.find(({ node, port }) => node === asker && port === start.port);
      if (client) this.addOwn(client, hops);
      else if ((this.checksUntil.get(asker) ?? 0) <= (this.polledAt ?? 0))
        for (const { node, record } of hops)
          this.hops.push({ at, node, cause: this.returns.get(asker) ?? 0, record });
    }
    this.clients = this.clients.filter(
      ({ at: startedAt, endedAt = startedAt + TYPED_US }) => endedAt > at,
    );
    this.polledAt = at;
  }

  private addOwn(client: Client, hops: readonly FoundHop[]): void {
    const { id, at, program } = client;
    this.clients = this.clients.filter((other) => other !== client);
    for (const { node, record: hop } of hops) {
      const record =
        hop.step === 'connect' ? { ...hop, in: node, program, isByCommand: true } : hop;
      this.hops.push({ at, node, cause: id, record });
      // A trace needs docker-proxy's hop to tell a reset from a refusal.
      if (hop.step === 'published-port') this.commands.add(id, { at, node, pid: 0, event: hop });
      else this.commands.addHop(id, at, node, record);
    }
  }

  take(): XrayEvent[] {
    return this.hops.splice(0);
  }
}
