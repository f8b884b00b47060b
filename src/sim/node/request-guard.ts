/**
 * Recovers from an internal simulator error while handling one Engine API request, as Go's HTTP server
 * recovers from a handler's panic: the client gets a 500 or its stream ends, and the daemon keeps running.
 */
import type { ApiCall, ApiError } from '../../api';
import { noteFault, type Guard, type Runtime } from '../../lib/base';

export class RequestGuard implements Guard {
  constructor(
    private readonly runtime: Runtime,
    private readonly call: ApiCall,
  ) {}

  get isOpen(): boolean {
    return !this.call.ended;
  }

  run(work: () => void): void {
    this.runtime.guarded(this, work);
  }

  failed({ status, message }: ApiError): void {
    const { method, version, path } = this.call;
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
