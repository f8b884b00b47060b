/** The interface of a running build as seen by its frontend and exporters. `job.ts` implements it. */
import type { VertexWarning } from '../../../../api/index.ts';
import type { EngineCore } from '../../core.ts';
import type { BuildFailure } from '../dockerfile/failure.ts';
import type { BuildOptions } from '../dockerfile/options.ts';
import type { ImageSpec } from './image-spec.ts';
import type { LlbNode } from './llb.ts';
import type { BuildKitOptions } from './request.ts';
import type { Answer } from './requests.ts';
import type { Solver } from './solver.ts';
import type { StagesPlan } from './stages.ts';
import type { BuildWatcher } from './vertex.ts';

/** The frontend's output for a Dockerfile. */
export interface Definition {
  /** The graph node of the build's result; undefined if there is nothing to do (only `FROM scratch`). */
  readonly target: LlbNode | undefined;
  readonly image: ImageSpec;
  readonly plan: StagesPlan;
  readonly cacheFrom: readonly string[];
}

/** Work that is displayed as a step but is not in the graph, such as metadata lookups and exports. */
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
  /** The digest of the config, for an image that is identified by a single manifest. */
  configDigest: string | undefined;

  beginPseudo(name: string): Pseudo;
  endPseudo(pseudo: Pseudo, error?: string): void;
  warn(warning: VertexWarning): void;
  /** Updates a progress bar within the step that has this digest. */
  status(
    digest: string,
    id: string,
    current: number,
    total: number,
    startedAt: number,
    done: boolean,
  ): void;

  /** Called when the frontend has finished, with a definition for each platform. */
  solve(definitions: readonly Definition[]): void;
  fail(failure: BuildFailure): void;
  /** Completes the build. The image ID is '' if no image was produced. */
  finish(imageId: string): void;
  /** Completes a subrequest, which queries the Dockerfile without building it. */
  answer(answer: Answer): void;
}
