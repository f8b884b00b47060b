/** The parts of one engine, as the routes of its API know them; `engine.ts` puts them together. */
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
  /** Takes the time that the daemon's own work takes. */
  answerLater(call: ApiCall, status: number, value: unknown): void;
}
