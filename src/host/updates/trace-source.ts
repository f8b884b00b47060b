/** The sender of command traces, which sends each version of a trace once. */
import type { CommandTrace } from '../../api/index.ts';
import type { CommandLog } from '../../sim/loop/index.ts';
import type { RawUpdate } from '../protocol/messages.ts';

export class TraceSource {
  private readonly log: CommandLog;
  private sent = new Set<CommandTrace>();
  private revision = 0;

  constructor(log: CommandLog) {
    this.log = log;
  }

  get hasNews(): boolean {
    return this.revision !== this.log.revision;
  }

  take(whole: boolean): RawUpdate['commands'] {
    if (!whole && !this.hasNews) return undefined;
    const sent = this.sent;
    const traces = this.log.all();
    this.revision = this.log.revision;
    this.sent = new Set(traces);
    return traces.map((trace) => (!whole && sent.has(trace) ? trace.id : trace));
  }
}
