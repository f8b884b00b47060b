/** A running build step, shared by all builds that contain it (moby/buildkit `solver/edge.go`). */
import type { Image, LayerNode } from '../../../content/index.ts';
import type { HashedFile } from '../dockerfile/cache-cause.ts';
import type { BuildFailure } from '../dockerfile/failure.ts';
import type { LlbNode } from './llb.ts';
import type { BuildSession } from './client-sessions.ts';
import type { Snapshot } from './snapshot.ts';

/** A step's result: a stack of layers, or a standalone tree (contexts, downloads). */
export interface StepResult {
  /** The cache record's ID; '' if there is none. */
  readonly record: string;
  /** The result's layers, bottom layer first. */
  readonly layers: readonly Snapshot[];
  readonly tree: LayerNode | undefined;
  /**
   * For a build context: the original permissions of directories whose mode has changed since the client first
   * sent them, by path. The cache key uses these instead of the current permissions.
   */
  readonly hashedModes: ReadonlyMap<string, number>;
  /** The "not simulated" notes of a base image or a download. */
  readonly notes?: readonly string[];
}

export const notesIn = (result: StepResult | undefined): readonly string[] =>
  result?.notes ?? result?.layers.at(-1)?.notes ?? [];

export const inheritedNotes = ({ inputs }: Vertex) =>
  inputs.flatMap((input) => notesIn(input?.result));

export const EMPTY_RESULT: StepResult = Object.freeze({
  record: '',
  layers: [],
  tree: undefined,
  hashedModes: new Map<string, number>(),
});

/** A handle to the running work of a build step. */
export interface StepWork {
  /** Called when no build needs the step anymore. */
  cancel(): void;
}

/** A build that waits for steps and is notified of all their changes. */
export interface BuildWatcher {
  readonly session: BuildSession | undefined;
  /** The request body, if the context was uploaded with the request. */
  readonly uploaded: Uint8Array | undefined;
  joined(vertex: Vertex): void;
  changed(vertex: Vertex): void;
  stepFailed(vertex: Vertex, failure: BuildFailure): void;
  log(vertex: Vertex, stream: 1 | 2, data: Uint8Array): void;
  bar(
    vertex: Vertex,
    id: string,
    current: number,
    total: number,
    startedAt: number,
    done: boolean,
  ): void;
}

export type VertexPhase =
  /** The cache key is not known yet. */
  | 'new'
  /** The step missed the cache, so it needs the results of its inputs. */
  | 'missed'
  | 'running'
  | 'done'
  | 'failed';

export class Vertex {
  readonly node: LlbNode;
  readonly inputs: readonly (Vertex | undefined)[];
  phase: VertexPhase = 'new';
  /** The key from which later steps' keys are derived; '' until it is known. */
  key = '';
  /**
   * The cache key of the operation and its inputs, excluding inputs that are identified by a digest of their
   * content.
   */
  baseKey = '';
  /** All keys that identify this result, the canonical one first. */
  keys: readonly string[] = [];
  result: StepResult | undefined;
  /** True if the step's result is needed, not just its cache key. */
  wanted = false;
  work: StepWork | undefined;
  /** For a FROM step, the base image if the node already has it. */
  base: Image | undefined;
  /** For each input whose file contents are part of the cache key, the digest of those files, by input index. */
  readonly contents = new Map<number, string>();
  /** The files that were hashed for this step's cache key, with their digests. */
  readonly looked = new Map<string, HashedFile>();
  // The displayed start time, in Unix microseconds.
  startedAt: number | undefined;
  completedAt: number | undefined;
  cached = false;
  error = '';
  readonly jobs = new Set<BuildWatcher>();

  constructor(node: LlbNode, inputs: readonly (Vertex | undefined)[]) {
    this.node = node;
    this.inputs = inputs;
  }

  get isOver(): boolean {
    return this.phase === 'done' || this.phase === 'failed';
  }
}

/** The file trees of a build step's result, topmost first, for stacking in a union filesystem. */
export function treesOf({ layers, tree }: StepResult): LayerNode[] {
  const below = layers.map((layer) => layer.tree).reverse();
  return tree ? [tree, ...below] : below;
}
