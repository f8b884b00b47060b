/** The latest connections of the user's commands, and whether each still waits. Nothing here affects a run. */
import type { CommandCall, FailureReason, RequestOutcome } from '../../../api/index.ts';

const MAX_CALLS = 32;

export class CommandCalls {
  private readonly byFlow = new Map<string, CommandCall>();

  /** A connection waits while it is made, and again from its first HTTP request until the response. */
  waits(flow: string): void {
    this.byFlow.set(flow, Object.freeze({ flow }));
    if (this.byFlow.size <= MAX_CALLS) return;
    const calls = [...this.byFlow.values()];
    this.byFlow.delete((calls.find(({ endedAt }) => endedAt !== undefined) ?? calls[0]!).flow);
  }

  /** Only the first outcome of a wait counts, but an error status outweighs any earlier success. */
  ended(flow: string, endedAt: number, failure?: FailureReason): void {
    const call = this.byFlow.get(flow);
    if (call && (call.endedAt === undefined || (failure === '5xx' && !call.failure)))
      this.byFlow.set(flow, Object.freeze({ flow, endedAt, failure }));
  }

  forget(flow: string): void {
    this.byFlow.delete(flow);
  }

  report(): CommandCall[] {
    return [...this.byFlow.values()];
  }
}

/** As for `chaos traffic`, a status below 500 is an answer. */
export function reasonOf(outcome: RequestOutcome, status = 0): FailureReason | undefined {
  if (outcome === 'http') return status >= 500 ? '5xx' : undefined;
  if (outcome === 'refused') return outcome;
  if (outcome === 'closed') return 'reset';
  return outcome === 'not-tls' ? 'invalid' : 'timeout';
}
