/** The components of one engine as its API routes see them; `engine.ts` assembles them. */
import type { ApiCall } from '../../api/index.ts';
import type { BuildKit } from './build/buildkit/buildkit.ts';
import type { Execs } from './containers/exec.ts';
import type { Lifecycle } from './containers/lifecycle.ts';
import type { EngineCore } from './core.ts';

export interface EngineParts {
  readonly core: EngineCore;
  readonly lifecycle: Lifecycle;
  readonly execs: Execs;
  readonly buildKit: BuildKit;
  /** Responds to an API call after a delay that models the daemon's processing time. */
  answerLater(call: ApiCall, status: number, value: unknown): void;
}
