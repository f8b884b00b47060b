/**
 * Collects the outputs of a node's step. Each output carries the ID of the external input that caused it, so
 * the page can trace it back to a keystroke.
 */
import type { Output } from '../../api/index.ts';
import type { Runtime } from '../../lib/base/index.ts';

type WithoutCause<O> = O extends unknown ? Omit<O, 'cause'> : never;

export class Outbox {
  private readonly runtime: Runtime;
  /** Undefined between steps, because an empty array on each idle node would keep the garbage collector busy. */
  private outputs: Output[] | undefined;

  constructor(runtime: Runtime) {
    this.runtime = runtime;
  }

  put(output: WithoutCause<Output>): void {
    const { cause } = this.runtime;
    // Build message outputs, the most common kind, with an object literal, which is several times faster than a
    // spread.
    if (output.kind === 'send') this.add({ kind: 'send', envelope: output.envelope, cause });
    else this.add({ ...output, cause } as Output);
  }

  /**
   * Returns all outputs since the last call, followed by the events reported for the page's explanatory
   * views.
   */
  take(): Output[] {
    for (const { record, cause } of this.runtime.takeReports()) {
      this.add({ kind: 'xray', record: record as never, cause });
    }
    const taken = this.outputs ?? [];
    this.outputs = undefined;
    return taken;
  }

  private add(output: Output): void {
    if (this.outputs) this.outputs.push(output);
    else this.outputs = [output];
  }
}
