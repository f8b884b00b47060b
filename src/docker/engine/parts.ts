/** The components of one engine as its API routes see them; `engine.ts` assembles them. */
import type { ApiCall } from '../../api';
import type { BuildKit } from './build/buildkit/buildkit';
import type { Execs } from './containers/exec';
import type { Lifecycle } from './containers/lifecycle';
import type { EngineCore } from './core';

export interface EngineParts {
  readonly core: EngineCore;
  readonly lifecycle: Lifecycle;
  readonly execs: Execs;
  readonly buildKit: BuildKit;
  /** Responds to an API call after a delay that models the daemon's processing time. */
  answerLater(call: ApiCall, status: number, value: unknown): void;
}
