/** What carries out one step (RUN, COPY, a pull) asks of the solver that began it. */
import type { LayerNode } from '../../../content';
import type { EngineCore } from '../../core';
import type { UnionFs } from '../../files/union-fs';
import type { BuildCache } from './build-cache';
import type { Sessions } from './client-sessions';
import type { Snapshot } from './snapshot';
import type { StepResult, Vertex } from './vertex';

export interface StepHost {
  readonly core: EngineCore;
  readonly sessions: Sessions;
  readonly cache: BuildCache;

  // --- what is shown of it
  started(vertex: Vertex): void;
  log(vertex: Vertex, stream: 1 | 2, data: Uint8Array): void;
  /** A bar within a step. */
  bar(
    vertex: Vertex,
    id: string,
    current: number,
    total: number,
    startedAt: number,
    done: boolean,
  ): void;

  // --- how it ends
  /** A step has written files, or none. */
  completeWritten(vertex: Vertex, snapshot: Snapshot): void;
  completeSource(vertex: Vertex, result: StepResult): void;
  /** `before`: what the client reads in front of the message. */
  fail(vertex: Vertex, message: string, before?: string): void;

  /** Goes on wherever something can go on. */
  advance(): void;
  /** A result as a filesystem, to be written on top of. */
  open(result: StepResult, above?: LayerNode): UnionFs;
}
