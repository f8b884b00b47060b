/**
 * A build whose client session has not arrived yet. The client opens both connections at once, and either may
 * come first (buildkit `session/manager.go`: `Get`).
 */
import type { ApiCall } from '../../../../api/index.ts';
import { SECOND_US, type Runtime, type Wakeable } from '../../../../lib/base/index.ts';
import type { BuildOptions } from '../dockerfile/options.ts';
import type { SessionWaiter, Sessions } from './client-sessions.ts';

const PATIENCE_US = 5 * SECOND_US;

export interface BuildBeginner {
  begin(call: ApiCall, options: BuildOptions, id: string): void;
}

export class LateBuild implements Wakeable, SessionWaiter {
  private readonly beginner: BuildBeginner;
  private readonly call: ApiCall;
  private readonly options: BuildOptions;
  private readonly id: string;
  private begun = false;

  constructor(beginner: BuildBeginner, call: ApiCall, options: BuildOptions, id: string) {
    this.beginner = beginner;
    this.call = call;
    this.options = options;
    this.id = id;
  }

  await(session: string, sessions: Sessions, runtime: Runtime): void {
    sessions.await(session, this);
    runtime.setTimer(PATIENCE_US, this, 'no session');
  }

  sessionOpened(): void {
    this.begin();
  }

  wake(): void {
    this.begin();
  }

  private begin(): void {
    if (this.begun || this.call.ended) return;
    this.begun = true;
    this.beginner.begin(this.call, this.options, this.id);
  }
}
