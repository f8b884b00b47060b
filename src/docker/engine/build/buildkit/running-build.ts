/** What the parts of one build (its frontend, its exporters) know of it; `job.ts` is the build itself. */
import type { VertexWarning } from '../../../../api';
import type { EngineCore } from '../../core';
import type { BuildFailure } from '../dockerfile/failure';
import type { BuildOptions } from '../dockerfile/options';
import type { ImageSpec } from './image-spec';
import type { LlbNode } from './llb';
import type { BuildKitOptions } from './request';
import type { Answer } from './requests';
import type { Solver } from './solver';
import type { StagesPlan } from './stages';
import type { BuildWatcher } from './vertex';

/** What the frontend makes of a Dockerfile. */
export interface Definition {
  /** Undefined: there is nothing to do (`FROM scratch` alone). */
  readonly target: LlbNode | undefined;
  readonly image: ImageSpec;
  readonly plan: StagesPlan;
  readonly cacheFrom: readonly string[];
}

/** What shows itself as a step and is none of the graph: metadata, exports. */
export interface Pseudo {
  readonly digest: string;
  readonly name: string;
  readonly startedAt: number;
}

export interface RunningBuild extends BuildWatcher {
  readonly core: EngineCore;
  readonly solver: Solver;
  readonly options: BuildOptions;
  readonly more: BuildKitOptions;
  readonly isOver: boolean;

  beginPseudo(name: string): Pseudo;
  endPseudo(pseudo: Pseudo, error?: string): void;
  warn(warning: VertexWarning): void;
  /** A bar within a step, by the step's digest. */
  status(
    digest: string,
    id: string,
    current: number,
    total: number,
    startedAt: number,
    done: boolean,
  ): void;

  /** The frontend is through. */
  solve(definition: Definition): void;
  fail(failure: BuildFailure): void;
  /** All is done; '' where no image came of it. */
  finish(imageId: string): void;
  /** The Dockerfile was only asked something. */
  answer(answer: Answer): void;
}
