/** The traces of a run's latest commands. They are part of every snapshot, so they are complete after a seek. */
import { MAX_TRACED_OUTPUT, MAX_TRACES } from '../../api/index.ts';
import type { CommandEvent, CommandTrace, HopRecord, TracedEvent } from '../../api/index.ts';
import type { ChaosEffect } from './chaos/chaos.ts';
import { splitWords } from './chaos/words.ts';

const MAX_EVENTS = 200;
const MAX_FLOWS = 100;
const OPENING = new Set<CommandEvent['kind']>(['line', 'open-quote', 'fault', 'api-write']);
const OUTCOMES = new Set<HopRecord['step']>(['accept', 'refused', 'timeout', 'answer']);

export class CommandLog {
  /** Increases with every change. */
  revision = 0;
  private readonly traces = new Map<number, CommandTrace>();
  /** The command that opened each recent connection. */
  private readonly flows = new Map<string, number>();
  private demo = 0;

  all(): CommandTrace[] {
    return [...this.traces.values()];
  }

  add(id: number, traced: TracedEvent): void {
    const { kind } = traced.event;
    const before = this.traces.get(id);
    if (id === 0 || (!before && !OPENING.has(kind))) return;
    // A demo polls the cluster under the ID of the command that started it.
    if (id === this.demo && (kind !== 'line-end' || traced.pid !== before?.events[0]!.pid)) return;
    const output = before?.output ?? '';
    if (traced.event.kind === 'output') {
      const room = MAX_TRACED_OUTPUT - output.length;
      if (room > 0) this.keep({ ...before!, output: output + traced.event.text.slice(0, room) });
      return;
    }
    const events = [...(before?.events ?? []), traced];
    if (events.length > MAX_EVENTS) {
      // The starts and ends of lines must stay in pairs, so they go last.
      const from = MAX_EVENTS / 2;
      const at = events.findIndex(({ event }, i) => i >= from && !event.kind.startsWith('line'));
      events.splice(Math.max(from, at), at < 0 ? 2 : 1);
    }
    const counts = traced.event.kind === 'change' ? traced.event.of === 'engine' : kind === 'fault';
    const changeCount = (before?.changeCount ?? 0) + Number(counts);
    this.keep({ id, events, changeCount, output });
  }

  private keep(trace: CommandTrace): void {
    // Snapshots share frozen objects instead of copying them.
    this.traces.set(trace.id, Object.freeze(trace));
    trim(this.traces, MAX_TRACES);
    this.revision++;
  }

  /** Records the start and the outcome of a command's own connections. */
  addHop(cause: number, at: number, node: string, hop: HopRecord): void {
    if (hop.step === 'connect' && hop.isByCommand) {
      this.flows.set(hop.flow, cause);
      trim(this.flows, MAX_FLOWS);
    } else if (!OUTCOMES.has(hop.step)) return;
    const id = this.flows.get(hop.flow);
    if (id !== undefined) this.add(id, { at, node, pid: 0, event: hop });
  }

  addChaos(
    id: number,
    at: number,
    line: string,
    { isChange, targets }: Pick<ChaosEffect, 'isChange' | 'targets'>,
  ): void {
    const [verb = '', ...args] = splitWords(line);
    const nodes = args.flatMap((arg) => arg.match(/\bnode\d+/g) ?? []);
    if (isChange)
      this.add(id, {
        at,
        node: '',
        pid: 0,
        event: { kind: 'fault', verb, args, nodes, ...targets },
      });
    if (isChange && verb === 'demo') this.demo = id;
  }
}

function trim<Key>(map: Map<Key, unknown>, size: number): void {
  if (map.size > size) map.delete(map.keys().next().value!);
}
