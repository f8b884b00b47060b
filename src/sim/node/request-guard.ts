/**
 * Recovers from an internal simulator error while handling one Engine API request, as Go's HTTP server
 * recovers from a handler's panic: the client gets a 500 or its stream ends, and the daemon keeps running.
 * Also reports writes and errors for the trace of the command that made the request.
 */
import { recordEvidence, apiTarget, isApiWrite } from '../../api/index.ts';
import type { ApiCall, ApiError, ApiTarget, CommandEvent, CommandReport } from '../../api/index.ts';
import { noteFault, type Guard, type Runtime } from '../../lib/base/index.ts';

export class RequestGuard implements Guard {
  private readonly runtime: Runtime;
  private readonly call: ApiCall;
  private readonly cause: number;
  private readonly target: ApiTarget | undefined;

  constructor(runtime: Runtime, call: ApiCall) {
    this.runtime = runtime;
    this.call = call;
    this.cause = runtime.cause;
    this.target = apiTarget(call.method, call.target);
    if (isApiWrite(this.target)) this.report({ kind: 'attempt' });
  }

  private report(event: CommandEvent): void {
    const record: CommandReport = { kind: 'command', pid: 0, event };
    if (this.cause !== 0) this.runtime.report(record, this.cause);
  }

  answered(status: number, value: unknown): void {
    if (status >= 300 || !isApiWrite(this.target)) return;
    this.report({ kind: 'api-write', ...this.target! });
    if (this.target!.object === 'service' && this.target!.action === 'create')
      this.report({ kind: 'service-created', id: (value as { ID: string }).ID });
  }

  get isOpen(): boolean {
    return !this.call.ended;
  }

  run(work: () => void): void {
    this.runtime.guarded(this, work);
  }

  failed({ status, message, evidence, refusal }: ApiError): void {
    const { method, version, path } = this.call;
    if (this.target)
      this.report({
        kind: 'api-error',
        ...this.target,
        status,
        message,
        ...(refusal && { refusal }),
      });
    if (evidence && method !== 'GET') recordEvidence(this.runtime, evidence);
    // Reads aren't logged, because looking at a cluster must not change it.
    if (status >= 500 && method !== 'GET')
      this.runtime.log(
        'error',
        `Handler for ${method} /v${version}${path} returned error: ${message}`,
      );
  }

  fault(thrown: unknown): void {
    const { call } = this;
    const where = `${call.method} ${call.path}`;
    const { message } = noteFault(this.runtime, 'request', where, thrown);
    call.fail({ status: 500, message: `internal Drydock error in ${where}: ${message}` });
    call.end();
  }
}
