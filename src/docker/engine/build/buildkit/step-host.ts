/** The solver's interface for the code that executes one step (RUN, COPY, a pull). */
import type { FatalReason } from '../../../../api/index.ts';
import type { LayerNode } from '../../../content/index.ts';
import type { EngineCore } from '../../core.ts';
import type { UnionFs } from '../../files/union-fs.ts';
import type { BuildCache } from './build-cache.ts';
import type { Sessions } from './client-sessions.ts';
import type { Snapshot } from './snapshot.ts';
import type { StepResult, Vertex } from './vertex.ts';

export interface StepHost {
  readonly core: EngineCore;
  readonly sessions: Sessions;
  readonly cache: BuildCache;

  /** The IDs of the cache mounts that running steps are using. */
  heldCaches(): readonly string[];

  // --- progress
  started(vertex: Vertex): void;
  log(vertex: Vertex, stream: 1 | 2, data: Uint8Array): void;
  /** Updates a progress bar within a step. */
  bar(
    vertex: Vertex,
    id: string,
    current: number,
    total: number,
    startedAt: number,
    done: boolean,
  ): void;

  // --- completion
  /** Completes a step with the files it wrote, if any. */
  completeWritten(vertex: Vertex, snapshot: Snapshot): void;
  completeSource(vertex: Vertex, result: StepResult): void;
  /** Fails a step. `before` is a prefix for the error message that the client sees. */
  fail(vertex: Vertex, message: string, before?: string, reason?: FatalReason): void;

  /** Advances every step that can make progress. */
  advance(): void;
  /** Opens a build step's result as a filesystem, with a writable layer on top. */
  open(result: StepResult, above?: LayerNode): UnionFs;
}
