/**
 * Tracking of the commands that a headless program runs on the nodes of a cluster whose clock is running.
 * Collects their output and reports when they exit or time out.
 */
import type { Exported } from '../../sim/loop/index.ts';
import type { ExecAnswer } from '../protocol/messages.ts';

export class ExecRecord {
  readonly startedAt: number;
  readonly deadline: number;
  stdout = '';
  stderr = '';
  exitCode: number | undefined;
  ended = false;
  private resolve: ((answer: ExecAnswer) => void) | undefined;
  readonly answer: Promise<ExecAnswer>;

  constructor(startedAt: number, deadline: number) {
    this.startedAt = startedAt;
    this.deadline = deadline;
    this.answer = new Promise((resolve) => {
      this.resolve = resolve;
    });
  }

  print(stream: 'stdout' | 'stderr', data: string): void {
    this[stream] += data;
  }

  end(at: number, exitCode: number | undefined): void {
    if (this.ended) return;
    this.ended = true;
    this.exitCode = exitCode;
    const { stdout, stderr, startedAt } = this;
    this.resolve?.({ stdout, stderr, exitCode, startedAt, endedAt: at });
  }
}

export type ExecOutput = Extract<Exported['output'], { kind: 'exec-output' | 'exec-exit' }>;

/** All running execs. */
export class Execs {
  private readonly records = new Map<string, ExecRecord>();
  private lastId = 0;

  add(record: ExecRecord): string {
    const exec = `x${++this.lastId}`;
    this.records.set(exec, record);
    return exec;
  }

  take(at: number, output: ExecOutput): void {
    const record = this.records.get(output.exec);
    if (output.kind === 'exec-output') record?.print(output.stream, output.data);
    else {
      record?.end(at, output.exitCode);
      this.records.delete(output.exec);
    }
  }

  /** Aborts the running commands that have timed out, or all of them if `all` is set. */
  expire(now: number, all = false): void {
    for (const [exec, record] of this.records) {
      if (!all && now < record.deadline) continue;
      record.end(now, undefined);
      this.records.delete(exec);
    }
  }
}
