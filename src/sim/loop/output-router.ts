/** Routing of the nodes' outputs: to the network, to the loop's own clients and scripts, or out to the host. */
import { TimeQueue } from '../../lib/base/index.ts';
import type { Input } from '../../api/index.ts';
import type { Chaos } from './chaos/chaos.ts';
import type { Clients } from './clients/clients.ts';
import type { Exported, TimedOutput } from './entry.ts';
import type { Formation } from './formation.ts';
import type { Lan } from './lan.ts';
import type { NodeEntry } from './node-table.ts';
import { CommandLog } from './command-log.ts';

/** A chaos command typed in a terminal, on its way to the simulation loop. */
interface TypedChaos {
  readonly node: number;
  readonly chaos: number;
  readonly line: string;
  readonly cause: number;
}

export class OutputRouter {
  private readonly lan: Lan;
  private readonly clients: Clients;
  private readonly chaos: Chaos;
  readonly commands = new CommandLog();
  /** The inputs that every node must receive, such as changes to Docker Hub, kept for nodes added later. */
  readonly published: Input[] = [];
  readonly typed = new TimeQueue<TypedChaos>();
  private exported: Exported[] = [];

  constructor(lan: Lan, clients: Clients, chaos: Chaos) {
    this.lan = lan;
    this.clients = clients;
    this.chaos = chaos;
  }

  takeExported(now: number): Exported[] {
    const told = this.chaos.player.takeNews();
    if (told) {
      const output = { kind: 'xray', record: told, cause: this.chaos.player.by } as const;
      this.exported.push({ at: now, node: '', output });
    }
    if (this.exported.length === 0) return [];
    const taken = this.exported;
    this.exported = [];
    return taken;
  }

  route(node: NodeEntry, { at, seq, output }: TimedOutput, formation: Formation | undefined): void {
    if (this.clients.take(node, at, output)) return;
    if (formation?.take(output, at + this.lan.network.minDelayUs())) return;
    switch (output.kind) {
      case 'gossip-report':
        return formation?.addReport(output.report);
      case 'send': {
        const { to, channel, payload, bytes } = output.envelope;
        const input: Input = {
          kind: 'message',
          from: node.config.address,
          channel,
          payload,
          bytes,
        };
        const origin = { node, at, seq, cause: output.cause };
        this.lan.send(origin, to, input, output.envelope);
        return;
      }
      case 'reset-peer':
        this.lan.reset({ node, at, seq, cause: output.cause }, output.to, output.daemonOnly);
        return;
      case 'chaos': {
        const { chaos, line, cause } = output;
        const due = at + this.lan.network.minDelayUs();
        this.typed.push(due, { node: node.index, chaos, line, cause });
        return;
      }
      case 'address':
        if (output.held) this.lan.addAddress(output.address, node);
        else this.lan.removeAddress(output.address, node);
        return;
      case 'publish':
        this.published.push({ kind: 'published', record: output.record });
        this.lan.publish({ node, at, seq, cause: output.cause }, output.record);
        return;
      case 'xray':
        return this.takeRecord(at, node.config.name, output);
      default:
        if (!this.chaos.player.take(output, at + this.lan.network.minDelayUs()))
          this.exported.push({ at, node: node.config.name, output });
    }
  }

  private takeRecord(
    at: number,
    node: string,
    output: Exported['output'] & { kind: 'xray' },
  ): void {
    const { record, cause } = output;
    if (record.kind === 'notice') return this.chaos.notices.add(node, record);
    if (record.kind === 'command' && record.event.kind === 'docker')
      this.chaos.notices.addForLogin(node, record.event.line);
    if (record.kind === 'command' && record.event.kind === 'service-created')
      return this.chaos.player.serviceCreated(record.event.id, cause);
    if (record.kind === 'command')
      return this.commands.add(cause, { at, node, pid: record.pid, event: record.event });
    if (record.kind === 'hop') this.commands.addHop(cause, at, node, record);
    this.exported.push({ at, node, output });
  }
}

/** Orders the nodes' outputs for delivery to the network: by time, then by node, then by sequence number. */
export function compareOutputs(
  a: { node: NodeEntry; timed: TimedOutput },
  b: { node: NodeEntry; timed: TimedOutput },
): number {
  return a.timed.at - b.timed.at || a.node.index - b.node.index || a.timed.seq - b.timed.seq;
}
